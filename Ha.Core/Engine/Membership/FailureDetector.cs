using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// Declares a peer dead when no heartbeat has arrived within the deadtime that it announced, unless its stall is
/// tolerated.
/// </summary>
internal sealed class FailureDetector(EngineOptions options, EngineStep step, NodeTable nodes,
    ClusterTransport transport, RunningConfiguration running, HeartbeatSender heartbeats, OneWayPeers oneWay,
    StalledPeer stalled)
{
    private readonly EventLog events = transport.Events;
    private readonly CommonSilence commonSilence = new(options, step, nodes);

    public void BeginGeneration(Peer peer, in HeartbeatMessage message, uint generation)
    {
        var restarted = peer.Generation != 0;
        var wasAlive = peer.IsAlive;
        var facts = !wasAlive ? null : ImmutableSortedDictionary<string, string>.Empty
            .Add("silenceMs", $"{(long)(step.At - peer.Heartbeats.Last).TotalMilliseconds}");
        peer.EndGeneration();
        peer.Generation = generation;
        peer.Heartbeats.LastSequence = 0;
        peer.Heartbeats.Last = step.At;
        stalled.NoteHeartbeat();
        if (message.TryGetUuid(FieldNames.SourceUuid, out var uuid)) peer.Uuid = uuid;
        if (restarted)
        {
            events.Emit(EventKind.NodeRestarted, EventSeverity.Warning, peer.Name, wasAlive
                ? NodeMessages.NodeRestartedWithinDeadtime(peer.Name, generation)
                : NodeMessages.NodeBackAfterRestart(peer.Name, generation), data: facts);
        }

        BecomeJoining(peer, announce: !restarted);
    }

    /// <summary>Reports a heartbeat that is late, or that ends an absence.</summary>
    public void NoteHeartbeat(Peer peer, bool healed)
    {
        var gap = step.At - peer.Heartbeats.Last;
        stalled.NoteHeartbeat();
        commonSilence.NoteHeartbeat(peer);
        // What has cut this node off has also kept its own heartbeats from the peer, whose echo is therefore old.
        if (peer.State != NodeState.HalfConnected && gap > peer.Deadtime / 2
            && gap > options.ToleranceOf(peer.Deadtime)) peer.Heartbeats.Since = step.At;
        if (healed)
        {
            peer.EndGeneration();
            events.Emit(EventKind.PartitionHealed, EventSeverity.Warning, peer.Name,
                NodeMessages.NodeBackWithoutRestart(peer.Name, gap));
            BecomeJoining(peer, announce: false);
        }
        else if (peer.State is NodeState.Unknown or NodeState.Dead)
        {
            BecomeJoining(peer, announce: true);
        }
        else if (gap > transport.Links.WarntimeOf(peer) && peer.Heartbeats.LastUnixMs > 0)
        {
            events.Emit(EventKind.NodeLate, EventSeverity.Warning, peer.Name,
                NodeMessages.NodeHeartbeatLate(peer.Name, gap, options.Warntime));
        }
    }

    /// <summary>The only place that derives the state of a reachable peer.</summary>
    public void UpdateState(Peer peer)
    {
        Invariant.Holds(peer.IsAlive);
        var before = peer.State;
        peer.State = peer.Product == NodeProduct.Heartbeat
            ? peer.Status == HeartbeatStatus.Active ? NodeState.Online : NodeState.Joining
            : oneWay.IsDeaf(peer) ? NodeState.HalfConnected
            : !nodes.IsMember(peer) ? NodeState.Joining
            : peer.Report?.Leaving == true ? NodeState.Leaving : NodeState.Online;
        if (peer.State == before) return;
        peer.Reason = peer.State switch
        {
            NodeState.HalfConnected => NodeMessages.NodeOneWayReason(nodes.LocalName, oneWay.Why(peer)).Text,
            NodeState.Joining => NodeMessages.NodeJoiningReason().Text,
            NodeState.Leaving => NodeMessages.NodeLeavingReason().Text,
            _ => "",
        };
        if (peer.State == NodeState.HalfConnected) oneWay.Report(peer);
        step.RequestSnapshot();
        step.RequestPlan();
    }

    public void CheckTimeouts(Peer peer)
    {
        transport.Links.CheckTimeouts(peer);
        if (peer.State == NodeState.Unknown)
        {
            if (step.At >= nodes.GraceEnd)
                DeclareUnreachable(peer, NodeMessages.NodeInitdeadExpired(options.Initdead));
        }
        else if (peer.IsAlive && step.At > stalled.Postpone(peer, TimeoutOf(peer)))
        {
            var silence = step.At - peer.Heartbeats.Last;
            DeclareUnreachable(peer, stalled.Explain(
                NodeMessages.NodeDeadtimeExpired(transport.Links.InterfacesOf(peer), silence, peer.Deadtime)));
        }
        else if (peer.IsAlive)
        {
            stalled.AdvanceTime(peer, TimeoutOf(peer));
            UpdateState(peer);
        }
    }

    /// <summary>Removes a peer that has been fenced, without waiting for its deadtime.</summary>
    public void DeclareDead(Peer peer, Message evidence) => MarkDead(
        peer, evidence, NodeMessages.NodeFencedCause(peer.Name),
        NodeMessages.NodeFencedWhileReachable(peer.Name, evidence));

    public MonotonicTime NextDeadlineOf(Peer peer)
    {
        if (!peer.IsAlive) return MonotonicTime.Never;
        var timeout = TimeoutOf(peer);
        var next = MonotonicTime.Min(
            stalled.Postpone(peer, timeout) + TimeSpan.FromMicroseconds(1), stalled.NextProbe(timeout));
        var risk = peer.Heartbeats.Last + options.ToleranceOf(peer.Deadtime) + TimeSpan.FromMicroseconds(1);
        return risk > step.At ? MonotonicTime.Min(risk, next) : next;
    }

    /// <returns>False if the message is ignored.</returns>
    public bool ReceiveLeave(Peer peer)
    {
        if (peer.State == NodeState.Left) return false;
        // Without an echo the message may be a replay, which would cause a second start without fencing (S6).
        if (peer.Product != NodeProduct.Heartbeat && !peer.Echo.Exists) return false;
        peer.State = NodeState.Left;
        peer.Status = HeartbeatStatus.Dead;
        peer.Reason = NodeMessages.NodeLeftReason().Text;
        peer.Past.LeftSince = peer.Echo.SentAt;
        peer.Past.LeftUnseen = step.IsStalled;
        peer.MayHaveStarted = false;
        peer.EndGeneration();
        step.NoteCause(NodeMessages.NodeLeftCause(peer.Name));
        step.RequestPlan();
        step.RequestSnapshot();
        events.Emit(EventKind.NodeLeft, EventSeverity.Info, peer.Name, NodeMessages.NodeLeft(peer.Name));
        return true;
    }

    private void DeclareUnreachable(Peer peer, Message evidence) => MarkDead(
        peer, evidence, NodeMessages.NodeUnreachableCause([peer.Name]),
        NodeMessages.NodeUnreachable(peer.Name, evidence));

    private void MarkDead(Peer peer, Message reason, TransitionCause cause, Message message)
    {
        Invariant.Holds(peer.IsAlive || peer.State == NodeState.Unknown);
        var isExpected = peer.State == NodeState.Unknown && !running.Active.Vrrp.IsEmpty;
        peer.State = NodeState.Dead;
        peer.Status = HeartbeatStatus.Dead;
        peer.Reason = reason.Text;
        peer.EndGeneration();
        peer.Sequence.Reset();
        step.NoteCause(cause);
        step.RequestSnapshot();
        step.RequestPlan();
        if (isExpected)
            events.Emit(EventKind.VrrpChanged, EventSeverity.Info, peer.Name, VrrpMessages.VrrpPeerExpected(peer.Name));
        else events.Emit(EventKind.NodeDead, EventSeverity.Error, peer.Name, message);
    }

    private void BecomeJoining(Peer peer, bool announce)
    {
        peer.State = NodeState.Joining;
        peer.Heartbeats.Since = step.At;
        peer.Reason = NodeMessages.NodeJoiningReason().Text;
        // The peer can join only after it has received this node's echo.
        heartbeats.Greet();
        step.RequestSnapshot();
        step.RequestPlan();
        if (announce)
            events.Emit(EventKind.NodeHeard, EventSeverity.Info, peer.Name,
                NodeMessages.NodeReachable(peer.Name, peer.Generation));
    }

    // initdead replaces the deadtime until this node has been a member.
    private MonotonicTime TimeoutOf(Peer peer)
    {
        // Silence does not count while no medium works.
        var death = MonotonicTime.Max(peer.Heartbeats.Last, transport.Reception.BackSince) + peer.Deadtime;
        return nodes.HasBeenMember ? commonSilence.Postpone(peer, death) : MonotonicTime.Max(death, nodes.GraceEnd);
    }
}
