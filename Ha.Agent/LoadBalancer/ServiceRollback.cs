using Ha.Agent.Rollouts;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.LoadBalancer;

/// <summary>Undoes a change of services whose rollout has failed, so that the configuration describes what runs.
/// </summary>
internal sealed class ServiceRollback(ConfigurationEditor editor, ServicePlanner planner, Action<Message> warn)
{
    /// <summary>The author of the changes that the cluster makes by itself.</summary>
    public const string Actor = "ha-agent";

    private const int MaxCauseLength = 500;
    private const int MaxAttempts = 5;
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    /// <summary>Submits the live services as a new version, unless the services have changed again.</summary>
    public async Task RestoreAsync(ConfigurationFailure failure)
    {
        ImmutableArray<ServiceDefinition> Of(ConfigurationDocument document) =>
            new ServiceTopology(document).ServicesOf(failure.Set);
        var (history, version) = (editor.History, failure.Failed.ToString());
        // Undoing a merge would discard acknowledged changes, so its failure stays a problem for the operator.
        if (history.Find(failure.Failed) is not { Actor: not ConfigurationMerger.Actor, Document: var failed }) return;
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
        if (live is not null && ServiceEquality.AreEqual(Of(live), Of(failed))) return;

        var reason = LoadBalancerMessages.ServicesRestored(version, cause).Text;
        for (var attempt = 1; live is not null && attempt <= MaxAttempts; attempt++)
        {
            var result = await editor.ApplyAsync(current => planner.Validate(
                ServiceEquality.AreEqual(Of(current), Of(failed))
                    ? ServiceAddresses.Revert(current, failure.Set, live) : current, current), Actor, reason);
            if (result.Rejection is null) return;
            if (result.Rejection.Kind != ChangeRejectionKind.Unavailable) break;
            await Task.Delay(RetryDelay);
        }

        warn(LoadBalancerMessages.ServicesNotRestored(version, cause));
    }
}
