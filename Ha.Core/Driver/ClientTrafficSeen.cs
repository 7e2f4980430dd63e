namespace Ha.Core.Driver;

/// <summary>
/// Which virtual IPs of this node received packets from other hosts during the last <see cref="Interval"/>. The driver
/// reports each interval while it holds a virtual IP and has no contact with a node that may still serve.
/// </summary>
public sealed class ClientTrafficSeen(ImmutableArray<string> resources) : FencingInput
{
    /// <summary>Time between two reports; the same on every node, because nodes compare their counts.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>Ids of the virtual IPs; empty when none received a packet.</summary>
    public ImmutableArray<string> Resources { get; } = resources;
}
