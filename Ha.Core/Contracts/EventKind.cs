namespace Ha.Core.Contracts;

/// <summary>The kind of an event. Kinds may be added. Their numbers are stored on disk and never change.</summary>
public enum EventKind
{
    /// <summary>The agent started.</summary>
    AgentStarted = 1,

    /// <summary>The agent is shutting down on request.</summary>
    AgentStopping = 2,

    /// <summary>The agent has stopped.</summary>
    AgentStopped = 3,

    /// <summary>The agent's main loop stalled, for example from SIGSTOP, CPU starvation or a suspend.</summary>
    LoopStalled = 4,

    /// <summary>A configuration check produced a warning.</summary>
    ConfigurationWarning = 5,
    /// <summary>A configuration warning no longer applies.</summary>
    ConfigurationMended = 6,

    /// <summary>A heartbeat link to a peer came up.</summary>
    LinkUp = 20,

    /// <summary>Heartbeats on a link are late.</summary>
    LinkLate = 21,

    /// <summary>A heartbeat link is down. It is a warning once the peer is reachable over another link.</summary>
    LinkDead = 22,

    /// <summary>A heartbeat link works in only one direction.</summary>
    LinkOneWay = 23,

    /// <summary>A heartbeat medium of this node cannot send or receive.</summary>
    MediumFailed = 24,
    /// <summary>A failed heartbeat medium works again.</summary>
    MediumRecovered = 25,

    /// <summary>A ping node stopped responding to a node.</summary>
    PingNodeDead = 26,
    /// <summary>A ping node is responding reliably again.</summary>
    PingNodeAnswers = 27,

    /// <summary>Heartbeats from a peer arrived for the first time, or resumed.</summary>
    NodeHeard = 40,

    /// <summary>A peer's heartbeat is later than <c>warntime</c>.</summary>
    NodeLate = 41,

    /// <summary>A peer is unreachable: no heartbeat within deadtime.</summary>
    NodeDead = 42,

    /// <summary>A peer left the cluster with a graceful shutdown.</summary>
    NodeLeft = 43,

    /// <summary>A peer restarted with a higher generation.</summary>
    NodeRestarted = 44,

    /// <summary>An unreachable peer is reachable again and has not restarted.</summary>
    PartitionHealed = 45,

    /// <summary>A peer's Heartbeat status changed.</summary>
    NodeStatus = 46,

    /// <summary>Two nodes claim the same name or UUID.</summary>
    DuplicateNode = 47,

    /// <summary>An unreachable peer is running behind a network partition.</summary>
    NodePartitioned = 48,

    /// <summary>This node is isolated: it reaches no peer and no ping node.</summary>
    NodeIsolated = 49,
    /// <summary>This node reaches a peer or a ping node again.</summary>
    IsolationEnded = 50,

    /// <summary>A node does not respond, and its peer takes the virtual IPs for new connections.</summary>
    EarlyTakeover = 55,
    /// <summary>The node responds again within its deadtime, so an early takeover ends as a switchover.</summary>
    EarlyTakeoverEnded = 56,

    /// <summary>Early takeover is suspended after repeated false alarms.</summary>
    EarlyTakeoverSuspended = 57,

    /// <summary>Received packets failed authentication.</summary>
    AuthenticationFailed = 60,

    /// <summary>Packets from an older generation of a peer were rejected.</summary>
    ReplayRejected = 61,

    /// <summary>Packets were lost, and their retransmission was requested.</summary>
    PacketsLost = 62,

    /// <summary>Malformed packets were received.</summary>
    MalformedPacket = 63,

    /// <summary>A peer is reachable, but large packets are lost or requests get no response.</summary>
    PeerUnanswered = 64,
    /// <summary>A peer responds to requests again.</summary>
    PeerAnswers = 65,

    /// <summary>The nodes agreed on a new membership.</summary>
    ViewInstalled = 80,

    /// <summary>This node released its resources because it was out of the cluster for too long.</summary>
    AuthorityLost = 81,

