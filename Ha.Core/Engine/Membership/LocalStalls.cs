using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// Handles stalls of this node. The peers' silence during one does not count, but they may have taken over, so nothing
/// starts until each has echoed a later heartbeat.
/// </summary>
internal sealed class LocalStalls(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    LocalResourceSet local, ReceptionMonitor reception, Workload work)
{
    /// <summary>With a deadtime of some milliseconds a busy machine gives shorter ones all the time.</summary>
    private static readonly TimeSpan MinReportedStall = TimeSpan.FromMilliseconds(50);

    private MonotonicTime? endedAt;
    private MonotonicTime? unawareUntil;
    private TimeSpan length;
    private bool hasHeldUp;

    /// <summary>Whether a pause that was longer than the deadtime has ended just now.</summary>
    public bool HasJustEnded => endedAt is { } end && step.At - end < options.Deadtime * 2;

    /// <summary>Counts the pauses during which a peer may have declared this node dead.</summary>
    public int LongPauses { get; private set; }

    public bool AreExcused => work.IsExcused;

    public void Expect(StallExpected pause)
    {
        if (pause == StallExpected.Restart) work.ExpectRestart();
        else work.ExpectPause();
    }

    public void Begin(TimeSpan gap)
    {
        length += gap;
        if (unawareUntil is not null) unawareUntil = step.At;
        foreach (var peer in nodes.Peers) peer.DiscountStall(gap, step.At);
        reception.DiscountStall(gap, step.At);
        if (nodes.View is null) nodes.WaitingSince += gap;
        if (gap < MinReportedStall || (AreExcused && gap < work.MaxDeadtime)) return;
        events.Emit(EventKind.LoopStalled, gap >= options.Deadtime ? EventSeverity.Error : EventSeverity.Warning,
            nodes.LocalName, LifecycleMessages.AgentStalled(nodes.LocalName, gap));
    }

    /// <returns>How long this node did not run.</returns>
    public TimeSpan End()
    {
        if (length >= options.Deadtime) endedAt = step.At;
        if (length >= (AreExcused ? work.MaxDeadtime : options.Deadtime) / 2) LongPauses++;
        // A second stall before the peers have responded extends the first.
        if (length >= options.Deadtime / 2 || unawareUntil is not null)
        {
            unawareUntil = step.At;
            // The coordinator repeats the actions that are still valid.
            local.DropPendingOrders();
        }

        var ended = length;
        length = TimeSpan.Zero;
        return ended;
    }

    /// <summary>
    /// A peer that has not echoed a heartbeat sent after the stall; its own heartbeats may be delayed ones. A short
    /// stall counts together with the silence around it. The deadtime bounds the wait.
    /// </summary>
    public Peer? FindUnconfirmed()
    {
        var silent = FindAwaitedPeer();
        hasHeldUp |= silent is not null;
        return silent;
    }

    private Peer? FindAwaitedPeer()
    {
        foreach (var peer in nodes.Peers)
        {
            if (peer.IsAlive && MayHaveGoneOn(peer)
                && (peer.Echo.SentAt < unawareUntil || peer.Echo.MayConsiderUsDead(options.Deadtime, step.At)))
                return peer;
        }

        if (FindLeftUnseen() is { } left) return left;
        unawareUntil = null;
        return FindSilentSinceReturn();
    }

    public string WhyUnconfirmed(Peer silent) => (silent.State == NodeState.Dead
        ? LifecycleMessages.AgentAwaitsPeerAfterOutage(nodes.LocalName, silent.Name, silent.Deadtime)
        : silent.IsAlive ? LifecycleMessages.AgentAwaitsPeerAfterStall(nodes.LocalName, silent.Name)
        : LifecycleMessages.AgentAwaitsPeerThatLeft(nodes.LocalName, silent.Name, options.Deadtime)).Text;

    public void NoteHeartbeat(Peer peer)
    {
        if (unawareUntil is null && peer.Echo.Forgiven <= TimeSpan.Zero) return;
        // A large plan is a stall itself, so planning after every stall would never end.
        if (hasHeldUp || !work.IsLarge) step.Proceed();
        else FindAwaitedPeer();
        hasHeldUp = false;
    }

    // A joining node may have served alone during the stall, as a member may.
    private bool MayHaveGoneOn(Peer peer) => nodes.IsMember(peer)
        || peer is { State: NodeState.Joining, Product: not NodeProduct.Heartbeat };

    // Peers may have been running while no medium worked, so each gets a deadtime to appear.
    private Peer? FindSilentSinceReturn()
    {
        foreach (var peer in nodes.Peers)
        {
            var end = reception.BackSince + peer.Deadtime;
            if (peer.State != NodeState.Dead || peer.Heartbeats.Last >= reception.BackSince || step.At >= end
                || peer.Heartbeats.Last + peer.Deadtime <= reception.DisconnectedSince) continue;
            step.RequestPlanBy(end);
            return peer;
        }

        return null;
    }

    // A leave message that queued up during a stall may be old, and its sender may have restarted and taken over. It
    // gets a deadtime to appear.
    private Peer? FindLeftUnseen()
    {
        if (unawareUntil + options.Deadtime is not { } end) return null;
        foreach (var peer in nodes.Peers)
        {
            if (!peer.Past.LeftUnseen) continue;
            if (peer.State == NodeState.Left && step.At < end)
            {
                step.RequestPlanBy(end);
                return peer;
            }

            peer.Past.LeftUnseen = false;
        }

        return null;
    }
}
