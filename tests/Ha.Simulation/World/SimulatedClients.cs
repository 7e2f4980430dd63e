using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>
/// Clients behind a router, which keep opening connections and never close one. The router follows the last
/// announcement that reaches it. A host with the address resets a connection that it neither has nor forwards.
/// </summary>
/// <param name="areBusy">Whether the nodes' samples find client traffic during a partition.</param>
public sealed class SimulatedClients(SimulatedWorld world, bool areBusy)
{
    /// <summary>The time between two packets of a client, in microseconds.</summary>
    public const long Interval = 25 * Micros.Millisecond;

    /// <summary>The parameter <c>drain</c>, shortened.</summary>
    public const long Drain = 8 * Micros.Second;

    internal const string Address = "vip";

    private const string Service = "haproxy";

    /// <summary>An agent repeats an announcement, and its requests to routers, for this long.</summary>
    private const long AnnouncementTime = 2_300 * Micros.Millisecond;

    /// <summary>The time in which a prober finds that a node has gone, or has returned.</summary>
    private const long SlowProbe = Micros.Second;

    private readonly Holder[] holders = [.. world.Nodes.Select(static node => new Holder(node))];
    private readonly SimulatedProber[] probers =
        [.. world.Nodes.Select(node => new SimulatedProber(world, node, Address))];

    private readonly int address = world.Checker.Cluster.IndexOf(Address);
    private readonly int service = world.Checker.Cluster.IndexOf(Service);
    private Holder? routed;

    /// <summary>Judges what the clients experience of single faults; null if faults overlap.</summary>
    public GuaranteeRule? Rule { get; } = world.Profile.IsTracked ? null : new(world.Profile);

    /// <summary>Judges the recorded outages; null if none are recorded.</summary>
    internal RecordRule? Record { get; } = world.Profile.IsTracked ? new() : null;

    private long Now => world.Now;

    internal void Begin(Fault fault)
    {
        Rule?.Begin(fault, routed?.Node.Index ?? -1);
        // A node logs its answered clients only when its probes have missed a peer.
        if (fault.Kind is FaultKind.PowerLost or FaultKind.AgentKilled)
            Record?.Forget(fault.Node, world.Nodes[fault.Node].Incidents!.StoredUntil - SlowProbe);
        if (fault.Kind == FaultKind.PowerLost) Remove(holders[fault.Node]);
    }

    internal void Complete(int node, OperationRun run)
    {
        if (!run.Resource.IsVip || run.Outcome != OperationOutcome.Succeeded) return;
        var holder = holders[node];
        if (run.Kind is OperationKind.Start or OperationKind.Announce)
        {
            holder.AnnouncesUntil = Now + AnnouncementTime;
            Announce(holder);
            if (run is { Kind: OperationKind.Start, Counterpart: null } && Rule?.IsOfHost != false)
                ReportConflicts(holder);
        }

        if (run.Kind == OperationKind.Start)
        {
            if (!holder.IsOwner) Rule?.Taken(Now, node);
            holder.IsOwner = true;
            SetDrain(holder, null);
            if (run.Counterpart is { } former) holder.ForwardsTo = holders[SimulationProfile.NodeIndex(former)];
        }
        else if (run is { Kind: OperationKind.Stop, Counterpart: not null } && holder.IsOwner)
        {
            holder.IsOwner = false;
            SetDrain(holder, run.IsUnplanned ? long.MaxValue : Now + Drain);
            Rule?.Drains(Now, node, hasDeadline: !run.IsUnplanned);
        }
        else if (run.Kind == OperationKind.Stop)
        {
            Remove(holder);
        }
    }

    /// <summary>A restarted agent adopts a drain, and reports it again.</summary>
    internal void ReportDrain(int node) => holders[node].Node.Input(Now, new ClientsDraining(
        Address, holders[node].DrainsUntil is null ? null : new ClientDrain(1, DateTimeOffset.UnixEpoch)));

    /// <summary>Whether a node's kernel has the address, also for a drain.</summary>
    internal bool HasAddress(SimulatedNode node) => world.HasLease(node)
        && (holders[node.Index].DrainsUntil is not null
            || node.Host[address] is ResourceTruth.Running or ResourceTruth.Stopping);

    /// <summary>Whether a node's kernel answers a SYN that arrives for the service.</summary>
    internal bool Listens(SimulatedNode node) => node.Host[service] == ResourceTruth.Running
        && world.PathsOf(Now, node).AcceptsConnections && world.Admits(node);

    internal SimulatedProber ProberOf(SimulatedNode node) => probers[node.Index];

