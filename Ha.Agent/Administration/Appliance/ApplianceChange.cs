using Ha.Agent.LoadBalancing.Appliance;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Features;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Appliance;

/// <summary>
/// Carries out one plan. The configuration and HAProxy's files are one rollout; each other file set follows with its
/// own. If one fails, the earlier ones are undone.
/// </summary>
internal sealed class ApplianceChange
{
    private readonly ChangeSteps steps;
    private readonly AppliancePlan plan;
    private readonly ControlCall call;
    private readonly ApplyOptions options;
    private readonly List<FileChange> attached, separate;
    private readonly Dictionary<string, FileSetContent?> before;

    public ApplianceChange(ChangeSteps steps, AppliancePlan plan, ControlCall call, ApplyOptions options)
    {
        (this.steps, this.plan, this.call, this.options) = (steps, plan, call, options);
        var tried = plan.Next is null ? [] : ConfigurationTrial.SetsOf(plan.Present, plan.Next);
        attached = plan.Files.FindAll(change => tried.Contains(change.Set));
        separate = plan.Files.FindAll(change => !tried.Contains(change.Set));
        before = plan.Files.ToDictionary(static change => change.Set, change => steps.Sets.Committed(change.Set));
    }

    /// <summary>Whether someone else has changed the plan's basis, so that its rejection proves nothing.</summary>
    public bool IsOutdated =>
        before.Any(set => !(steps.Sets.Committed(set.Key)?.Files ?? []).SequenceEqual(set.Value?.Files ?? []));

    /// <returns>Null if the configuration stays.</returns>
    /// <exception cref="RejectedException">The change has failed.</exception>
    public RiskReview? Run()
    {
        if (plan.Files.Count > 0 || (plan.Next is { } next && ServiceTopology.ServicesDiffer(plan.Present, next)))
            RejectedException.ThrowIf(steps.Sets.Unavailable());

        var command = plan.Next is null ? null : Command(plan.Next, attached);
        // The first rollout validates before it changes anything.
        var review = command is not null && options.DryRun ? steps.Check(call, command) : null;
        foreach (var change in separate.Skip(command is null && !options.DryRun ? 1 : 0)) steps.Check(change);
        if (options.DryRun) return review;

        if (command is not null) review = Configure(command);
        // Not the active version, which may already be another operator's. The undo must then be rejected.
        var configured = new ConfigurationVersion(plan.Present.Version.Epoch + 1, 0);
        foreach (var (done, change) in separate.Index())
        {
            try
            {
                steps.Run(change, call.Cancellation);
            }
            catch (RejectedException failure) when (command is not null || done > 0)
            {
                throw Undo(failure, separate.Take(done).Reverse(), command is null ? null : configured);
            }
        }

        return review;
    }

    private RiskReview? Configure(OperatorCommand command)
    {
        try
        {
            return steps.Run(call, command, options.Confirmation);
        }
        catch (RejectedException failure) when (failure.Rejection.IsActive != true)
        {
            // The cluster returns to the previous services by itself, but these need the previous files too.
            var committed = attached.FindAll(change => steps.Sets.Overview[change.Set].Head
                ?.Committed(RecentRollouts.IdOfTrial(change.Set, command.Id)) is not null);
            if (committed.Count == 0) throw;

            throw Undo(failure, committed, configured: null);
        }
    }

    private RejectedException Undo(
        RejectedException failure, IEnumerable<FileChange> committed, ConfigurationVersion? configured)
    {
        var outcome = new ChangeRejection
        {
            Kind = ChangeRejectionKind.Conflict, Detail = "the change has failed, and was undone",
            Errors = failure.Findings.IsEmpty ? [new("", failure.Message)] : [],
        };
        try
        {
            foreach (var change in committed) steps.Run(Reverse(change), call.Cancellation);
            if (configured is { } version)
            {
                var previous = Command(plan.Present with { Version = version }, attached.ConvertAll(Reverse));
                steps.Run(call, previous with { Force = true }, new Confirmation());
            }

            return new(outcome) { Findings = failure.Findings };
        }
        catch (RejectedException second)
        {
            outcome = outcome with
            {
                Detail = "the change has failed, and a part of it could not be undone; a dry run shows what is missing",
                IsActive = true,
            };
            return new(outcome) { Findings = failure.Findings.AddRange(second.Findings) };
        }
    }

    private FileChange Reverse(FileChange change) => BegunFiles.Reverse(change, before[change.Set]);

    private OperatorCommand Command(ConfigurationDocument document, List<FileChange> files) => new()
    {
        Id = Guid.NewGuid().ToString("N"), Kind = CommandKind.Configure, Document = ConfigurationText.Write(document),
        ExpectedVersion = $"{document.Version}", Files = files.Count == 0 ? null : [.. files.Select(steps.Sets.Stage)],
        Actor = call.Request.Actor ?? "", Reason = options.Reason ?? "", Force = options.Force,
    };
}
