using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Fencing;
using Ha.Core.Heartbeat;
using Ha.Core.Inputs;
using Ha.Core.Membership;
using Ha.Core.Messages;
using Ha.Core.Time;

namespace Ha.Core.Engine.Liveness;

/// <summary>
/// Who is alive: statuses and echoes in, verdicts out. A node is dead when no status of it came in for the deadtime it
/// announced itself; silence that overlaps this node's own pauses does not count (S12 of docs/simulation.md).
/// </summary>
internal sealed class PeerWatch(EngineOptions options, EngineStep step, PeerTable peers, MessageSender sender,
    EventLog events, Fencer fencer, ReceptionMonitor hearing, Joining joining, ViewAgreement views, Reachability reach,
    ArbiterGrants arbiter, StatusBeat beat, Retransmission lost, LinkWatch links, NodeIdentity identity, Pauses pauses,
    Orders orders, OneWayPeers oneWay, Workload work)
{
    private static readonly TimeSpan LongestDeadtime = TimeSpan.FromHours(1);

    /// <summary>A peer has started again, or is heard for the first time.</summary>
    public void BeginLife(Peer peer, in HeartbeatMessage message, uint generation)
    {
        var restarted = peer.Generation != 0;
        var wasAlive = peer.IsAlive;
        peer.ForgetLife();
        // Whoever was to be fenced is gone: a new life has nothing to be fenced for.
        orders.ForgetFencing(peer.Name);
        peer.Generation = generation;
        peer.Heard.LastSequence = 0;
        peer.Heard.Last = step.At;
        if (message.TryGetUuid(FieldNames.SourceUuid, out var uuid)) peer.Uuid = uuid;
        if (restarted)
        {
            events.Emit(EventKind.NodeRestarted, EventSeverity.Warning, peer.Name, wasAlive
                ? NodeMessages.NodeRestartedWithinDeadtime(peer.Name, generation)
                : NodeMessages.NodeBackAfterRestart(peer.Name, generation));
        }

        BecomeJoining(peer, announce: !restarted);
    }

    /// <summary>A status has come.</summary>
    public void Receive(Peer peer, in HeartbeatMessage message, bool healed)
    {
        var gap = step.At - peer.Heard.Last;
        // A node that has said good-bye stays on the air for a moment: that is not a return.
        if (peer.State == NodeState.Left) return;
        if (healed)
        {
            peer.ForgetLife();
            events.Emit(EventKind.PartitionHealed, EventSeverity.Warning, peer.Name,
                NodeMessages.NodeBackWithoutRestart(peer.Name, gap));
            BecomeJoining(peer, announce: false);
        }
        else if (peer.State is NodeState.Unknown or NodeState.Dead)
        {
            BecomeJoining(peer, announce: true);
        }
        else if (gap > links.WarntimeOf(peer) && peer.Heard.LastUnixMs > 0)
        {
            events.Emit(EventKind.NodeLate, EventSeverity.Warning, peer.Name,
                NodeMessages.NodeHeartbeatLate(peer.Name, gap, options.Warntime));
        }

        pauses.NoteHeardAgain(peer);
        hearing.HearPeer();
        peer.Heard.Last = step.At;
        peer.Heard.LastUnixMs = step.Now.UnixMilliseconds;
        var heardUs = peer.HearsUs(work.LongestDeadtime);
        var wasDeaf = peer.IsDeaf;
        ReadStatus(peer, message);
        sender.HearProtocol(peer, message);
        fencer.Hear(peer.Name, peer.Generation, RanAt(peer));
        Reconsider(peer);
        oneWay.Note(peer, wasDeaf);
        if (beat.IsAtRisk(peer)) beat.Hasten();
        if (peer.State == NodeState.Joining && peer.Product == NodeProduct.HaAppliance) HastenJoining(peer, heardUs);
    }

    /// <summary>
    /// Membership state follows from what is known; this is the one place that derives it for a node that is heard.
    /// </summary>
    public void Reconsider(Peer peer)
    {
        var before = peer.State;
        peer.State = peer.Product == NodeProduct.Heartbeat
            ? peer.Status == HeartbeatStatus.Active ? NodeState.Online : NodeState.Joining
            : oneWay.IsDeaf(peer) ? NodeState.HalfConnected
            : !views.Has(peer) ? NodeState.Joining
            : peer.Report?.Leaving == true ? NodeState.Leaving : NodeState.Online;
        if (peer.State == before) return;
        peer.Reason = peer.State switch
        {
            NodeState.HalfConnected => NodeMessages.NodeOneWayReason(options.LocalNode, oneWay.Why(peer)).Text,
            NodeState.Joining => NodeMessages.NodeJoiningReason().Text,
            NodeState.Leaving => NodeMessages.NodeLeavingReason().Text,
            _ => "",
        };
        if (peer.State == NodeState.HalfConnected)
        {
            events.Emit(EventKind.LinkOneWay, EventSeverity.Error, peer.Name,
                NodeMessages.NodeOneWay(peer.Name, options.LocalNode, work.LongestDeadtime, oneWay.Why(peer)));
        }

        step.Show();
        step.Decide();
    }

    /// <summary>Whether a peer has been silent for too long.</summary>
    public void Judge(Peer peer)
    {
        links.Judge(peer);
        if (peer.State == NodeState.Unknown)
        {
            if (step.At >= joining.GraceEnd)
                DeclareUnreachable(peer, NodeMessages.NodeInitdeadExpired(options.Initdead));
        }
        else if (peer.IsAlive && step.At > DeathOf(peer))
        {
            var silence = step.At - peer.Heard.Last;
            DeclareUnreachable(
                peer, NodeMessages.NodeDeadtimeExpired(links.InterfacesOf(peer), silence, peer.Deadtime));
        }
        else if (peer.IsAlive)
        {
            Reconsider(peer);
        }

        identity.NoticeNamesakeGone(peer);
    }

    /// <summary>Removes a peer that has been fenced, without waiting for its deadtime.</summary>
    public void DeclareDead(Peer peer, Message evidence) => MarkDead(
        peer, evidence, NodeMessages.NodeFencedCause(peer.Name),
        NodeMessages.NodeFencedWhileReachable(peer.Name, evidence));

    /// <summary>When a peer is to be judged again though nothing was heard.</summary>
    public MonotonicTime NextDeadlineOf(Peer peer)
    {
        var next = links.NextJudgementOf(peer);
        if (!peer.IsAlive) return next;
        next = MonotonicTime.Min(next, peer.Sequence.NextRequest);
        var risk = peer.Heard.Last + beat.ToleranceOf(peer.Deadtime) + TimeSpan.FromMicroseconds(1);
        if (risk > step.At) next = MonotonicTime.Min(next, risk);
        next = MonotonicTime.Min(next, DeathOf(peer) + TimeSpan.FromMicroseconds(1));
        return peer.NextReportRequest != default ? MonotonicTime.Min(next, peer.NextReportRequest) : next;
    }

    /// <summary>A peer has released its resources and is leaving.</summary>
    public void ReceiveGoodBye(Peer peer)
    {
        if (peer.State == NodeState.Left) return;
        // Only a life that has heard ours says good-bye to us: an earlier one's, played again, would be believed by a
        // node that has just started, and what runs there be started a second time without fencing (S6).
        if (peer.Product != NodeProduct.Heartbeat && !peer.Echo.Exists) return;
        peer.State = NodeState.Left;
        peer.Status = HeartbeatStatus.Dead;
        peer.Reason = NodeMessages.NodeLeftReason().Text;
        peer.Past.LeftSince = peer.Echo.SentAt;
        peer.Past.LeftUnseen = step.IsStalled;
        peer.MayHaveStarted = false;
        peer.ForgetLife();
        arbiter.AskSoon();
        step.Cause = NodeMessages.NodeLeftCause(peer.Name);
        step.Decide();
        step.Show();
        events.Emit(EventKind.NodeLeft, EventSeverity.Info, peer.Name, NodeMessages.NodeLeft(peer.Name));
    }

    private void DeclareUnreachable(Peer peer, Message evidence) => MarkDead(
        peer, evidence, NodeMessages.NodeUnreachableCause([peer.Name]),
        NodeMessages.NodeUnreachable(peer.Name, evidence));

    private void MarkDead(Peer peer, Message reason, TransitionCause cause, Message message)
    {
        peer.State = NodeState.Dead;
        peer.Status = HeartbeatStatus.Dead;
        peer.Reason = reason.Text;
        peer.ForgetLife();
        peer.Sequence.Reset();
        step.Cause = cause;
        step.Show();
        step.Decide();
        events.Emit(EventKind.NodeDead, EventSeverity.Error, peer.Name, message);
    }

    private void BecomeJoining(Peer peer, bool announce)
    {
        peer.State = NodeState.Joining;
        peer.Heard.Since = step.At;
        peer.Reason = NodeMessages.NodeJoiningReason().Text;
        // The sooner it reads in our echo that we hear it, the sooner it can join.
        beat.Greet();
        step.Show();
        step.Decide();
        if (announce)
            events.Emit(EventKind.NodeHeard, EventSeverity.Info, peer.Name,
                NodeMessages.NodeReachable(peer.Name, peer.Generation));
    }

    // Whoever echoes a status of ours ran when that was sent. Who echoes nothing, because he cannot or has been deaf
    // for a whole deadtime, is believed but for what may have been under way.
    private MonotonicTime RanAt(Peer peer) => peer.Product == NodeProduct.Heartbeat || oneWay.IsDeaf(peer)
        ? step.At - Fencer.InFlight : peer.Echo.SentAt;

    // What waited on the way while a cut lasted comes in old: our echo of it proves nothing. Until a joining peer can
    // read in our status that we hear it now, and tells us the same, statuses go out four times as often. Whoever
    // learns that it is heard says so at once: only now it accepts a proposal, which then comes again.
    private void HastenJoining(Peer peer, bool heardUs)
    {
        if (!peer.HearsUs(work.LongestDeadtime))
            beat.Hasten();
        else if (!heardUs)
            beat.Greet();
        views.AskAgainSoon(peer);
    }

    private void ReadStatus(Peer peer, in HeartbeatMessage message)
    {
        if (message.TryGetHex(FieldNames.Sequence, out var sequence))
            peer.Heard.LastSequence = Math.Max(peer.Heard.LastSequence, sequence);
        if (message.TryGetHex(FieldNames.Deadtime, out var deadtime) && deadtime is > 0 and < int.MaxValue)
        {
            var announced = TimeSpan.FromMilliseconds((long)deadtime);
            peer.Deadtime = announced > LongestDeadtime ? LongestDeadtime : announced;
        }

        if (message.TryGet(FieldNames.Status, out var word)
            && StatusValues.Read(word) is var status && status != peer.Status)
        {
            peer.Status = status;
            step.Show();
            step.Decide();
            events.Emit(EventKind.NodeStatus, EventSeverity.Info, peer.Name,
                NodeMessages.NodeStatusUpdate(peer.Name, status.ToString().ToLowerInvariant()));
        }

        if (!message.TryGet(ClusterFields.Product, out _))
        {
            peer.Product = NodeProduct.Heartbeat;
            return;
        }

        peer.Product = NodeProduct.HaAppliance;
        peer.Heard.ReadsChanges = message.TryGet(ClusterFields.ReadsChanges, out _);
        peer.HearsNobody = message.TryGet(ReceptionMonitor.DeafField, out _)
            && step.At > hearing.SpeaksSince + options.Deadtime;
        if (message.TryGet(ClusterFields.View, out var text) && ViewId.TryParse(text, out var id))
        {
            // Who confirms a view lets the coordinator go on.
            if (peer.AnnouncedView != id) HearView(peer, id);
        }

        if (message.TryGetHex(ClusterFields.Epoch, out var epoch)) views.Learn(epoch);
        if (message.TryGetHex(ClusterFields.ReportVersion, out var version))
            lost.NoticeReportVersion(peer, (long)version);
        if (!message.TryGet(ClusterFields.Echo, out var echo)) return;
        ReadEcho(peer, echo);
        reach.NoteWhoIsHeardElsewhere(peer, echo);
    }

    private void HearView(Peer peer, ViewId id)
    {
        step.Decide();
        peer.AnnouncedView = id;
        if (id.Exists && id != views.Id && id.ToString() != (peer.Report ?? peer.Past.Report)?.View)
            peer.MayHaveStarted = true;
    }

    // name:generation:sequence[,...]: ours says which of our statuses the peer heard last.
    private void ReadEcho(Peer peer, ReadOnlySpan<byte> echo)
    {
        if (!EchoField.TryFind(echo, peers.LocalNameUtf8, out var generation, out var sequence)) return;
        if (generation != options.Generation) identity.HearOwnName(generation, sequence);
        else if (sender.TrySentAt(sequence, out var at)) peer.Echo.Hear(at);
    }

    // Until communication is up, initdead stands in for the deadtime. Who leaves a view to join another knows it is up.
    private MonotonicTime DeathOf(Peer peer)
    {
        // What could not have been heard proves nothing.
        var death = MonotonicTime.Max(peer.Heard.Last, hearing.BackSince) + peer.Deadtime;
        return joining.HasBeenMember ? death : MonotonicTime.Max(death, joining.GraceEnd);
    }
}
