using System.Buffers.Binary;
using System.IO.Compression;
using Ha.Core.Protocol.Packets;

namespace Ha.Core.Protocol;

/// <summary>
/// Encrypts HaAppliance messages (docs/internals/wire-format.md): <c>ha_report</c> becomes <c>ha_enc_report</c> with
/// all its fields in one ciphertext, or <c>ha_ses_report</c> with session keys. Heartbeat ignores these types.
/// </summary>
internal sealed class MessageEncryption(AuthenticationKeys keys, SessionKeys? sessions = null)
{
    /// <summary>Bytes that the encrypted form adds at most, without its slots.</summary>
    public const int Overhead = MessageCipher.Overhead + 48;

    private const int CompressionQuality = 1;
    private const int CompressionWindow = 16;

    private readonly Dictionary<int, MessageCipher?> ciphers =
        keys.All.ToDictionary(static key => key.Id, MessageCipher.Of);

    private readonly FieldPosition[] fields = new FieldPosition[MessageDecoder.MaxFields];

    /// <summary>Whether the active key has a secret to encrypt with.</summary>
    public bool IsPossible => ciphers[keys.Active.Id] is not null;

    private static ReadOnlySpan<byte> Prefix => "ha_enc_"u8;

    private static ReadOnlySpan<byte> SessionPrefix => "ha_ses_"u8;

    public static bool IsEncrypted(ReadOnlySpan<byte> type) => type.StartsWith(Prefix) || HasSessionKey(type);

    public static bool HasSessionKey(ReadOnlySpan<byte> type) => type.StartsWith(SessionPrefix);

    /// <summary>Replaces the message that is being written by its encrypted form.</summary>
    /// <param name="encoder">Holds the message, without control fields.</param>
    /// <param name="compress">Whether to compress it first; a ciphertext cannot be compressed.</param>
    /// <param name="occasion">Any bytes that differ between messages.</param>
    /// <param name="recipients">See <see cref="SessionKeys.SlotsFor"/>; null to use the cluster key.</param>
    /// <returns>The new type.</returns>
    public byte[] Encrypt(MessageEncoder encoder, ReadOnlySpan<byte> type, bool compress, ReadOnlySpan<byte> occasion,
        ulong? recipients = null)
    {
        var plain = encoder.Written;
        var plainLength = 0;
        if (compress && new byte[plain.Length] is var packed
            && BrotliEncoder.TryCompress(plain, packed, out var length, CompressionQuality, CompressionWindow))
        {
            plainLength = plain.Length;
            plain = packed.AsSpan(0, length);
        }

        var cipher = recipients is null ? ciphers[keys.Active.Id]! : sessions!.Own;
        var encrypted = cipher.Encrypt(plain, Associated(plainLength), occasion);
        byte[] outer = [.. recipients is null ? Prefix : SessionPrefix, .. type[ClusterMessageTypes.Prefix.Length..]];
        encoder.Begin();
        encoder.Add(FieldNames.Type, outer);
        if (plainLength > 0) encoder.AddHex(ClusterFields.PlainLength, (ulong)plainLength);
        if (recipients is { } peers) encoder.AddBinary(ClusterFields.KeySlots, sessions!.SlotsFor(peers, encrypted));
        encoder.AddBinary(ClusterFields.Ciphertext, encrypted);
        return outer;
    }

    /// <summary>The key of a message; null if this node is not among its recipients, or has restarted since.</summary>
    /// <param name="message">An authentic, encrypted message.</param>
    /// <param name="sender">The index of its sender.</param>
    /// <param name="signedWith">The key of its signature. During a key change that is not the active one.</param>
    public byte[]? KeyOf(scoped in HeartbeatMessage message, int sender, AuthenticationKey signedWith)
    {
        if (!message.TryGet(ClusterFields.Ciphertext, out var encrypted) || encrypted.Length < MessageCipher.Overhead)
            return null;
        if (!HasSessionKey(message.Type)) return ciphers[signedWith.Id]?.KeyOf(encrypted);
        return message.TryGet(ClusterFields.KeySlots, out var slots) ? sessions?.KeyOf(sender, slots, encrypted) : null;
    }

    /// <param name="key">The result of <see cref="KeyOf"/>.</param>
    /// <param name="plain">The message inside, without control fields; valid until the next call.</param>
    public bool TryDecrypt(scoped in HeartbeatMessage message, byte[]? key, out HeartbeatMessage plain)
    {
        plain = default;
        message.TryGetHex(ClusterFields.PlainLength, out var plainLength);
        if (key is null || plainLength > MessageEncoder.MaxLength
            || !message.TryGet(ClusterFields.Ciphertext, out var encrypted)
            || MessageCipher.Decrypt(key, encrypted, Associated((int)plainLength)) is not { } text) return false;
        if (plainLength > 0)
        {
            var packed = text;
            text = new byte[plainLength];
            if (!BrotliDecoder.TryDecompress(packed, text, out var written) || written != text.Length) return false;
        }

        // Reject nested fragments and ciphertexts, so that decoding terminates.
        return HeartbeatMessage.TryReadFields(text, fields, out plain)
            && plain.Type.StartsWith(ClusterMessageTypes.Prefix) && !IsEncrypted(plain.Type)
            && !plain.TryGet(ClusterFields.PieceCount, out _);
    }

    private static byte[] Associated(int plainLength)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, plainLength);
        return bytes;
    }
}
