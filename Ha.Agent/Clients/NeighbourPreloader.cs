using System.Net;
using Ha.Agent.Netlink;

namespace Ha.Agent.Clients;

/// <summary>
/// Before an address comes to this node, its kernel learns the hardware addresses of those who use it, or of their
/// routers: no first answer waits for ARP or neighbour discovery.
/// </summary>
internal static class NeighbourPreloader
{
    private const int MaxClients = 256;

    /// <summary>Has the kernel ask for them, on the calling thread's network.</summary>
    /// <param name="clients">Who is connected to the address where it is.</param>
    /// <param name="interfaceIndex">The interface that it comes to.</param>
    public static void Prepare(IEnumerable<IPAddress> clients, int interfaceIndex)
    {
        try
        {
            using var routes = new RouteSocket();
            var hops = clients.Distinct().Take(MaxClients)
                .Select(client => routes.FindNextHop(client, interfaceIndex)?.Neighbour).OfType<IPAddress>();
            foreach (var hop in hops.Distinct()) routes.LookFor(hop, interfaceIndex);
        }
        catch (NetlinkException)
        {
            // The kernel asks by itself then, when it has the first answer to send.
        }
    }
}
