using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.Features;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Appliance;

/// <summary>
/// Carries out the steps that the cluster lacks, and undoes all if one fails. It reads which are done, so the node that
/// has begun a change and the node that ends it after an interruption do the same.
/// </summary>
internal sealed class ApplianceChange(ChangeSteps steps, BegunChange change, ControlCall call)
{
    private readonly ConfigurationDocument? present = Read(steps, change.Present), next = Read(steps, change.Next);

    /// <summary>Whether someone else has changed the plan's basis, so that its rejection proves nothing.</summary>
    public bool IsOutdated => Files.Any(files => steps.Sets.Overview[files.Change.Set].Head?.Manifest != files.Before);

    /// <summary>Why the steps cannot run at the moment; null if they can.</summary>
    public ChangeRejection? Obstacle =>
        Files.Any() || (next is not null && ServiceTopology.ServicesDiffer(present!, next))
            ? steps.Sets.Unavailable() : null;

    private IEnumerable<BegunFiles> Files => change.Attached.Concat(change.Separate);

    /// <summary>Validates the steps, except the first of a real run, which validates before it changes anything.
    /// </summary>
    public RiskReview? Check()
    {
        RejectedException.ThrowIf(Obstacle);
        var isDryRun = change.Options.DryRun;
        var review = next is not null && isDryRun ? steps.Check(call, Command(next, change.Id)) : null;
        foreach (var files in change.Separate.Skip(next is null && !isDryRun ? 1 : 0)) steps.Check(files.Change);
        return review;
    }

    /// <returns>The review of the configuration, and the sets that others have changed during an interruption.
    /// </returns>
    /// <exception cref="RejectedException">The change has failed.</exception>
    public (RiskReview? Review, List<string> Skipped) Run(int turn)
    {
        var configures = next is not null && !IsAdopted();
        var review = configures ? Configure(turn) : null;
        List<string> skipped = [];
        foreach (var files in (configures ? change.Separate : Files).Where(files => !files.IsCommitted(steps.Sets)))
        {
            if (turn > 1 && files.IsOverwritten(steps.Sets)) skipped.Add(files.Change.Set);
            else Follow(files, turn);
        }

        return (review, skipped);
    }

    private static ConfigurationDocument? Read(ChangeSteps steps, string? blob) =>
        blob is null ? null : ConfigurationText.Read(steps.Sets.Blobs.Read(blob));

    private static string ContentOf(ConfigurationDocument document) =>
        ConfigurationText.Hash(document with { Version = ConfigurationVersion.None });

    private static RejectedException Outcome(RejectedException failure, RejectedException? ofUndo) => new(new()
    {
        Kind = ChangeRejectionKind.Conflict, IsActive = ofUndo is null ? null : true,
        Detail = ofUndo is null ? "the change has failed, and was undone"
            : "the change has failed, and a part of it could not be undone; a dry run shows what is missing",
        Errors = failure.Findings.IsEmpty ? [new("", failure.Message)] : [],
    }) { Findings = failure.Findings.AddRange(ofUndo?.Findings ?? []) };

    // The version after it restores the previous one if the change was undone.
    private bool IsAdopted() => steps.History.Records.Where(record => record.Version > present!.Version)
        .Select(static record => ContentOf(record.Document)).SkipWhile(content => content != ContentOf(next!))
        .Take(2).ToList() is [.., var last] && last != ContentOf(present!);

    private RiskReview? Configure(int turn)
    {
        try
        {
            return steps.Run(call, Command(next!, $"{change.Id}.{turn}"), change.Options.Confirmation);
        }
        catch (RejectedException failure) when (failure.Rejection.IsActive != true)
        {
            // The cluster returns to the previous services by itself, but these need the previous files too.
            var committed = change.Attached.Where(files => files.IsCommitted(steps.Sets)
                && Enumerable.Range(1, turn).Any(one => steps.Sets.Overview[files.Change.Set].Head?.Committed(
                    RecentRollouts.IdOfTrial(files.Change.Set, $"{change.Id}.{one}")) is not null)).ToList();
            if (committed.Count == 0) throw;

            // A version from the time of the interruption may rely on them.
            throw turn > 1 && ContentOf(steps.History.Current!.Document) != ContentOf(present!)
                ? Outcome(failure, new(failure.Rejection)) : Undo(failure, committed, previous: null);
        }
    }

    private void Follow(BegunFiles files, int turn)
    {
        try
        {
            steps.Run(files.Change, call.Cancellation);
        }
        catch (RejectedException failure)
        {
            var committed = change.Separate.TakeWhile(earlier => earlier != files)
                .Where(earlier => earlier.IsCommitted(steps.Sets)).Reverse().ToList();
            if (present is null && committed.Count == 0) throw;

            // Not the active version, which may already be another operator's. The undo must then be rejected.
            throw Undo(failure, committed, present is null ? null : Command(
                present with { Version = new(present.Version.Epoch + 1, 0) }, $"{change.Id}.{turn}.back", true));
        }
    }

    private RejectedException Undo(RejectedException failure, List<BegunFiles> committed, OperatorCommand? previous)
    {
        try
        {
            foreach (var files in committed) steps.Run(files.Reversal, call.Cancellation);
            if (previous is not null) steps.Run(call, previous, new Confirmation());
            return Outcome(failure, ofUndo: null);
        }
        catch (RejectedException second)
        {
            return Outcome(failure, second);
        }
    }

    private OperatorCommand Command(ConfigurationDocument document, string id, bool isUndo = false) => new()
    {
        Id = id, Kind = CommandKind.Configure, Document = ConfigurationText.Write(document),
        ExpectedVersion = $"{document.Version}", Actor = change.Actor ?? "", Reason = change.Options.Reason ?? "",
        Force = isUndo || change.Options.Force,
        Files = change.Attached.Where(files => files.IsCommitted(steps.Sets) == isUndo)
            .Select(files => steps.Sets.Stage(isUndo ? files.Reversal : files.Change))
            .ToImmutableArray() is [_, ..] staged ? staged : null,
    };
}
