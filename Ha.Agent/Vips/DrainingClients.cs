using Ha.Agent.Netlink;

namespace Ha.Agent.Vips;

/// <summary>Clients that are served on here although their address has moved to another node.</summary>
/// <param name="to">The node that takes the address.</param>
/// <param name="since">Since when.</param>
/// <param name="until">When those that are left are cut off.</param>
internal sealed class DrainingClients(string to, MonotonicTime since, MonotonicTime until)
{
    /// <summary>The node that takes the address, or that has taken it last.</summary>
    public string To { get; set; } = to;

    /// <summary>Since when.</summary>
    public MonotonicTime Since { get; } = since;

    /// <summary>When those that are left are cut off.</summary>
    public MonotonicTime Until { get; set; } = until;

    /// <summary>The other node was heard to claim the address.</summary>
    public bool IsTaken { get; set; }

    /// <summary>This host answers no more when somebody asks for the address.</summary>
    public bool IsSilent { get; set; }

    /// <summary>The node of the last attempt to redirect new local connections; null before the first.</summary>
    public string? RedirectedTo { get; set; }

    /// <summary>The nftables tables that are installed for this drain.</summary>
    public List<FilterTable> Tables { get; } = [];

    /// <summary>Why the drain ends before its time; null while it does not.</summary>
    public Message? EndedBecause { get; set; }

    /// <summary>How many there are.</summary>
    public int Count { get; set; }

    /// <summary>Whether there ever was one: else there is nothing to tell a person.</summary>
    public bool HadAny { get; set; }

    /// <summary>What the engine was told last, and when.</summary>
    public (int Count, MonotonicTime At) Told { get; set; }

    /// <summary>When they are counted again.</summary>
    public MonotonicTime NextCount { get; set; }

    /// <summary>When it is checked again whether this node can still serve them.</summary>
    public MonotonicTime NextLook { get; set; }
}

/// <summary>Packets of clients that were left behind on another node, which go there.</summary>
/// <param name="Node">That node.</param>
/// <param name="Link">The interface that the packets arrive on and leave by.</param>
/// <param name="Hardware">That node's hardware address.</param>
/// <param name="Since">Since when.</param>
/// <param name="Until">When that ends at the latest.</param>
internal sealed record PassedOn(
    string Node, NetworkInterface Link, string Hardware, MonotonicTime Since, MonotonicTime Until)
{
    /// <summary>When it is looked whether the other node serves them still.</summary>
    public MonotonicTime NextLook { get; set; } = Since;
}
