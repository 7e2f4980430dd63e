using System.Threading;

namespace Ha.Core.Monitoring.Jitter;

/// <summary>A histogram of delays, with the longest samples. Recording allocates nothing.</summary>
/// <remarks>One thread records. Others may read without a lock, and miss at most the sample being recorded.</remarks>
/// <param name="outage">Longer delays are counted separately, as outages.</param>
public sealed class DelayRecord(TimeSpan outage)
{
    /// <summary>
    /// The number of longest samples retained: at most one per second, because delays come in bursts.
    /// </summary>
    public const int Kept = 64;

    private const int None = -1;

    // From 0.1 ms to 800 s, ten buckets per decade.
    private static readonly long[] BucketBounds =
    [
        .. from decade in (long[])[1, 10, 100, 1_000, 10_000, 100_000, 1_000_000]
           from step in (long[])[100, 120, 150, 200, 250, 300, 400, 500, 600, 800]
           select decade * step,
    ];

    private readonly long[] counts = new long[BucketBounds.Length];
    private readonly long[] longest = new long[Kept];
    private long minKept;
    private long second;
    private int slot = None;
    private long max;
    private long maxAt;
    private long total;
    private long outages;

    public TimeSpan Total => TimeSpan.FromMicroseconds(Volatile.Read(ref total));

    public TimeSpan Longest => TimeSpan.FromMicroseconds(Volatile.Read(ref max));

    public void Record(ClusterTime now, TimeSpan delay)
    {
        if (delay > outage)
        {
            Volatile.Write(ref outages, outages + 1);
            return;
        }

        var length = delay.Ticks / TimeSpan.TicksPerMicrosecond;
        var found = BucketBounds.AsSpan().BinarySearch(length);
        ref var count = ref counts[Math.Min(found < 0 ? ~found : found, BucketBounds.Length - 1)];
        Volatile.Write(ref count, count + 1);
        Volatile.Write(ref total, total + length);
        Keep(length, now.Monotonic.Microseconds / 1_000_000);
        if (length <= max) return;
        Volatile.Write(ref maxAt, now.UnixMilliseconds);
        Volatile.Write(ref max, length);
    }

    /// <summary>In descending order; at most <see cref="Kept"/>.</summary>
    public ImmutableArray<TimeSpan> LongestTimes() =>
    [
        .. longest.Where(static length => length > 0).OrderDescending().Select(static length =>
            TimeSpan.FromMicroseconds(length)),
    ];

    public DelayHistogram Read() => new()
    {
        Buckets =
        [
            .. BucketBounds.Zip(counts).Where(static one => one.Second > 0)
                .Select(static one => new DelayBucket(one.First / 1000.0, one.Second)),
        ],
        LongestMs = Volatile.Read(ref max) / 1000.0,
        LongestAt = max == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(Volatile.Read(ref maxAt)),
        Outages = Volatile.Read(ref outages),
    };

    private void Keep(long length, long now)
    {
        if (now != second) (second, slot) = (now, None);
        if (length <= (slot == None ? minKept : longest[slot])) return;
        if (slot == None) slot = Array.IndexOf(longest, minKept);
        Volatile.Write(ref longest[slot], length);
        minKept = longest.Min();
    }
}