    /// <summary>
    /// The coordinator began a transition. The data has its <c>cause</c> and <c>causeSubject</c>, and <c>move</c>
    /// (<c>failover</c>, <c>switchover</c> or <c>failback</c>) if a group changes nodes.
    /// </summary>
    TransitionStarted = 100,

    /// <summary>A transition finished.</summary>
    TransitionCompleted = 101,

    /// <summary>A transition was aborted and is being recalculated.</summary>
    TransitionAborted = 102,

    /// <summary>A group became active on a node.</summary>
    GroupActive = 110,

    /// <summary>A group was stopped.</summary>
    GroupStopped = 111,

    /// <summary>A group cannot run on any reachable node.</summary>
    GroupFailed = 112,

    /// <summary>A group is running on several nodes at once.</summary>
    GroupConflict = 113,

    /// <summary>A group is blocked by a failed stop.</summary>
    GroupBlocked = 114,

    /// <summary>A group has failed on every eligible node, and is retried on each in turn.</summary>
    GroupTriedAgain = 115,

    /// <summary>A resource operation succeeded. The data names the <c>operation</c>.</summary>
    OperationDone = 120,

    /// <summary>A resource operation failed. The data names the <c>operation</c> and its <c>outcome</c>.</summary>
    OperationFailed = 121,

    /// <summary>The initial probe determined whether a resource is running.</summary>
    ResourceProbed = 122,

    /// <summary>An operator's command was received.</summary>
    CommandReceived = 140,

    /// <summary>An operator's command succeeded.</summary>
    CommandSucceeded = 141,

    /// <summary>An operator's command failed.</summary>
    CommandFailed = 142,

    /// <summary>An operator's command was rejected.</summary>
    CommandRefused = 143,

    /// <summary>A disk, file or log cannot be written.</summary>
    StorageFailed = 160,
    /// <summary>A disk, file or log is writable again.</summary>
    StorageRecovered = 161,

    /// <summary>The node has run out of processes, threads, file descriptors or memory.</summary>
    ShortageBegan = 162,
    /// <summary>The node has enough processes, threads, file descriptors and memory again.</summary>
    ShortageEnded = 163,

    /// <summary>All hooks for an event succeeded.</summary>
    HooksDone = 180,

    /// <summary>At least one hook for an event failed.</summary>
    HookFailed = 181,

    /// <summary>Hooks were skipped for some events because the queue was full.</summary>
    HooksLeftOut = 182,

    /// <summary>A process that ha.cf starts (<c>respawn</c>, <c>failfast</c>) exited unexpectedly.</summary>
    ProgramEnded = 190,

    /// <summary>An interface that the cluster uses lost its carrier, was set down or was removed.</summary>
    InterfaceLost = 200,
    /// <summary>A failed interface works again.</summary>
    InterfaceRecovered = 201,
    /// <summary>An interface is flapping, so its individual changes are no longer reported.</summary>
    InterfaceFlapping = 202,

    /// <summary>Another host claims a virtual IP that this node holds or is about to start.</summary>
    AddressConflict = 203,

    /// <summary>A virtual IP was found on a node that must not hold it.</summary>
    AddressStray = 204,

    /// <summary>A virtual IP disappeared although the cluster did not stop it.</summary>
    AddressLost = 205,
    /// <summary>A virtual IP was restored after its lease had expired, or a cloud address was reclaimed.</summary>
    AddressRestored = 206,

    /// <summary>A node's own address or default route was added to or removed from a cluster interface.</summary>
    NetworkChanged = 207,

    /// <summary>A node holds a virtual IP, but no peer on the same network sees it there.</summary>
    AddressUnconfirmed = 208,
    /// <summary>A peer sees the virtual IP on its node again.</summary>
    AddressConfirmed = 209,

    /// <summary>Client connections to the previous holder of a virtual IP, or to a removed port, were reset.</summary>
    ClientsTold = 210,
    /// <summary>Connection draining began, changed or ended on the previous holder of a virtual IP.</summary>
    ClientsDrained = 211,

