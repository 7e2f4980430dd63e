using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Counts a default route with a new gateway only once that gateway has answered. The failure of a gateway that has
/// been in use is left out, because the peers share it and a move would not help.
/// </summary>
internal sealed class ReplacedGateways(RouteSocket routes)
{
    private readonly Dictionary<AddressFamily, IPAddress> inUse = [];

    /// <summary>The default routes that count. It asks the gateways of the others again.</summary>
    public List<DefaultRoute> FindWorking(HostState host) => [.. host.Routes.Where(route => Works(route, host))];

    private bool Works(DefaultRoute route, HostState host)
    {
        if (route.Gateway is not { } next || inUse.TryAdd(next.AddressFamily, next)
            || inUse[next.AddressFamily].Equals(next)) return true;
        var (link, bytes) = (route.InterfaceIndex, next.GetAddressBytes());
        if (host.Links.GetValueOrDefault(link) is { IsShared: true } && !routes.ListResolvedNeighbours(link)
            .Exists(found => found.Address.GetAddressBytes().AsSpan().SequenceEqual(bytes)))
        {
            routes.ResolveNeighbour(next, link);
            return false;
        }

        inUse[next.AddressFamily] = next;
        return true;
    }
}
