using Ha.Core.Model;

namespace Ha.Core.Configuration.Documents;

/// <summary>Omitted fields have the defaults of <see cref="CheckDefinition"/>.</summary>
public sealed record ConfiguredCheck
{
    /// <summary>Id, unique among checks.</summary>
    public required string Id { get; init; }

    public required CheckKind Type { get; init; }

    /// <summary>Parameters of the kind (<see cref="CheckParameters"/>).</summary>
    public ImmutableSortedDictionary<string, string> Parameters
    {
        get;
        init => field = value ?? SortedText.Empty;
    } = SortedText.Empty;

    /// <summary>Arguments of an <c>exec</c> program.</summary>
    public ImmutableArray<string> Arguments { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>Time from the start of one probe to the start of the next.</summary>
    public TimeSpan? Interval { get; init; }

    /// <summary>Time limit of a probe. Default 2 s, or the interval when that is shorter.</summary>
    public TimeSpan? Timeout { get; init; }

    /// <summary>Consecutive successes until it is healthy again.</summary>
    public int? Rise { get; init; }

    /// <summary>Consecutive failures until it is unhealthy.</summary>
    public int? Fall { get; init; }

    /// <summary>The state before the first probe.</summary>
    public CheckStart? StartAs { get; init; }

    /// <summary>The minimum time for which a flapping check stays unhealthy.</summary>
    public TimeSpan? HoldDown { get; init; }

    /// <summary>Nodes that run the check; empty for all.</summary>
    public ImmutableArray<string> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];

    public CheckPlace? Where { get; init; }

    /// <summary>If null, the check only raises events.</summary>
    public ConfiguredEffect? Effect { get; init; }
}

/// <summary>The effect of a check: a node attribute, or the health of a group.</summary>
public sealed record ConfiguredEffect
{
    public string? Attribute { get; init; }

    /// <summary>Value of the attribute where it is healthy. Default 1.</summary>
    public string? Healthy { get; init; }

    /// <summary>Value of the attribute where it is unhealthy. Default 0.</summary>
    public string? Unhealthy { get; init; }

    /// <summary>The group to keep off nodes where the check is unhealthy.</summary>
    public string? Group { get; init; }
}
