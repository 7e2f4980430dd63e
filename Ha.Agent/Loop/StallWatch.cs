using Ha.Core.Monitoring.Jitter;

namespace Ha.Agent.Loop;

/// <summary>
/// Notices that this process did not run: stopped, starved or suspended (S12 of docs/simulation.md).
/// Wherever the loop reads its clock it knows when it should be there at the latest: where it planned to wake, or just
/// after the last reading.
/// </summary>
/// <param name="keepalive">Time between two heartbeats.</param>
/// <param name="deadtime">Silence after which a node is dead.</param>
/// <param name="isExcused">Whether the other nodes expect a pause: then it says nothing about the deadtime.</param>
internal sealed class StallWatch(TimeSpan keepalive, TimeSpan deadtime, Func<bool> isExcused)
{
    private static readonly TimeSpan MinDuration = TimeSpan.FromMilliseconds(1);

    private readonly TimeSpan threshold = Threshold(keepalive, deadtime);
    private MonotonicTime expected = MonotonicTime.Never;
    private long suspended = long.MaxValue;

    /// <summary>Pauses of 1 ms and more, stalls among them.</summary>
    public DelayRecord Pauses { get; } = new(JitterReader.OutageFrom(deadtime));

    /// <summary>
    /// What is still taken for scheduling: half the time between two heartbeats, at least 50 ms. But never more than a
    /// quarter of the deadtime: what is left of that must be enough to hear a peer in.
    /// </summary>
    public static TimeSpan Threshold(TimeSpan keepalive, TimeSpan deadtime) => TimeSpan.FromTicks(
        Math.Min(Math.Max(keepalive.Ticks / 2, TimeSpan.FromMilliseconds(50).Ticks), deadtime.Ticks / 4));

    /// <summary>The loop goes to sleep until then at the latest.</summary>
    public void SleepUntil(MonotonicTime planned) => expected = planned;

    /// <summary>The loop runs at this time: how long it overslept, zero unless that is a stall.</summary>
    public TimeSpan Running(ClusterTime now)
    {
        var late = expected == MonotonicTime.Never ? TimeSpan.Zero : now.Monotonic - expected;
        expected = now.Monotonic;
        if (late >= MinDuration && !isExcused()) Pauses.Record(now, late);
        return late > threshold ? late : TimeSpan.Zero;
    }

    /// <summary>
    /// The machine was suspended for so long since boot: the new part of it, zero unless that is a stall.
    /// </summary>
    public TimeSpan Suspended(long microseconds)
    {
        var more = suspended == long.MaxValue ? 0 : microseconds - suspended;
        suspended = microseconds;
        var gap = TimeSpan.FromMicroseconds(more);
        return gap > threshold ? gap : TimeSpan.Zero;
    }
}
