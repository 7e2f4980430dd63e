namespace Ha.Core.Catalog;

/// <summary>Why early takeover does not apply. Reports carry the numbers, so they do not change.</summary>
public enum EarlyObstacle
{
    None = 0,
    Off = 1,
    NotAPair = 2,

    /// <summary>Fencing, a watchdog, an arbiter, votes or the veto mode decide who may take over.</summary>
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
}
