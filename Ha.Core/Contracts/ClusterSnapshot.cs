namespace Ha.Core.Contracts;

/// <summary>
/// The state of the cluster as one node sees it. The control socket, REST, SignalR and the dashboard all show this
/// snapshot. It is always replaced as a whole.
/// </summary>
public sealed record ClusterSnapshot
{
    /// <summary>Increases with every change, and restarts with each <see cref="Generation"/> of the agent.</summary>
    public required long Version { get; init; }

    /// <summary>The node that produced this snapshot.</summary>
    public required string Node { get; init; }

    /// <summary>The generation of that node's agent; increases at each start.</summary>
    public required long Generation { get; init; }

    /// <summary>The cluster name (<c>cluster</c> in ha.cf).</summary>
    public required string Cluster { get; init; }

    /// <summary>When the snapshot was taken, by the node's clock, UTC.</summary>
    public required DateTimeOffset TakenAt { get; init; }

    /// <summary>The agreed membership; null until this node has joined.</summary>
    public ViewSnapshot? View { get; init; }

    /// <summary>The split-brain guarantee of this configuration, as a message for operators.</summary>
    public required string Promise { get; init; }

    /// <summary>Where early takeover applies, and why not elsewhere.</summary>
    public EarlyTakeoverSnapshot? EarlyTakeover { get; init; }

    /// <summary>All configured nodes, in the order of ha.cf.</summary>
    public required ImmutableArray<NodeSnapshot> Nodes { get; init; }

    /// <summary>All resource groups, in configuration order.</summary>
    public required ImmutableArray<GroupSnapshot> Groups { get; init; }

    /// <summary>Operator commands, newest first, at most <see cref="MaxOperations"/>.</summary>
    public required ImmutableArray<CommandSnapshot> Operations { get; init; }

    /// <summary>The transition in progress; null if the cluster is idle.</summary>
    public TransitionSnapshot? Transition { get; init; }

    /// <summary>Configuration warnings, such as weak keys or ignored directives. No entry is empty.</summary>
    public required ImmutableArray<string> Warnings { get; init; }

    /// <summary>Whether members have diverging versions of the configuration.</summary>
    public bool HasConfigurationConflict { get; init; }

    /// <summary>Whether ha.cf or haresources differs between nodes.</summary>
    public bool HasDifferingFiles { get; init; }

