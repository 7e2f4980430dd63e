using System.Buffers;
using System.Text;

namespace Ha.Core.Primitives;

/// <summary>
/// Text of files that may be in any encoding: UTF-8 is read as such, and a byte that is no part of it is kept as a
/// character that becomes this byte again. What is written out are the bytes that were read, as with Heartbeat.
/// </summary>
public static class ByteText
{
    // Of the private use area. Where a file itself has one of these, its bytes are kept one by one as well.
    private const char FirstStray = '\uF780';
    private const char LastStray = '\uF7FF';
    private const char StrayBase = '\uF700';

    /// <summary>Reads text that has one character for each byte; any other is left as it is.</summary>
    public static string OfBytes(string text) =>
        text.AsSpan().IndexOfAnyExceptInRange('\0', '\u007F') < 0
            || text.AsSpan().IndexOfAnyExceptInRange('\0', '\u00FF') >= 0
            ? text : Decode(Encoding.Latin1.GetBytes(text));

    /// <summary>Reads text.</summary>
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

    /// <summary>Writes text.</summary>
    /// <param name="text">What <see cref="Decode"/> gave, or any other text.</param>
    /// <param name="target">Room for as many bytes as the text has in UTF-8.</param>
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

    /// <summary>Writes text.</summary>
    public static byte[] Encode(string text)
    {
        var bytes = new byte[Encoding.UTF8.GetByteCount(text)];
        return bytes[..Encode(text, bytes)];
    }

    /// <summary>Whether all of a text was UTF-8.</summary>
    public static bool IsWhole(string text) => text.AsSpan().IndexOfAnyInRange(FirstStray, LastStray) < 0;

    /// <summary>For eyes: bytes that are not UTF-8 as the characters that they most often mean (Latin-1).</summary>
    public static string Readable(string text) => IsWhole(text) ? text
        : string.Concat(text.Select(c => c is >= FirstStray and <= LastStray ? (char)(c - StrayBase) : c));
}