    internal void Send()
    {
        foreach (var holder in holders) Advance(holder);
        if (Record is not null || world.Profile.HasOverlappingFaults) RemoveExpired();
        world.CheckOneAccepts();
        if (Record is null) foreach (var node in world.Nodes) Probe(node);
        if (holders.Any(one => IsOpen(one) && Responds(one) && PathsOf(one).Serves))
        {
            var decoys = holders.Where(one => IsOpen(one) && PathsOf(one) is { AnswersArp: true, Serves: false });
            foreach (var decoy in decoys) Rule?.Misleads(Now, decoy.Node.Index);
        }

        if (Record is not null) Observe(Record);
        if (routed is { HasAddress: true } && Accepts(routed) && !IsHung(routed))
        {
            routed.HasConnections = true;
            Rule?.Served(Now, routed.Node.Index);
        }
        else
        {
            Rule?.Unserved(Now);
        }

        foreach (var holder in holders)
        {
            if (holder.HasConnections && (holder.Node.Host[service] != ResourceTruth.Running || IsReset(holder)))
            {
                holder.HasConnections = false;
                Rule?.Cut(Now, holder.Node.Index);
            }
        }
    }

    // A restarted agent finds that the kernel has removed an address whose lease has ended.
    private void RemoveExpired()
    {
        foreach (var holder in holders.Where(one => one.Node.State == AgentState.Down && !world.HasLease(one.Node)))
        {
            holder.Node.Host.Kill(address);
            Remove(holder);
        }
    }

    private void Probe(SimulatedNode node)
    {
        if (Now % SimulatedProber.Interval == 0) ProberOf(node).Round();
    }

    private void Observe(RecordRule record)
    {
        if (routed is not null && !HasAddress(routed.Node)) routed = holders.FirstOrDefault(Offers) ?? routed;
        if (routed is not null && HasAddress(routed.Node) && world.Receives(Now, routed.Node))
            ProberOf(routed.Node).NoteClient(Listens(routed.Node));
        foreach (var node in world.Nodes)
        {
            Probe(node);
            node.Incidents!.Advance();
        }

        var isServed = routed is not null && Offers(routed) && !IsHung(routed);
        // No node knows where the router sends, and the prober takes a hung host for one that serves.
        var isHidden = !isServed && holders.Any(one => Offers(one) || (IsHung(one) && one.HasAddress && Accepts(one)));
        foreach (var holder in holders) Acquaint(holder);
        record.Note(Now, isServed, isHidden ? 0 : Bits(one => Sees(one, isServed)), Bits(IsConnected));
        // A restarted agent announces nothing before it has joined.
        if (isHidden && routed is not null && !Responds(routed)
            && holders.Any(one => Offers(one) && IsConnected(one) && one.Node.Snapshot(Now)!.View is not null)
            && !world.Faults.Any(fault => fault.Kind == FaultKind.CutPair && fault.At <= Now)) record.NoteStranded(Now);
        if (isServed && holders.Any(one => one.Node.Incidents!.Tracker.LastingOutages is not [] && Sees(one, isServed)))
            record.NoteMisjudged(Now);
    }

    private int Bits(Func<Holder, bool> has) => holders.Where(has).Sum(static one => 1 << one.Node.Index);

    private bool IsConnected(Holder holder) => holder.Node.State == AgentState.Running && Responds(holder);

    // To an agent that has not reached a member since its start or a cut, a failure there looks like that cut.
    private void Acquaint(Holder observer)
    {
        if (!Responds(observer)) observer.GoneAt = Now;
        if (observer.Node.State == AgentState.Down) observer.Reached.Clear();
        observer.KnownOwners.RemoveWhere(static one => !one.IsOwner);
        foreach (var peer in holders.Where(one => one != observer))
        {
            var pair = 1 << observer.Node.Index | 1 << peer.Node.Index;
            if (world.Faults.Any(fault => fault.Kind == FaultKind.CutPair && fault.At <= Now && Now < fault.End
                && (1 << fault.Node | 1 << fault.Peer) == pair)) observer.Reached.Remove(peer);
            else if (!observer.Reached.Contains(peer) && IsConnected(observer) && Accepts(peer)
                && observer.Node.Snapshot(Now)!.Nodes[peer.Node.Index].State == NodeState.Online)
                observer.Reached.Add(peer);
            if (peer.IsOwner && !observer.KnownOwners.Contains(peer) && IsConnected(observer)
                && observer.Node.Snapshot(Now)!.Groups.Any(group => group.Resources.Any(vip => vip.Id == Address
                    && vip.Nodes[peer.Node.Index].State == ResourceState.Started))) observer.KnownOwners.Add(peer);
        }
    }

