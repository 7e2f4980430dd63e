using System.Buffers.Text;

namespace Ha.Core.Model;

/// <summary>
/// Identifies a membership view. Ids increase: a later agreement has a greater epoch, and within an epoch the later
/// node's proposal wins. Part of the fencing token of every action (S7 of docs/internals/simulation-testing.md).
/// </summary>
/// <param name="Epoch">Counts agreements; 0 means no view.</param>
/// <param name="Proposer">Index of the proposing node in the order of ha.cf.</param>
public readonly record struct ViewId(ulong Epoch, int Proposer) : IComparable<ViewId>
{
    public static readonly ViewId None;

    public bool Exists => Epoch > 0;

    public int CompareTo(ViewId other) =>
        Epoch != other.Epoch ? Epoch.CompareTo(other.Epoch) : Proposer.CompareTo(other.Proposer);

    public static bool operator <(ViewId a, ViewId b) => a.CompareTo(b) < 0;

    public static bool operator >(ViewId a, ViewId b) => a.CompareTo(b) > 0;

    public static bool operator <=(ViewId a, ViewId b) => a.CompareTo(b) <= 0;

    public static bool operator >=(ViewId a, ViewId b) => a.CompareTo(b) >= 0;

    public override string ToString() => $"{Epoch}.{Proposer}";

    /// <summary>Writes <c>epoch.proposer</c> into a buffer without allocating.</summary>
    /// <param name="destination">At least 32 bytes.</param>
    /// <returns>Bytes written.</returns>
    public int Format(Span<byte> destination)
    {
        Utf8Formatter.TryFormat(Epoch, destination, out var written);
        destination[written++] = (byte)'.';
        Utf8Formatter.TryFormat(Proposer, destination[written..], out var more);
        return written + more;
    }

    public static bool TryParse(ReadOnlySpan<byte> text, out ViewId id)
    {
        id = None;
        if (!Utf8Parser.TryParse(text, out ulong epoch, out var used) || used >= text.Length || text[used] != '.')
            return false;
        var rest = text[(used + 1)..];
        if (!Utf8Parser.TryParse(rest, out int proposer, out var last) || last != rest.Length || proposer < 0)
            return false;
        id = new ViewId(epoch, proposer);
        return true;
    }
}
