using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>This node's connection to the network of a virtual IP.</summary>
/// <param name="IsLocal">Whether the virtual IP is on this node, so that a connection to it stays here.</param>
/// <param name="Own">An address of the interface that leads to it; null if that is down or has no address.</param>
internal sealed record LocalPath(bool IsLocal, IPAddress? Own);

/// <summary>Reads the kernel's network tables, at most once for each round of attempts. Belongs to one thread.
/// </summary>
internal sealed class LocalNetwork : IDisposable
{
    private readonly Dictionary<IPAddress, LocalPath> paths = [];
    private RouteSocket? routes;
    private List<InterfaceAddress>? addresses;

    public void Invalidate()
    {
        paths.Clear();
        addresses = null;
    }

    public LocalPath To(IPAddress address)
    {
        if (!paths.TryGetValue(address, out var path)) paths[address] = path = Read(address);
        return path;
    }

    public void Dispose() => routes?.Dispose();

    private LocalPath Read(IPAddress address)
    {
        try
        {
            routes ??= new RouteSocket();
            addresses ??= routes.ListAddresses();
            var local = addresses.Find(own => own.Address.Equals(address));
            var index = local?.InterfaceIndex ?? routes.FindRoute(address)?.InterfaceIndex;
            if (index is null || routes.FindInterface(index.Value) is not { IsUp: true, HasCarrier: true })
                return new LocalPath(local is not null, Own: null);
            var candidates = addresses.Where(own => own.InterfaceIndex == index
                && own.Address.AddressFamily == address.AddressFamily && !own.Address.IsIPv6LinkLocal);
            return new LocalPath(local is not null, candidates.MinBy(own => own.Address.Equals(address))?.Address);
        }
        catch (NetlinkException)
        {
            return new LocalPath(IsLocal: false, Own: null);
        }
    }
}
