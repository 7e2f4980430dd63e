using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Undoes a change of services whose rollout has failed, so that the configuration describes what runs.
/// </summary>
internal sealed class ServiceRollback(ConfigurationEditor editor, ServicePlanner planner, Action<Message> warn)
{
    /// <summary>The author of the changes that the cluster makes by itself.</summary>
    public const string Actor = "ha-agent";

    private const int MaxCauseLength = 500;
    private const int MaxAttempts = 5;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    /// <summary>Whether a set still lacks its configuration. A retry may succeed while the rollback waits.</summary>
    public required Func<string, bool> HasFailed { get; init; }

    /// <summary>Submits the live services as a new version, unless the services have changed again.</summary>
    public async Task RestoreAsync(ConfigurationFailure failure)
    {
        ImmutableArray<ServiceDefinition> Of(ConfigurationDocument document) =>
            new ServiceTopology(document).ServicesOf(failure.Set);
        var (history, version) = (editor.History, failure.Failed.ToString());
        if (history.Find(failure.Failed) is not { Document: var failed }) return;
        var cause = failure.Errors switch
        {
            [{ Path: { } path, Line: { } line } first, ..] => $"{first.Node}: [{path}:{line}] {first.Message}",
            [var first, ..] => $"{first.Node}: {first.Message}",
            _ => "none",
        };
        if (cause.Length > MaxCauseLength) cause = cause[..MaxCauseLength];
        var live = (failure.Live is { } known ? history.Find(known)
            : history.Records.LastOrDefault(record => record.Version < failure.Failed && Of(record.Document).IsEmpty))
            ?.Document;
        // If a permanent version fails itself, that stays a problem for the operator.
        var since = failure.Live ?? live?.Version;
        live = Permanent(history).LastOrDefault(kept => kept.Version <= failure.Failed && !(kept.Version <= since))
            ?? live;
        if (live is not null && ServiceEquality.AreEqual(Of(live), Of(failed))) return;

        var reason = LoadBalancerMessages.ServicesRestored(version, cause).Text;
        for (var attempt = 1; live is not null && attempt <= MaxAttempts; attempt++)
        {
            var result = await editor.ApplyAsync(current => planner.Validate(
                HasFailed(failure.Set) && ServiceEquality.AreEqual(Of(current), Of(failed))
                && !Permanent(editor.History).Any(kept => kept.Version > failure.Failed)
                    ? ServiceAddresses.Revert(current, failure.Set, live) : current, current), Actor, reason);
            if (result.Rejection is null) return;
            if (result.Rejection.Kind != ChangeRejectionKind.Unavailable) break;
            await Task.Delay(RetryDelay, editor.Clock);
        }

        warn(LoadBalancerMessages.ServicesNotRestored(version, cause));
    }

    // Undoing a merge or the end of a conflict would discard acknowledged changes. A skipped version may be either.
    private static IEnumerable<ConfigurationDocument> Permanent(ConfigurationHistory history) =>
        from step in history.Records.Zip(history.Records.Skip(1))
        let record = step.Second
        where record.Actor == ConfigurationMerger.Actor || record.Version.Epoch > step.First.Version.Epoch + 1
            || !record.Document.Conflicts.SequenceEqual(step.First.Document.Conflicts)
        select record.Document;
}
