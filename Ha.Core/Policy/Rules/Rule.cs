namespace Ha.Core.Policy.Rules;

/// <summary>A condition on time, node or resource.</summary>
public abstract record Condition;

/// <summary>Several conditions, joined.</summary>
/// <param name="All">True: all must hold; false: one is enough.</param>
public sealed record Rule(bool All, ImmutableArray<Condition> Conditions) : Condition;

public enum Comparison
{
    Less,

    LessOrEqual,

    Greater,

    GreaterOrEqual,

    Equal,

    NotEqual,

    Defined,

    NotDefined,
}

public enum ValueKind
{
    /// <summary>As integers when ordered, if both look like numbers; as text for equality.</summary>
    Automatic,

    Text,

    Integer,

    Number,

    /// <summary>As versions (1.10 after 1.9).</summary>
    Version,
}

/// <summary>Compares a node attribute.</summary>
/// <param name="Attribute">Its name; <c>#uname</c>, <c>#id</c>, <c>#kind</c> and <c>#is_dc</c> are the node's
/// own.</param>
public sealed record NodeCondition(string Attribute, Comparison Comparison, ValueKind Type, string Value) : Condition;

/// <summary>Compares the time with a range.</summary>
public sealed record TimeRange(DateTimeOffset? Start, DateTimeOffset? End, bool StartIncluded, bool EndIncluded)
    : Condition;

/// <summary>Matches parts of the time like a calendar entry.</summary>
public sealed record CalendarCondition(ImmutableArray<CalendarRange> Parts) : Condition;

public enum CalendarPart
{
    /// <summary>0-59.</summary>
    Seconds,

    /// <summary>0-59.</summary>
    Minutes,

    /// <summary>0-23.</summary>
    Hours,

    /// <summary>Day of the month, 1-31.</summary>
    MonthDays,

    /// <summary>Day of the week, 1 (Monday) to 7.</summary>
    WeekDays,

    /// <summary>Day of the year, 1-366.</summary>
    YearDays,

    /// <summary>1-12.</summary>
    Months,

    /// <summary>ISO week, 1-53.</summary>
    Weeks,

    Years,

    /// <summary>Year of the ISO week.</summary>
    WeekYears,
}

/// <param name="To">Last value; null for no limit.</param>
public sealed record CalendarRange(CalendarPart Part, int From, int? To);

/// <summary>Matches resources by their agent; an empty part matches any.</summary>
public sealed record AgentCondition(string Class, string Provider, string Type) : Condition;

/// <param name="IntervalMs">Null matches any interval.</param>
public sealed record OperationCondition(string Name, long? IntervalMs) : Condition;

/// <summary>An unsupported condition, which is always false.</summary>
public sealed record UnknownCondition(string What) : Condition;
