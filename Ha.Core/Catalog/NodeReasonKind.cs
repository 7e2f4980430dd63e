namespace Ha.Core.Catalog;

public enum NodeReasonKind
{
    /// <summary>The node is not available. The detail is the coordinator's description of its state.</summary>
    Absent,

    /// <summary>The node was lost without a graceful shutdown.</summary>
    Unreachable,

    NotMember,

    Left,

    Fenced,

    /// <summary>The node is a member, but must be fenced.</summary>
    Unclean,

    /// <summary>The node is about to join.</summary>
    NotJoined,

    NotReported,

    OtherConfiguration,

    /// <summary>The node has rejected the configuration whose version is the subject.</summary>
    ConfigurationRejected,

    RunsHeartbeat,

    Standby,

    ShuttingDown,

    Maintenance,

    Running,

    /// <summary>The resource may run there after a failed start.</summary>
    PossiblyRunning,

    RunningUnmanaged,

    Preferred,

    /// <summary>An operator has moved the group there.</summary>
    Pinned,

    /// <summary>After a split-brain: the node had the most client traffic.</summary>
    ServedClients,

    /// <summary>The node has lost the group only with its authority, and still has its connections.</summary>
    ServedLast,

    /// <summary>After a split-brain: the node had kept its connectivity.</summary>
    StayedConnected,

    /// <summary>After a split-brain: the node has run the group longest.</summary>
    RanLongest,

    /// <summary>The location constraint that is the subject scores minus infinity.</summary>
    LocationBans,

    /// <summary>The location constraint that is the subject has a negative score.</summary>
    LocationAvoids,

    /// <summary>The location constraint that is the subject has a positive score.</summary>
    LocationPrefers,

    /// <summary>The location constraint that is the subject scores infinity.</summary>
    LocationRequires,

    /// <summary>The resource is limited to other nodes by exclusive resource discovery.</summary>
    NotExclusive,

    /// <summary>No constraint enables the node in an asymmetric cluster.</summary>
    NotEnabled,

    /// <summary>The subject has failed there too often.</summary>
    FailCount,

    /// <summary>An operation of the subject has failed there in a way that bans the node.</summary>
    OperationFailed,

    /// <summary>A failure with on-fail stop bans all nodes.</summary>
    StoppedOnFailure,

    MultipleActive,

    CloneNodeMax,

    /// <summary>The subject, which the resource should be colocated with, runs there.</summary>
    RunsPrimary,

    /// <summary>The subject, which the resource must be colocated with, runs elsewhere or not at all.</summary>
    LacksPrimary,

    /// <summary>The node has no instance of the clone that the resource must be colocated with.</summary>
    LacksInstance,

    /// <summary>The subject, which the resource must not be colocated with, runs there.</summary>
    MustBeApart,

    /// <summary>The subject, which the resource should not be colocated with, runs there.</summary>
    ShouldBeApart,

    /// <summary>The subject, a colocated dependent, cannot run there.</summary>
    DependentBanned,

    /// <summary>The subject, a colocated dependent, prefers the node.</summary>
    DependentPrefers,

    /// <summary>The subject, a colocated dependent, avoids the node.</summary>
    DependentAvoids,

    /// <summary>The health check that is the subject is unhealthy there.</summary>
    CheckUnhealthy,

    /// <summary>The health check that is the subject has begun to fail there.</summary>
    CheckFailing,

    /// <summary>The health check that is the subject has not passed there yet.</summary>
    CheckUnknown,

    /// <summary>A precondition, which the detail describes, is missing there.</summary>
    ConditionMissing,

    /// <summary>The subject, a warm HAProxy, is restarting there.</summary>
    ServiceRestarting,

    /// <summary>The subject, another node, reaches more ping nodes.</summary>
    FewerPingNodes,

    HeldByHeartbeat,

    /// <summary>The node has lost its neighbours together with the owner.</summary>
    CutOff,

    VrrpBackup,

    RunsKeepalived,

    /// <summary>A location prefers the node, but another node more.</summary>
    LowerPriority,

    /// <summary>The node was silent, and the subject, another node, has taken over early.</summary>
    TakenOverEarly,

    /// <summary>A node whose heartbeats are lost is seen to serve the group.</summary>
    ServedElsewhere,

    /// <summary>The other nodes cannot connect to the node on the ports of the subject, a virtual IP.</summary>
    ClosedToClients,
}
