using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>What a forwarded service needs of the network, which its health checks cannot show.</summary>
internal static class ForwardingRisks
{
    private const int DnsPort = 53;

    /// <param name="before">The service before the change; null if it is new.</param>
    public static IEnumerable<string> Of(ServiceDefinition service, ServiceDefinition? before)
    {
        var isForwarded = service.Mode == ServiceMode.Forward;
        if (before is not null && isForwarded != (before.Mode == ServiceMode.Forward))
            yield return "The change of the mode can reset open connections, and refuse new ones during its rollout.";
        if (!isForwarded) yield break;
        if (before is { Mode: ServiceMode.Forward } && (before.Mirror ?? true) != (service.Mirror ?? true))
            yield return "The change of mirroring applies to new connections. A switchover can reset the open ones.";
        if (before?.Mode != ServiceMode.Forward && service.Allow.IsEmpty && HasInputFirewall())
        {
            yield return "Forwarded clients bypass the input chain of this node's firewall. If that restricts the "
                + "port's clients, give the service an allow list.";
        }

        if (SharesDnsLimit(service) && (before is null || !SharesDnsLimit(before)))
        {
            yield return "DNS servers see all clients under one address, and Pi-hole and AdGuard Home limit the "
                + "queries of each. Turn that limit off, or preserve the clients' addresses.";
        }

        foreach (var vip in ServiceListener.Of(service).Select(static port => port.Address).DistinctBy(vip => vip.Host))
        {
            if (IsOnFilteringBridge(vip))
            {
                yield return $"{vip.Host} is on a bridge, which drops a client if its server is behind the same port. "
                    + $"To prevent that, {ForwardingMessages.ForwardingBridgeRemedy().Text}.";
            }

            if (service.PreserveClientAddress == true)
            {
                yield return $"Servers that reply must do so through {vip.Host}: run "
                    + $"`ip route add CLIENT-NETWORK via {vip.Host}` on each. The nodes forward nothing else, and "
                    + "clients in a server's own subnet get no reply.";
            }
            else if (service.Mirror != false && FindServerOnOtherLink(service, vip) is { } server)
            {
                yield return $"Server {server} is behind another interface than {vip.Host}, and must reply to that "
                    + "address. Give it such a route, or turn off mirroring, which uses the node's own address.";
            }
        }
    }

    /// <summary>Whether br_netfilter translates the packets for a virtual IP before they are routed.</summary>
    public static bool IsOnFilteringBridge(HostPort vip)
    {
        var setting = $"/proc/sys/net/bridge/bridge-nf-call-{(vip.IsIPv6 ? "ip6" : "ip")}tables";
        if (FileErrors.OrDefault(() => File.ReadAllText(setting).Trim()) != "1") return false;
        using var routes = new RouteSocket();
        return FindLink(routes, vip) is { } link && routes.FindInterface(link)?.Kind == "bridge";
    }

    private static bool SharesDnsLimit(ServiceDefinition service) => service.PreserveClientAddress != true
        && ServiceListener.Of(service).Any(static listener => listener is { UsesUdp: true, Address.Port: DnsPort });

    private static int? FindLink(RouteSocket routes, HostPort vip)
    {
        var address = IPAddress.Parse(vip.Host);
        return routes.ListAddresses().Find(own => own.Address.Equals(address))?.InterfaceIndex
            ?? routes.FindRoute(address)?.InterfaceIndex;
    }

    private static bool HasInputFirewall()
    {
        using var rules = new RuleListing();
        try
        {
            return rules.ReadInputFilter() != InputFilter.None;
        }
        catch (NetlinkException)
        {
            // Health reports a node whose rules cannot be read.
            return false;
        }
    }

    private static HostPort? FindServerOnOtherLink(ServiceDefinition service, HostPort vip)
    {
        using var routes = new RouteSocket();
        var link = FindLink(routes, vip);
        return service.Servers.Select(static server => HostPort.Parse(server.Address)).FirstOrDefault(server =>
            server.IsIPv6 == vip.IsIPv6 && routes.FindRoute(IPAddress.Parse(server.Host))?.InterfaceIndex != link);
    }
}
