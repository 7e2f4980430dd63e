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
        if (fault.Kind is FaultKind.PowerLost or FaultKind.AgentKilled)
            Record?.Forget(fault.Node, world.Nodes[fault.Node].Incidents!.StoredUntil);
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
    internal bool Listens(SimulatedNode node) =>
        node.Host[service] == ResourceTruth.Running && world.PathsOf(Now, node).AcceptsConnections;

    internal void Send()
    {
        foreach (var holder in holders) Advance(holder);
        if (Record is null && Now % SimulatedProber.Interval == 0)
            Array.ForEach(probers, static prober => prober.Round());
        if (holders.Any(one => one.IsOwner && Responds(one) && PathsOf(one).Serves))
        {
            var decoys = holders.Where(one => one.IsOwner && PathsOf(one) is { AnswersArp: true, Serves: false });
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

    private void Observe(RecordRule record)
    {
        // A restarted agent finds that the kernel has removed an address whose lease has ended.
        foreach (var holder in holders.Where(one => one.Node.State == AgentState.Down && !world.HasLease(one.Node)))
        {
            holder.Node.Host.Kill(address);
            Remove(holder);
        }

        if (routed is not null && !HasAddress(routed.Node)) routed = holders.FirstOrDefault(Offers) ?? routed;
        if (routed is not null && HasAddress(routed.Node) && world.Receives(Now, routed.Node))
            routed.Node.Incidents!.Prober.NoteClient(Listens(routed.Node));
        foreach (var node in world.Nodes) node.Incidents!.Advance();
        var isServed = routed is not null && Offers(routed) && !IsHung(routed);
        // No node knows where the router sends, and the prober takes a hung host for one that serves.
        var isHidden = !isServed && holders.Any(Offers);
        record.Note(Now, isServed,
            isHidden ? 0 : holders.Where(one => Sees(one, isServed)).Sum(static one => 1 << one.Node.Index));
    }

    // A node knows that it serves or has stopped. Only a peer that knows it can find it unreachable.
    private bool Sees(Holder observer, bool isServed)
    {
        if (observer.Node.State != AgentState.Running || !Responds(observer)) return false;
        if (routed is null || routed == observer) return isServed || !Runs(observer);
        var (own, other) = (observer.Node.Index, routed.Node.Index);
        return world.ReceivedGeneration(own, other) != 0 && !world.Faults.Any(fault => fault.Kind == FaultKind.CutPair
            && fault.At <= Now && Now < fault.End && (1 << fault.Node | 1 << fault.Peer) == (1 << own | 1 << other));
    }

    // A draining node answers no ARP request, so a new client does not find it.
    private bool Runs(Holder holder) => HasAddress(holder.Node) && holder.DrainsUntil is null
        && holder.Node.Host[service] == ResourceTruth.Running;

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
            && world.Connects(claimant.Node, one.Node)))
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
    }
}
