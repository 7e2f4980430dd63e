using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Sockets;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.Administration.Settings;

/// <summary>Measures this node's limits, and tries the TCP ports that it needs on its peers.</summary>
internal static class NodeInspector
{
    private const int ApiPort = 8443;

    // Includes one retransmission of the SYN.
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(1.5);

    public static async Task<NodeInspection> RunAsync(
        ClusterSnapshot cluster, ConfigurationDocument document, HaproxyInstances haproxies)
    {
        var topology = new ServiceTopology(document);
        int[] ports = [ApiPort, .. topology.Haproxies.Select(topology.PeerPortOf)];
        var attempts = Task.WhenAll(
            from peer in cluster.Nodes
            where peer is { IsLocal: false, State: NodeState.Online }
            from port in ports
            select FindUnreachedAsync(peer, port));
        using var listeners = new ListenerTable();
        var listening = listeners.Read().Select(static listener => listener.EndPoint)
            .Where(static local => !IPAddress.IsLoopback(local.Address)).Select(static local => local.Port);
        ImmutableArray<ConnectionLimit> limits =
        [
            .. from status in haproxies.Status()
            where status.Process is { MaxConnections: > 0 }
            select new ConnectionLimit(haproxies.ConfigOf(status.Resource) ?? "", status.Process!.MaxConnections),
        ];
        return new(FileErrors.OrDefault(FindFirewall), [.. ports.Intersect(listening)],
            [.. (await attempts).OfType<UnreachedPort>()], limits,
            ConntrackUsage.Read() is { Count: > 0 } table ? table.Limit : 0);
    }

    // One open link suffices. Broadcast and multicast links name no address.
    private static async Task<UnreachedPort?> FindUnreachedAsync(NodeSnapshot peer, int port)
    {
        var sources = await Task.WhenAll(
            from link in peer.Links
            where link is { State: LinkState.Up, Destination: { } address } && IPAddress.IsValid(address)
            select FindRejectedSourceAsync(new(IPAddress.Parse(link.Destination!), port)));
        return sources is [{ } first, ..] && !sources.Contains(null) ? new(peer.Name, port, first) : null;
    }

    private static async Task<string?> FindRejectedSourceAsync(IPEndPoint to)
    {
        string? source = null;
        try
        {
            // Connecting a UDP socket sends nothing, and selects the source address.
            using var route = new Socket(to.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
            await route.ConnectAsync(to);
            source = $"{((IPEndPoint)route.LocalEndPoint!).Address}";
            using var probe = ProbeSocket.Tcp(to, ConnectTimeout);
            probe.HideFromService();
            await probe.ConnectAsync(to, CancellationToken.None);
            return null;
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            return source;
        }
    }

    private static FirewallKind FindFirewall() =>
        File.Exists("/etc/ufw/ufw.conf") && File.ReadLines("/etc/ufw/ufw.conf").Contains("ENABLED=yes")
            ? FirewallKind.Ufw : Directory.Exists("/run/firewalld") ? FirewallKind.Firewalld : FirewallKind.Nftables;
}
