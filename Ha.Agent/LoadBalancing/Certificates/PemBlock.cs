namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>One block of a PEM text. The framework's parser would skip damaged blocks and those with headers.</summary>
/// <param name="Label">For example <c>CERTIFICATE</c>.</param>
/// <param name="Encryption">The <c>DEK-Info</c> header of a key in OpenSSL's traditional encrypted format.</param>
internal sealed record PemBlock(string Label, byte[] Data, string? Encryption)
{
    private const string Dashes = "-----", Begin = "-----BEGIN ", EncryptionHeader = "DEK-Info:";

    /// <summary>The blocks of a text, ignoring everything between them.</summary>
    /// <exception cref="CertificateException">A block is truncated or damaged.</exception>
    public static List<PemBlock> Parse(string text) =>
        [.. text.Split(Begin).Skip(1).Select(static (part, index) => Decode(part) ?? throw new CertificateException(
            "/pem", $"PEM block {index + 1} is truncated or damaged; include all lines from BEGIN to END"))];

    private static PemBlock? Decode(string part)
    {
        if (part.Split(Dashes, 4) is not [var label, var body, var end, _] || end != $"END {label}") return null;
        var base64 = new StringBuilder(body.Length);
        string? encryption = null;
        foreach (var line in body.AsSpan().EnumerateLines())
        {
            var content = line.Trim();
            if (content.StartsWith(EncryptionHeader)) encryption = content[EncryptionHeader.Length..].Trim().ToString();
            else if (!content.Contains(':')) base64.Append(content);
        }

        var data = new byte[base64.Length];
        return Convert.TryFromBase64String(base64.ToString(), data, out var length)
            ? new(label, data[..length], encryption) : null;
    }
}
