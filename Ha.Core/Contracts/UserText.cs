using System.IO;

namespace Ha.Core.Contracts;

/// <summary>Decodes the text that users supply: UTF-8, or UTF-16 and UTF-32 with a byte order mark.</summary>
public static class UserText
{
    public const string Problem = "is not UTF-8 text", Advice = "save it as UTF-8";

    private const int MaxLineLength = 4096;

    // With the mark as its preamble, the reader keeps this decoder for a marked UTF-8 file.
    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true);

    /// <summary>The message for a file or stream that could not be decoded.</summary>
    public static string Rejection(string name) => $"{name} {Problem}; {Advice}";

    /// <summary>Null if the bytes are not such text.</summary>
    /// <remarks>A repeated mark is removed too, so that decoding a document twice changes nothing.</remarks>
    public static string? Decode(ReadOnlySpan<byte> bytes) =>
        Decode(new MemoryStream(bytes.ToArray()), static reader => reader.ReadToEnd().TrimStart('\uFEFF'));

    /// <summary>Does not wait for the end of the stream, because a person may be typing. Null if it is not such text.
    /// </summary>
    public static string? FirstLine(Stream stream) => Decode(stream, static reader =>
    {
        var line = new StringBuilder();
        while (line.Length < MaxLineLength && reader.Read() is var letter and not (-1 or '\n'))
            line.Append((char)letter);
        return line.ToString().TrimEnd('\r');
    });

    private static string? Decode(Stream stream, Func<StreamReader, string> read)
    {
        using var reader = new StreamReader(stream, Strict, detectEncodingFromByteOrderMarks: true);
        try
        {
            var text = read(reader);
            // The reader's own decoders for UTF-16 and UTF-32 replace invalid bytes instead of throwing.
            var isDamaged = reader.CurrentEncoding is not UTF8Encoding
                && text.Contains('\uFFFD', StringComparison.Ordinal);
            // UTF-16 without a mark is often valid UTF-8, with a NUL beside each letter.
            return isDamaged || text.Contains('\0', StringComparison.Ordinal) ? null : text;
        }
        catch (DecoderFallbackException)
        {
            return null;
        }
    }
}
