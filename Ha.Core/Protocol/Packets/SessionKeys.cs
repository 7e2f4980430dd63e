namespace Ha.Core.Protocol.Packets;

/// <summary>
/// The secrets that this node shares with each peer for one run of both agents (docs/internals/wire-format.md). The
/// cluster key only signs the public keys, so it cannot decrypt recorded messages.
/// </summary>
/// <remarks>
/// A message is encrypted once, whatever the medium and the number of recipients. It has a slot for each recipient,
/// from which only that one can recover the key of this message.
/// </remarks>
internal sealed class SessionKeys(EphemeralKey key, int nodes)
{
    public const int SlotLength = NameLength + MessageCipher.KeyLength;

    private const int NameLength = 4;

    private readonly (uint Generation, byte[]? Public, MessageCipher? Shared)[] peers =
        new (uint, byte[]?, MessageCipher?)[nodes];

    private readonly bool[] requests = new bool[nodes];

    public ReadOnlySpan<byte> Public => key.Public.Span;

    /// <summary>Encrypts what this node sends.</summary>
    public MessageCipher Own { get; } = new(key.OwnSecret());

    public bool IsSharedWith(int peer) => peers[peer].Shared is not null;

    /// <summary>Whether the peer's last heartbeat has asked for public keys.</summary>
    public bool IsRequestedBy(int peer) => requests[peer];

    /// <summary>Takes the public key of a heartbeat, which is empty once it is known.</summary>
    public void Learn(int peer, uint generation, ReadOnlySpan<byte> announced, bool isRequest)
    {
        requests[peer] = isRequest;
        if (generation == peers[peer].Generation && (announced.IsEmpty || announced.SequenceEqual(peers[peer].Public)))
            return;
        var copy = announced.ToArray();
        peers[peer] =
            (generation, copy, copy.Length == Public.Length && key.Agree(copy) is { } secret ? new(secret) : null);
    }

    /// <param name="recipients">A bit for the index of each peer with which a secret is shared.</param>
    public byte[] SlotsFor(ulong recipients, ReadOnlySpan<byte> encrypted)
    {
        var messageKey = Own.KeyOf(encrypted);
        List<byte> slots = [];
        for (var peer = 0; peer < peers.Length; peer++)
        {
            if (((recipients >> peer) & 1) == 0) continue;
            slots.AddRange(peers[peer].Public.AsSpan(0, NameLength));
            slots.AddRange(Pad(peers[peer].Shared!, encrypted, messageKey));
        }

        return [.. slots];
    }

    /// <summary>The key of a peer's message; null if the message was not for this run of this node.</summary>
    public byte[]? KeyOf(int peer, ReadOnlySpan<byte> slots, ReadOnlySpan<byte> encrypted)
    {
        if (peers[peer].Shared is not { } shared) return null;
        for (; slots.Length >= SlotLength; slots = slots[SlotLength..])
        {
            if (slots.StartsWith(Public[..NameLength])) return Pad(shared, encrypted, slots[NameLength..SlotLength]);
        }

        return null;
    }

    // The pad depends on the message's id, so no two keys get the same one.
    private static byte[] Pad(MessageCipher shared, ReadOnlySpan<byte> encrypted, ReadOnlySpan<byte> value)
    {
        var pad = shared.KeyOf(encrypted);
        for (var i = 0; i < pad.Length; i++) pad[i] ^= value[i];
        return pad;
    }
}
