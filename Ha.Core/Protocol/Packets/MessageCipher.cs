using System.Security.Cryptography;

namespace Ha.Core.Protocol.Packets;

/// <summary>
/// Encrypts and decrypts messages with AES-256-GCM under keys derived from one secret
/// (docs/internals/wire-format.md).
/// </summary>
/// <remarks>
/// Each message has its own key and nonce. Both follow from a 192-bit id, which is a keyed hash of the whole input. So
/// they repeat only for the same input, which gives the same output. A counter or a stored random number would repeat
/// with other content on a cloned machine, or on one that was restored from a snapshot.
/// </remarks>
internal sealed class MessageCipher
{
    /// <summary>Bytes that encryption adds: the id and the tag.</summary>
    public const int Overhead = IdLength + TagLength;

    public const int KeyLength = 32;

    private const int IdLength = 24;
    private const int NonceLength = 12;
    private const int TagLength = 16;

    private readonly byte[] idKey = new byte[KeyLength];
    private readonly byte[] rootKey = new byte[KeyLength];

    public MessageCipher(ReadOnlySpan<byte> secret)
    {
        var salt = "ha-appliance encryption 1"u8;
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, idKey, salt, "message id"u8);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, rootKey, salt, "message key"u8);
        // OpenSSL loads its ciphers at the first use. That must not delay a heartbeat.
        Encrypt([], [], []);
    }

    /// <summary>The cipher of a key; null for crc, which has no secret.</summary>
    public static MessageCipher? Of(AuthenticationKey key) => key.Secret.IsEmpty ? null : new(key.Secret.Span);

    /// <param name="associated">Clear text that the receiver must present unchanged.</param>
    /// <param name="occasion">Any bytes that differ between messages, so that equal ones are not recognized.</param>
    /// <returns>Id, ciphertext and tag.</returns>
    public byte[] Encrypt(ReadOnlySpan<byte> plain, ReadOnlySpan<byte> associated, ReadOnlySpan<byte> occasion)
    {
        Span<byte> digest = stackalloc byte[HMACSHA256.HashSizeInBytes];
        using (var hash = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, idKey))
        {
            // The lengths keep the three parts apart.
            hash.AppendData([checked((byte)occasion.Length), checked((byte)associated.Length)]);
            hash.AppendData(occasion);
            hash.AppendData(associated);
            hash.AppendData(plain);
            hash.GetHashAndReset(digest);
        }

        var id = digest[..IdLength];
        var result = new byte[plain.Length + Overhead];
        id.CopyTo(result);
        using var aes = new AesGcm(KeyOf(id), TagLength);
        aes.Encrypt(id[..NonceLength], plain, result.AsSpan(IdLength, plain.Length),
            result.AsSpan(IdLength + plain.Length), associated);
        return result;
    }

    /// <summary>Decrypts the result of <see cref="Encrypt"/>; null when it was changed or has another key.</summary>
    public byte[]? Decrypt(ReadOnlySpan<byte> encrypted, ReadOnlySpan<byte> associated) =>
        encrypted.Length < Overhead ? null : Decrypt(KeyOf(encrypted), encrypted, associated);

    /// <summary>Decrypts with the key of this one message.</summary>
    public static byte[]? Decrypt(byte[] key, ReadOnlySpan<byte> encrypted, ReadOnlySpan<byte> associated)
    {
        if (encrypted.Length < Overhead) return null;
        var plain = new byte[encrypted.Length - Overhead];
        using var aes = new AesGcm(key, TagLength);
        try
        {
            aes.Decrypt(encrypted[..NonceLength], encrypted[IdLength..^TagLength], encrypted[^TagLength..], plain,
                associated);
            return plain;
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }
    }

    /// <summary>The key that belongs to the id with which a message begins.</summary>
    public byte[] KeyOf(ReadOnlySpan<byte> encrypted)
    {
        var key = new byte[KeyLength];
        HKDF.Expand(HashAlgorithmName.SHA256, rootKey, key, encrypted[..IdLength]);
        return key;
    }
}
