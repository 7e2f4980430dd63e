using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Controller;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine;

/// <summary>
/// Startup and graceful shutdown. A node hands over its resources while it is still a member, and then sends a leave
/// message, so that no peer waits for the deadtime.
/// </summary>
internal sealed class NodeLifecycle(EngineOptions options, EngineStep step, ClusterTransport transport,
    ResourceExecutor executor, ClusterMembership membership, ClusterFencing fencing, ClusterController controller,
    ConfigurationStore configuration)
{
    private static readonly TimeSpan MaxLinger = TimeSpan.FromMilliseconds(200);

    // The scripts of a Heartbeat take a second or two, on a busy machine more.
    private static readonly TimeSpan MaxTakeover = TimeSpan.FromSeconds(30);

    private readonly NodeTable nodes = membership.Nodes;
    private readonly MessageSender sender = transport.Sender;
    private readonly EventLog events = transport.Events;
    private readonly LocalResourceSet local = executor.Resources;
    private readonly HeartbeatSharing sharing = controller.Sharing;
    private readonly Departure departure = new(step);
    private ulong leaveSequence;
    private bool stopsAgentOnly;
    private bool isForOlderPeer;

    public MonotonicTime NextDeadline => departure.NextDeadline;

    public bool HasLeft => departure.HasLeft;

    public bool IsOver => departure.IsHalted;

    public void Begin()
    {
        fencing.Start();
        membership.Start();
        events.Emit(EventKind.AgentStarted, EventSeverity.Info, nodes.LocalName, LifecycleMessages.AgentStarted(
            nodes.LocalName, options.Generation, nodes.Names.Length, configuration.Active.Groups.Length,
            fencing.Promise));
        foreach (var warning in options.Warnings)
        {
            events.Warn(
                EventKind.ConfigurationWarning, nodes.LocalName, LifecycleMessages.AgentStartupWarning(warning));
        }

        executor.Start();
    }

    public void Stop(bool hostStaysUp)
    {
        if (nodes.IsLeaving) return;
        departure.Begin();
        membership.BeginLeaving();
        stopsAgentOnly = hostStaysUp;
        sharing.Agreement?.Leave();
        step.NoteCause(LifecycleMessages.AgentStoppingCause(nodes.LocalName));
        step.RequestReport();
        step.RequestPlan();
        events.Emit(EventKind.AgentStopping, EventSeverity.Info, nodes.LocalName,
            LifecycleMessages.AgentStopping(nodes.LocalName));
    }

    /// <summary>
    /// Ends a node that starts beside a peer with too old a release. A member stays, unless that peer has taken groups
    /// over in a partition: it would never release them, so only this node can end the split brain.
    /// </summary>
    public void YieldToOlderPeer()
    {
        if (nodes.IsLeaving || !local.AllProbed || membership.FindExcludingPeer() is not { } older) return;
        isForOlderPeer = true;
        events.Emit(EventKind.AgentStopping, EventSeverity.Critical, nodes.LocalName,
            ReleaseMessages.AgentStoppedForOlderPeer(nodes.LocalName, older.Name));
        if (nodes.HasBeenMember)
        {
            Stop(hostStaysUp: false);
            return;
        }

        // Nothing is stopped. Clones may run on all nodes, so the peer need not fence this one for them.
        var left = local.All.Where(resource => resource.MayRun
            && configuration.Active.GroupOf(resource.Definition.Id) is not { IsClone: true })
            .Select(static resource => resource.Definition.Id).ToList();
        if (left.Count == 0) SendLeave();
        End(left);
    }

    public void AdvanceStop()
    {
        if (!nodes.IsLeaving || departure.IsHalted) return;
        if (departure.HasLeft)
        {
            Linger();
            return;
        }

        if (departure.IsTimeUp)
        {
            // First this node stops waiting for others, then for its own stops.
            if (departure.Phase == DeparturePhase.OutOfTime)
            {
                HaltNow();
                return;
            }

            departure.StopWaitingForOthers();
        }

        // In these cases no coordinator issues the stops, so this node stops its resources by itself.
        var alone = nodes.View is null || sharing.Peer is not null
            || (nodes.IsCoordinator && controller.Cluster.FindUndecided() is not null) || configuration.HasConflict
            || departure.Phase == DeparturePhase.OutOfTime || IsCoordinatorIdle();
        if (alone && local.AnyToGiveUp && !local.Releasing && !HaveStopsFailed())
            controller.StopAll(LifecycleMessages.AgentStoppingCause(nodes.LocalName).Description);
        if (local.Releasing || (local.AnyToGiveUp && !HaveStopsFailed())) return;
        if (controller.IsInTransition && departure.Phase != DeparturePhase.OutOfTime) return;
        // The driver ends that soon on a node that is being stopped.
        if (local.AnyDrain && departure.Phase == DeparturePhase.HandingOver) return;
        if (local.AnyActive || fencing.PrepareLeave()) Leave();
    }

    // A Heartbeat peer never fails back if this node restarts during its takeover, so the agent exits only afterwards.
    private void Linger()
    {
        var isTakingOver = sharing.Agreement?.IsPeerTakingOver == true && sharing.Peer is not null;
        if (departure.Phase == DeparturePhase.LettingTakeOver ? departure.IsTimeUp || !isTakingOver
            : departure.IsTimeUp && !isTakingOver) HaltNow();
        else if (departure.IsTimeUp)
        {
            RepeatLeave();
            departure.LetTakeOver(MaxTakeover);
        }
    }

    // The policy keeps the remaining resources here, for example an address that an unmanaged resource needs.
    private bool IsCoordinatorIdle()
    {
        var orders = controller.IsInTransition || nodes.CoordinatorReport?.Transition is not null;
        return departure.IsLeftAlone(
            orders || local.AnyDrain || local.All.Any(resource => resource.Busy is { Kind: not OperationKind.Monitor }),
            options.Deadtime);
    }

    // What still may run here could not be stopped: waiting longer does not help.
    private bool HaveStopsFailed() =>
        local.All.All(resource => resource.Busy is null
            && (!resource.MayRun || resource.IsUnmanaged || resource.StopFailure is not null
                || resource.RetryAt == MonotonicTime.Never))
        && local.All.Any(resource => resource.StopFailure is not null);

    private void Leave()
    {
        departure.Leave(options.Keepalive < MaxLinger ? options.Keepalive : MaxLinger);
        fencing.NoteDeparture();
        if (local.AnyActive && stopsAgentOnly && sharing.Peer is null
            && configuration.Active.NodesInMaintenance.Contains(nodes.LocalName))
        {
            membership.KeepResources();
            step.RequestReport();
            return;
        }

        if (local.AnyActive || !nodes.Peers.Any(peer => peer.IsAlive))
        {
            // With something still running here, the peers must not believe that all is free: they wait
            // for the deadtime.
            HaltNow();
            return;
        }

        SendLeave();
    }

    private void SendLeave()
    {
        sender.Begin(MessageTypes.ShutdownDone);
        sender.Encoder.Add(FieldNames.Status, "dead"u8);
        if (fencing.CedesGrant) sender.Encoder.AddDecimal(ClusterFields.CedesGrant, 1);
        sender.Send();
        leaveSequence = sender.LastSequence;
    }

    // No retransmission is possible after the exit. The packet is identical, because a new one would make a Heartbeat
    // peer run its scripts twice.
    private void RepeatLeave()
    {
        if (leaveSequence == 0) SendLeave();
        else if (sender.History.Find(leaveSequence, step.At, out var datagram) == RetransmitDecision.Send)
            sender.Repeat(leaveSequence, datagram);
    }

    private void HaltNow()
    {
        var kept = local.All.Where(resource => resource is { MayRun: true, IsUnmanaged: true })
            .Select(resource => resource.Definition.Id).ToList();
        var left = local.All.Where(resource => resource is { MayRun: true, IsUnmanaged: false })
            .Select(resource => resource.Definition.Id).ToList();
        if (left.Count + kept.Count == 0 && nodes.Peers.Any(peer => peer.IsAlive)) RepeatLeave();
        var note = kept.Count == 0 ? null : LifecycleMessages.AgentLeftResourcesRunning(kept);
        var severity = left.Count == 0 ? EventSeverity.Info : EventSeverity.Critical;
        events.Emit(EventKind.AgentStopped, severity, nodes.LocalName,
            left.Count == 0 ? LifecycleMessages.AgentStopped(nodes.LocalName, note)
                : LifecycleMessages.AgentStoppedUncleanly(nodes.LocalName, left, note));
        End(left);
    }

    private void End(List<string> left)
    {
        events.Share();
        departure.Halt();
        step.Effects.Add(new Halt(left.Count == 0, left.Count == 0 ? "" : $"still running: {string.Join(", ", left)}")
        {
            IsForOlderPeer = isForOlderPeer,
        });
    }
}
