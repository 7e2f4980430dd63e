using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Simulation.Faults;
using Ha.Simulation.Oracle;

namespace Ha.Simulation.World;

/// <summary>
/// The clients of one virtual IP, behind a router. They keep opening connections and never close one. The router
/// follows the last announcement that reaches it. A host with the address resets a connection that it neither has nor
/// forwards.
/// </summary>
internal sealed class SimulatedClients
{
    /// <summary>The time between two packets of a client, in microseconds.</summary>
    public const long Interval = 25 * Micros.Millisecond;

    /// <summary>The parameter <c>drain</c>, shortened.</summary>
    public const long Drain = 8 * Micros.Second;

    public const string Service = "haproxy";

    /// <summary>An agent repeats an announcement, and its requests to routers, for this long.</summary>
    private const long AnnouncementTime = 2_300 * Micros.Millisecond;

    /// <summary>Before it announces a restored address, an agent waits this long to learn of an early takeover.
    /// </summary>
    private const long EarlyReportTime = 500 * Micros.Millisecond;

    private readonly SimulatedWorld world;
    private readonly AddressHolder[] holders;
    private readonly OutageObservers? observers;
    private AddressHolder? routed;

    public SimulatedClients(SimulatedWorld world, string address)
    {
        this.world = world;
        Address = address;
        Resource = world.Checker.Cluster.IndexOf(address);
        var service = world.Checker.Cluster.IndexOf(Service);
        holders = [.. world.Nodes.Select(node => new AddressHolder(world, node, Resource, service))];
        if (world.Profile.IsTracked)
        {
            Record = new RecordRule(world, address);
            observers = new OutageObservers(world, holders, Record);
        }
        else
        {
            Rule = new GuaranteeRule(world.Profile, address);
        }
    }

    /// <summary>The id of the virtual IP.</summary>
    public string Address { get; }

    /// <summary>Its index among all resources.</summary>
    public int Resource { get; }

    /// <summary>Judges what the clients experience of single faults; null if outages are recorded.</summary>
    public GuaranteeRule? Rule { get; }

    /// <summary>Judges the recorded outages; null if none are recorded.</summary>
    public RecordRule? Record { get; }

    /// <summary>The node to which the router sends; -1 before the first announcement.</summary>
    public int RoutedNode => routed?.Node.Index ?? -1;

    private long Now => world.Now;

    public AddressHolder HolderOn(SimulatedNode node) => holders[node.Index];

    public bool IsDraining(SimulatedNode node) => HolderOn(node).DrainsUntil is not null;

    public void Begin(Fault fault)
    {
        var hitsOtherOwner = world.Clients.Any(other => other != this && other.RoutedNode == fault.Node);
        Rule?.Begin(fault, RoutedNode, hitsOtherOwner);
        if (fault.Kind is FaultKind.PowerLost or FaultKind.AgentKilled) observers?.Crash(world.Nodes[fault.Node]);
        if (fault.Kind == FaultKind.PowerLost) Remove(holders[fault.Node]);
    }

    public void Complete(SimulatedNode node, OperationRun run)
    {
        if (run.Outcome != OperationOutcome.Succeeded) return;
        var holder = HolderOn(node);
        if (run.Kind is OperationKind.Start or OperationKind.Announce)
        {
            holder.AnnouncesUntil = Now + AnnouncementTime;
            Announce(holder);
            if (run is { Kind: OperationKind.Start, Counterpart: null } && Rule?.IsOfHost != false)
                ReportConflicts(holder);
        }

        if (run.Kind == OperationKind.Start)
        {
            if (!holder.IsOwner)
            {
                Rule?.Taken(Now, node.Index);
                holder.OwnerSince = Now;
            }

            holder.IsOwner = true;
            SetDrain(holder, null);
            if (run.Counterpart is { } former) holder.ForwardsTo = holders[SimulationProfile.NodeIndex(former)];
        }
        else if (run is { Kind: OperationKind.Stop, Counterpart: not null } && holder.IsOwner)
        {
            holder.IsOwner = false;
            SetDrain(holder, run.IsUnplanned ? long.MaxValue : Now + Drain);
            Rule?.Drains(Now, node.Index, hasDeadline: !run.IsUnplanned);
        }
        else if (run.Kind == OperationKind.Stop)
        {
            Remove(holder);
        }
    }

