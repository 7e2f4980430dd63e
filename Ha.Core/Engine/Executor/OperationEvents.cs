using System.Text.Json;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Executor;

/// <summary>
/// Raises the events for the results of local operations, and for the conditions that resources wait for.
/// </summary>
internal sealed class OperationEvents(EngineOptions options, EngineStep step, EventLog events, LocalResourceSet local)
{
    /// <summary>Up to this many consecutive failures are each reported.</summary>
    private const int MaxReportedFailures = 8;

    private readonly ConditionTracker conditions = new();

    public void ReportConditions()
    {
        if (!local.Changed) return;
        foreach (var (kind, resource, condition) in conditions.Compare(local.All))
        {
            var (node, description) = (options.LocalNode, condition.Description);
            if (kind == EventKind.ConditionAwaited)
                events.Warn(kind, resource, WaitMessages.WaitStarted(node, resource, description));
            else
                events.Emit(kind, EventSeverity.Info, resource, WaitMessages.WaitEnded(node, description));
        }
    }

    public void ReportResult(EndedOperation ended, OperationCompleted done)
    {
        var (id, node, operation) = (ended.Resource.Definition.Id, options.LocalNode, ended.Operation.Kind);
        if (ended.IsClaim)
        {
            if (ended.Outcome == OperationOutcome.Succeeded) return;
            events.Warn(EventKind.EarlyTakeover, id, EarlyTakeoverMessages.EarlyTakeoverFailed(node, id, done.Output));
            return;
        }

        var failures = local.All.Where(resource => resource.Group == ended.Resource.Group)
            .Max(resource => resource.History.InARow);
        // A group that keeps failing is reported less and less often.
        if (failures > MaxReportedFailures && !System.Numerics.BitOperations.IsPow2(failures)) return;
        var data = ImmutableSortedDictionary<string, string>.Empty
            .Add("operation", JsonNamingPolicy.CamelCase.ConvertName(operation.ToString()));
        if (ended.Resource.Detail.Length == 0)
        {
            events.Emit(operation == OperationKind.Probe ? EventKind.ResourceProbed : EventKind.OperationDone,
                EventSeverity.Info, id, DescribeSuccess(ended, id, node), data: data);
            return;
        }

        if (operation == OperationKind.Monitor)
            step.NoteCause(ResourceMessages.ResourceFailureCause(id, node, ended.Resource.Detail));
        var message = ResourceMessages.ResourceOperationFailed(
            operation, id, node, ended.Outcome, ended.Duration, ended.WillRetry, OperationText.OutputOf(done));
        events.Emit(EventKind.OperationFailed, EventSeverity.Error, id, message,
            data: data.Add("outcome", JsonNamingPolicy.CamelCase.ConvertName(ended.Outcome.ToString())));
    }

    private static Message DescribeSuccess(EndedOperation ended, string id, string node) => ended.Operation.Kind switch
    {
        OperationKind.Probe => ended.Resource.State == ResourceState.Started
            ? ResourceMessages.ResourceFoundRunning(id, node) : ResourceMessages.ResourceFoundStopped(id, node),
        OperationKind.Start => ResourceMessages.ResourceStarted(id, node, ended.Duration),
        OperationKind.Stop => ResourceMessages.ResourceStopped(id, node, ended.Duration),
        OperationKind.Announce => ResourceMessages.ResourceAnnounced(id, node, ended.Duration),
        OperationKind.Monitor => ResourceMessages.ResourceMonitorSucceeded(id, node),
        OperationKind.Cancel or OperationKind.Fence =>
            throw new System.Diagnostics.UnreachableException($"{ended.Operation.Kind} is not a local operation"),
    };
}
