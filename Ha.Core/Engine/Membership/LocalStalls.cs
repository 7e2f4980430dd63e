using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// This node did not run for a while: silence of others meanwhile is not their death, but they may have acted on its
/// own. What was decided before is not gone on with until every member has been heard again.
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

    /// <summary>Whether the others have been told to expect one.</summary>
    public bool AreExcused => work.IsExcused;

    /// <summary>This node is about to stand still.</summary>
    public void Expect(StallExpected pause)
    {
        if (pause == StallExpected.Restart) work.ExpectRestart();
        else work.ExpectPause();
    }

    /// <summary>This node did not run, and now reads what waited meanwhile.</summary>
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

    /// <summary>What waited meanwhile has been read.</summary>
    /// <returns>How long this node did not run.</returns>
    public TimeSpan End()
    {
        if (length >= options.Deadtime) endedAt = step.At;
        if (length >= (AreExcused ? work.MaxDeadtime : options.Deadtime) / 2) LongPauses++;
        // Who stands still again before he has heard anybody knows no more than before.
        if (length >= options.Deadtime / 2 || unawareUntil is not null)
        {
            unawareUntil = step.At;
            // Whoever still means it orders it again.
            local.DropPendingOrders();
        }

        var ended = length;
        length = TimeSpan.Zero;
        return ended;
    }

    /// <summary>
    /// What was sent after the pause has been answered: a status alone may have been on its way for long. A short pause
    /// counts together with the silence around it. Bounded by the deadtime: whoever is not heard for that long is no
    /// member any more.
    /// </summary>
    public Peer? FindUnconfirmed()
    {
        var unheard = FindAwaitedPeer();
        hasHeldUp |= unheard is not null;
        return unheard;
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
        return FindUnheardSinceReturn();
    }

    /// <summary>Why that node is waited for.</summary>
    public string WhyUnconfirmed(Peer unheard) => (unheard.State == NodeState.Dead
        ? LifecycleMessages.AgentAwaitsPeerAfterOutage(nodes.LocalName, unheard.Name, unheard.Deadtime)
        : unheard.IsAlive ? LifecycleMessages.AgentAwaitsPeerAfterStall(nodes.LocalName, unheard.Name)
        : LifecycleMessages.AgentAwaitsPeerThatLeft(nodes.LocalName, unheard.Name, options.Deadtime)).Text;

    /// <summary>A peer is heard: perhaps nobody has to be waited for any more.</summary>
    public void NoteHeartbeat(Peer peer)
    {
        if (unawareUntil is null && peer.Echo.Forgiven <= TimeSpan.Zero) return;
        // A large plan is a pause itself: made because of one, it would call for the next without end.
        if (hasHeldUp || !work.IsLarge) step.Proceed();
        else FindAwaitedPeer();
        hasHeldUp = false;
    }

    // A node that was joining may have served alone meanwhile, as a member may. It is heard soon, or silent for a
    // deadtime.
    private bool MayHaveGoneOn(Peer peer) => nodes.IsMember(peer)
        || peer is { State: NodeState.Joining, Product: not NodeProduct.Heartbeat };

    // Where no medium carried anything, the others may have lived as well as this node. They are heard soon, or their
    // silence since then tells as much as ever.
    private Peer? FindUnheardSinceReturn()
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

    // A good-bye that waited while this node did not run may be as old as the pause: whoever said it can have started
    // again since, and have taken over. If so it is heard soon; if not, a deadtime of silence tells as much as ever.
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
