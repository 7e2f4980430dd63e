using System.Text.Json;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Shared;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;

namespace Ha.Core.Engine.Execution;

/// <summary>
/// Handles this node's resources: the results of operations, the conditions that they wait for, and their release when
/// the node may not keep them.
/// </summary>
internal sealed class OwnResources(EngineOptions options, EngineStep step, EventLog events, LocalResourceSet local,
    IntentStore intents, AddressClaims claims, PlanningPace pace, TransitionWalk walk)
{
    /// <summary>Up to this many consecutive failures are each reported.</summary>
    private const int MaxReportedFailures = 8;

    private readonly ConditionTracker conditions = new();

    /// <summary>Reports a failure that the driver has detected, and runs the monitor that decides.</summary>
    public void LookAt(ResourceDisturbed disturbed)
    {
        if (local.Find(disturbed.Resource) is not { State: ResourceState.Started } resource) return;
        var kind = resource.Definition.IsVip ? EventKind.AddressLost : EventKind.ResourceDisturbed;
        events.Emit(kind, EventSeverity.Error, disturbed.Resource,
            ResourceMessages.ResourceFailureDetected(disturbed.Resource, options.LocalNode, disturbed.Detail));
        LocalResourceSet.LookNow(resource, step.At);
        if (!step.IsStalled) local.AdvanceTime(step.At, step.Effects);
    }

    /// <summary>A resource has begun or ceased to wait for a condition.</summary>
    public void NoteCondition(ConditionSeen seen)
    {
        if (!local.NoteCondition(seen.Resource, seen.WaitsFor)) return;
        step.Decide();
        step.Cause = seen.WaitsFor.IsNone ? WaitMessages.WaitEndedCause(options.LocalNode, seen.Resource)
            : WaitMessages.WaitStartedCause(options.LocalNode, seen.Resource, seen.WaitsFor.Description.Text);
        if (local.Find(seen.Resource) is { Definition.IsVip: true }) pace.NoteLink(isBack: seen.WaitsFor.IsNone);
    }

    /// <summary>Records the progress of a connection drain.</summary>
    public void NoteDrain(ClientsDraining seen) => local.NoteDrain(seen);

    /// <summary>
    /// Checks that peers see this node's virtual IPs, and updates the set of addresses that the driver guards.
    /// </summary>
    public void JudgeClaims()
    {
        if (claims.IsDue)
        {
            foreach (var resource in claims.WaitedForAndHeldByMembers())
                NoteCondition(new ConditionSeen(resource, WaitCondition.None));
            claims.Judge();
        }

        intents.GuardAddresses();
    }

    /// <summary>Reports the waits that have begun or ended.</summary>
    public void TellConditions()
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

    /// <summary>An operation has ended.</summary>
    public void Complete(OperationCompleted done)
    {
        if (local.Complete(done, step.At, step.Effects) is not { } ended)
            throw new InvariantBrokenException($"operation {done.Number} completed, but is not in progress");
        // An unchanged monitor result is not reported.
        if (!ended.IsNews) return;
        var isOrdered = ended.Operation is { Token: not null, Kind: not OperationKind.Probe };
        if (isOrdered && ended.Outcome == OperationOutcome.Succeeded) step.Proceed();
        else step.Decide();
        step.Show();
        ReportResult(ended, done);
        intents.TellServersAfter(ended);
        if (ended.Operation.Kind == OperationKind.Probe && local.AllProbed) step.Report();
    }

    /// <summary>Reports that this node may not keep its resources, and stops them.</summary>
    public void Release(Message why)
    {
        var node = options.LocalNode;
        events.Emit(EventKind.AuthorityLost, EventSeverity.Error, node, local.AnyToGiveUp
            ? ResourceMessages.ResourcesReleasing(node, why) : ResourceMessages.ResourcesNoneToRelease(node, why));
        GiveUpAll(ResourceMessages.ResourcesReleasingReason(node, why));
    }

    /// <summary>Stops all resources on this node, and discards all pending actions.</summary>
    public void GiveUpAll(Message why)
    {
        local.ReleaseAll(step.Effects);
        step.Report();
        if (walk.Current is not null) walk.Abort(why);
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

    private void ReportResult(EndedOperation ended, OperationCompleted done)
    {
        var (id, node, operation) = (ended.Resource.Definition.Id, options.LocalNode, ended.Operation.Kind);
        var failures = local.All.Where(one => one.Group == ended.Resource.Group).Max(one => one.History.InARow);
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
            step.Cause = ResourceMessages.ResourceFailureCause(id, node, ended.Resource.Detail);
        var message = ResourceMessages.ResourceOperationFailed(
            operation, id, node, ended.Outcome, ended.Duration, ended.WillRetry, OperationText.OutputOf(done));
        events.Emit(EventKind.OperationFailed, EventSeverity.Error, id, message,
            data: data.Add("outcome", JsonNamingPolicy.CamelCase.ConvertName(ended.Outcome.ToString())));
    }
}
