using System.Numerics;

namespace Ha.Core.Engine.Transport;

/// <summary>
/// What this node's own ears are worth. The silence of others proves something only while one can hear; and who hears
/// nothing at all, no peer and no stranger, is probably the sick one himself.
/// </summary>
/// <remarks>
/// The engine tells it of each change of a medium (<see cref="Change"/>), of each packet or claim that is no peer's
/// (<see cref="RecordForeignPacket"/>), of a peer's status (<see cref="RecordHeartbeat"/>) and of its own pauses. It
/// asks
/// <see cref="DeafSince"/> when it writes a status, so that the others learn it, and <see cref="BackSince"/> before it
/// takes silence for a death. Allocates nothing.
/// </remarks>
internal sealed class ReceptionMonitor
{
    /// <summary>Name of the field in a status that says: I hear nobody at all.</summary>
    public static ReadOnlySpan<byte> DeafField => "df"u8;

    /// <summary>
    /// How many returns count while nobody is heard: a dead peer's cable may come and go while that machine boots, and
    /// must not put off the takeover for ever.
    /// </summary>
    private const int MaxReturns = 3;

    private ulong failed;
    private ulong unplugged;
    private int returns;
    private MonotonicTime foreignPacketAt = MonotonicTime.LongAgo;

    /// <summary>
    /// When the first medium worked again after none had: what was not heard before that proves nothing. Long ago when
    /// that never was.
    /// </summary>
    public MonotonicTime BackSince { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>Whether no medium works.</summary>
    public bool IsDisconnected { get; private set; }

    /// <summary>When the last medium failed: who had been silent for long enough by then is dead.</summary>
    public MonotonicTime DisconnectedSince { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>
    /// Since when this node could be heard, as far as it knows: it did not run before, or no medium worked. Whoever
    /// says that he hears nobody may only have missed this node until then.
    /// </summary>
    public MonotonicTime SpeaksSince { get; private set; } = MonotonicTime.LongAgo;

    /// <summary>
    /// A medium can carry nothing any more, or can again. It works when its interface has a carrier and it can send.
    /// </summary>
    /// <param name="medium">Its index.</param>
    /// <param name="works">True when it can.</param>
    /// <param name="isCarrier">Whether this is about the carrier; else about sending.</param>
    /// <param name="media">How many media this node has.</param>
    /// <param name="now">The time.</param>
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

    /// <summary>A peer's status came in.</summary>
    public void RecordHeartbeat() => returns = 0;

    /// <summary>Something came in that no peer sent: a foreign packet, a claim to an address on the link.</summary>
    public void RecordForeignPacket(MonotonicTime now) => foreignPacketAt = now;

    /// <summary>
    /// Whether nothing at all was heard since the peers fell silent. What came just after their last word may have been
    /// on its way when the ears failed.
    /// </summary>
    /// <param name="silence">When the last peer was heard last.</param>
    /// <param name="margin">What counts as just after.</param>
    public bool DeafSince(MonotonicTime silence, TimeSpan margin) => foreignPacketAt <= silence + margin;

    /// <summary>This node did not run for a while: silence during it does not count.</summary>
    public void DiscountStall(TimeSpan gap, MonotonicTime now)
    {
        SpeaksSince = now;
        if (foreignPacketAt != MonotonicTime.LongAgo) foreignPacketAt = MonotonicTime.Min(now, foreignPacketAt + gap);
        if (BackSince != MonotonicTime.LongAgo) BackSince = MonotonicTime.Min(now, BackSince + gap);
    }
}
