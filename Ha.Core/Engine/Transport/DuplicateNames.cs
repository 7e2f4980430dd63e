using System.Net;

namespace Ha.Core.Engine.Transport;

/// <summary>Tracks machines that use a node's name, such as a cloned disk. The reachable member stays.</summary>
/// <remarks>
/// A restart looks the same at first, so a duplicate is reported only if the known node keeps sending.
/// </remarks>
internal sealed class DuplicateNames
{
    private readonly SortedDictionary<int, Other> others = [];
    private (uint Generation, ulong Sequence, int Advances) own;
    private (Guid Uuid, uint Generation) lastDouble;
    private MonotonicTime ownReceivedAt = MonotonicTime.LongAgo;

    public string? Describe(int node) =>
        others.TryGetValue(node, out var other) && other.IsReported ? other.Name : null;

    /// <summary>Handles a newer generation's heartbeat from another machine.</summary>
    /// <param name="source">Where it came from; 0: not known.</param>
    /// <param name="timeout">The known generation's silence after which this counts as a restart.</param>
    /// <returns>False if the known generation is silent, so that this is its successor.</returns>
    public bool Rejects(Peer peer, uint generation, Guid uuid, UInt128 source, TimeSpan timeout, MonotonicTime now)
    {
        if (!others.TryGetValue(peer.Index, out var other) || other.Generation != generation || other.Source != source)
            others[peer.Index] = other = new Other(generation, source, Name(uuid, source), now);
        other.LastReceived = now;
        if (now - MonotonicTime.Max(peer.Heartbeats.Last, other.Since) <= timeout) return true;
        others.Remove(peer.Index);
        return false;
    }

    /// <summary>True once, when the known generation has sent a heartbeat after the duplicate appeared.</summary>
    public bool TryReport(Peer peer, out string name)
    {
        name = "";
        if (!others.TryGetValue(peer.Index, out var other) || other.IsReported || peer.Heartbeats.Last <= other.Since)
            return false;
        other.IsReported = true;
        name = other.Name;
        return true;
    }

    /// <summary>A reported duplicate that has fallen silent, if any.</summary>
    public string? TakeGone(int node, TimeSpan silence, MonotonicTime now)
    {
        if (others.Count == 0 || !others.TryGetValue(node, out var other) || now - other.LastReceived <= silence)
            return null;
        others.Remove(node);
        return other.IsReported ? other.Name : null;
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

    /// <summary>True once for each generation of a machine with this node's name.</summary>
    public bool IsNewDouble(Guid uuid, uint generation)
    {
        if (lastDouble == (uuid, generation)) return false;
        lastDouble = (uuid, generation);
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

    public static string Name(Guid uuid, UInt128 source) =>
        source == 0 ? $"uuid {uuid}" : $"{Text(source)}, uuid {uuid}";

    private sealed class Other(uint generation, UInt128 source, string name, MonotonicTime since)
    {
        public uint Generation { get; } = generation;

        public UInt128 Source { get; } = source;

        public string Name { get; } = name;

        public MonotonicTime Since { get; } = since;

        public MonotonicTime LastReceived { get; set; } = since;

        public bool IsReported { get; set; }
    }
}
