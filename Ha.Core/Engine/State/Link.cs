namespace Ha.Core.Engine.State;

/// <summary>One medium to one peer. Any authentic packet of the peer keeps it up.</summary>
public sealed class Link
{
    public LinkState State { get; private set; }

    /// <summary>When a packet last came in, moved forward by this node's own pauses.</summary>
    public MonotonicTime LastReceived { get; private set; }

    /// <summary>Wall clock when a packet last came in; 0 when never.</summary>
    public long LastReceivedUnixMs { get; private set; }

    public long Packets { get; private set; }

    /// <summary>Where its last packet came from, IPv4 mapped into IPv6; 0 when that is not known.</summary>
    public UInt128 Source { get; private set; }

    /// <summary>Whether the link went down with all others of its peer, so that no warning has named it.</summary>
    public bool IsWarningDeferred { get; set; }

    /// <returns>True when the link was not up before.</returns>
    public bool RecordPacket(ClusterTime now, UInt128 source)
    {
        if (source != 0) Source = source;
        LastReceived = now.Monotonic;
        LastReceivedUnixMs = now.UnixMilliseconds;
        Packets++;
        var cameUp = State is not (LinkState.Up or LinkState.Late);
        State = LinkState.Up;
        IsWarningDeferred = false;
        return cameUp;
    }

    public void DiscountStall(TimeSpan gap, MonotonicTime now)
    {
        if (Packets > 0) LastReceived = MonotonicTime.Min(now, LastReceived + gap);
    }

    /// <returns>True when the state changed.</returns>
    public bool UpdateState(MonotonicTime now, TimeSpan warntime, TimeSpan deadtime, MonotonicTime graceEnd)
    {
        var before = State;
        if (Packets == 0)
        {
            if (now >= graceEnd) State = LinkState.Dead;
        }
        else
        {
            var silence = now - LastReceived;
            State = silence > deadtime ? LinkState.Dead : silence > warntime ? LinkState.Late : LinkState.Up;
        }

        return State != before;
    }

    public MonotonicTime NextDeadline(TimeSpan warntime, TimeSpan deadtime, MonotonicTime graceEnd)
    {
        if (State == LinkState.Dead) return MonotonicTime.Never;
        if (Packets == 0) return graceEnd;
        // The comparison is strict, hence the extra microsecond.
        var limit = State == LinkState.Late || warntime > deadtime ? deadtime : warntime;
        return LastReceived + limit + TimeSpan.FromMicroseconds(1);
    }
}
