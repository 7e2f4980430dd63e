namespace Ha.Core.Monitoring.Incidents;

/// <summary>A span of wall-clock time.</summary>
/// <param name="To">The end; <see cref="Open"/> while the period lasts.</param>
public readonly record struct Period(DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>Synchronized clocks differ by less.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(5);

    /// <summary>The end of a period that still lasts.</summary>
    internal static DateTimeOffset Open => DateTimeOffset.MaxValue;

    internal static Period Of(DateTimeOffset from, DateTimeOffset? to) => new(from, to ?? Open);

    internal static DateTimeOffset Earlier(DateTimeOffset left, DateTimeOffset right) => left < right ? left : right;

    internal static DateTimeOffset Later(DateTimeOffset left, DateTimeOffset right) => left > right ? left : right;

    /// <summary>Whether a time comes from a clock that is or was ahead.</summary>
    internal static bool IsFuture(DateTimeOffset? time, DateTimeOffset now) => time - now > ClockTolerance;

    internal bool Contains(DateTimeOffset time) => From <= time && time <= To;

    /// <summary>Whether the periods overlap or touch.</summary>
    internal bool Meets(Period other) => From <= other.To && other.From <= To;

    /// <summary>The parts of this period that none of the others covers, in order.</summary>
    internal IEnumerable<Period> Without(IEnumerable<Period> others)
    {
        var from = From;
        foreach (var other in others.Where(Meets).OrderBy(static other => other.From))
        {
            if (other.From > from) yield return new(from, other.From);
            from = Later(from, other.To);
        }

        if (from < To) yield return new(from, To);
    }
}