    // A node knows that it serves or has stopped. Only a peer that knows it can find it unreachable.
    private bool Sees(Holder observer, bool isServed)
    {
        if (!IsConnected(observer)) return false;
        if (!isServed && holders.Any(one => one.IsOwner && one != observer && !observer.KnownOwners.Contains(one)))
            return false;
        if (routed is null || routed == observer) return isServed || !Runs(observer);
        // Without an address of its own, it can only use ARP.
        return observer.Reached.Contains(routed) && PathsOf(observer).HasOwnAddress
            && (isServed ? Now - routed.GoneAt > SlowProbe : !observer.IsOwner);
    }

    // A draining node answers no ARP request, so a new client does not find it.
    private bool Runs(Holder holder) => HasAddress(holder.Node) && holder.DrainsUntil is null
        && holder.Node.Host[service] == ResourceTruth.Running;

    private bool IsOpen(Holder holder) => holder.IsOwner && world.Admits(holder.Node);

    private bool Offers(Holder holder) => Runs(holder) && Accepts(holder);

    private bool Accepts(Holder holder) => Responds(holder) && Listens(holder.Node) && PathsOf(holder).Serves;

    private bool IsHung(Holder holder) => world.Suffers(Now, holder.Node, FaultKind.Hung);

    private void Advance(Holder holder)
    {
        if (holder.Node.State != AgentState.Running) return;
        if (holder.IsOwner && Now < holder.AnnouncesUntil) Announce(holder);
        if (holder.ForwardsTo is { } former && (!former.HasAddress
            || holder.Node.Snapshot(Now)!.Nodes[former.Node.Index].State is NodeState.Dead or NodeState.Left))
            holder.ForwardsTo = null;
        if (holder.DrainsUntil is { } end && (Now >= end || !holder.HasConnections))
        {
            holder.HasConnections = false;
            Remove(holder);
        }

        if (areBusy && holder.IsOwner && Now % Micros.From(ClientTrafficSeen.Interval) == 0)
        {
            var arrives = holder == routed && world.Receives(Now, holder.Node);
            holder.Node.Input(Now, new ClientTrafficSeen(arrives ? [Address] : []));
        }

        // The router asks again when its entry leads nowhere.
        if (holder.IsOwner && routed is { HasAddress: false } && Responds(holder)) routed = holder;
    }

    private void Announce(Holder holder)
    {
        if (world.Transmits(Now, holder.Node)) routed = holder;
    }

    // A packet socket sees the other owner's announcement behind any firewall.
    private void ReportConflicts(Holder claimant)
    {
        foreach (var rival in holders.Where(one => one != claimant && one.IsOwner
            && world.Reaches(claimant.Node, one.Node)))
        {
            world.Queue.Schedule(Now + Micros.Millisecond, WorldEventKind.HostResponds, rival.Node.Index,
                (int)rival.Node.Generation, new ShellReported
                {
                    Kind = EventKind.AddressConflict, Severity = EventSeverity.Error, Subject = Address,
                    Message = CommandResultMessages.CommandResultText("simulated conflict"),
                });
        }
    }

    private HostPaths PathsOf(Holder holder) => world.PathsOf(Now, holder.Node);

    private bool IsReset(Holder server)
    {
        var hop = routed;
        for (var i = 0; i < holders.Length && hop is { HasAddress: true } && hop != server && Responds(hop); i++)
        {
            if (hop.ForwardsTo is null) return true;
            hop = hop.ForwardsTo;
        }

        return false;
    }

    private bool Responds(Holder holder) => world.Receives(Now, holder.Node) && world.Transmits(Now, holder.Node);

    private void Remove(Holder holder)
    {
        (holder.IsOwner, holder.ForwardsTo) = (false, null);
        SetDrain(holder, null);
    }

    private void SetDrain(Holder holder, long? until)
    {
        if (holder.DrainsUntil == until) return;
        holder.DrainsUntil = until;
        ReportDrain(holder.Node.Index);
    }

    private sealed class Holder(SimulatedNode node)
    {
        public SimulatedNode Node => node;

        public bool IsOwner { get; set; }

        public long? DrainsUntil { get; set; }

        public bool HasAddress => IsOwner || DrainsUntil is not null;

        public bool HasConnections { get; set; }

        public Holder? ForwardsTo { get; set; }

        public long AnnouncesUntil { get; set; }

        public HashSet<Holder> Reached { get; } = [];

        public HashSet<Holder> KnownOwners { get; } = [];

        public long GoneAt { get; set; }
    }
}
