namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>A configuration file as the driver found it.</summary>
/// <param name="Text">Content decoded as Latin-1, one character per byte; null when it could not be read.</param>
/// <param name="UnixMode">Permission bits; 0 when it could not be read.</param>
/// <param name="Failure">The read error, without a final period; empty on success.</param>
public sealed record ConfigurationFile(string Path, string? Text, int UnixMode, string Failure)
{
    /// <summary>The remedy, without a final period. If empty: create the file or make it readable.</summary>
    public string Advice { get; init; } = "";

    /// <summary>
    /// Decodes a file. UTF-16 is reported once for the file, because every line would otherwise be an error.
    /// </summary>
    public static ConfigurationFile Of(string path, ReadOnlySpan<byte> content, int unixMode)
    {
        if (!content.IsEmpty && !content.ContainsAnyExcept((byte)0))
        {
            return new(path, null, unixMode, "it contains only null bytes, which is typical after a power failure")
            {
                Advice = "restore it from another node or from a backup",
            };
        }

        return WideEncoding(content) is { } encoding
            ? new(path, null, unixMode, $"it is encoded as {encoding}, which neither ha-agent nor Heartbeat supports")
            {
                Advice = $"convert it to UTF-8, for example with `iconv -f {encoding} -t UTF-8 {path}`",
            }
            : new(path, Encoding.Latin1.GetString(content), unixMode, "");
    }

    // Detected by the byte order mark, or else by the zero bytes next to ASCII characters.
    private static string? WideEncoding(ReadOnlySpan<byte> content)
    {
        if (content.StartsWith((ReadOnlySpan<byte>)[0xFF, 0xFE, 0, 0])
            || content.StartsWith((ReadOnlySpan<byte>)[0, 0, 0xFE, 0xFF])) return "UTF-32";
        if (content.StartsWith((ReadOnlySpan<byte>)[0xFF, 0xFE])
            || content.StartsWith((ReadOnlySpan<byte>)[0xFE, 0xFF])) return "UTF-16";
        if (content.Length < 4 || content.Count((byte)0) <= content.Length / 3) return null;
        return content[0] == 0 ? "UTF-16BE" : "UTF-16LE";
    }
}
