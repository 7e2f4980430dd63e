using System.Buffers.Binary;
using Ha.Core.Model.Safety;

namespace Ha.Core.Protocol;

public enum LeaseVerb : byte
{
    None = 0,

    /// <summary>The owner offers its addresses to a successor, and asks to keep its gate open.</summary>
    Hold = 1,

    /// <summary>The owner offers nothing, and asks to serve without a gate.</summary>
    Withdraw = 2,

    /// <summary>The successor asks to open its gate, or to keep it open.</summary>
    Take = 3,

    /// <summary>Asks only for a response. A node that receives nothing must not keep the votes from others.</summary>
    Poll = 4,

    Granted = 5,
    Refused = 6,
}

/// <summary>
/// A request for a vote, or the response that repeats it (docs/internals/partition-handling.md#lease-by-majority).
/// Each owner has one lease. Nodes are identified by <see cref="Digest"/> of their names.
/// </summary>
public readonly record struct LeaseMessage
{
    public const int Length = 43;

    public LeaseVerb Verb { get; init; }

    public uint Owner { get; init; }

    public uint Successor { get; init; }

    public uint Requester { get; init; }

    /// <summary>The requester's generation, followed by a counter.</summary>
    public ulong Serial { get; init; }

    /// <summary>Identifies the offer: a serial that its owner has used for nothing else.</summary>
    public ulong Offer { get; init; }

    /// <summary>
    /// What a voter must recognize to accept an offer, so that a delayed one has no effect after its restart: the view
    /// and the addresses on a node, and a random number on the witness. A response has the voter's.
    /// </summary>
    public ulong Context { get; init; }

    public LeaseTimes Times { get; init; }

    /// <summary>One bit per address of early takeover: those offered, or those that the voter could take.</summary>
    public ushort Addresses { get; init; }

    public bool IsResponse => Verb is LeaseVerb.Granted or LeaseVerb.Refused;

    /// <summary>FNV-1a, which is the same in every process.</summary>
    public static uint Digest(string text)
    {
        var hash = 2166136261;
        foreach (var unit in text) hash = unchecked((hash ^ unit) * 16777619);
        return hash;
    }

    /// <summary>Null if the bytes are no such message.</summary>
    public static LeaseMessage? Read(ReadOnlySpan<byte> bytes) =>
        bytes.Length < Length || bytes[0] is 0 or > (byte)LeaseVerb.Refused ? null : new()
        {
            Verb = (LeaseVerb)bytes[0],
            Owner = BinaryPrimitives.ReadUInt32BigEndian(bytes[1..]),
            Successor = BinaryPrimitives.ReadUInt32BigEndian(bytes[5..]),
            Requester = BinaryPrimitives.ReadUInt32BigEndian(bytes[9..]),
            Serial = BinaryPrimitives.ReadUInt64BigEndian(bytes[13..]),
            Offer = BinaryPrimitives.ReadUInt64BigEndian(bytes[21..]),
            Context = BinaryPrimitives.ReadUInt64BigEndian(bytes[29..]),
            Times = new(TimeSpan.FromMilliseconds(BinaryPrimitives.ReadUInt32BigEndian(bytes[37..]))),
            Addresses = BinaryPrimitives.ReadUInt16BigEndian(bytes[41..]),
        };

    /// <summary>Writes <see cref="Length"/> bytes.</summary>
    public void Write(Span<byte> bytes)
    {
        bytes[0] = (byte)Verb;
        BinaryPrimitives.WriteUInt32BigEndian(bytes[1..], Owner);
        BinaryPrimitives.WriteUInt32BigEndian(bytes[5..], Successor);
        BinaryPrimitives.WriteUInt32BigEndian(bytes[9..], Requester);
        BinaryPrimitives.WriteUInt64BigEndian(bytes[13..], Serial);
        BinaryPrimitives.WriteUInt64BigEndian(bytes[21..], Offer);
        BinaryPrimitives.WriteUInt64BigEndian(bytes[29..], Context);
        BinaryPrimitives.WriteUInt32BigEndian(bytes[37..], (uint)Times.Delay.TotalMilliseconds);
        BinaryPrimitives.WriteUInt16BigEndian(bytes[41..], Addresses);
    }
}
