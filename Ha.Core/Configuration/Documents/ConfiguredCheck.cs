namespace Ha.Core.Configuration.Documents;

/// <summary>Omitted fields have the defaults of <see cref="CheckDefinition"/>.</summary>
public sealed record ConfiguredCheck
{
    public required string Id { get; init; }

    public required CheckKind Type { get; init; }

    public ImmutableSortedDictionary<string, string> Parameters
    {
        get;
        init => field = value ?? SortedText.Empty;
    } = SortedText.Empty;

    public ImmutableArray<string> Arguments { get; init => field = value.IsDefault ? [] : value; } = [];

    public TimeSpan? Interval { get; init; }

    public TimeSpan? Timeout { get; init; }

    public int? Rise { get; init; }

    public int? Fall { get; init; }

    public CheckStart? StartAs { get; init; }

    public TimeSpan? HoldDown { get; init; }

    public ImmutableArray<string> Nodes { get; init => field = value.IsDefault ? [] : value; } = [];

    public CheckPlace? Where { get; init; }

    public ConfiguredEffect? Effect { get; init; }
}

/// <summary>The effect of a check: a node attribute, or the health of a group.</summary>
public sealed record ConfiguredEffect
{
    public string? Attribute { get; init; }

    public string? Healthy { get; init; }

    public string? Unhealthy { get; init; }

    public string? Group { get; init; }
}
