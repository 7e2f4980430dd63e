using Ha.Core.Catalog;
using Ha.Core.ClusterConfiguration;
using Ha.Core.Contracts;
using Ha.Core.Effects;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Time;

namespace Ha.Core.Engine.Intents;

/// <summary>
/// The intents and their end times: standby, pins, maintenance mode and HAProxy server overrides. The newest version on
/// any member applies to all, and survives a change of coordinator.
/// </summary>
/// <remarks>
/// The coordinator calls <see cref="Change"/>, and the other members <see cref="Adopt"/> its reports. HAProxy loses its
/// overrides on a restart, so they are applied after each change and each start (<see cref="TellServersAfter"/>).
/// </remarks>
internal sealed class IntentStore(EngineOptions options, EngineStep step, EventLog events, RunningConfiguration running,
    LocalResourceSet local, ViewAgreement views)
{
    private (ActiveConfiguration? Configuration, bool Maintenance) guardedBy;

    /// <summary>When the next intent expires.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    /// <summary>Whether a new coordinator has received the intents of all members.</summary>
    public bool AreGathered { get; set; }

    /// <summary>The current intents.</summary>
    public ClusterIntents Current { get; private set; } = options.Intents;

    /// <summary>Nothing is started or stopped, so nothing can move either.</summary>
    public bool HandsOff => Current.Maintenance || running.Active.Model.Options.MaintenanceMode;

    private bool IsNodeInMaintenance => Current.Maintenance || running.Active.Model.Options.MaintenanceMode
        || running.Active.NodesInMaintenance.Contains(options.LocalNode);

    /// <summary>Applies the server overrides to an HAProxy that was started or found running.</summary>
    public void TellServersAfter(EndedOperation ended)
    {
        var resource = ended.Resource;
        if (!resource.Definition.IsHaproxy || resource.State != ResourceState.Started
            || ended.Operation.Kind is not (OperationKind.Start or OperationKind.Probe)) return;
        step.Effects.Add(new ApplyServerIntents(resource.Definition.Id, Current.ServersOf(resource.Definition.Id)));
    }

    /// <summary>Only the coordinator ends them; a successor finds its own deadlines in what it has gathered.</summary>
    public void ScheduleEnd()
    {
        NextDeadline = MonotonicTime.Never;
        if (!views.IsCoordinator || !AreGathered) return;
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
        if (!views.IsCoordinator || !AreGathered) return;
        var left = ServerIntentRules.WithoutEnded(Current, step.Now.Wall);
        foreach (var resource in Current.Servers.Keys)
        {
            foreach (var intent in Current.ServersOf(resource).Except(left.ServersOf(resource)))
                ReportEnd(resource, intent);
        }

        if (left.MaintenanceUntil <= step.Now.Wall)
        {
            left = left with { Maintenance = false, MaintenanceUntil = null };
            step.Cause = IntentMessages.IntentMaintenanceExpiredCause();
            events.Emit(EventKind.MaintenanceEnded, EventSeverity.Info, "cluster",
                IntentMessages.IntentMaintenanceExpired());
        }

        foreach (var node in Current.StandbyUntil.Where(one => one.Value <= step.Now.Wall).Select(one => one.Key))
        {
            left = CommandRules.EndStandby(left, node, running.Active.Groups);
            step.Cause = IntentMessages.IntentStandbyExpiredCause(node);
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

    /// <summary>Updates which local resources are unmanaged.</summary>
    public void LeaveAlone() => local.LeaveAlone(IsNodeInMaintenance);

    /// <summary>
    /// Selects the virtual IPs that the driver removes if they appear without an action. Unmanaged addresses and
    /// maintenance mode are exempt, because a manual change is intentional there.
    /// </summary>
    public void GuardAddresses()
    {
        if (ReferenceEquals(guardedBy.Configuration, running.Active) && guardedBy.Maintenance == Current.Maintenance)
            return;
        guardedBy = (running.Active, Current.Maintenance);
        var none = IsNodeInMaintenance;
        step.Effects.Add(new GuardAddresses(none ? [] :
        [
            .. running.Active.Groups.SelectMany(group => group.Resources)
                .Where(resource => resource is { IsVip: true, IsManaged: true }).Select(resource => resource.Id),
        ]));
    }

    /// <summary>Changes the intents. Only on the coordinator.</summary>
    public void Change(ClusterIntents wanted)
    {
        var next = wanted with { Version = Math.Max(wanted.Version, Current.Version) + 1 };
        Adopt(next);
        step.Decide();
    }

    /// <summary>Applies new intents on this node.</summary>
    public void Adopt(ClusterIntents wanted)
    {
        foreach (var (group, version) in wanted.Cleanups)
        {
            if (Current.Cleanups.GetValueOrDefault(group) < version) local.CleanUp(group, step.Effects);
        }

        ApplyServerChanges(Current, wanted);
        Current = wanted;
        LeaveAlone();
        step.Report();
        step.Effects.Add(new StoreIntents(Current));
        ScheduleEnd();
    }

    private void ApplyServerChanges(ClusterIntents before, ClusterIntents wanted)
    {
        foreach (var resource in before.Servers.Keys.Union(wanted.Servers.Keys).Order(StringComparer.Ordinal))
        {
            if (!before.ServersOf(resource).SequenceEqual(wanted.ServersOf(resource)))
                step.Effects.Add(new ApplyServerIntents(resource, wanted.ServersOf(resource)));
        }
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
