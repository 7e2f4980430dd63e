using Ha.Simulation.Faults;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// Decides which nodes could know whether the clients of one virtual IP are served. It asks only the world: what an
/// agent has failed to learn, although it could have, excuses nothing.
/// </summary>
internal sealed class OutageObservers(SimulatedWorld world, AddressHolder[] holders, RecordRule record)
{
    /// <summary>The time in which a prober finds that a node has gone, or has returned.</summary>
    private const long SlowProbe = Micros.Second;

    /// <summary>Two agents that are in contact exchange their reports within this time.</summary>
    private const long ReportTime = 50 * Micros.Millisecond;

    private readonly Acquaintance[,] acquaintances = new Acquaintance[holders.Length, holders.Length];

    /// <summary>When each node last had no working network.</summary>
    private readonly long[] goneAt = new long[holders.Length];

    private long Now => world.Now;

    /// <summary>A node logs its answered clients only when its probes have missed a peer.</summary>
    public void Crash(SimulatedNode node) => record.Forget(node.Index, node.Incidents!.LastWriteTurn - SlowProbe);

    /// <summary>Call for each attempt of a client.</summary>
    /// <param name="routed">The node to which the router sends.</param>
    public void Observe(AddressHolder? routed)
    {
        foreach (var holder in holders) Acquaint(holder);
        var isServed = routed is { Offers: true, IsHung: false };
        // No node knows where the router sends, and the prober takes a hung host for one that serves.
        var isHidden = !isServed && holders.Any(
            static one => one is { Offers: true } or { IsHung: true, HasAddress: true, Accepts: true });
        var observers = isHidden ? 0 : Bits(one => Sees(one, routed, isServed));
        record.Note(Now, isServed, observers, Bits(static one => one.IsConnected));

        var hasHadCut = world.Faults.Any(fault => fault.Kind == FaultKind.CutPair && fault.At <= Now);
        var couldBeServed = holders.Any(static one => one is { Offers: true, IsConnected: true });
        if (isHidden && routed is { Responds: false } && couldBeServed && !hasHadCut) record.NoteStranded(Now);
        if (isServed) record.NoteServed(Now, observers);
    }

    private int Bits(Func<AddressHolder, bool> has) => holders.Where(has).Sum(static one => 1 << one.Node.Index);

    private void Acquaint(AddressHolder observer)
    {
        if (!observer.Responds) goneAt[observer.Node.Index] = Now;
        foreach (var peer in holders)
        {
            if (peer == observer) continue;
            ref var known = ref acquaintances[observer.Node.Index, peer.Node.Index];
            known.ContactSince = AreInContact(observer, peer) ? known.ContactSince ?? Now : null;

            // To an agent that has not reached a member since its start or a cut, a failure there looks like that cut.
            if (observer.Node.State == AgentState.Down || IsCut(observer, peer)) known.HasReached = false;
            else if (Now - known.ContactSince >= ReportTime && peer.Accepts) known.HasReached = true;

            if (!peer.IsOwner || (peer.HasExpired && peer.Node.State == AgentState.Down)) known.IsUnknownOwner = false;
            else if (Now - known.ContactSince >= ReportTime && Now - peer.OwnerSince >= ReportTime)
                known.LearnedOf(peer);
            else known.IsUnknownOwner = known.OwnerSince != peer.OwnerSince;
        }
    }

    private bool AreInContact(AddressHolder observer, AddressHolder peer) =>
        observer.IsConnected && peer.IsConnected && Hears(observer, peer) && Hears(peer, observer);

    private bool Hears(AddressHolder receiver, AddressHolder sender)
    {
        var (to, from) = (receiver.Node.Index, sender.Node.Index);
        var hearing = world.Checker.Cluster.Hearing;
        return !world.Network.IsCut(from, to, medium: 0)
            && sender.Paths.SendsHeartbeats && receiver.Paths.ReceivesHeartbeats
            && hearing.SeenCurrentGeneration(to, from) && !hearing.SilentNow(Now, to, from);
    }

    private bool IsCut(AddressHolder one, AddressHolder other)
    {
        var pair = (1 << one.Node.Index) | (1 << other.Node.Index);
        return world.Faults.Any(fault => fault.Kind == FaultKind.CutPair && fault.At <= Now && Now < fault.End
            && ((1 << fault.Node) | (1 << fault.Peer)) == pair);
    }

    // A node knows that it serves or has stopped. Only a peer that could know of an owner can find it unreachable.
    private bool Sees(AddressHolder observer, AddressHolder? routed, bool isServed)
    {
        if (!observer.IsConnected) return false;
        var own = observer.Node.Index;
        if (!isServed && holders.Any(peer => acquaintances[own, peer.Node.Index].IsUnknownOwner)) return false;
        if (routed is null || routed == observer) return isServed || !observer.Runs;
        if (!acquaintances[own, routed.Node.Index].HasReached) return false;
        // Without an address of its own it can only use ARP, and a reply does not show whether clients are served.
        var answersArp = routed is { IsOpen: true, Responds: true, Paths.AnswersArp: true };
        if (!observer.Paths.HasOwnAddress && answersArp) return false;
        return isServed ? Now - goneAt[routed.Node.Index] > SlowProbe : !observer.IsOwner;
    }

    /// <summary>What one agent could know of a peer.</summary>
    private struct Acquaintance
    {
        /// <summary>Null while the two are not in contact.</summary>
        public long? ContactSince;

        public bool HasReached;

        /// <summary>The peer has had no chance to report that it has taken the address.</summary>
        public bool IsUnknownOwner;

        /// <summary>When the peer took the address, the last time that it could report that.</summary>
        public long? OwnerSince;

        public void LearnedOf(AddressHolder owner)
        {
            OwnerSince = owner.OwnerSince;
            IsUnknownOwner = false;
        }
    }
}
