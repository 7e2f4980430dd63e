using System.Buffers;

namespace Ha.Core.Primitives;

/// <summary>
/// Round-trips text of any encoding byte for byte, as Heartbeat does. UTF-8 is decoded, and each invalid byte is mapped
/// to a character that encodes back to it.
/// </summary>
public static class ByteText
{
    // In the private use area. If a file contains one of these characters, its bytes are escaped too.
    private const char FirstStray = '\uF780';
    private const char LastStray = '\uF7FF';
    private const char StrayBase = '\uF700';

    /// <summary>Decodes text that has one character per byte; returns any other text unchanged.</summary>
    public static string OfBytes(string text) =>
        text.AsSpan().IndexOfAnyExceptInRange('\0', '\u007F') < 0
            || text.AsSpan().IndexOfAnyExceptInRange('\0', '\u00FF') >= 0
            ? text : Decode(Encoding.Latin1.GetBytes(text));

    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        var text = new StringBuilder(bytes.Length);
        Span<char> character = stackalloc char[2];
        while (!bytes.IsEmpty)
        {
            if (Rune.DecodeFromUtf8(bytes, out var rune, out var length) == OperationStatus.Done
                && rune.Value is < FirstStray or > LastStray)
            {
                text.Append(character[..rune.EncodeToUtf16(character)]);
            }
            else
            {
                text.Append((char)(StrayBase + bytes[0]));
                length = 1;
            }

            bytes = bytes[length..];
        }

        return text.ToString();
    }

    /// <param name="target">Must have room for the text's length in UTF-8.</param>
    /// <returns>How many bytes were written.</returns>
    public static int Encode(ReadOnlySpan<char> text, Span<byte> target)
    {
        var written = 0;
        while (text.IndexOfAnyInRange(FirstStray, LastStray) is var stray and >= 0)
        {
            written += Encoding.UTF8.GetBytes(text[..stray], target[written..]);
            target[written++] = (byte)(text[stray] - StrayBase);
            text = text[(stray + 1)..];
        }

        return written + Encoding.UTF8.GetBytes(text, target[written..]);
    }

    public static byte[] Encode(string text)
    {
        var bytes = new byte[Encoding.UTF8.GetByteCount(text)];
        return bytes[..Encode(text, bytes)];
    }

    /// <summary>Whether the source was entirely valid UTF-8.</summary>
    public static bool IsValidUtf8(string text) => text.AsSpan().IndexOfAnyInRange(FirstStray, LastStray) < 0;

    /// <summary>For display: shows invalid bytes as Latin-1, their most likely encoding.</summary>
    public static string Readable(string text) => IsValidUtf8(text) ? text
        : string.Concat(text.Select(c => c is >= FirstStray and <= LastStray ? (char)(c - StrayBase) : c));
}