    /// <summary>The node's agent has found that the kernel has removed the address.</summary>
    public void Lose(SimulatedNode node) => Remove(HolderOn(node));

    /// <summary>The node's agent has put back an address whose lease had expired.</summary>
    public void Restore(SimulatedNode node)
    {
        if (!HolderOn(node).IsOwner) return;
        HolderOn(node).AnnouncesAgainAt = world.Profile.EarlyTakeover is null ? Now : Now + EarlyReportTime;
    }

    /// <summary>A restarted agent adopts a drain, and reports it again.</summary>
    public void ReportDrain(SimulatedNode node) => node.Input(Now, new ClientsDraining(
        Address, IsDraining(node) ? new ClientDrain(1, DateTimeOffset.UnixEpoch) : null));

    /// <summary>The agents announce, forward and drain, and the router follows. Call before the probers' round.
    /// </summary>
    public void Route()
    {
        foreach (var holder in holders) Advance(holder);
        if (Record is null || routed is null) return;
        if (!routed.HasAddress) routed = holders.FirstOrDefault(static one => one.Offers) ?? routed;
        if (routed.HasAddress && world.Receives(Now, routed.Node))
            world.ProberOf(routed.Node).NoteClient(Address, routed.Listens);
    }

    /// <summary>Opens a connection, uses the open ones, and tells the rules what happened.</summary>
    public void Send()
    {
        if (holders.Any(static one => one is { IsOpen: true, Responds: true, Paths.Serves: true }))
        {
            var decoys = holders.Where(static one => one.IsOpen && one.Paths is { AnswersArp: true, Serves: false });
            foreach (var decoy in decoys) Rule?.Misleads(Now, decoy.Node.Index);
        }

        observers?.Observe(routed);
        if (routed is { OwnsOrDrains: true, HasExpired: false, Accepts: true, IsHung: false })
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
            if (!holder.HasConnections || (holder.RunsService && !IsReset(holder))) continue;
            holder.HasConnections = false;
            Rule?.Cut(Now, holder.Node.Index);
        }
    }

    private void Advance(AddressHolder holder)
    {
        if (holder.Node.State != AgentState.Running) return;
        if (Now >= holder.AnnouncesAgainAt && holder.Node.HasAuthority)
        {
            holder.AnnouncesAgainAt = null;
            holder.AnnouncesUntil = Now + AnnouncementTime;
        }

        if (holder.IsOwner && Now < holder.AnnouncesUntil) Announce(holder);
        if (holder.ForwardsTo is { } former && (!former.OwnsOrDrains || HasGivenUp(holder.Node, former.Node)))
            holder.ForwardsTo = null;
        if (holder.DrainsUntil is { } end && (Now >= end || !holder.HasConnections))
        {
            holder.HasConnections = false;
            Remove(holder);
        }

        // The router asks again when its entry leads nowhere.
        if (routed is { OwnsOrDrains: false } or { HasExpired: true } && holder is { IsOpen: true, Responds: true })
            routed = holder;
    }

    // The agent forwards to a former owner until its engine takes that node for lost.
    private bool HasGivenUp(SimulatedNode node, SimulatedNode former) =>
        node.Snapshot(Now)!.Nodes[former.Index].State is NodeState.Dead or NodeState.Left;

    private void Announce(AddressHolder holder)
    {
        if (world.Transmits(Now, holder.Node)) routed = holder;
    }

    // A packet socket sees the other owner's announcement behind any firewall.
    private void ReportConflicts(AddressHolder claimant)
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

    // A host without the address drops a packet, which resets nothing.
    private bool IsReset(AddressHolder server)
    {
        var hop = routed;
        for (var i = 0; i < holders.Length && hop != server; i++)
        {
            if (hop is not { OwnsOrDrains: true, HasExpired: false, Responds: true }) return false;
            if (hop.ForwardsTo is null) return true;
            hop = hop.ForwardsTo;
        }

        return false;
    }

    private void Remove(AddressHolder holder)
    {
        holder.IsOwner = false;
        holder.ForwardsTo = null;
        holder.AnnouncesAgainAt = null;
        SetDrain(holder, null);
    }

    private void SetDrain(AddressHolder holder, long? until)
    {
        if (holder.DrainsUntil == until) return;
        holder.DrainsUntil = until;
        ReportDrain(holder.Node);
    }
}
