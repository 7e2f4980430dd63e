using Ha.Core.Driver;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Connectivity;

/// <summary>Schedules the pings of a gateway, and decides whether it is lost. Reads no clock.</summary>
internal sealed class GatewayPings
{
    private const int MissesToForget = 2;
    private static readonly TimeSpan WithPeers = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Alone = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    /// <summary>A gateway that is pinged every second may limit the rate of its replies.</summary>
    private static readonly TimeSpan TimeoutAfterReplyAlone = TimeSpan.FromSeconds(6);

    private MonotonicTime? startedAt, endedAt, sentAt;
    private DateTimeOffset? repliedAt;
    private bool isAlone, hasRepliedAlone, isLost;
    private int missesWithPeers;

    public bool IsWaiting => startedAt is not null;

    /// <summary>The last reply of a lost gateway; null if it is not lost, or this node has peers.</summary>
    public DateTimeOffset? LostSince => isLost ? repliedAt : null;

    /// <summary>Unknown well before it is lost, so that a failed gateway favours neither node.</summary>
    public Uplink UplinkAt(MonotonicTime now) => isLost ? Uplink.Lost
        : !hasRepliedAlone || now - startedAt >= Timeout ? Uplink.Unknown : Uplink.Works;

    /// <summary>Ends an attempt that has timed out, and returns whether a new one begins.</summary>
    public bool Advance(MonotonicTime now, bool hasPeers)
    {
        isAlone = !hasPeers;
        if (hasPeers) (hasRepliedAlone, isLost) = (false, false);
        if (now - startedAt >= (hasRepliedAlone && !isLost ? TimeoutAfterReplyAlone : Timeout))
        {
            // While peers respond, the network works, so the gateway's silence says nothing.
            if (hasPeers && ++missesWithPeers >= MissesToForget) Forget();
            isLost = isAlone && repliedAt is not null;
            (startedAt, endedAt) = (null, isLost ? null : now);
        }

        if (IsWaiting || now - endedAt < (isAlone ? Alone : WithPeers)) return false;
        startedAt = now;
        return true;
    }

    /// <summary>Whether to send a request now. Quick repetitions keep packet loss from causing a timeout.</summary>
    public bool TakeRequest(MonotonicTime now)
    {
        var repeatsQuickly = repliedAt is not null && !hasRepliedAlone && !isLost;
        if (!IsWaiting || (!repeatsQuickly && now - sentAt < Alone)) return false;
        sentAt = now;
        return true;
    }

    /// <summary>Ends the attempt with a reply.</summary>
    public void Succeed(MonotonicTime now, DateTimeOffset wallClock)
    {
        (repliedAt, hasRepliedAlone, isLost, missesWithPeers) = (wallClock, isAlone, false, 0);
        Cancel(now);
    }

    /// <summary>Ends the attempt without a result.</summary>
    public void Cancel(MonotonicTime now) => (startedAt, endedAt) = (null, now);

    /// <summary>Treats the gateway as one that has never replied.</summary>
    public void Forget() => (repliedAt, hasRepliedAlone, isLost, missesWithPeers) = (null, false, false, 0);
}
