namespace Ha.Core.Configuration.Documents;

public sealed record ConfiguredResource
{
    public required string Id { get; init; }

    public required string Type { get; init; }

    public ImmutableSortedDictionary<string, string> Parameters
    {
        get;
        init => field = value ?? SortedText.Empty;
    } = SortedText.Empty;

    public ImmutableArray<string> Arguments { get; init => field = value.IsDefault ? [] : value; } = [];

    public ResourceMeta? Meta { get; init; }

    public ImmutableArray<ConfiguredOperation> Operations { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The user's statement that two nodes which use this storage at once cannot corrupt it.</summary>
    public bool? SafeWithoutFencing { get; init; }
}

/// <summary>Resources that run on one node, started in order and stopped in reverse.</summary>
public sealed record ConfiguredGroup
{
    /// <summary>
    /// Unique among groups, clones and resources, but may equal the id of the first member, as in haresources. In
    /// constraints, such an id means the group.
    /// </summary>
    public required string Id { get; init; }

    public required ImmutableArray<string> Members { get; init; }

    public ResourceMeta? Meta { get; init; }
}

/// <summary>A resource or group that runs on several nodes at once.</summary>
public sealed record ConfiguredClone
{
    public required string Id { get; init; }

    public required string Resource { get; init; }

    public int? CloneMax { get; init; }

    public int? CloneNodeMax { get; init; }

    public bool? GloballyUnique { get; init; }

    public bool? Interleave { get; init; }

    public ResourceMeta? Meta { get; init; }
}

/// <summary>How the cluster treats a resource (docs/reference/cluster-configuration.md).</summary>
public sealed record ResourceMeta
{
    [JsonConverter(typeof(ScoreConverter))]
    public int? Priority { get; init; }

    [JsonConverter(typeof(ScoreConverter))]
    public int? Stickiness { get; init; }

    public TimeSpan? FailbackDelay { get; init; }

    [JsonConverter(typeof(ScoreConverter))]
    public int? MigrationThreshold { get; init; }

    public TimeSpan? FailureTimeout { get; init; }

    public LastResort? WhenNoNodeIsLeft { get; init; }

    public ResourceTarget? TargetRole { get; init; }

    public bool? IsManaged { get; init; }

    public bool? Maintenance { get; init; }

    public MultipleActivePolicy? MultipleActive { get; init; }

    public bool? Critical { get; init; }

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
    StopStart,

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

    public TimeSpan? Interval { get; init; }

    public TimeSpan? Timeout { get; init; }

    public FailurePolicy? OnFail { get; init; }

    public bool? Enabled { get; init; }

    public ResourceTarget? Role { get; init; }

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

    Stop,

    /// <summary>The node releases all its resources.</summary>
    Standby,

    Fence,
}

public sealed record OperationDefaults
{
    public TimeSpan? Timeout { get; init; }

    public FailurePolicy? OnFail { get; init; }
}
