using System.Net.NetworkInformation;
using Ha.Agent.Linux.Netlink;
using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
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
        if (routes.ListAddresses().Exists(own => IsReserved(address, (own.Address, own.PrefixLength))))
            return $"{address} is the network or broadcast address of its subnet; choose a free address";
        if (IsOfAnotherHost(address, routes)) return $"another host uses {address}; choose a free address";
        if ((cluster()?.Nodes ?? []).Any(node => node.DefaultRouteSources?.Contains($"{address}") == true))
            return $"{address} belongs to a node; use a virtual IP or a free address";
        return !address.IsIPv6LinkLocal && routes.FindRoute(address) is { IsConnected: true } ? null
            : $"{address} is not a host address in a subnet of this node; correct it, or add the virtual IP with its "
                + "prefix and interface by `ha-agent config edit`";
    }

    /// <summary>Finds the new and changed virtual IPs that would not work, or would take a host's address.</summary>
    /// <param name="history">The retained configurations, oldest first.</param>
    public ImmutableArray<DocumentFinding> CheckChanged(ConfigurationDocument document, ActiveConfiguration next,
        ActiveConfiguration present, IReadOnlyList<ConfigurationDocument> history, string node)
    {
        using var routes = new RouteSocket();
        var known = present.Groups.SelectMany(static group => group.Resources)
            .Select(static resource => resource.Vip?.Address).Concat(VirtualIpsOf(history.TakeLast(1))).ToHashSet();
        var changed = from entry in document.Resources.Index()
            let resource = next.Find(entry.Item.Id)?.On(node)
            let before = present.Find(entry.Item.Id)?.On(node).Vip
            where resource is { IsVip: true, AddressKind: AddressKind.Link } && resource.Vip != before
            select (entry.Index, Before: before, After: resource.Vip!);
        // keepalived or Heartbeat may hold the address, also under a virtual MAC address.
        var isShared = document.Vrrp is not null || (cluster()?.Nodes ?? [])
            .Any(static one => one.Product is NodeProduct.Keepalived or NodeProduct.Heartbeat);
        var pings = 0;
        return
        [
            .. from change in changed
               let problem = FindProblem(change.Before, change.After)
               where problem is not null
               select new DocumentFinding(FindingSeverity.Error, $"/resources/{change.Index}", problem,
                   "choose a free address in a subnet of the nodes"),
        ];

        // A node that could not run the earlier address either is no judge of the new one.
        string? FindProblem(VirtualIp? before, VirtualIp after) =>
            before is not null && FindObstacle(before) is null && FindObstacle(after) is { } obstacle ? obstacle
            : known.Contains(after.Address) ? null : FindOwner(IPAddress.Parse(after.Address), after);

        string? FindOwner(IPAddress address, VirtualIp vip)
        {
            var subnets = routes.ListAddresses().Select(static own => (own.Address, own.PrefixLength));
            if (subnets.Append((address, vip.PrefixLength ?? 32)).Any(subnet => IsReserved(address, subnet)))
                return $"{address} is the network or broadcast address of its subnet";
            if (history.TakeLast(1).SelectMany(static active => active.Services).SelectMany(ServiceBackend.ServersIn)
                .Any(entry => HostPort.Parse(entry.Server.Address).Host == vip.Address))
                return $"{address} belongs to a backend server";
            if (media.Any(medium => address.Equals(PeerOf(medium)))) return $"{address} belongs to a node";
            if (isShared) return null;
            if (pings++ < MaxChecked && IsOfAnotherHost(address, routes)) return $"another host uses {address}";
            // The ping has resolved the neighbour. A node may still hold a virtual IP that has just been removed.
            return (cluster()?.Nodes ?? []).Any(one => one.DefaultRouteSources?.Contains(vip.Address) == true)
                || address.Equals(FindOwn(own => known.Contains($"{own}")))
                || (FindAll().Contains(address) && !VirtualIpsOf(history).Contains(vip.Address))
                ? $"{address} belongs to a node" : null;
        }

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

    /// <summary>Whether an address is the first or last of an IPv4 subnet that reserves them.</summary>
    public static bool IsReserved(IPAddress address, (IPAddress Member, int PrefixLength) subnet)
    {
        if (subnet.PrefixLength > 30 || address.AddressFamily != AddressFamily.InterNetwork
            || subnet.Member.AddressFamily != AddressFamily.InterNetwork) return false;
        var value = BinaryPrimitives.ReadUInt32BigEndian(address.GetAddressBytes());
        var member = BinaryPrimitives.ReadUInt32BigEndian(subnet.Member.GetAddressBytes());
        var hosts = uint.MaxValue >> subnet.PrefixLength;
        return value == (member & ~hosts) || value == (member | hosts);
    }

    private static IEnumerable<string> VirtualIpsOf(IEnumerable<ConfigurationDocument> documents) =>
        documents.SelectMany(static document => new ServiceTopology(document).VirtualIps.Keys);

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
