namespace Ha.Core.Contracts;

/// <summary>An operator's command from the command line, the REST API or the dashboard.</summary>
public sealed record OperatorCommand
{
    /// <summary>An id of 1 to 64 characters that the sender chooses. A repeated id runs only once.</summary>
    public required string Id { get; init; }

    /// <summary>The kind of command.</summary>
    public required CommandKind Kind { get; init; }

    /// <summary>
    /// The node that enters standby, comes online or takes over. Default: the node that receives the command.
    /// </summary>
    public string? Node { get; init; }

    /// <summary>Which groups, relative to <see cref="Node"/>. Used by standby and takeover.</summary>
    public GroupSet Set { get; init; } = GroupSet.All;

    /// <summary>The group to move. Only for <see cref="CommandKind.Move"/>.</summary>
    public string? Group { get; init; }

    /// <summary>The target node. Only for <see cref="CommandKind.Move"/>.</summary>
    public string? To { get; init; }

    /// <summary>The node on which the group must be running, or the command is rejected. Optional.</summary>
    public string? From { get; init; }

    /// <summary>Whether maintenance mode is turned on or off. Only for <see cref="CommandKind.Maintenance"/>.</summary>
    public bool? Enabled { get; init; }

    /// <summary>
    /// When maintenance mode or standby ends automatically, UTC; null for no end time. Only for
    /// <see cref="CommandKind.Maintenance"/>, and for <see cref="CommandKind.Standby"/> with all groups.
    /// </summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>
    /// The whole cluster configuration, JSON in UTF-8, at most 4 MiB. Only for <see cref="CommandKind.Configure"/>.
    /// </summary>
    public ReadOnlyMemory<byte>? Document { get; init; }

    /// <summary>
    /// The configuration version that must be current, <c>epoch.update</c>, or the command is rejected. Required for
    /// <see cref="CommandKind.Configure"/>, optional for <see cref="CommandKind.RollBack"/>.
    /// </summary>
    public string? ExpectedVersion { get; init; }

    /// <summary>
    /// The hashes of the configurations from which the submitted one derives: the active one, and for a merge one
    /// that has diverged from it. If set, the command replaces no other configuration.
    /// </summary>
    public ImmutableArray<string>? DerivesFrom { get; init; }

    /// <summary>
    /// Decides open conflicts, in place of <see cref="Document"/>. Only for <see cref="CommandKind.Configure"/>.
    /// </summary>
    public ConflictChoice? Resolves { get; init; }

    /// <summary>The version to roll back to. Only for <see cref="CommandKind.RollBack"/>.</summary>
    public string? ToVersion { get; init; }

    /// <summary>For the change of one service, an id that its retries share. It names their rollout.</summary>
    public string? EditId { get; init; }

    /// <summary>Changes of HAProxy's files that take effect in one reload with the configuration.</summary>
    public ImmutableArray<StagedFiles>? Files { get; init; }

    /// <summary>The HAProxy server and its change. Only for <see cref="CommandKind.SetServer"/>.</summary>
    public ServerChange? Server { get; init; }

    /// <summary>Set by the agent: the same change for that server's address in other backends.</summary>
    public ImmutableArray<ServerChange>? FurtherServers { get; init; }

    /// <summary>
    /// The last seen generation of <see cref="Node"/>, which is confirmed as stopped; 0 if the node was never seen.
    /// Only for <see cref="CommandKind.ConfirmOff"/>.
    /// </summary>
    public uint? Generation { get; init; }

    /// <summary>Reboot or off. Only for <see cref="CommandKind.Fence"/>.</summary>
    public FenceAction? Fence { get; init; }

    /// <summary>
    /// Overrides safety checks. Standby, online, takeover and move proceed even if a service's configuration is invalid
    /// or differs between nodes. Configure and rollback proceed even if the local resource agents reject a parameter or
    /// running groups would stop. A forced standby is not rolled back if no other node can run its groups.
    /// </summary>
    public bool Force { get; init; }

    /// <summary>True if no shutdown follows a standby, so that the cluster may depend on the node's vote.</summary>
    public bool? StaysMember { get; init; }

    /// <summary>
    /// True for a standby after which the node reboots, and for the online command that ends only that standby. Both
    /// have the same <see cref="Until"/>.
    /// </summary>
    public bool? ForReboot { get; init; }

    /// <summary>The name of the user or token. Never empty.</summary>
    public required string Actor { get; init; }

    /// <summary>The reason, shown in events. May be empty.</summary>
    public string Reason { get; init => field = value ?? ""; } = "";
}

/// <summary>A change of a file set that a node has stored for a command.</summary>
/// <param name="Set">The name of the file set.</param>
/// <param name="Node">The node that stores the change.</param>
/// <param name="Change">The hash of the stored change.</param>
public sealed record StagedFiles(string Set, string Node, string Change);

/// <summary>The kind of an operator's command.</summary>
public enum CommandKind
{
    /// <summary>
    /// A node releases groups (<c>hb_standby</c>). With all groups, it runs none until it is brought online.
    /// </summary>
    Standby = 0,

