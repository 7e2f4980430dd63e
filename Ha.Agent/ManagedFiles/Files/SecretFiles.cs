using System.Buffers;
using System.Formats.Asn1;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>Recognizes files with private keys, which are write-only.</summary>
internal static class SecretFiles
{
    private static readonly string[] Extensions =
        [".key", ".keys", ".p8", ".p12", ".pfx", ".jks", ".keytab", ".private", ".secret", ".htpasswd"];

    private static readonly SearchValues<byte> Hexadecimal = SearchValues.Create("0123456789abcdefABCDEF \r"u8);

    /// <summary>Whether the name or the content indicates a key.</summary>
    public static bool IsSecret(string path, ReadOnlySpan<byte> content) =>
        Extensions.Contains(Path.GetExtension(path), StringComparer.OrdinalIgnoreCase)
        || content.IndexOf("PRIVATE KEY-----"u8) >= 0 || content.IndexOf("PRIVATE KEY BLOCK-----"u8) >= 0
        || IsBinaryKey(content) || IsTicketKeys(content);

    // PKCS#1, PKCS#8, SEC 1 and PKCS#12 are a sequence that begins with a version number; a certificate is not.
    private static bool IsBinaryKey(ReadOnlySpan<byte> content) =>
        content is [0x30, ..]
        && AsnDecoder.TryReadEncodedValue(content, AsnEncodingRules.BER, out _, out var offset, out _, out _)
        && content[offset..] is [0x02, 0x01, <= 3, ..];

    /// <summary>HAProxy's tls-ticket-keys: at least three lines, each with 48 or 80 bytes in Base64.</summary>
    public static bool IsTicketKeys(ReadOnlySpan<byte> content)
    {
        var keys = 0;
        foreach (var line in content.Split((byte)'\n'))
        {
            if (!System.Buffers.Text.Base64.IsValid(content[line], out var bytes) || bytes is not (0 or 48 or 80))
                return false;
            if (content[line].ContainsAnyExcept(Hexadecimal)) keys++;
        }

        return keys >= 3;
    }
}
