namespace Ha.Core.Monitoring.Observations;

/// <summary>A span of wall-clock time.</summary>
/// <param name="To">The end; <see cref="Open"/> while the period lasts.</param>
public readonly record struct Period(DateTimeOffset From, DateTimeOffset To)
{
    /// <summary>Synchronized clocks differ by less.</summary>
    private static readonly TimeSpan ClockTolerance = TimeSpan.FromSeconds(5);

    /// <summary>The end of a period that still lasts.</summary>
    internal static DateTimeOffset Open => DateTimeOffset.MaxValue;

    internal TimeSpan Length => To - From;

    internal static Period Of(DateTimeOffset from, DateTimeOffset? to) => new(from, to ?? Open);

    internal static DateTimeOffset Earlier(DateTimeOffset left, DateTimeOffset right) => left < right ? left : right;

    internal static DateTimeOffset Later(DateTimeOffset left, DateTimeOffset right) => left > right ? left : right;

    /// <summary>Whether a time comes from a clock that is or was ahead.</summary>
    internal static bool IsFuture(DateTimeOffset? time, DateTimeOffset now) => time - now > ClockTolerance;

    /// <summary>The periods in order, with those that meet joined.</summary>
    internal static List<Period> Union(IEnumerable<Period> periods)
    {
        List<Period> union = [];
        foreach (var period in periods.OrderBy(static period => period.From))
        {
            if (union is [.., var last] && last.Meets(period)) union[^1] = last with { To = Later(last.To, period.To) };
            else union.Add(period);
        }

        return union;
    }

    internal bool Contains(DateTimeOffset time) => From <= time && time <= To;

    /// <summary>Whether the periods overlap or touch.</summary>
    internal bool Meets(Period other) => From <= other.To && other.From <= To;

    /// <summary>The parts of this period that one of the others covers.</summary>
    internal IEnumerable<Period> Within(IEnumerable<Period> others)
    {
        foreach (var other in others)
        {
            var part = new Period(Later(From, other.From), Earlier(To, other.To));
            if (part.From < part.To) yield return part;
        }
    }

    /// <summary>The parts of this period that none of the others covers, in order.</summary>
    internal IEnumerable<Period> Without(IEnumerable<Period> others)
    {
        var from = From;
        foreach (var other in Within(others).OrderBy(static other => other.From))
        {
            if (other.From > from) yield return new(from, other.From);
            from = Later(from, other.To);
        }

        if (from < To) yield return new(from, To);
    }
}
