using Ha.Agent.Linux.Interop;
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

    // Each page that holds garbage once stays locked, so an agent that allocates little collects earlier.
    private const long EnoughWhenIdle = Enough / 4;
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(10);

    // One full collection returns the memory that the start has used. It needs a small heap and a long pause.
    private const long MaxReleasedHeap = 24_000_000;
    private static readonly TimeSpan ReleaseDelay = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan MaxReleaseDuration = TimeSpan.FromMilliseconds(200);

    private static readonly TimeSpan MaxDuration = TimeSpan.FromMilliseconds(2);

    // Takeovers and moves create the garbage, and must not wait for a collection. Deferring it is cheap, because its
    // cost depends on live objects and stacks.
    private static readonly TimeSpan QuietPeriod = TimeSpan.FromMilliseconds(500);

    // The runtime signals each running thread every 128 µs until it stops. On an overloaded machine, an ordinary thread
    // gets too little processor time to handle these signals, so the collection would never begin.
    private readonly PriorityLoan loan = new("/proc/self/task");

    private long collectedAt;
    private long knownVersion;
    private MonotonicTime quietAt;
    private MonotonicTime idleAt;
    private MonotonicTime? releaseAt;
    private bool isReleaseDue;

    private static long Allocated => GC.GetTotalAllocatedBytes(precise: false);

    /// <summary>Call when the loop is idle.</summary>
    /// <param name="busyAt">When the loop next has work.</param>
    /// <param name="version">Changes when something happens in the cluster.</param>
    public bool IsDue(MonotonicTime now, MonotonicTime busyAt, long version)
    {
        if (version != knownVersion) (knownVersion, quietAt) = (version, now + QuietPeriod);
        releaseAt ??= now + ReleaseDelay;
        var isQuiet = busyAt - now > MaxDuration && now >= quietAt;
        isReleaseDue = isQuiet && now >= releaseAt && busyAt - now > MaxReleaseDuration;
        var limit = !isQuiet ? TooMuch : now >= idleAt ? EnoughWhenIdle : Enough;
        if (!isReleaseDue && Allocated - collectedAt < limit) return false;
        idleAt = now + IdleInterval;
        return true;
    }

    public void Collect()
    {
        collectedAt = Allocated;
        if (isReleaseDue) releaseAt = MonotonicTime.Never;
        loan.During(isReleaseDue ? Release : CollectYoung);
    }

    private static void CollectYoung() => GC.Collect(0, GCCollectionMode.Forced, blocking: true);

    private static void Release()
    {
        if (GC.GetTotalMemory(forceFullCollection: false) >= MaxReleasedHeap) CollectYoung();
        else GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);
    }
}
