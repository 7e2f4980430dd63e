using System.Threading;

namespace Ha.Core.Monitoring.Jitter;

/// <summary>Counts a peer's received, missed and late heartbeats. One thread records, and any may read.</summary>
/// <param name="keepalive">The expected time between two heartbeats.</param>
/// <param name="outage">A longer silence counts as loss, but not as delay.</param>
public sealed class HeartbeatTally(TimeSpan keepalive, TimeSpan outage)
{
    private readonly long interval = Math.Max(1, (long)keepalive.TotalMicroseconds);
    private long last;
    private long received;
    private long missed;
    private long delay;

    public void Record(MonotonicTime now)
    {
        var gap = received == 0 ? 0 : now.Microseconds - last;
        Volatile.Write(ref last, now.Microseconds);
        Volatile.Write(ref missed, missed + MissedIn(gap));
        if (gap > interval && gap <= outage.TotalMicroseconds) Volatile.Write(ref delay, delay + gap - interval);
        Volatile.Write(ref received, received + 1);
    }

    /// <summary>The totals, including the current silence; null before the first heartbeat.</summary>
    public HeartbeatCounters? Read(string node, MonotonicTime now) => Volatile.Read(ref received) is > 0 and var count
        ? new(node, count, Volatile.Read(ref missed) + MissedIn(now.Microseconds - Volatile.Read(ref last)),
            Volatile.Read(ref delay))
        : null;

    // A heartbeat is missed once it is half an interval overdue.
    private long MissedIn(long gap) => Math.Max(0, (gap - (interval / 2)) / interval);
}
