using System.Buffers;
using System.Buffers.Text;

namespace Ha.Core.Protocol;

/// <summary>
/// What a node tells in its statuses of whom it hears: <c>name:generation:sequence[,...]</c>, the number of the last
/// status each (docs/wire-format.md). It lets each side see that the other direction works, and when.
/// </summary>
internal static class EchoField
{
    /// <summary>Room for one node beside its name.</summary>
    public const int RoomBesideName = 36;

    /// <summary>Adds a node.</summary>
    /// <param name="echo">The field.</param>
    /// <param name="at">Where it ends.</param>
    /// <param name="name">Name of the node.</param>
    /// <param name="generation">Its life.</param>
    /// <param name="sequence">Number of its last status.</param>
    /// <returns>Where the field ends with it.</returns>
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

    /// <summary>Reads what it says of a node.</summary>
    /// <param name="echo">The field.</param>
    /// <param name="name">Name of the node.</param>
    /// <param name="generation">The life that was heard.</param>
    /// <param name="sequence">Number of its last status.</param>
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
