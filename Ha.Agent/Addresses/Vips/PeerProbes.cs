using Ha.Agent.Linux.Netlink;
using Ha.Core.Driver;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Carries out <see cref="ProbeHost"/> with ARP or neighbour discovery, which an IP firewall does not filter. Belongs
/// to the keeper's thread, except for <see cref="Request"/>.
/// </summary>
internal sealed class PeerProbes(ManagedAddresses addresses, KeeperCallbacks callbacks, RouteSocket routes,
    FrameSocket frames, VirtualIpResource resource)
{
    private const int MaxNeighbours = 3;

    private ProbeHost? requested;
    private ManagedAddress? awaited;
    private int link;
    private List<IPAddress> neighbours = [];
    private IPAddress? responder;
    private int searches;

    /// <summary>Any thread. A request that has not been sent yet is replaced.</summary>
    public void Request(ProbeHost probe) => Volatile.Write(ref requested, probe);

    public void Send()
    {
        if (Interlocked.Exchange(ref requested, null) is not { } probe
            || Array.Find(addresses.All, vip => vip.Resource == probe.Resource)
                is not { Phase: AddressPhase.Absent or AddressPhase.Draining } vip
            || resource.FindPlacement(vip) is not { Link: { IsShared: true } shared }) return;
        (awaited, link) = (vip, shared.Index);
        Ask(vip.Settings.Address, shared);
        if (!probe.AsksNeighbour) return;
        (neighbours, responder) = (responder is null ? FindNeighbours(shared) : [responder], null);
        foreach (var neighbour in neighbours) Ask(neighbour, shared);
    }

    /// <summary>Whether the response of the host with this address is awaited.</summary>
    public bool AwaitsNeighbour(ReadOnlyMemory<byte> address) =>
        responder is null && neighbours.Count > 0 && neighbours.Contains(new IPAddress(address.Span));

    public void Note(NeighbourClaim claim)
    {
        if (claim.InterfaceIndex != link) return;
        var isPeer = callbacks.Peers.NodeOf(claim.HardwareText) is not null;
        if (responder is null && !isPeer && neighbours.Contains(claim.Address))
        {
            responder = claim.Address;
            callbacks.Post(NeighbourResponded.Instance);
        }

        // A router with proxy ARP answers for a failed node too.
        if (awaited is not { Settings: var vip } || !vip.Address.Equals(claim.Address)
            || (!isPeer && vip.Mac?.Bytes.SequenceEqual(claim.HardwareAddress) != true)) return;
        awaited = null;
        callbacks.Post(new HostResponded(callbacks.Peers.HasFailedService()));
    }

    private void Ask(IPAddress address, NetworkInterface on) =>
        _ = frames.Send(on.Index, routes.BuildNeighbourRequest(address, on));

    // The default gateways, and each time other hosts that the kernel knows.
    private List<IPAddress> FindNeighbours(NetworkInterface on)
    {
        var known = routes.ListNeighbours(on.Index, hardware => callbacks.Peers.NodeOf(hardware) is null);
        var first = known.Count == 0 ? 0 : searches = (searches + 1) % known.Count;
        return
        [
            .. new[] { AddressFamily.InterNetwork, AddressFamily.InterNetworkV6 }
                .Select(family => routes.FindDefaultGateway(family, on.Index)).OfType<IPAddress>()
                .Concat(known[first..]).Concat(known[..first]).Where(addresses.IsHostAddress)
                .Distinct().Take(MaxNeighbours),
        ];
    }
}
