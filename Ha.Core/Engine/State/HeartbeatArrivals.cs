namespace Ha.Core.Engine.State;

/// <summary>When the statuses of a peer came in: its silence counts from the last one.</summary>
internal sealed class HeartbeatArrivals
{
    /// <summary>Whether the last one asked for the changes of reports only.</summary>
    public bool ReadsChanges { get; set; }

    /// <summary>The <see cref="ClusterProtocol"/> version in the last one, if the peer runs HaAppliance.</summary>
    public long Protocol { get; set; }

    /// <summary>The silence after which the last one permits an early takeover; zero if it does not.</summary>
    public TimeSpan EarlyDelay { get; set; }

    /// <summary>When the last one came in, moved forward by this node's own pauses.</summary>
    public MonotonicTime Last { get; set; }

    /// <summary>Wall clock of that; 0 when never.</summary>
    public long LastUnixMs { get; set; }

    /// <summary>The seconds by which the peer's wall clock is ahead; null if the difference is negligible.</summary>
    public long? ClockOffset { get; set; }

    /// <summary>The sequence number that this node echoes; 0 if none.</summary>
    public ulong LastSequence { get; set; }

    /// <summary>Since when they come without interruption; moved forward by own pauses.</summary>
    public MonotonicTime Since { get; set; }

    public void DiscountStall(TimeSpan gap, MonotonicTime now)
    {
        Last = MonotonicTime.Min(now, Last + gap);
        Since = MonotonicTime.Min(now, Since + gap);
    }
}
