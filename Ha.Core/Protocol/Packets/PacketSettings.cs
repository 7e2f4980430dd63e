namespace Ha.Core.Protocol.Packets;

public sealed record PacketSettings
{
    /// <summary>Whether the inner <c>auth</c> field is added: not with <c>msgfmt netstring</c>. Default true.</summary>
    public bool InnerAuth { get; init; } = true;

    /// <summary>Added to the number of nodes for the time to live field (<c>hopfudge</c>). Default 1.</summary>
    public int HopFudge { get; init; } = 1;

    /// <summary>Longest delay before a lost packet is requested again (<c>max_rexmit_delay</c>). Default 250 ms.
    /// </summary>
    public TimeSpan MaxRetransmitDelay { get; init; } = TimeSpan.FromMilliseconds(250);
}