    /// <summary>The nodes that use another node's configuration while theirs differs.</summary>
    public ImmutableArray<string> OverriddenNodes { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>
    /// The version of this node's active cluster configuration, <c>epoch.update</c>.
    /// </summary>
    public string? ConfigurationVersion { get; init; }

    /// <summary>Whether maintenance mode is on.</summary>
    public bool Maintenance { get; init; }

    /// <summary>When maintenance mode ends automatically, UTC; null if it is off or has no end time.</summary>
    public DateTimeOffset? MaintenanceUntil { get; init; }

    /// <summary>All health checks, in the order of the cluster configuration.</summary>
    public ImmutableArray<CheckSnapshot> Checks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The fencing status; null if fencing is disabled.</summary>
    public FencingSnapshot? Fencing { get; init; }

    /// <summary>The arbiter's status; null if no arbiter is in use.</summary>
    public ArbiterSnapshot? Arbiter { get; init; }

    /// <summary>The host and port of a witness that is configured, but unused without exactly two nodes.</summary>
    public string? UnusedWitness { get; init; }

    /// <summary>The ping nodes of ha.cf; empty when there are none.</summary>
    public ImmutableArray<PingNodeSnapshot> PingNodes { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The load-balanced services, in configuration order.</summary>
    public ImmutableArray<ServiceSnapshot> Services { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>HAProxy backends without an available server; empty if there are none or none were checked.</summary>
    public ImmutableArray<EmptyBackend> EmptyBackends { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Results of service probes through other nodes' virtual IPs; empty if none has run.</summary>
    public ImmutableArray<ClientLook> ClientLooks { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Problems that members found in their local services.</summary>
    public ImmutableArray<ServiceFinding> ServiceFindings { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Results of the probes of every port, on the active node and on standbys.</summary>
    public ImmutableArray<ServiceProbe> ServiceProbes { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Backend servers that fail HAProxy's health check, for each member that runs HAProxy.</summary>
    public ImmutableArray<DownServer> DownServers { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The members that may have more empty backends or failed servers than they can report.</summary>
    public ImmutableArray<string> IncompleteReports { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The layer-4 services of this node.</summary>
    public ImmutableArray<VirtualServerStatus> VirtualServers { get; init => field = value.IsDefault ? [] : value; }
        = [];

    /// <summary>The copies of forwarded connections; empty without a forwarded service.</summary>
    public ImmutableArray<MirrorStatus> Mirrors { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Virtual IPs for which two hosts respond.</summary>
    public ImmutableArray<DuplicateAddress> Duplicates { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Set while this node reaches neither a peer nor its default gateway.</summary>
    public GatewayLoss? GatewayLoss { get; init; }

    /// <summary>The members whose ha-api has reported to its agent, in the order of ha.cf.</summary>
    public ImmutableArray<AlertSender> AlertSenders { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The start and the incident of each active problem of cluster health.</summary>
    public ImmutableArray<ProblemStart> ProblemStarts { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Changes whenever an incident changes, within one <see cref="Generation"/>.</summary>
    public long IncidentsVersion { get; init; }

    /// <summary>The virtual IPs that this node sees served by a node from which it gets no heartbeats.</summary>
    public ImmutableArray<ServedAddress> ServedElsewhere { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The outages of groups that last, from the same observations as the incidents.</summary>
    public ImmutableArray<ServiceOutage> Outages { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The backends of services that were down, and have passed no check and served no request since.
    /// </summary>
    public ImmutableArray<EmptyBackend> UnprovenBackends { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>How many operations a snapshot carries at most.</summary>
    public const int MaxOperations = 16;
}

/// <summary>Whether a standby takes over virtual IPs before the deadtime.</summary>
/// <param name="Groups">The groups to which early takeover currently applies.</param>
/// <param name="Summary">The same as a message for operators, with the reason for each exclusion.</param>
public sealed record EarlyTakeoverSnapshot(ImmutableArray<string> Groups, string Summary)
{
    /// <summary>The ids of the virtual IPs that accept no new connection here, because this node lacks the votes.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<string>? Closed { get; init; }
}

/// <summary>The state of a node, as the local node sees it.</summary>
public sealed record NodeSnapshot
{
    /// <summary>Node name, lower case.</summary>
    public required string Name { get; init; }

    /// <summary>Membership state.</summary>
    public required NodeState State { get; init; }

    /// <summary>Whether the node may run resources or is in standby.</summary>
    public required NodeMode Mode { get; init; }

    /// <summary>
    /// The setting of the node in the cluster configuration that keeps groups from starting there, <c>standby</c> or
    /// <c>maintenance</c>; null if there is none.
    /// </summary>
    public string? DisabledBy { get; init; }

    /// <summary>When standby ends automatically; null if it has no end time.</summary>
    public DateTimeOffset? StandbyUntil { get; init; }

    /// <summary>True for the node that produced the snapshot.</summary>
    public required bool IsLocal { get; init; }

    /// <summary>True for the coordinator of the current view.</summary>
    public required bool IsCoordinator { get; init; }

    /// <summary>The node's cluster software: HaAppliance, Heartbeat, or unknown if never seen.</summary>
    public required NodeProduct Product { get; init; }

    /// <summary>The status in Heartbeat's terms: init, up, active or dead.</summary>
    public required string HeartbeatStatus { get; init; }

    /// <summary>The last seen generation; 0 if the node was never seen.</summary>
    public required long Generation { get; init; }

    /// <summary>The last seen UUID; null if the node was never seen.</summary>
    public Guid? Uuid { get; init; }

    /// <summary>The node's deadtime in ms, as it announces it in <c>dt</c>.</summary>
    public required long DeadtimeMs { get; init; }

    /// <summary>When the node was last seen, by the local node's clock; null if never.</summary>
    public DateTimeOffset? LastHeardAt { get; init; }

    /// <summary>
    /// While its agent is silent beyond the deadtime, when its host and services were last known to respond
    /// (<c>stallTolerance</c>). Omitted at other times.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? HostRespondedAt { get; init; }

    /// <summary>Whether the local node of a pair has lost its neighbours too. Only its own agent knows that.</summary>
    [JsonIgnore]
    public bool IsCutOff { get; init; }

    /// <summary>Whether its heartbeats are missing, and its kernel accepts connections that no service takes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsHung { get; init; }

    /// <summary>
    /// After an early takeover from this node, when its host or agent last responded. Omitted once it responds again.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? SilentSince { get; init; }

    /// <summary>
    /// The seconds by which the node's clock was ahead of the local one at its last heartbeat; negative if it was
    /// behind. Null if they differed by less than 3 s.
    /// </summary>
    public long? ClockOffsetSeconds { get; init; }

    /// <summary>
    /// True if the node is unreachable but not confirmed off, so it may still run services behind a partition.
    /// </summary>
    public bool MayStillServe { get; init; }

    /// <summary>True if the node sends heartbeats but receives no packets, so clients cannot reach it.</summary>
    public bool IsDeaf { get; init; }

    /// <summary>True if the node is reachable, but its release is too old to be a member.</summary>
    public bool NeedsUpgrade { get; init; }

    /// <summary>
    /// True for the local node if this machine stays passive: it lacks the node's address, or another one is the node.
    /// </summary>
    public bool IsRejected { get; init; }

    /// <summary>The address of another machine that uses this node's name; null if there is none.</summary>
    public string? CopyAddress { get; init; }

    /// <summary>For the local node, a peer's address that sends heartbeats with another key; otherwise omitted.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? OtherKeyAddress { get; init; }

    /// <summary>The node's last reported MAC addresses, for example <c>02:00:00:00:00:01</c>.</summary>
    public ImmutableArray<string> Hardware { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The source addresses of its IPv4 and IPv6 default routes; null if they are unknown.</summary>
    public ImmutableArray<string>? DefaultRouteSources { get; init; }

    /// <summary>The smallest MTU of the interfaces of its virtual IPs; null if it is unknown.</summary>
    public int? Mtu { get; init; }

    /// <summary>Why the node is in this state; empty if it is healthy.</summary>
    public required string Reason { get; init; }

    /// <summary>Why the node is unreachable. For the local node, whether it is isolated.</summary>
    public NodeLoss Loss { get; init; }

    /// <summary>The links that carry this node's heartbeats; empty for the local node.</summary>
    public required ImmutableArray<LinkSnapshot> Links { get; init; }
}

/// <summary>A heartbeat link: one medium to one peer.</summary>
public sealed record LinkSnapshot
{
    /// <summary>Medium as written in ha.cf, for example <c>ucast eth0 192.168.1.203</c>.</summary>
    public required string Medium { get; init; }

    /// <summary>The IP address or host name of a <c>ucast</c> medium; null for other media.</summary>
    public string? Destination { get; init; }

    /// <summary>The link state, including whether the peer acknowledges this node's packets.</summary>
    public required LinkState State { get; init; }

    /// <summary>Whether it is a serial line, which lacks the bandwidth for anything but the cluster itself.</summary>
    public bool IsSerial() => Medium.StartsWith("serial", StringComparison.Ordinal);

    /// <summary>When a packet was last received on this link; null if never.</summary>
    public DateTimeOffset? LastHeardAt { get; init; }

    /// <summary>Packets accepted on this link since the agent started.</summary>
    public required long PacketsReceived { get; init; }
}

/// <summary>A resource group: an ordered list of resources that run on the same node.</summary>
public sealed record GroupSnapshot
{
    /// <summary>The group id. For a group from haresources, the first resource on its line.</summary>
    public required string Id { get; init; }

    /// <summary>The preferred node; null (omitted in JSON) if none is configured.</summary>
    public string? PreferredNode { get; init; }

    /// <summary>The state of the group as a whole.</summary>
    public required GroupState State { get; init; }

    /// <summary>
    /// Nodes that run at least one of the group's resources. Several nodes indicate a conflict that is being resolved.
    /// </summary>
    public required ImmutableArray<string> ActiveOn { get; init; }

    /// <summary>The node that the policy engine selected; null if no node is eligible.</summary>
    public string? PlacedOn { get; init; }

    /// <summary>The node in maintenance mode whose stopped agent has left the group running; otherwise null.</summary>
    public string? LeftOn { get; init; }

    /// <summary>
    /// When <see cref="State"/> or <see cref="ActiveOn"/> last changed, UTC. For an active clone, when its newest
    /// instance started.
    /// </summary>
    public required DateTimeOffset Since { get; init; }

    /// <summary>Whether the configuration keeps a resource of the group stopped (<c>targetRole</c>).</summary>
    public bool IsDisabled { get; init; }

    /// <summary>The reason for the group's placement.</summary>
    public required string Reason { get; init; }

    /// <summary>The retry on a node where the group has failed, if no other node is left; otherwise null.</summary>
    public NextTrySnapshot? NextTry { get; init; }

    /// <summary>The members that the group avoids because clients cannot reach them. Omitted without any.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<UnreachableNode>? Unreachable { get; init; }

    /// <summary>Ids of the clones that must run on the group's node.</summary>
    public ImmutableArray<string> Needs { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The resources, in start order.</summary>
    public required ImmutableArray<ResourceSnapshot> Resources { get; init; }
}

/// <summary>A node on which clients cannot reach a virtual IP, although they can on another.</summary>
/// <param name="Node">Node name.</param>
/// <param name="Address">The virtual IP.</param>
/// <param name="Ports">The closed TCP ports. Empty if the address fails as a whole.</param>
public sealed record UnreachableNode(string Node, string Address, ImmutableArray<int> Ports);

/// <summary>A retry of a group on a node where it has failed.</summary>
/// <param name="Node">Node name.</param>
/// <param name="At">The time of the retry, UTC; null while it is in progress.</param>
public sealed record NextTrySnapshot(string Node, DateTimeOffset? At);

/// <summary>One resource of a group.</summary>
public sealed record ResourceSnapshot
{
    /// <summary>The resource id. For a resource from haresources, its entry there.</summary>
    public required string Id { get; init; }

    /// <summary><c>class:type</c>, for example <c>builtin:vip</c> or <c>heartbeat:haproxy</c>.</summary>
    public required string Type { get; init; }

    /// <summary>The address, when the resource is a virtual IP; null otherwise.</summary>
    public VipSnapshot? Vip { get; init; }

    /// <summary>The resource's state on each node, in the order of ha.cf.</summary>
    public required ImmutableArray<ResourceOnNode> Nodes { get; init; }

    /// <summary>
    /// Server overrides of a <c>builtin:haproxy</c>, sorted by backend and server; null for other resources.
    /// </summary>
    public ImmutableArray<ServerIntent>? ServerIntents { get; init; }

    /// <summary>
    /// How the service's configuration differs between nodes; null if it is identical or the resource has none.
    /// </summary>
    public string? ConfigurationDrift { get; init; }
}

/// <summary>A virtual IP as configured.</summary>
/// <param name="Address">The address without prefix.</param>
/// <param name="PrefixLength">Prefix length in bits; 0 means that of the node's matching network.</param>
/// <param name="Interface">The interface; null if it is selected from the routing table.</param>
/// <param name="Label">The address label, for example <c>eth0:0</c>; null if none.</param>
public sealed record VipSnapshot(string Address, int PrefixLength, string? Interface, string? Label)
{
    /// <summary>How long connections may drain after a planned move, in seconds.</summary>
    public int? DrainSeconds { get; init; }

    /// <summary>True if a router or a cloud provider directs the clients to the owner. Omitted otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? IsRouted { get; init; }
}

/// <summary>State of one resource on one node.</summary>
/// <param name="Node">Node name.</param>
/// <param name="State">The last known state.</param>
/// <param name="Detail">Outcome and output of the last operation if it failed; otherwise empty.</param>
public sealed record ResourceOnNode(string Node, ResourceState State, string Detail)
{
    /// <summary>The missing precondition of a start, completing "s1 is waiting for ..."; null if none.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>The service's configuration on this node; null if it is unknown or there is none.</summary>
    public ServiceConfiguration? Configuration { get; init; }

    /// <summary>Connections that are draining on this node after the virtual IP moved; null if none.</summary>
    public ClientDrain? Drain { get; init; }
}
