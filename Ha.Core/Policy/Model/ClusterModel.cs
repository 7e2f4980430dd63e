namespace Ha.Core.Policy.Model;

/// <summary>The complete input of the policy engine.</summary>
public sealed record ClusterModel
{
    public required ClusterOptions Options { get; init; }

    /// <summary>All nodes, in configured order.</summary>
    public required ImmutableArray<NodeModel> Nodes { get; init; }

    /// <summary>Top-level resources, in configured order.</summary>
    public required ImmutableArray<ResourceModel> Resources { get; init; }

    public ImmutableArray<LocationConstraint> Locations { get; init; } = [];

    public ImmutableArray<ColocationConstraint> Colocations { get; init; } = [];

    public ImmutableArray<OrderConstraint> Orders { get; init; } = [];

    /// <summary>
    /// The node of each top-level resource, by id, that overrides scores as long as the resource can run there. Not for
    /// clones.
    /// </summary>
    public ImmutableSortedDictionary<string, string> Settled { get; init; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    public ImmutableArray<ResourceHistory> History { get; init; } = [];

    public ImmutableArray<FailCount> FailCounts { get; init; } = [];

    public ImmutableArray<AttributeSet> ResourceDefaults { get; init; } = [];

    public ImmutableArray<AttributeSet> OperationDefaults { get; init; } = [];

    /// <summary>The moment the plan is made for: decides date rules and whether failures have expired.</summary>
    public required DateTimeOffset Now { get; init; }
}

public enum NoQuorumPolicy
{
    /// <summary>Stop everything that needs quorum.</summary>
    Stop,

    /// <summary>Keep what runs, start nothing.</summary>
    Freeze,

    /// <summary>Go on as if there were quorum.</summary>
    Ignore,

    /// <summary>Fence the nodes of the partition.</summary>
    Fence,
}

/// <summary>Cluster-wide options, with Pacemaker's defaults.</summary>
public sealed record ClusterOptions
{
    public bool HaveQuorum { get; init; } = true;

    public NoQuorumPolicy NoQuorumPolicy { get; init; } = NoQuorumPolicy.Stop;

    /// <summary>Whether resources may run on nodes no constraint names.</summary>
    public bool SymmetricCluster { get; init; } = true;

    public bool FencingEnabled { get; init; } = true;

    /// <summary><c>reboot</c> or <c>off</c>.</summary>
    public string FencingAction { get; init; } = "reboot";

    /// <summary>Whether nodes never seen are fenced.</summary>
    public bool StartupFencing { get; init; } = true;

    /// <summary>Whether nodes have a hardware or disk watchdog for self-fencing.</summary>
    public bool HaveWatchdog { get; init; }

    /// <summary>Whether there are fence devices besides those that are resources.</summary>
    public bool HaveFenceDevices { get; init; }

    /// <summary>Whether nothing is started or stopped anywhere.</summary>
    public bool MaintenanceMode { get; init; }

    public bool StopAllResources { get; init; }

    /// <summary>Whether running resources that are no longer configured are stopped.</summary>
    public bool StopOrphanResources { get; init; } = true;

    /// <summary>Whether monitors that are no longer configured are cancelled.</summary>
    public bool StopOrphanActions { get; init; } = true;

    /// <summary>Whether a failed start bans the node at once.</summary>
    public bool StartFailureIsFatal { get; init; } = true;

    /// <summary>
    /// Whether to reproduce Pacemaker 2.1's planning bugs (docs/internals/policy-engine.md), to predict its behavior
    /// for a cluster read from a CIB.
    /// </summary>
    public bool AsPacemaker { get; init; }

    public PacemakerRules Pacemaker => new(AsPacemaker);

    /// <summary>Whether unknown resource states are probed.</summary>
    public bool StartupProbes { get; init; } = true;
}

public sealed record NodeModel
{
    /// <summary>Id by which the status refers to it.</summary>
    public required string Id { get; init; }

    public required string Name { get; init; }

    /// <summary>Whether it was ever seen; a node without status was not.</summary>
    public bool Seen { get; init; }

    /// <summary>Whether the node is in the communication layer's membership; null if never reported.</summary>
    public bool? InMembership { get; init; }

    public bool AgentOnline { get; init; }

    public NodeJoin Join { get; init; }

    /// <summary>Whether it is expected to be a member.</summary>
    public bool Expected { get; init; }

    /// <summary>Why it is not online, as a predicate that follows its name; null if unknown.</summary>
    public string? WhyAbsent { get; init; }

    public bool ShuttingDown { get; init; }

    public bool IsCoordinator { get; init; }

    public ImmutableArray<AttributeSet> Attributes { get; init; } = [];

    /// <summary>Attributes that end with the node's membership; they win over permanent ones.</summary>
    public ImmutableArray<AttributeSet> TransientAttributes { get; init; } = [];
}

/// <summary>How far a node has joined the partition.</summary>
public enum NodeJoin
{
    Down,

    /// <summary>Requested to join, but not yet admitted.</summary>
    Pending,

    /// <summary>A member that accepts actions.</summary>
    Member,

    /// <summary>The join was rejected.</summary>
    Banned,

    /// <summary>Not reported.</summary>
    Unknown,
}
