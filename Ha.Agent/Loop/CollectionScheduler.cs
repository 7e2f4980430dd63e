namespace Ha.Agent.Loop;

/// <summary>
/// Garbage is collected by the heartbeat loop, between two heartbeats. A collection stops all threads; one that an
/// ordinary thread begins goes on at that thread's priority, and on a busy machine the heartbeat waits for its turns.
/// </summary>
/// <remarks>The runtime begins one by itself only after eight times as much (Ha.Agent.csproj).</remarks>
internal sealed class CollectionScheduler
{
    private const long Enough = 4_000_000;
    private const long TooMuch = 4 * Enough;
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMilliseconds(2);

    // Takeovers and moves make the garbage, and shall not wait for it. Nor is much of it dearer than little: a
    // collection costs what lives, and the threads' stacks.
    private static readonly TimeSpan Calm = TimeSpan.FromMilliseconds(500);

    private long collectedAt;
    private long knownVersion;
    private MonotonicTime calmAt;

    private static long Allocated => GC.GetTotalAllocatedBytes(precise: false);

    /// <summary>Whether there is enough. To be asked when the loop has nothing else to do.</summary>
    /// <param name="now">The time.</param>
    /// <param name="busyAt">When it has.</param>
    /// <param name="version">Changes when something happens in the cluster.</param>
    public bool IsDue(MonotonicTime now, MonotonicTime busyAt, long version)
    {
        if (version != knownVersion) (knownVersion, calmAt) = (version, now + Calm);
        return Allocated - collectedAt >= (busyAt - now > MaxDuration && now >= calmAt ? Enough : TooMuch);
    }

    /// <summary>Collects.</summary>
    public void Take()
    {
        collectedAt = Allocated;
        GC.Collect(0, GCCollectionMode.Forced, blocking: true);
    }
}
