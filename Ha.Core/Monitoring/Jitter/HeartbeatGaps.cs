namespace Ha.Core.Monitoring.Jitter;

/// <summary>
/// The time between two heartbeats of a peer, as they come in: over each medium, and whichever was first. The engine
/// tells it of each; anybody may read.
/// </summary>
/// <param name="nodes">How many nodes ha.cf has.</param>
/// <param name="media">How many media.</param>
/// <param name="outage">A longer silence is what a failover is for.</param>
/// <param name="keepalive">The expected time between two heartbeats.</param>
public sealed class HeartbeatGaps(int nodes, int media, TimeSpan outage, TimeSpan keepalive)
{
    private readonly Source?[] sources = new Source?[nodes * (media + 1)];

    /// <summary>The totals of each node, in the order of ha.cf.</summary>
    public ImmutableArray<HeartbeatTally> Tallies { get; } =
        [.. Enumerable.Range(0, nodes).Select(_ => new HeartbeatTally(keepalive, outage))];

    /// <summary>A heartbeat came in that is no older than those before it.</summary>
    /// <param name="peer">Whose, by its place in ha.cf.</param>
    /// <param name="medium">Over which medium.</param>
    /// <param name="generation">The peer's life: between two of them it was not expected to speak.</param>
    /// <param name="now">The time.</param>
    /// <param name="isFirst">No other medium has brought it before.</param>
    public void Hear(int peer, int medium, uint generation, ClusterTime now, bool isFirst)
    {
        Hear(ref sources[(peer * (media + 1)) + medium], generation, now);
        if (!isFirst) return;
        Hear(ref sources[(peer * (media + 1)) + media], generation, now);
        Tallies[peer].Record(now.Monotonic);
    }

    /// <summary>The time until the next heartbeat of a peer says nothing about the deadtime: a longer one holds.
    /// </summary>
    public void Excuse(int peer)
    {
        foreach (var source in sources.AsSpan(peer * (media + 1), media + 1)) source?.Generation = 0;
    }

    /// <summary>What was recorded of a peer over one medium; null while nothing came there.</summary>
    public DelayRecord? Over(int peer, int medium) => sources[(peer * (media + 1)) + medium]?.Gaps;

    /// <summary>What was recorded of a peer whichever way its heartbeats came; null while none came.</summary>
    public DelayRecord? Of(int peer) => Over(peer, media);

    private void Hear(ref Source? source, uint generation, ClusterTime now)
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
