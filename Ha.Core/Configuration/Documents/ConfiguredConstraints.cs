using Ha.Core.Policy.Rules;

namespace Ha.Core.Configuration.Documents;

/// <summary>A resource's preference for one node, or for the nodes that match a rule.</summary>
public sealed record ConfiguredLocation
{
    public required string Id { get; init; }

    public required string Resource { get; init; }

    public string? Node { get; init; }

    public ConfiguredRule? Rule { get; init; }

    [JsonConverter(typeof(ScoreConverter))]
    public int? Score { get; init; }

    public string? ScoreAttribute { get; init; }

    public ResourceDiscovery? Discovery { get; init; }

    public bool? Preempt { get; init; }

    public TimeSpan? FailbackDelay { get; init; }
}

/// <summary>
/// A condition in exactly one of five forms: <see cref="All"/>, <see cref="Any"/>, a node attribute
/// (<see cref="Attribute"/>), a time (<see cref="From"/>, <see cref="To"/>), or a <see cref="Calendar"/>.
/// </summary>
public sealed record ConfiguredRule
{
    public ImmutableArray<ConfiguredRule> All { get; init => field = value.IsDefault ? [] : value; } = [];

    public ImmutableArray<ConfiguredRule> Any { get; init => field = value.IsDefault ? [] : value; } = [];

    public string? Attribute { get; init; }

    public Comparison? Comparison { get; init; }

    public string? Value { get; init; }

    public ValueKind? ValueKind { get; init; }

    public DateTimeOffset? From { get; init; }

    public DateTimeOffset? To { get; init; }

    public ConfiguredCalendar? Calendar { get; init; }
}

/// <summary>Parts of the date and time in UTC, each <c>N</c>, <c>N-M</c> or <c>N-</c>; those not named do not
/// matter.</summary>
public sealed record ConfiguredCalendar
{
    public string? Seconds { get; init; }

    public string? Minutes { get; init; }

    public string? Hours { get; init; }

    public string? MonthDays { get; init; }

    public string? WeekDays { get; init; }

    public string? YearDays { get; init; }

    public string? Months { get; init; }

    public string? Weeks { get; init; }

    public string? Years { get; init; }

    public string? WeekYears { get; init; }
}

/// <summary>Resources that run together or apart: one with another, or sets.</summary>
public sealed record ConfiguredColocation
{
    public required string Id { get; init; }

    public string? Resource { get; init; }

    public string? With { get; init; }

    public ImmutableArray<ColocationSet> Sets { get; init => field = value.IsDefault ? [] : value; } = [];

    [JsonConverter(typeof(ScoreConverter))]
    public int? Score { get; init; }

    public string? NodeAttribute { get; init; }

    public bool? Influence { get; init; }
}

public sealed record ColocationSet
{
    public required ImmutableArray<string> Resources { get; init; }

    public bool? Sequential { get; init; }

    [JsonConverter(typeof(ScoreConverter))]
    public int? Score { get; init; }
}

/// <summary>One action after another: of two resources, or of sets.</summary>
public sealed record ConfiguredOrder
{
    public required string Id { get; init; }

    public string? First { get; init; }

    public OrderedAction? FirstAction { get; init; }

    public string? Then { get; init; }

    public OrderedAction? ThenAction { get; init; }

    public ImmutableArray<OrderSet> Sets { get; init => field = value.IsDefault ? [] : value; } = [];

    public OrderKind? Kind { get; init; }

    public bool? Symmetrical { get; init; }

    public bool? RequireAll { get; init; }
}

public sealed record OrderSet
{
    public required ImmutableArray<string> Resources { get; init; }

    public OrderedAction? Action { get; init; }

    public bool? Sequential { get; init; }

    public bool? RequireAll { get; init; }
}
