using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Primitives;

namespace Ha.Agent.Linux.Netlink;

/// <summary>
/// Sends ARP requests and neighbour solicitations for silent peers. The kernel retries a failed neighbour only once a
/// second, so after a partition heals, a node could receive heartbeats while its own still await address resolution,
/// which looks like a one-way link. One request updates both kernels.
/// </summary>
/// <remarks>
/// Heartbeat thread only. Allocates only to look up the route, when a peer falls silent and then once per <see
/// cref="RefreshInterval"/>.
/// </remarks>
internal sealed class PeerSolicitor : IDisposable
{
    public static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(1);

    /// <summary>For this long into a silence, requests go out as often as switches tolerate.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan MaxInterval = TimeSpan.FromSeconds(1);

    private readonly RouteSocket routes;
    private readonly FrameSocket socket;
    private readonly ImmutableArray<PeerOnMedium?> peers;
    private readonly TimeSpan timeout;

    /// <param name="media">In the order of ha.cf. Only unicast media have a peer to solicit.</param>
    public PeerSolicitor(
        ImmutableArray<MediumDefinition> media, TimeSpan keepalive, RouteSocket routes, ArpBudget? budget = null)
    {
        socket = new("ARP requests", budget);
        this.routes = routes;
        timeout = keepalive * 2;
        peers =
        [
            .. media.Select(medium => medium is UnicastMedium unicast && IPAddress.TryParse(unicast.Peer, out var peer)
                ? new PeerOnMedium(unicast.Interface, peer)
                : null),
        ];
    }

    /// <summary>
    /// Whether the peer may run keepalived, which sends no heartbeats. Its IPv6 macvlan would answer each request from
    /// the virtual MAC address, and so draw the clients' packets to its port.
    /// </summary>
    public required Func<bool> IsSilenceExpected { get; init; }

    public void OnReceived(int medium, MonotonicTime now)
    {
        if (peers[medium] is not { } peer) return;
        // The peer is back and has resolved this node. Resolve the peer before the next heartbeat.
        if (peer.Silent && peer.Frame is not null) _ = socket.Send(peer.InterfaceIndex, peer.Frame);
        peer.Silent = false;
        peer.LastReceived = now;
    }

    /// <summary>Call on each wake-up of the loop.</summary>
    public void SolicitSilentPeers(MonotonicTime now)
    {
        foreach (var peer in peers)
        {
            if (peer is null || now - peer.LastReceived < timeout || IsSilenceExpected()) continue;
            if (!peer.Silent)
            {
                peer.Silent = true;
                peer.SilentSince = peer.NextRefresh = peer.NextRequest = now;
            }

            if (now < peer.NextRequest) continue;
            peer.NextRequest = now + (now - peer.SilentSince < Fresh ? MinInterval : MaxInterval);
            if (now >= peer.NextRefresh)
            {
                peer.NextRefresh = now + RefreshInterval;
                LookUp(peer);
            }

            // A failed send is retried soon; the medium reports its own outage.
            if (peer.Frame is not null) _ = socket.Send(peer.InterfaceIndex, peer.Frame, ArpPriority.Background);
        }
    }

    public void Dispose() => socket.Dispose();

    private void LookUp(PeerOnMedium peer)
    {
        peer.Frame = null;
        try
        {
            if (routes.FindInterface(peer.Interface) is not { IsUp: true, IsLoopback: false } link
                || link.HardwareAddress.IsEmpty
                || routes.FindNextHop(peer.Address, link.Index) is not { } hop) return;
            peer.InterfaceIndex = link.Index;
            peer.Frame = NeighbourFrames.AddressQuery(link.HardwareAddress.Span, hop.Source, hop.Neighbour);
        }
        catch (NetlinkException)
        {
            // Heartbeats do not depend on the lookup, and it is retried.
        }
    }

    private sealed class PeerOnMedium(string interfaceName, IPAddress address)
    {
        public string Interface { get; } = interfaceName;

        public IPAddress Address { get; } = address;

        public MonotonicTime LastReceived { get; set; }

        public bool Silent { get; set; }

        public MonotonicTime SilentSince { get; set; }

        public MonotonicTime NextRequest { get; set; }

        public MonotonicTime NextRefresh { get; set; }

        public int InterfaceIndex { get; set; }

        public byte[]? Frame { get; set; }
    }
}
