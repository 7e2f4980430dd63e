using Ha.Agent.Linux.Netlink;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// The changes of this host that would explain why no heartbeat arrives: a heartbeat interface has lost an address, or
/// has joined a bridge or bond. A change counts until it is undone, or heartbeats have arrived in spite of it.
/// </summary>
/// <param name="media">The names of the heartbeat interfaces.</param>
internal sealed class ReceptionFaults(
    ImmutableArray<string> media, ManagedAddresses addresses, AddressPeers peers, RouteSocket routes)
{
    private const int MaxChanges = 64;

    /// <summary>A silent peer is declared unreachable within this many of its deadtimes.</summary>
    private const int ProofDeadtimes = 3;

    private readonly Dictionary<(int Interface, IPAddress? Address), MonotonicTime> changes = [];
    private volatile bool any;

    /// <summary>May be read on any thread.</summary>
    public bool Any => any;

    public void Receive(in NetworkChange change, MonotonicTime now)
    {
        var key = (change.InterfaceIndex, change.Address);
        if (change is { Kind: NetworkChangeKind.Address } or { Kind: NetworkChangeKind.Link, Link.IsPort: false })
            changes.Remove(key);
        // A change after the last heartbeat does not explain the silence.
        else if (IsFault(change) && changes.Count < MaxChanges && FindSender() is not null) changes.TryAdd(key, now);
        any = changes.Count > 0;
    }

    public void Advance(MonotonicTime now)
    {
        if (!any || FindSender() is not { } peer) return;
        foreach (var (key, at) in changes)
            if (now - at > TimeSpan.FromMilliseconds(ProofDeadtimes * peer.DeadtimeMs)) changes.Remove(key);
        any = changes.Count > 0;
    }

    private bool IsFault(in NetworkChange change) => change switch
    {
        { Kind: NetworkChangeKind.Link, Link: { IsPort: true } port } => media.Contains(port.Name),
        { Kind: NetworkChangeKind.AddressGone, Address: { } gone } => addresses.IsHostAddress(gone)
            && routes.FindInterface(change.InterfaceIndex) is { } link && media.Contains(link.Name),
        _ => false,
    };

    private NodeSnapshot? FindSender() => peers.Cluster()?.Nodes.FirstOrDefault(static node =>
        node is { IsLocal: false, State: NodeState.Online, HostRespondedAt: null, SilentSince: null });
}