    /// <summary>This node's partition has no quorum.</summary>
    QuorumLost = 220,
    /// <summary>This node's partition gained or regained quorum.</summary>
    QuorumRegained = 221,

    /// <summary>The split-brain protection of a two-node cluster changed what this node may run.</summary>
    AuthorityDecided = 222,

    /// <summary>A response from the arbiter was rejected as untrustworthy.</summary>
    ArbiterDistrusted = 223,

    /// <summary>A node cannot join because its safety settings are incompatible with the cluster's.</summary>
    JoinRefused = 224,

    /// <summary>The arbiter has not responded to a node for a full lease period.</summary>
    ArbiterSilent = 225,
    /// <summary>The arbiter is responding again.</summary>
    ArbiterAnswers = 226,

    /// <summary>Fencing of a node is in progress or was canceled.</summary>
    Fencing = 230,

    /// <summary>A node is confirmed to be off.</summary>
    NodeFenced = 231,

    /// <summary>A fence device failed.</summary>
    FencingFailed = 232,

    /// <summary>Fencing needs review: false success of a device, quarantine or manual confirmation.</summary>
    FencingNeedsAttention = 233,

    /// <summary>A node applied a new version of the cluster configuration.</summary>
    ConfigurationAdopted = 240,

    /// <summary>A node cannot apply the cluster configuration of its peers.</summary>
    ConfigurationRefused = 241,

    /// <summary>Members have diverging versions of the cluster configuration.</summary>
    ConfigurationConflict = 242,
    /// <summary>All members have the same cluster configuration again.</summary>
    ConfigurationAgreed = 243,

    /// <summary>Cluster configuration files, such as ha.cf, differ between nodes.</summary>
    FilesDiffer = 244,
    /// <summary>The cluster configuration files match again.</summary>
    FilesAgree = 245,

    /// <summary>A service's configuration failed validation on a node.</summary>
    ServiceConfigurationBroken = 250,
    /// <summary>A service's configuration is valid again.</summary>
    ServiceConfigurationRepaired = 251,

    /// <summary>A service's configuration differs between eligible nodes. The data has only their hashes.</summary>
    ConfigurationDrift = 252,
    /// <summary>A service's configuration is identical on those nodes again.</summary>
    ConfigurationDriftEnded = 253,

    /// <summary>A temporary override of an HAProxy server's state or weight expired.</summary>
    ServerIntentEnded = 254,

    /// <summary>Maintenance mode reached its end time. Monitoring and failover have resumed.</summary>
    MaintenanceEnded = 255,

    /// <summary>A node's standby reached its end time. The node may run resources again.</summary>
    StandbyEnded = 256,

    /// <summary>A running resource was found unhealthy before its next scheduled monitor.</summary>
    ResourceDisturbed = 260,

    /// <summary>HAProxy did not apply an override of a server's state or weight.</summary>
    ServerIntentFailed = 261,

    /// <summary>A service reloaded its configuration at an operator's request.</summary>
    ServiceReloaded = 262,

    /// <summary>A resource cannot start on a node until a precondition is met. The node is waiting.</summary>
    ConditionAwaited = 270,
    /// <summary>The precondition that a resource was waiting for is met.</summary>
    ConditionMet = 271,

    /// <summary>A health check or a backend server became unhealthy, or an incident became critical.</summary>
    CheckFailed = 280,
    /// <summary>A health check or a backend server has recovered, or an incident is no longer critical.</summary>
    CheckRecovered = 281,

    /// <summary>A health check is flapping, and temporarily counts as unhealthy.</summary>
    CheckFlapping = 282,

    /// <summary>A group runs on a node with a failed health check because no other node can run it.</summary>
    CheckOverruled = 283,

    /// <summary>A failover drill started. The failures that follow on its node are intentional.</summary>
    DrillBegan = 290,
    /// <summary>A failover drill ended. The event's data contains the report.</summary>
    DrillEnded = 291,

    /// <summary>The VRRP bridge has seen a new master, or keepalived has not accepted a handover.</summary>
    VrrpChanged = 300,
}
