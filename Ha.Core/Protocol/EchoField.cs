using System.Buffers;
using System.Buffers.Text;

namespace Ha.Core.Protocol;

/// <summary>
/// The status field that echoes the last status received from each peer: <c>name:generation:sequence[,...]</c>
/// (docs/internals/wire-format.md). It shows each side whether and when its own packets arrived.
/// </summary>
internal static class EchoField
{
    /// <summary>Bytes per node in addition to its name.</summary>
    public const int RoomBesideName = 36;

    /// <param name="at">The field's current length.</param>
    /// <returns>The new length.</returns>
    public static int Add(Span<byte> echo, int at, ReadOnlySpan<byte> name, uint generation, ulong sequence)
    {
        if (at > 0) echo[at++] = (byte)',';
        name.CopyTo(echo[at..]);
        at += name.Length;
        echo[at++] = (byte)':';
        Utf8Formatter.TryFormat(generation, echo[at..], out var written, (StandardFormat)'x');
        at += written;
        echo[at++] = (byte)':';
        Utf8Formatter.TryFormat(sequence, echo[at..], out written, (StandardFormat)'x');
        return at + written;
    }

    public static bool TryFind(
        ReadOnlySpan<byte> echo, ReadOnlySpan<byte> name, out uint generation, out ulong sequence)
    {
        generation = 0;
        sequence = 0;
        foreach (var range in echo.Split((byte)','))
        {
            var entry = echo[range];
            if (entry.Length <= name.Length + 1 || !entry.StartsWith(name) || entry[name.Length] != (byte)':') continue;
            var rest = entry[(name.Length + 1)..];
            return Utf8Parser.TryParse(rest, out generation, out var used, 'x')
                && used < rest.Length && rest[used] == (byte)':'
                && Utf8Parser.TryParse(rest[(used + 1)..], out sequence, out _, 'x');
        }

        return false;
    }
}
