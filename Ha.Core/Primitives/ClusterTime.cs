namespace Ha.Core.Primitives;

/// <summary>
/// The driver's clocks at the time of an input. Decisions use only <see cref="Monotonic"/>; <see
/// cref="UnixMilliseconds"/> stamps packets (<c>ts</c>) and events, and may jump at any time.
/// </summary>
/// <param name="UnixMilliseconds">The wall clock, milliseconds since 1970-01-01 UTC.</param>
public readonly record struct ClusterTime(MonotonicTime Monotonic, long UnixMilliseconds)
{
    public DateTimeOffset Wall => DateTimeOffset.FromUnixTimeMilliseconds(UnixMilliseconds);
}
