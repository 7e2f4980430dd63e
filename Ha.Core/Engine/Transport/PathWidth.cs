namespace Ha.Core.Engine.Transport;

/// <summary>
/// How long a datagram may be to get through. It begins with what nearly every path carries; when long datagrams are
/// asked for again and again while short ones arrive, the next ones are shorter.
/// </summary>
/// <remarks><see cref="MessageSender"/> asks for <see cref="MaxLength"/> with each message and tells of each one that
/// it
/// sends again.</remarks>
internal sealed class PathWidth
{
    // The last is what IPv4 must carry everywhere: 576 bytes with its headers.
    private static readonly ImmutableArray<int> Steps = [1200, 800, 548];

    /// <summary>After so many repetitions in vain a datagram counts as stuck.</summary>
    private const int MaxRepeats = 4;

    /// <summary>So many stuck ones in a row, all of them long, prove that length is the reason.</summary>
    private const int Proof = 2;

    private int step;
    private int stuck;

    /// <summary>Longest datagram, bytes.</summary>
    public int MaxLength => Steps[step];

    /// <summary>A datagram is sent again.</summary>
    /// <param name="length">Its length.</param>
    /// <param name="repeats">How often that has happened to it.</param>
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
