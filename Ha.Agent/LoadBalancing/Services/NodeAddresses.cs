using System.Net.NetworkInformation;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Queries the kernel about this node's addresses and subnets.</summary>
/// <param name="media">The heartbeat links of ha.cf.</param>
/// <param name="cluster">The latest snapshot.</param>
internal sealed class NodeAddresses(ImmutableArray<MediumDefinition> media, Func<ClusterSnapshot?> cluster)
{
    private const int MaxChecked = 8, PingTimeoutMs = 200;

    /// <summary>Why an address cannot become a virtual IP, with the remedy; null if it can.</summary>
    public string? CheckNew(IPAddress address)
    {
        using var routes = new RouteSocket();
        if (routes.ListAddresses().Exists(own => own.Address.Equals(address))
            || media.Any(medium => address.Equals(PeerOf(medium))))
            return $"{address} belongs to a node; use a virtual IP or a free address";
        if (IsOfAnotherHost(address, routes)) return $"another host uses {address}; choose a free address";
        return !address.IsIPv6LinkLocal && routes.FindRoute(address) is { IsConnected: true } ? null
            : $"{address} is not a host address in a subnet of this node; correct it, or add the virtual IP with its "
                + "prefix and interface by `ha-agent config edit`";
    }

    /// <summary>Finds the changed virtual IPs, and the new ones of services, that would not work.</summary>
    public ImmutableArray<DocumentFinding> CheckChanged(
        ConfigurationDocument document, ActiveConfiguration next, ActiveConfiguration present, string node)
    {
        using var routes = new RouteSocket();
        var known = present.Groups.SelectMany(static group => group.Resources)
            .Select(static resource => resource.Vip?.Address).ToHashSet();
        var served = next.Services.SelectMany(static service => service.Listen)
            .Select(static port => port.Resource).ToHashSet();
        var changed = from entry in document.Resources.Index()
            let resource = next.Find(entry.Item.Id)?.On(node)
            let before = present.Find(entry.Item.Id)?.On(node).Vip
            where resource is { IsVip: true, AddressKind: AddressKind.Link } && resource.Vip != before
                && (before is not null || served.Contains(resource.Id))
            select (entry.Index, Before: before, After: resource.Vip!);
        return
        [
            .. from change in changed.Take(MaxChecked)
               let problem = FindProblem(change.Before, change.After)
               where problem is not null
               select new DocumentFinding(
                   FindingSeverity.Error, $"/resources/{change.Index}", problem, "correct it, or force the change"),
        ];

        // A node that could not run the earlier address either is no judge of the new one.
        string? FindProblem(VirtualIp? before, VirtualIp after) =>
            before is not null && FindObstacle(before) is null && FindObstacle(after) is { } obstacle ? obstacle
            : !known.Contains(after.Address) && IsOfAnotherHost(IPAddress.Parse(after.Address), routes)
                ? $"another host uses {after.Address}" : null;

        string? FindObstacle(VirtualIp vip) => vip.Interface is { } name
            ? routes.FindInterface(name) is null ? $"{node} has no interface {name}" : null
            : IPAddress.Parse(vip.Address) is var address && routes.FindRoute(address) is not { IsConnected: true }
                && !routes.ListAddresses().Exists(own => own.Address.Equals(address))
                ? $"{address} is in no subnet of {node}" : null;
    }

    /// <summary>This node's addresses, its heartbeat peers, and the neighbours with a node's MAC address.</summary>
    public List<IPAddress> FindAll()
    {
        var nodeHardware = (cluster()?.Nodes ?? []).SelectMany(static node => node.Hardware).ToList();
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

    // A node may still hold a virtual IP that has just been removed.
    private bool IsOfAnotherHost(IPAddress address, RouteSocket routes)
    {
        if (routes.FindRoute(address) is not { IsConnected: true }) return false;
        try
        {
            using var ping = new Ping();
            return ping.Send(address, PingTimeoutMs).Status == IPStatus.Success && !FindAll().Contains(address);
        }
        catch (PingException)
        {
            return false;
        }
    }

    private static IPAddress? PeerOf(MediumDefinition medium) =>
        medium is UnicastMedium unicast && IPAddress.TryParse(unicast.Peer, out var peer) ? peer : null;
}
