namespace Ha.Core.Catalog;

/// <summary>Why early takeover does not apply. Reports carry the numbers, so they do not change.</summary>
public enum EarlyObstacle
{
    None = 0,
    Off = 1,
    SingleNode = 2,

    /// <summary>Fencing, a watchdog, etcd, votes, the veto mode or the quorum policy decide who takes over.</summary>
    Protection = 3,
    VrrpBridge = 4,

    /// <summary>IPVS connections are not drained.</summary>
    VirtualServers = 5,
    TooManyAddresses = 6,

    OtherResources = 10,
    RoleHooks = 11,
    NoDrain = 12,

    /// <summary>A constraint ties the group to a resource that runs on one node and is not taken over early.</summary>
    TiedToGroup = 13,

    ShortDeadtime = 20,

    /// <summary>A serial link lacks the bandwidth for the additional heartbeats.</summary>
    SerialLink = 21,
    NoPacketFilter = 22,

    /// <summary>The standby's probes of the owner's host get no response.</summary>
    HostUnreachable = 23,

    /// <summary>No third host responds, so the standby cannot verify its own network.</summary>
    NoNeighbour = 24,

    /// <summary>The node has backed off after repeated false alarms.</summary>
    Suspended = 25,

    /// <summary>The owner's kernel has no gate for the lease by majority.</summary>
    NoGate = 26,

    /// <summary>Too few voters respond to the owner in time.</summary>
    SlowVoter = 27,
    NoSuccessor = 28,

    /// <summary>A former member may still accept clients, as far as the node knows. Nothing may start.</summary>
    VoteOutstanding = 30,
}
