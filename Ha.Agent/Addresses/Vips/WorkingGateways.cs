using Ha.Agent.Linux.Netlink;
using Ha.Core.Primitives;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Counts a default route only if its gateway has answered. The failure of a gateway that has been in use is left out,
/// because the peers share it and a move would not help.
/// </summary>
/// <param name="grace">The first gateway of a family counts for this long, so that a start moves nothing.</param>
internal sealed class WorkingGateways(RouteSocket routes, TimeSpan grace)
{
    private readonly Dictionary<AddressFamily, IPAddress> inUse = [];
    private readonly Dictionary<AddressFamily, MonotonicTime> firstAskedAt = [];

    /// <summary>Whether the last search has left a gateway to ask again.</summary>
    public bool IsWaiting { get; private set; }

    /// <summary>The default routes that count. It asks the gateways that have not answered.</summary>
    public List<DefaultRoute> Find(HostState host, MonotonicTime now)
    {
        IsWaiting = false;
        return [.. host.Routes.Where(route => Counts(route, host, now))];
    }

    private bool Counts(DefaultRoute route, HostState host, MonotonicTime now)
    {
        if (route.Gateway is not { } next || next.Equals(inUse.GetValueOrDefault(next.AddressFamily))) return true;
        var (link, family) = (route.InterfaceIndex, next.AddressFamily);
        firstAskedAt.TryAdd(family, now);
        if (host.Links.GetValueOrDefault(link) is { IsShared: true }
            && !routes.ListResolvedNeighbours(link).Select(static found => found.Address)
                .Concat(host.Addresses.Select(static own => own.Address))
                .Any(address => address.GetAddressBytes().AsSpan().SequenceEqual(next.GetAddressBytes())))
        {
            routes.ResolveNeighbour(next, link, retriesFailed: true);
            IsWaiting = true;
            return now < firstAskedAt[family] + grace;
        }

        inUse[family] = next;
        return true;
    }
}
