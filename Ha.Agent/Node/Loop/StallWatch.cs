using Ha.Core.Driver;
using Ha.Core.Monitoring.Jitter;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Detects that this process was stopped, starved or suspended (S12 in docs/internals/simulation-testing.md). Compares
/// each clock reading with the planned wake-up or the previous reading.
/// </summary>
/// <param name="isExcused">Whether the other nodes expect a pause: then it says nothing about the deadtime.</param>
internal sealed class StallWatch(TimeSpan keepalive, TimeSpan deadtime, Func<bool> isExcused)
{
    private static readonly TimeSpan MinDuration = TimeSpan.FromMilliseconds(1);

    private readonly TimeSpan threshold = Threshold(keepalive, deadtime);
    private MonotonicTime expected = MonotonicTime.Never;
    private long suspended = long.MaxValue;

    /// <summary>
    /// Waking four times per heartbeat times a stall precisely enough (docs/internals/architecture.md).
    /// </summary>
    public TimeSpan MaxSleep { get; } = TimeSpan.FromTicks(Math.Max(keepalive.Ticks / 4, 10 * MinDuration.Ticks));

    /// <summary>Whether the deadtime is so short that the peers must be warned of a garbage collection.</summary>
    public bool AnnouncesPauses { get; } = deadtime < StallExpected.MaxDuration;

    /// <summary>Pauses of 1 ms and more, stalls among them.</summary>
    public DelayRecord Pauses { get; } = new(JitterReader.OutageFrom(deadtime));

    /// <summary>
    /// The longest delay that is not a stall: half the keepalive and at least 50 ms, but at most a quarter of the
    /// deadtime, so that enough remains to receive a peer's heartbeat.
    /// </summary>
    public static TimeSpan Threshold(TimeSpan keepalive, TimeSpan deadtime) => TimeSpan.FromTicks(
        Math.Min(Math.Max(keepalive.Ticks / 2, TimeSpan.FromMilliseconds(50).Ticks), deadtime.Ticks / 4));

    /// <summary>The loop goes to sleep until then at the latest.</summary>
    public void SleepUntil(MonotonicTime planned) => expected = planned;

    /// <summary>Records that the loop runs. Returns its delay if that is a stall, otherwise zero.</summary>
    public TimeSpan Running(ClusterTime now)
    {
        var late = expected == MonotonicTime.Never ? TimeSpan.Zero : now.Monotonic - expected;
        expected = now.Monotonic;
        if (late >= MinDuration && !isExcused()) Pauses.Record(now, late);
        return late > threshold ? late : TimeSpan.Zero;
    }

    /// <summary>
    /// Takes the total suspend time from boot. Returns its increase if that is a stall, otherwise zero.
    /// </summary>
    public TimeSpan Suspended(long microseconds)
    {
        var more = suspended == long.MaxValue ? 0 : microseconds - suspended;
        suspended = microseconds;
        var gap = TimeSpan.FromMicroseconds(more);
        return gap > threshold ? gap : TimeSpan.Zero;
    }
}
