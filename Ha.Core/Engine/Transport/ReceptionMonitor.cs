using System.Numerics;

namespace Ha.Core.Engine.Transport;

/// <summary>
/// Tracks whether this node can receive. A peer's silence proves a failure only while it can, and a node that receives
/// nothing from any host is probably the faulty one. Allocates nothing.
/// </summary>
internal sealed class ReceptionMonitor
{
    /// <summary>The heartbeat field of a node that receives nothing at all.</summary>
    public static ReadOnlySpan<byte> DeafField => "df"u8;

    /// <summary>A direct cable flaps while a dead peer boots, which must not delay the takeover for ever.</summary>
    private const int MaxReturns = 3;

    private ulong failed;
    private ulong unplugged;
    private int returns;
    private MonotonicTime foreignPacketAt = MonotonicTime.LongAgo;

    /// <summary>When a medium last recovered after all had failed. Earlier silence proves nothing.</summary>
    public MonotonicTime BackSince { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>Whether no medium works.</summary>
    public bool IsDisconnected { get; private set; }

    /// <summary>When the last medium failed.</summary>
    public MonotonicTime DisconnectedSince { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>The end of the last stall or media outage. Until then, peers may only have missed this node.</summary>
    public MonotonicTime SpeaksSince { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>A medium works when its interface has a carrier and it can send.</summary>
    /// <param name="isCarrier">Whether this is about the carrier; else about sending.</param>
    public void Change(int medium, bool works, bool isCarrier, int media, MonotonicTime now)
    {
        var wasDark = IsDisconnected;
        ref var changed = ref isCarrier ? ref unplugged : ref failed;
        if (works) changed &= ~(1UL << medium);
        else changed |= 1UL << medium;
        IsDisconnected = BitOperations.PopCount(failed | unplugged) == media;
        if (IsDisconnected && !wasDark) DisconnectedSince = now;
        if (!wasDark || IsDisconnected) return;
        SpeaksSince = now;
        if (returns++ < MaxReturns) BackSince = now;
    }

    public void RecordHeartbeat() => returns = 0;

    public void RecordForeignPacket(MonotonicTime now) => foreignPacketAt = now;

    /// <summary>
    /// Packets within the margin after the peers' last one may have been in flight when reception failed.
    /// </summary>
    public bool DeafSince(MonotonicTime silence, TimeSpan margin) => foreignPacketAt <= silence + margin;

    public void DiscountStall(TimeSpan gap, MonotonicTime now)
    {
        SpeaksSince = now;
        if (foreignPacketAt != MonotonicTime.LongAgo) foreignPacketAt = MonotonicTime.Min(now, foreignPacketAt + gap);
        if (BackSince != MonotonicTime.LongAgo) BackSince = MonotonicTime.Min(now, BackSince + gap);
    }
}
