using System.Text.Json.Serialization;

namespace Ha.Core.Configuration.Documents;

public sealed record ConfiguredResource
{
    /// <summary>Id, unique among resources.</summary>
    public required string Id { get; init; }

    /// <summary>Its agent: <c>builtin:vip</c>, <c>heartbeat:haproxy</c>, <c>ocf:heartbeat:Filesystem</c>, …</summary>
    public required string Type { get; init; }

    public ImmutableSortedDictionary<string, string> Parameters
    {
        get;
        init => field = value ?? SortedText.Empty;
    } = SortedText.Empty;

    /// <summary>Arguments before the action, for scripts of the classes heartbeat and exec.</summary>
    public ImmutableArray<string> Arguments { get; init => field = value.IsDefault ? [] : value; } = [];

    public ResourceMeta? Meta { get; init; }

    /// <summary>
    /// Operations that differ from their defaults. Without a monitor among them it is monitored every 10 s.
    /// </summary>
    public ImmutableArray<ConfiguredOperation> Operations { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>Resources that run on one node, started in order and stopped in reverse.</summary>
public sealed record ConfiguredGroup
{
    /// <summary>
    /// Unique among groups, clones and resources, but may equal the id of the first member, as in haresources. In
    /// constraints, such an id means the group.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>Ids of its resources, in start order. At least one.</summary>
    public required ImmutableArray<string> Members { get; init; }

    /// <summary>Meta attributes, inherited by members that do not have their own.</summary>
    public ResourceMeta? Meta { get; init; }
}

/// <summary>A resource or group that runs on several nodes at once.</summary>
public sealed record ConfiguredClone
{
    /// <summary>Id, unique among groups, clones and resources.</summary>
    public required string Id { get; init; }

    /// <summary>The id of the cloned resource or group.</summary>
    public required string Resource { get; init; }

    /// <summary>The number of instances in the cluster. Default: one per node.</summary>
    public int? CloneMax { get; init; }

    /// <summary>The maximum number of instances per node. Default 1.</summary>
    public int? CloneNodeMax { get; init; }

    /// <summary>Whether instances differ from each other. Default false.</summary>
    public bool? GloballyUnique { get; init; }

    /// <summary>Whether order constraints consider only the instance on the same node. Default false.</summary>
    public bool? Interleave { get; init; }

    /// <summary>Inherited by the cloned resource or group.</summary>
    public ResourceMeta? Meta { get; init; }
}

/// <summary>How the cluster treats a resource (docs/cluster-configuration.md).</summary>
public sealed record ResourceMeta
{
    /// <summary>If not all resources can run, lower priorities yield first. Default 0.</summary>
    [JsonConverter(typeof(ScoreConverter))]
    public int? Priority { get; init; }

    /// <summary>The score for staying on the current node. Default 0 (1 for clone instances).</summary>
    [JsonConverter(typeof(ScoreConverter))]
    public int? Stickiness { get; init; }

    public TimeSpan? FailbackDelay { get; init; }

    /// <summary>After how many failures a node is banned; 0: never. Default INFINITY.</summary>
    [JsonConverter(typeof(ScoreConverter))]
    public int? MigrationThreshold { get; init; }

    /// <summary>Failures expire this long after the last one; 0: never. Default 0.</summary>
    public TimeSpan? FailureTimeout { get; init; }

    /// <summary>Applies when the resource has failed on every remaining node. Default tryAgain.</summary>
    public LastResort? WhenNoNodeIsLeft { get; init; }

    /// <summary>Default started.</summary>
    public ResourceTarget? TargetRole { get; init; }

    /// <summary>Whether the cluster starts and stops it. Default true.</summary>
    public bool? IsManaged { get; init; }

    /// <summary>Whether it is neither started, stopped nor monitored. Default false.</summary>
    public bool? Maintenance { get; init; }

    /// <summary>Applies when the resource is found on several nodes. Default stopStart.</summary>
    public MultipleActivePolicy? MultipleActive { get; init; }

    /// <summary>Whether its failure may move the resources that it is colocated with. Default true.</summary>
    public bool? Critical { get; init; }

    /// <summary>The precondition for a start. Default: fencing if enabled, else quorum.</summary>
    public ResourceRequirement? Requires { get; init; }
}

public enum LastResort
{
    /// <summary>Retries with increasing backoff on the node with the oldest failure.</summary>
    TryAgain,

    /// <summary>Waits until the failures expire or are cleaned up, as Pacemaker does.</summary>
    Wait,
}

public enum ResourceTarget
{
    Started,

    Stopped,
}

public enum MultipleActivePolicy
{
    /// <summary>It is stopped everywhere and started on one.</summary>
    StopStart,

    /// <summary>It is stopped everywhere.</summary>
    StopOnly,

    /// <summary>The resource is left alone until an operator intervenes.</summary>
    Block,

    /// <summary>The resource keeps running on its assigned node, and is stopped on the others.</summary>
    StopUnexpected,
}

public enum ResourceRequirement
{
    Nothing,

    Quorum,

    /// <summary>Quorum, and every node that might have it is fenced.</summary>
    Fencing,
}

public sealed record ConfiguredOperation
{
    public required OperationName Name { get; init; }

    /// <summary>From the end of one run to the start of the next; monitor only. Default 10 s.</summary>
    public TimeSpan? Interval { get; init; }

    /// <summary>How long it may take. Default 60 s for start and stop, 20 s for probe and monitor.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Default restart; for stop: fence, or block without fencing.</summary>
    public FailurePolicy? OnFail { get; init; }

    /// <summary>Whether it is run; monitor only. Default true.</summary>
    public bool? Enabled { get; init; }

    /// <summary>
    /// Whether to monitor where the resource runs, or where it must not; monitor only. Default started.
    /// </summary>
    public ResourceTarget? Role { get; init; }

    /// <summary><c>OCF_CHECK_LEVEL</c>; monitor only. Default 0.</summary>
    public int? Depth { get; init; }
}

public enum OperationName
{
    /// <summary>A one-time check of whether the resource is running.</summary>
    Probe,

    Start,

    Stop,

    Monitor,
}

public enum FailurePolicy
{
    Ignore,

    /// <summary>It is stopped and started, elsewhere if need be.</summary>
    Restart,

    /// <summary>The resource is left alone until an operator intervenes.</summary>
    Block,

    /// <summary>It is stopped and stays stopped.</summary>
    Stop,

    /// <summary>The node releases all its resources.</summary>
    Standby,

    Fence,
}

/// <summary>Settings of operations that do not have their own.</summary>
public sealed record OperationDefaults
{
    public TimeSpan? Timeout { get; init; }

    public FailurePolicy? OnFail { get; init; }
}
