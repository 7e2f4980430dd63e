using System.Net;

namespace Ha.Core.Engine.Transport;

/// <summary>
/// Machines that call themselves like a node of the cluster and are not it: a copy of its disk, a machine that was
/// replaced and is switched on again. Whoever is heard stays; the other is refused and named.
/// </summary>
/// <remarks>
/// For each status of a newer life from another machine the engine calls <see cref="Rejects"/>: as long as it says
/// refuse,
/// nothing of that life counts. A restart looks the same at first, so that is told only when the known life goes on
/// (<see cref="TryReport"/>). <see cref="TakeGone"/> says when a machine that was told of is gone. For the name of this
/// node itself <see cref="RecordOwnName"/> collects signs that somebody else bears it.
/// </remarks>
internal sealed class DuplicateNames
{
    private readonly SortedDictionary<int, Other> others = [];
    private (uint Generation, ulong Sequence, int Advances) own;
    private (Guid Uuid, uint Generation) lastDouble;
    private MonotonicTime ownHeardAt = MonotonicTime.LongAgo;

    /// <summary>The machine that is refused as this node now, for the operator; null when there is none.</summary>
    /// <param name="node">Index of the node whose name it bears.</param>
    public string? Describe(int node) =>
        others.TryGetValue(node, out var other) && other.IsReported ? other.Name : null;

    /// <summary>A status of a newer life came from another machine than the life that is known.</summary>
    /// <param name="peer">The node whose name it bears.</param>
    /// <param name="generation">The newer life.</param>
    /// <param name="uuid">Who it says it is.</param>
    /// <param name="source">Where it came from; 0: not known.</param>
    /// <param name="timeout">Silence of the known life after which it was a restart.</param>
    /// <param name="now">The time.</param>
    /// <returns>True: refuse it. False: the known life is silent, so this is its successor.</returns>
    public bool Rejects(Peer peer, uint generation, Guid uuid, UInt128 source, TimeSpan timeout, MonotonicTime now)
    {
        if (!others.TryGetValue(peer.Index, out var other) || other.Generation != generation || other.Source != source)
        {
            others[peer.Index] = other = new Other(generation, source, Name(uuid, source), now);
        }

        other.LastHeard = now;
        if (now - MonotonicTime.Max(peer.Heartbeats.Last, other.Since) <= timeout) return true;
        others.Remove(peer.Index);
        return false;
    }

    /// <summary>The machine that is refused, once: when the known life has spoken since that one was heard.</summary>
    /// <param name="peer">The node whose name it bears.</param>
    /// <param name="name">Its address or uuid, for the operator.</param>
    public bool TryReport(Peer peer, out string name)
    {
        name = "";
        if (!others.TryGetValue(peer.Index, out var other) || other.IsReported || peer.Heartbeats.Last <= other.Since)
            return false;
        other.IsReported = true;
        name = other.Name;
        return true;
    }

    /// <summary>The machine that was told of and has been silent for so long; null when there is none.</summary>
    public string? TakeGone(int node, TimeSpan silence, MonotonicTime now)
    {
        if (others.Count == 0 || !others.TryGetValue(node, out var other) || now - other.LastHeard <= silence)
            return null;
        others.Remove(node);
        return other.IsReported ? other.Name : null;
    }

    /// <summary>
    /// Somebody else's status under this node's own name was heard, here or by a peer that tells what it hears. What a
    /// peer heard last of an earlier life of this node stands still; only what goes on proves another machine.
    /// </summary>
    /// <param name="generation">Its life.</param>
    /// <param name="sequence">Number of its status.</param>
    /// <param name="now">The time.</param>
    /// <returns>True when that is certain.</returns>
    public bool RecordOwnName(uint generation, ulong sequence, MonotonicTime now)
    {
        if (own.Generation != generation) own = (generation, sequence, 0);
        if (sequence <= own.Sequence) return false;
        own = (generation, sequence, own.Advances + 1);
        if (own.Advances < 2) return false;
        ownHeardAt = now;
        return true;
    }

    /// <summary>Whether this life of another machine of this node's name is new: it is told of once.</summary>
    public bool IsNewDouble(Guid uuid, uint generation)
    {
        if (lastDouble == (uuid, generation)) return false;
        lastDouble = (uuid, generation);
        return true;
    }

    /// <summary>Whether another machine has borne this node's name within so long a time.</summary>
    public bool IsOwnNameTaken(TimeSpan within, MonotonicTime now) => now <= ownHeardAt + within;

    /// <summary>Writes an address as people do.</summary>
    public static string Text(UInt128 source)
    {
        Span<byte> bytes = stackalloc byte[16];
        System.Buffers.Binary.BinaryPrimitives.WriteUInt128BigEndian(bytes, source);
        var address = new IPAddress(bytes);
        return (address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address).ToString();
    }

    /// <summary>A machine by what is known of it.</summary>
    public static string Name(Guid uuid, UInt128 source) =>
        source == 0 ? $"uuid {uuid}" : $"{Text(source)}, uuid {uuid}";

    private sealed class Other(uint generation, UInt128 source, string name, MonotonicTime since)
    {
        public uint Generation { get; } = generation;

        public UInt128 Source { get; } = source;

        public string Name { get; } = name;

        public MonotonicTime Since { get; } = since;

        public MonotonicTime LastHeard { get; set; } = since;

        public bool IsReported { get; set; }
    }
}
