using System.Threading;

namespace Ha.Core.Monitoring.Jitter;

/// <summary>
/// How long something took, each time: how often it took about so long, and the longest times. Its arrays are fixed, so
/// recording allocates nothing.
/// </summary>
/// <remarks>
/// One thread records. Any other may read at any time without a lock: it may miss what is recorded at that moment,
/// never more.
/// </remarks>
/// <param name="outage">What takes longer is no delay but an outage: counted apart.</param>
public sealed class DelayRecord(TimeSpan outage)
{
    /// <summary>How many of the longest times are kept, at most one of each second: trouble comes in swarms.</summary>
    public const int Kept = 64;

    private const int None = -1;

    // From 0.1 ms to 800 s, ten in a decade.
    private static readonly long[] Borders =
    [
        .. from decade in (long[])[1, 10, 100, 1_000, 10_000, 100_000, 1_000_000]
           from step in (long[])[100, 120, 150, 200, 250, 300, 400, 500, 600, 800]
           select decade * step,
    ];

    private readonly long[] counts = new long[Borders.Length];
    private readonly long[] longest = new long[Kept];
    private long leastKept;
    private long second;
    private int slot = None;
    private long most;
    private long mostAt;
    private long total;
    private long outages;

    /// <summary>All recorded times together.</summary>
    public TimeSpan Total => TimeSpan.FromMicroseconds(Volatile.Read(ref total));

    /// <summary>The longest one.</summary>
    public TimeSpan Longest => TimeSpan.FromMicroseconds(Volatile.Read(ref most));

    /// <summary>It took so long, and has ended now.</summary>
    public void Record(ClusterTime now, TimeSpan delay)
    {
        if (delay > outage)
        {
            Volatile.Write(ref outages, outages + 1);
            return;
        }

        var length = delay.Ticks / TimeSpan.TicksPerMicrosecond;
        var found = Borders.AsSpan().BinarySearch(length);
        ref var count = ref counts[Math.Min(found < 0 ? ~found : found, Borders.Length - 1)];
        Volatile.Write(ref count, count + 1);
        Volatile.Write(ref total, total + length);
        Keep(length, now.Monotonic.Microseconds / 1_000_000);
        if (length <= most) return;
        Volatile.Write(ref mostAt, now.UnixMilliseconds);
        Volatile.Write(ref most, length);
    }

    /// <summary>The longest times, the very longest first; at most <see cref="Kept"/>.</summary>
    public ImmutableArray<TimeSpan> LongestTimes() =>
    [
        .. longest.Where(static length => length > 0).OrderDescending().Select(static length =>
            TimeSpan.FromMicroseconds(length)),
    ];

    /// <summary>What was recorded so far.</summary>
    public DelayHistogram Read() => new()
    {
        Buckets =
        [
            .. Borders.Zip(counts).Where(static one => one.Second > 0)
                .Select(static one => new DelayBucket(one.First / 1000.0, one.Second)),
        ],
        LongestMs = Volatile.Read(ref most) / 1000.0,
        LongestAt = most == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(Volatile.Read(ref mostAt)),
        Outages = Volatile.Read(ref outages),
    };

    private void Keep(long length, long now)
    {
        if (now != second) (second, slot) = (now, None);
        if (length <= (slot == None ? leastKept : longest[slot])) return;
        if (slot == None) slot = Array.IndexOf(longest, leastKept);
        Volatile.Write(ref longest[slot], length);
        leastKept = longest.Min();
    }
}
