using Ha.Agent.Linux.Netlink;

namespace Ha.Agent.Addresses.Clients;

/// <summary>
/// Resolves the MAC addresses of clients or their routers before a virtual IP arrives, so that the first response does
/// not wait for ARP or neighbour discovery.
/// </summary>
internal static class NeighbourPreloader
{
    private const int MaxClients = 256;

    /// <summary>Each may cost an ARP request, whose rate switches limit.</summary>
    private const int MaxHops = 2;

    /// <summary>Triggers the resolution in the calling thread's network namespace.</summary>
    public static void Prepare(IEnumerable<IPAddress> clients, int interfaceIndex)
    {
        try
        {
            using var routes = new RouteSocket();
            var hops = clients.Distinct().Take(MaxClients)
                .Select(client => routes.FindNextHop(client, interfaceIndex)?.Neighbour).OfType<IPAddress>();
            foreach (var hop in hops.Distinct().Take(MaxHops)) routes.ResolveNeighbour(hop, interfaceIndex);
        }
        catch (NetlinkException)
        {
            // The kernel then resolves the neighbour when it sends the first response.
        }
    }
}
