namespace Ha.Core.Monitoring.Jitter;

/// <summary>
/// The intervals between each peer's heartbeats, per medium and by first arrival. The engine records, and any thread
/// may read.
/// </summary>
/// <param name="outage">A longer silence is an outage, not a delay.</param>
/// <param name="keepalive">The expected time between two heartbeats.</param>
public sealed class HeartbeatGaps(int nodes, int media, TimeSpan outage, TimeSpan keepalive)
{
    private readonly Source?[] sources = new Source?[nodes * (media + 1)];

    /// <summary>The totals of each node, in the order of ha.cf.</summary>
    public ImmutableArray<HeartbeatTally> Tallies { get; } =
        [.. Enumerable.Range(0, nodes).Select(_ => new HeartbeatTally(keepalive, outage))];

    /// <summary>Records a heartbeat that is not older than the previous ones.</summary>
    /// <param name="peer">The peer's index in ha.cf.</param>
    /// <param name="generation">No heartbeats are expected between two generations.</param>
    /// <param name="isFirst">Whether no other medium has delivered this heartbeat yet.</param>
    public void Record(int peer, int medium, uint generation, ClusterTime now, bool isFirst)
    {
        Record(ref sources[(peer * (media + 1)) + medium], generation, now);
        if (!isFirst) return;
        Record(ref sources[(peer * (media + 1)) + media], generation, now);
        Tallies[peer].Record(now.Monotonic);
    }

    /// <summary>Ignores the peer's next interval, because a grace period extends its deadtime.</summary>
    public void IgnoreNextGap(int peer)
    {
        foreach (var source in sources.AsSpan(peer * (media + 1), media + 1)) source?.Generation = 0;
    }

    /// <summary>The intervals on one medium; null before its first heartbeat.</summary>
    public DelayRecord? Over(int peer, int medium) => sources[(peer * (media + 1)) + medium]?.Gaps;

    /// <summary>The intervals across all media; null before the first heartbeat.</summary>
    public DelayRecord? Of(int peer) => Over(peer, media);

    private void Record(ref Source? source, uint generation, ClusterTime now)
    {
        source ??= new Source(outage);
        if (source.Generation == generation) source.Gaps.Record(now, now.Monotonic - source.Last);
        source.Generation = generation;
        source.Last = now.Monotonic;
    }

    private sealed class Source(TimeSpan outage)
    {
        public DelayRecord Gaps { get; } = new(outage);

        public uint Generation { get; set; }

        public MonotonicTime Last { get; set; }
    }
}
