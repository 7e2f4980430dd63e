using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>The connections that this node still serves after their address has moved.</summary>
internal sealed class DrainingClients(string to, MonotonicTime since, MonotonicTime until)
{
    /// <summary>The node that takes the address, or that has taken it last; empty while unknown.</summary>
    public string To { get; set; } = to;

    public MonotonicTime Since { get; } = since;

    /// <summary>When those that are left are cut off.</summary>
    public MonotonicTime Until { get; set; } = until;

    /// <summary>Whether nothing has requested an end, so that <see cref="Until"/> is only a distant bound.</summary>
    public bool IsUnlimited { get; set; }

    /// <summary>Whether new local connections go to the new owner.</summary>
    public bool IsRedirected { get; set; }

    /// <summary>Whether the new owner's announcement has arrived.</summary>
    public bool IsTaken { get; set; }

    /// <summary>Whether this host has stopped responding to neighbour requests for the address.</summary>
    public bool IsSilent { get; set; }

    /// <summary>The node of the last attempt to redirect new local connections; null before the first.</summary>
    public string? RedirectedTo { get; set; }

    public List<FilterTable> Tables { get; } = [];

    /// <summary>Why the drain ends before its time; null while it does not.</summary>
    public Message? EndedBecause { get; set; }

    public int Count { get; set; }

    /// <summary>A drain without any client raises no event.</summary>
    public bool HadAny { get; set; }

    /// <summary>The last report to the engine.</summary>
    public (int Count, MonotonicTime At) Reported { get; set; }

    public MonotonicTime NextCount { get; set; }

    /// <summary>When it is checked again whether this node can still serve them.</summary>
    public MonotonicTime NextPoll { get; set; }
}

/// <summary>The forwarding of older connections to the node that still serves them.</summary>
internal sealed record PassedOn(string Node, NetworkInterface Link, string Hardware)
{
    /// <summary>When the forwarding began, or the state of that node was last unknown.</summary>
    public MonotonicTime Since { get; set; }

    /// <summary>Whether the previous agent began it. The node is then empty until one reports a drain.</summary>
    public bool IsInherited { get; init; }

    /// <summary>Whether that node is silent, and has not handed the address over.</summary>
    public bool IsEarly { get; init; }

    /// <summary>The generation of that node's agent when it was last known to have the clients.</summary>
    public long? Generation { get; set; }

    /// <summary>When to check whether that node still has clients.</summary>
    public MonotonicTime NextPoll { get; set; }
}
