using Ha.Simulation.Faults;

namespace Ha.Simulation.World;

/// <summary>What is true of one virtual IP on one node, as far as it matters to clients.</summary>
internal sealed class AddressHolder(SimulatedWorld world, SimulatedNode node, int address, int service)
{
    public SimulatedNode Node => node;

    /// <summary>From its agent's start of the address until the stop, also while the lease has expired.</summary>
    public bool IsOwner { get; set; }

    /// <summary>When it took the address.</summary>
    public long OwnerSince { get; set; }

    public long? DrainsUntil { get; set; }

    public bool HasConnections { get; set; }

    public AddressHolder? ForwardsTo { get; set; }

    public long AnnouncesUntil { get; set; }

    /// <summary>When it announces an address that it has restored; null if it has restored none.</summary>
    public long? AnnouncesAgainAt { get; set; }

    public bool OwnsOrDrains => IsOwner || DrainsUntil is not null;

    public bool HasExpired => node.Host.HasExpired(address);

    /// <summary>Whether its kernel has the address, also for a drain.</summary>
    public bool HasAddress => !HasExpired
        && (DrainsUntil is not null || node.Host[address] is ResourceTruth.Running or ResourceTruth.Stopping);

    public HostPaths Paths => world.PathsOf(world.Now, node);

    public bool Responds => world.Receives(world.Now, node) && world.Transmits(world.Now, node);

    public bool IsHung => world.Suffers(world.Now, node, FaultKind.Hung);

    public bool RunsService => node.Host[service] == ResourceTruth.Running;

    /// <summary>Whether its agent runs, and its network works.</summary>
    public bool IsConnected => node.State == AgentState.Running && Responds;

    /// <summary>Whether it is an owner that would answer ARP for the address.</summary>
    public bool IsOpen => IsOwner && !HasExpired && world.Admits(node, address);

    /// <summary>Whether its kernel answers a SYN that arrives for the service.</summary>
    public bool Listens => RunsService && Paths.AcceptsConnections && world.Admits(node, address);

    /// <summary>Whether a client's connection succeeds, if the node has the address.</summary>
    public bool Accepts => Responds && Listens && Paths.Serves;

    /// <summary>A draining node answers no ARP request, so a new client does not find it.</summary>
    public bool Runs => HasAddress && DrainsUntil is null && RunsService;

    public bool Offers => Runs && Accepts;
}
