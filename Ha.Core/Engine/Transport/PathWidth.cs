namespace Ha.Core.Engine.Transport;

/// <summary>
/// Lowers the datagram size when long datagrams need repeated retransmission while short ones arrive.
/// </summary>
internal sealed class PathWidth
{
    // The last is what IPv4 must carry everywhere: 576 bytes with its headers.
    private static readonly ImmutableArray<int> Steps = [1200, 800, 548];

    /// <summary>A datagram counts as stuck after this many retransmissions.</summary>
    private const int MaxRepeats = 4;

    /// <summary>So many stuck ones in a row, all of them long, prove that length is the reason.</summary>
    private const int Proof = 2;

    private int step;
    private int stuck;

    public int MaxLength => Steps[step];

    /// <returns>True when datagrams are shorter from now on.</returns>
    public bool IsNarrower(int length, int repeats)
    {
        if (repeats != MaxRepeats || step == Steps.Length - 1) return false;
        if (length <= Steps[step + 1])
        {
            // Short ones do not arrive either.
            stuck = 0;
            return false;
        }

        if (++stuck < Proof) return false;
        stuck = 0;
        step++;
        return true;
    }
}
