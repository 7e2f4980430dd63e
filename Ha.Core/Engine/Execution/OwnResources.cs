using Ha.Core.Contracts;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Shared;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using static Ha.Core.Text.TimeText;

namespace Ha.Core.Engine.Execution;

/// <summary>
/// What becomes of this node's own resources: results of operations, conditions that a resource waits for, and giving
/// all of them up when this node may not keep them.
/// </summary>
internal sealed class OwnResources(EngineOptions options, EngineStep step, EventLog events, LocalResourceSet local,
    IntentBook intents, AddressClaims claims, PlanningPace pace, TransitionWalk walk)
{
    /// <summary>How many failures in a row are told one by one.</summary>
    private const int ToldFailures = 8;

    private readonly ConditionStory conditions = new();

    /// <summary>The driver's word is the occasion; what counts is what the monitor finds.</summary>
    public void LookAt(ResourceDisturbed disturbed)
    {
        if (local.Find(disturbed.Resource) is not { State: ResourceState.Started } resource) return;
        var kind = resource.Definition.IsVip ? EventKind.AddressLost : EventKind.ResourceDisturbed;
        events.Emit(kind, EventSeverity.Error, disturbed.Resource, $"on {options.LocalNode}, {disturbed.Detail}");
        LocalResourceSet.LookNow(resource, step.At);
        if (!step.IsStalled) local.AdvanceTime(step.At, step.Effects);
    }

    /// <summary>A resource waits for something that passes by itself, or need not wait any more.</summary>
    public void NoteCondition(ConditionSeen seen)
    {
        if (!local.NoteCondition(seen.Resource, seen.WaitsFor)) return;
        step.Decide();
        step.Cause = seen.WaitsFor.Length == 0 ? $"{options.LocalNode} has what {seen.Resource} waited for"
            : $"{options.LocalNode} waits for {seen.WaitsFor}";
        if (local.Find(seen.Resource) is { Definition.IsVip: true }) pace.NoteLink(isBack: seen.WaitsFor.Length == 0);
    }

    /// <summary>Clients that an address has left behind are served on here, or no more.</summary>
    public void NoteDrain(ClientsDraining seen) => local.NoteDrain(seen);

    /// <summary>
    /// Whether the network knows what this node holds, and which addresses nobody else may take away.
    /// </summary>
    public void JudgeClaims()
    {
        if (claims.IsDue)
        {
            foreach (var resource in claims.WaitedForAndHeldByMembers()) NoteCondition(new ConditionSeen(resource, ""));
            claims.Judge();
        }

        intents.GuardAddresses();
    }

    /// <summary>Tells what resources wait for.</summary>
    public void TellConditions()
    {
        if (!local.Changed) return;
        foreach (var (kind, resource, condition) in conditions.Compare(local.All))
        {
            if (kind == EventKind.ConditionAwaited)
                events.Warn(kind, resource,
                    $"{options.LocalNode} waits for {condition}: {resource} cannot be started there before");
            else
                events.Emit(kind, EventSeverity.Info, resource, $"{options.LocalNode} waits no longer for {condition}");
        }
    }

    /// <summary>An operation has ended.</summary>
    public void Complete(OperationCompleted done)
    {
        if (local.Complete(done, step.At, step.Effects) is not { } ended)
            throw new InvariantBrokenException($"operation {done.Number} ended, but none of that number is under way");
        // A monitor that finds what it found before is no news to anybody.
        if (!ended.IsNews) return;
        var isOrdered = ended.Operation is { Token: not null, Kind: not OperationKind.Probe };
        if (isOrdered && ended.Outcome == OperationOutcome.Succeeded) step.Proceed();
        else step.Decide();
        step.Show();
        ReportEnd(ended);
        intents.TellServersAfter(ended);
        if (ended.Operation.Kind == OperationKind.Probe && local.AllProbed) step.Report();
    }

    /// <summary>This node may not keep what it runs.</summary>
    public void Release(string why)
    {
        events.Emit(EventKind.AuthorityLost, EventSeverity.Error, options.LocalNode, local.AnyToGiveUp
            ? $"giving up all resources here: {why}" : $"nothing runs here to give up: {why}");
        GiveUpAll($"{options.LocalNode} gives up what it runs: {why}");
    }

    /// <summary>Stops everything here. No order of before is carried out afterwards, whoever gave it.</summary>
    public void GiveUpAll(string why)
    {
        local.ReleaseAll(step.Effects);
        step.Report();
        if (walk.Current is not null) walk.Abort(why);
    }

    private void ReportEnd(EndedOperation ended)
    {
        var id = ended.Resource.Definition.Id;
        var node = options.LocalNode;
        var failures = local.All.Where(one => one.Group == ended.Resource.Group).Max(one => one.History.InARow);
        // What fails for days is told less and less often.
        if (failures > ToldFailures && !System.Numerics.BitOperations.IsPow2(failures)) return;
        if (ended.Resource.Detail.Length > 0)
        {
            if (ended.Operation.Kind == OperationKind.Monitor) step.Cause = $"on {node}, {ended.Resource.Detail}";
            events.Emit(EventKind.OperationFailed, EventSeverity.Error, id,
                $"on {node}, {ended.Resource.Detail}{(ended.WillRetry ? "; trying again" : "")}");
            return;
        }

        var took = Milliseconds(ended.Duration);
        switch (ended.Operation.Kind)
        {
            case OperationKind.Probe:
                events.Emit(EventKind.ResourceProbed, EventSeverity.Info, id,
                    ended.Resource.State == ResourceState.Started
                    ? $"{id} runs on {node} already" : $"{id} does not run on {node}");
                break;
            case OperationKind.Start:
                events.Emit(EventKind.OperationDone, EventSeverity.Info, id, $"{id} started on {node} in {took}");
                break;
            case OperationKind.Stop:
                events.Emit(EventKind.OperationDone, EventSeverity.Info, id, $"{id} stopped on {node} in {took}");
                break;
            case OperationKind.Announce:
                events.Emit(EventKind.OperationDone, EventSeverity.Info, id, $"{id} announced on {node} in {took}");
                break;
            case OperationKind.Monitor:
                events.Emit(EventKind.OperationDone, EventSeverity.Info, id, $"{id} is watched on {node} and is well");
                break;
            case OperationKind.Cancel or OperationKind.Fence:
                throw new System.Diagnostics.UnreachableException($"{ended.Operation.Kind} is no local operation");
        }
    }
}
