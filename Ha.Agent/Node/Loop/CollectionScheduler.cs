using Ha.Core.Primitives;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Collects garbage on the loop thread, between heartbeats. A collection stops all threads and runs at its initiator's
/// priority, so one that an ordinary thread starts would delay heartbeats on a busy machine.
/// </summary>
/// <remarks>The runtime's own threshold is eight times higher (Ha.Agent.csproj).</remarks>
internal sealed class CollectionScheduler
{
    private const long Enough = 4_000_000;
    private const long TooMuch = 4 * Enough;
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMilliseconds(2);

    // Takeovers and moves create the garbage, and must not wait for a collection. Deferring it is cheap, because its
    // cost depends on live objects and stacks.
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromMilliseconds(500);

    private long collectedAt;
    private long knownVersion;
    private MonotonicTime quietAt;

    private static long Allocated => GC.GetTotalAllocatedBytes(precise: false);

    /// <summary>Call when the loop is idle.</summary>
    /// <param name="busyAt">When the loop next has work.</param>
    /// <param name="version">Changes when something happens in the cluster.</param>
    public bool IsDue(MonotonicTime now, MonotonicTime busyAt, long version)
    {
        if (version != knownVersion) (knownVersion, quietAt) = (version, now + QuietPeriod);
        return Allocated - collectedAt >= (busyAt - now > MaxDuration && now >= quietAt ? Enough : TooMuch);
    }

    public void Collect()
    {
        collectedAt = Allocated;
        GC.Collect(0, GCCollectionMode.Forced, blocking: true);
    }
}
