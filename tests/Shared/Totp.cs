using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Numerics;
using System.Security.Cryptography;

namespace Ha.Tests;

/// <summary>An authenticator app (RFC 6238), independent of the product's verifier.</summary>
internal static class Totp
{
    /// <summary>The code of a Base32 key, a number of 30 s steps from now.</summary>
    [SuppressMessage("Security", "CA5350", Justification = "Authenticator apps use HMAC-SHA1.")]
    public static string Code(string key, int steps = 0)
    {
        var bits = key.Aggregate(BigInteger.One, static (sum, c) => (sum * 32) + (c >= 'A' ? c - 'A' : c - '2' + 26));
        var counter = new byte[8];
        BinaryPrimitives.WriteInt64BigEndian(counter, (DateTimeOffset.UtcNow.ToUnixTimeSeconds() / 30) + steps);
        var mac = HMACSHA1.HashData(bits.ToByteArray(isUnsigned: true, isBigEndian: true)[1..], counter);
        return $"{(BinaryPrimitives.ReadInt32BigEndian(mac.AsSpan(mac[^1] & 15)) & int.MaxValue) % 1_000_000:D6}";
    }
}
