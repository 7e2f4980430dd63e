using System.Net;

namespace Ha.Core.Engine.Transport;

/// <summary>Distinguishes a second machine under a node's name from a restart, which looks alike.</summary>
internal sealed class DuplicateNames
{
    private readonly Dictionary<int, (uint Generation, UInt128 Source, MonotonicTime Since)> others = [];
    private (uint Generation, ulong Sequence, int Advances) own;
    private MonotonicTime ownReceivedAt = MonotonicTime.LongAgo;

    /// <summary>When a newer generation from another address first sent under a peer's name.</summary>
    public MonotonicTime FirstSeen(Peer peer, uint generation, UInt128 source, MonotonicTime now)
    {
        if (!others.TryGetValue(peer.Index, out var other) || other.Generation != generation || other.Source != source)
            others[peer.Index] = other = (generation, source, now);
        return other.Since;
    }

    /// <summary>
    /// Records a heartbeat under this node's name, received directly or as an echo. The echo of an earlier generation
    /// stays constant, so only an advancing sequence number proves another machine.
    /// </summary>
    /// <returns>True when that is certain.</returns>
    public bool RecordOwnName(uint generation, ulong sequence, MonotonicTime now)
    {
        if (own.Generation != generation) own = (generation, sequence, 0);
        if (sequence <= own.Sequence) return false;
        own = (generation, sequence, own.Advances + 1);
        if (own.Advances < 2) return false;
        ownReceivedAt = now;
        return true;
    }

    public bool IsOwnNameTaken(TimeSpan within, MonotonicTime now) => now <= ownReceivedAt + within;

    public static string Text(UInt128 source)
    {
        Span<byte> bytes = stackalloc byte[16];
        System.Buffers.Binary.BinaryPrimitives.WriteUInt128BigEndian(bytes, source);
        var address = new IPAddress(bytes);
        return (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).ToString();
    }
}
