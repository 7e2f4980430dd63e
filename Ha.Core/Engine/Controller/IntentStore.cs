using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// The intents and their end times: standby, pins, maintenance mode and HAProxy server overrides. The newest version on
/// any member applies to all, and survives a change of coordinator.
/// </summary>
internal sealed class IntentStore(EngineStep step, NodeTable nodes, EventLog events, RunningConfiguration running,
    ResourceExecutor executor)
{
    /// <summary>When the next intent expires.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    /// <summary>Whether a new coordinator has received the intents of all members.</summary>
    public bool AreGathered { get; private set; }

    public ClusterIntents Current => executor.Intents;

    /// <summary>Nothing is started or stopped, so nothing can move either.</summary>
    public bool HandsOff => Current.Maintenance || running.Active.Model.Options.MaintenanceMode;

    /// <summary>Only the coordinator ends them; a successor finds its own deadlines in what it has gathered.</summary>
    public void ScheduleEnd()
    {
        NextDeadline = MonotonicTime.Never;
        if (!nodes.IsCoordinator || !AreGathered) return;
        DateTimeOffset? standby = Current.StandbyUntil.IsEmpty ? null : Current.StandbyUntil.Values.Min();
        if (new[] { ServerIntentRules.NextEnd(Current), Current.MaintenanceUntil, standby }.Min() is not { } end)
            return;
        var left = end - step.Now.Wall;
        NextDeadline = step.At + (left > TimeSpan.Zero ? left : TimeSpan.FromMilliseconds(1));
    }

    /// <summary>Removes expired intents. Only the coordinator does so.</summary>
    public void EndTimed()
    {
        if (step.At < NextDeadline) return;
        NextDeadline = MonotonicTime.Never;
        if (!nodes.IsCoordinator || !AreGathered) return;
        var left = ServerIntentRules.WithoutEnded(Current, step.Now.Wall);
        foreach (var resource in Current.Servers.Keys)
        {
            foreach (var intent in Current.ServersOf(resource).Except(left.ServersOf(resource)))
                ReportEnd(resource, intent);
        }

        if (left.MaintenanceUntil <= step.Now.Wall)
        {
            left = left with { Maintenance = false, MaintenanceUntil = null };
            step.NoteCause(IntentMessages.IntentMaintenanceExpiredCause());
            events.Emit(EventKind.MaintenanceEnded, EventSeverity.Info, "cluster",
                IntentMessages.IntentMaintenanceExpired());
        }

        foreach (var node in Current.StandbyUntil.Where(pair => pair.Value <= step.Now.Wall).Select(pair => pair.Key))
        {
            left = CommandRules.EndStandby(left, node, running.Active.Groups);
            step.NoteCause(IntentMessages.IntentStandbyExpiredCause(node));
            events.Emit(EventKind.StandbyEnded, EventSeverity.Info, node, IntentMessages.IntentStandbyExpired(node));
        }

        // Nothing has expired if the wall clock was set back.
        if (left.SameAs(Current)) ScheduleEnd();
        else Change(left);
    }

    /// <summary>Removes the overrides of HAProxy resources that are no longer configured.</summary>
    public void DropObsoleteServers()
    {
        var left = ServerIntentRules.WithoutUnknown(Current, running.Active.Groups);
        if (!left.SameAs(Current)) Change(left);
    }

    /// <summary>Changes the intents. Only on the coordinator.</summary>
    public void Change(ClusterIntents wanted)
    {
        var next = wanted with { Version = Math.Max(wanted.Version, Current.Version) + 1 };
        Adopt(next);
        step.RequestPlan();
    }

    public void Adopt(ClusterIntents wanted)
    {
        executor.Apply(wanted);
        ScheduleEnd();
    }

    public void BeginView() => AreGathered = false;

    /// <summary>On a new coordinator, adopts the newest intents that any member has reported.</summary>
    public void Gather()
    {
        Invariant.Holds(nodes.IsCoordinator && !AreGathered);
        AreGathered = true;
        ImmutableArray<ClusterIntents> known =
            [Current, .. nodes.Peers.Where(nodes.IsMember).Select(static peer => peer.Report!.Intents)];
        // Both sides of a partition may have issued the same version with different content.
        var newest = known.MaxBy(static intents => intents.Version)!;
        if (known.Any(intents => !intents.SameAs(newest))) Change(newest);
        // The previous coordinator may have started monitors after an end of maintenance that no member knows of.
        executor.UpdateUnmanaged();
        ScheduleEnd();
    }

    public void DropObsoletePins(Func<int, bool> mayRunOn)
    {
        var obsolete = Current.Pins
            .Where(pin => !mayRunOn(nodes.IndexOf(pin.Value))
                || running.Active.Groups.All(group => group.Id != pin.Key))
            .Select(pin => pin.Key)
            .ToList();
        if (obsolete.Count == 0) return;
        Change(Current with { Pins = Current.Pins.RemoveRange(obsolete) });
    }

    /// <summary>A failover ends an operator's placement, or the group would return whatever its settings say.</summary>
    public void DropOverriddenPins(ImmutableArray<GroupPlacement> placements)
    {
        if (Current.Pins.IsEmpty) return;
        var overridden = placements.Where(placement => placement is { Blocked: false, Nodes: [var node] }
                && Current.Pins.GetValueOrDefault(placement.Group, node) != node
                && running.Active.GroupNamed(placement.Group) is { IsClone: false })
            .Select(static placement => placement.Group).ToList();
        if (overridden.Count > 0) Change(Current with { Pins = Current.Pins.RemoveRange(overridden) });
    }

    private void ReportEnd(string resource, ServerIntent intent)
    {
        var stateEnds = intent.Until <= step.Now.Wall;
        var weightEnds = intent.WeightUntil <= step.Now.Wall;
        events.Emit(EventKind.ServerIntentEnded, EventSeverity.Info, resource,
            IntentMessages.IntentServerOverrideExpired(resource, intent.Backend, intent.Server, intent.Actor,
                stateEnds ? intent.State : null, weightEnds ? intent.Weight : null));
    }
}
