using Ha.Core.Policy.Rules;

namespace Ha.Core.Policy.Model;

public enum ResourceKind
{
    Primitive,

    /// <summary>Primitives that run together and in order.</summary>
    Group,

    /// <summary>A primitive or group that runs several times.</summary>
    Clone,
}

public sealed record ResourceModel
{
    public required string Id { get; init; }

    public required ResourceKind Kind { get; init; }

    /// <summary>The agent; empty parts for groups and clones.</summary>
    public AgentName Agent { get; init; } = AgentName.None;

    public ImmutableArray<AttributeSet> Meta { get; init; } = [];

    public ImmutableArray<AttributeSet> Parameters { get; init; } = [];

    /// <summary>Digest of the definition, if nodes record that; null for Pacemaker's parameter digests.</summary>
    public string? Digest { get; init; }

    public ImmutableArray<OperationModel> Operations { get; init; } = [];

    /// <summary>A group's members in order, or a clone's single child.</summary>
    public ImmutableArray<ResourceModel> Members { get; init; } = [];
}

public sealed record OperationModel
{
    public required string Id { get; init; }

    /// <summary>Start, stop, monitor, …</summary>
    public required string Name { get; init; }

    /// <summary>Interval of a recurring operation, ms; 0 otherwise.</summary>
    public required long IntervalMs { get; init; }

    /// <summary>Its own settings (timeout, on-fail, role, enabled, …), as configured.</summary>
    public ImmutableArray<AttributeSet> Settings { get; init; } = [];

    /// <summary>Parameters that only this operation gets.</summary>
    public ImmutableArray<AttributeSet> Parameters { get; init; } = [];
}