    /// <summary>A node may run groups again.</summary>
    Online = 1,

    /// <summary>A node takes groups over (<c>hb_takeover</c>).</summary>
    Takeover = 2,

    /// <summary>One group moves to one node.</summary>
    Move = 3,

    /// <summary>
    /// Clears the failures and blocks of <see cref="OperatorCommand.Group"/>, or of all groups, and probes again.
    /// </summary>
    Cleanup = 4,

    /// <summary>Starts or ends maintenance mode, in which no resource is started, stopped or monitored.</summary>
    Maintenance = 5,

    /// <summary>Replaces the cluster configuration.</summary>
    Configure = 6,

    /// <summary>Restores an earlier cluster configuration as a new version.</summary>
    RollBack = 7,

    /// <summary>Drains, disables or enables an HAProxy server, or changes its weight.</summary>
    SetServer = 8,

    /// <summary>
    /// Confirms manually that an unreachable node is off or cannot access its resources, so that they are recovered.
    /// The confirmation is void as soon as a heartbeat of that generation arrives.
    /// </summary>
    ConfirmOff = 9,

    /// <summary>
    /// Powers off or reboots a node, even a healthy one. The node that receives the command calls the fence devices.
    /// </summary>
    Fence = 10,

    /// <summary>Lets the receiving node serve without its absent peers, quorum or the arbiter.</summary>
    StartAlone = 11,
}

/// <summary>A set of groups in Heartbeat's terms, relative to one node.</summary>
public enum GroupSet
{
    /// <summary>Every group.</summary>
    All = 0,

    /// <summary>The groups that prefer this node.</summary>
    Local = 1,

    /// <summary>The groups that prefer another node.</summary>
    Foreign = 2,

    /// <summary>
    /// Returns foreign groups to their preferred nodes. In a takeover it means all groups, as in Heartbeat.
    /// </summary>
    Failback = 3,
}

/// <summary>The response to a command: an operation to follow, or a rejection.</summary>
/// <param name="OperationId">The operation id; null if the command was rejected.</param>
/// <param name="Rejection">Why the command was rejected; null if it was accepted.</param>
public sealed record CommandAnswer(string? OperationId, CommandRejection? Rejection);

/// <summary>The rejection of a command.</summary>
/// <param name="Code">The kind of rejection.</param>
/// <param name="Detail">The cause and the remedy.</param>
public sealed record CommandRejection(RejectionCode Code, string Detail)
{
    /// <summary>All errors in a submitted configuration, with their locations; otherwise empty.</summary>
    public ImmutableArray<ProblemError> Errors { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The rejection as the errors of a check.</summary>
    public IEnumerable<DocumentRemark> ToRemarks() => Errors.DefaultIfEmpty(new("", Detail)).Select(static error =>
        new DocumentRemark(error.Pointer, IsMistake: true, error.Detail, "the change would be rejected"));
}

/// <summary>Why a command was rejected. Append-only.</summary>
public enum RejectionCode
{
    /// <summary>No node of that name.</summary>
    UnknownNode = 0,

    /// <summary>No group of that name.</summary>
    UnknownGroup = 1,

    /// <summary>The node is not a member of the current view.</summary>
    NodeNotOnline = 2,

    /// <summary>The target node is in standby.</summary>
    NodeInStandby = 3,

    /// <summary>No other node could take the resources.</summary>
    NoOtherNode = 4,

    /// <summary>The command's assumption about the active node, or about an unreachable node, is wrong.</summary>
    WrongBelief = 5,

    /// <summary>This node has not joined the cluster yet, or is leaving it.</summary>
    NotReady = 6,

    /// <summary>A field is missing, too long or contradicts another.</summary>
    Malformed = 7,

    /// <summary>Too many commands are in progress.</summary>
    Busy = 8,

    /// <summary>The group is blocked by a failed stop: clean up first.</summary>
    Blocked = 9,

    /// <summary>The current configuration version is not the expected one.</summary>
    VersionConflict = 10,

    /// <summary>The configuration has errors.</summary>
    InvalidConfiguration = 11,

    /// <summary>That configuration version is not stored.</summary>
    UnknownVersion = 12,

    /// <summary>No resource of that name.</summary>
    UnknownResource = 13,

    /// <summary>The resource is not of the type that the command needs.</summary>
    WrongResourceType = 14,

    /// <summary>The maximum number of server overrides is reached.</summary>
    TooManyIntents = 15,

    /// <summary>A service would move to a node where its configuration differs or is invalid. Can be forced.</summary>
    ConfigurationDrift = 16,

    /// <summary>No trusted fence device can power off the node from here.</summary>
    CannotBeFenced = 17,

    /// <summary>The configuration omits running groups, or the service needs a node's vote. Can be forced.</summary>
    ServiceWouldStop = 18,

    /// <summary>The HAProxy has no such backend or service, or that has no such server.</summary>
    UnknownServer = 19,

    /// <summary>The change has risks that are not confirmed. Force does not confirm them.</summary>
    Unconfirmed = 20,
}
