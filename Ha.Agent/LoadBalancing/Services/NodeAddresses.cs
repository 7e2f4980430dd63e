using Ha.Agent.Linux.Netlink;
using Ha.Core.Compatibility.HeartbeatFiles;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Queries the kernel about this node's addresses and subnets.</summary>
/// <param name="media">The heartbeat links of ha.cf.</param>
internal sealed class NodeAddresses(ImmutableArray<MediumDefinition> media)
{
    /// <summary>Why an address cannot become a virtual IP, with the remedy; null if it can.</summary>
    public string? CheckNew(IPAddress address)
    {
        using var routes = new RouteSocket();
        if (routes.ListAddresses().Exists(own => own.Address.Equals(address))
            || media.Any(medium => address.Equals(PeerOf(medium))))
            return $"{address} belongs to a node; use a virtual IP or a free address";
        return !address.IsIPv6LinkLocal && routes.FindRoute(address) is { IsConnected: true } ? null
            : $"{address} is not a host address in a subnet of this node; correct it, or add the virtual IP with its "
                + "prefix and interface by `ha-agent config edit`";
    }

    /// <summary>This node's addresses, its heartbeat peers, and the neighbours with a node's MAC address.</summary>
    public List<IPAddress> FindAll(IReadOnlyCollection<string> nodeHardware)
    {
        using var routes = new RouteSocket();
        var own = routes.ListAddresses();
        return
        [
            .. own.Select(static entry => entry.Address), .. media.Select(PeerOf).OfType<IPAddress>(),
            .. own.Select(static entry => entry.InterfaceIndex).Distinct()
                .SelectMany(link => routes.ListNeighbours(link, nodeHardware.Contains)),
        ];
    }

    /// <summary>This node's address on the first heartbeat link, or else on any interface.</summary>
    public IPAddress? FindOwn(Func<IPAddress, bool> isVirtual)
    {
        using var routes = new RouteSocket();
        var usable = routes.ListAddresses().FindAll(own =>
            !IPAddress.IsLoopback(own.Address) && !own.Address.IsIPv6LinkLocal && !isVirtual(own.Address));
        foreach (var medium in media.Where(static medium => medium is not SerialMedium))
        {
            if (routes.FindInterface(medium.Interface) is not { Index: var index }) continue;
            var source = PeerOf(medium) is { } peer ? routes.FindNextHop(peer, index)?.Source : null;
            var found = usable.Where(own => own.InterfaceIndex == index).MaxBy(own => own.Address.Equals(source));
            if (found is not null) return found.Address;
        }

        return usable.FirstOrDefault()?.Address;
    }

    private static IPAddress? PeerOf(MediumDefinition medium) =>
        medium is UnicastMedium unicast && IPAddress.TryParse(unicast.Peer, out var peer) ? peer : null;
}
