namespace Ha.Core.Primitives;

/// <summary>
/// An instant on the node's monotonic clock (CLOCK_MONOTONIC), in microseconds. It never goes back, says nothing about
/// the calendar, and cannot be compared between nodes.
/// </summary>
/// <param name="Microseconds">Microseconds since an origin that differs per boot.</param>
public readonly record struct MonotonicTime(long Microseconds) : IComparable<MonotonicTime>
{
    /// <summary>An instant that never comes: "no deadline".</summary>
    public static readonly MonotonicTime Never = new(long.MaxValue);

    /// <summary>An instant before all others, with room for durations on both sides: "not yet".</summary>
    public static readonly MonotonicTime LongAgo = new(long.MinValue / 4);

    public static MonotonicTime Max(MonotonicTime a, MonotonicTime b) => a < b ? b : a;

    public static MonotonicTime Min(MonotonicTime a, MonotonicTime b) => a < b ? a : b;

    public int CompareTo(MonotonicTime other) => Microseconds.CompareTo(other.Microseconds);

    /// <summary>This instant moved by a duration; <see cref="Never"/> stays <see cref="Never"/>.</summary>
    public static MonotonicTime operator +(MonotonicTime time, TimeSpan duration) =>
        time == Never ? Never : new(time.Microseconds + (duration.Ticks / TimeSpan.TicksPerMicrosecond));

    public static MonotonicTime operator -(MonotonicTime time, TimeSpan duration) =>
        new(time.Microseconds - (duration.Ticks / TimeSpan.TicksPerMicrosecond));

    public static TimeSpan operator -(MonotonicTime later, MonotonicTime earlier) =>
        TimeSpan.FromTicks((later.Microseconds - earlier.Microseconds) * TimeSpan.TicksPerMicrosecond);

    public static bool operator <(MonotonicTime a, MonotonicTime b) => a.Microseconds < b.Microseconds;

    public static bool operator >(MonotonicTime a, MonotonicTime b) => a.Microseconds > b.Microseconds;

    public static bool operator <=(MonotonicTime a, MonotonicTime b) => a.Microseconds <= b.Microseconds;

    public static bool operator >=(MonotonicTime a, MonotonicTime b) => a.Microseconds >= b.Microseconds;

    /// <summary>Seconds with microseconds, for traces.</summary>
    public override string ToString() =>
        this == Never ? "never" : $"{Microseconds / 1_000_000}.{Microseconds % 1_000_000:D6}";

    public static MonotonicTime Min(params ReadOnlySpan<MonotonicTime> times)
    {
        var earliest = Never;
        foreach (var time in times) earliest = Min(earliest, time);
        return earliest;
    }
}
