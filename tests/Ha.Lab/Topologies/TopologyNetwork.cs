using Ha.Lab.Hosts;

namespace Ha.Lab.Topologies;

/// <summary>Sets up the routes, namespaces and packet filters of a lab's topology.</summary>
internal static class TopologyNetwork
{
    /// <summary>Address of a client that is behind the router.</summary>
    internal const string RemoteClient = "10.0.1.10";

    private const string RouterInside = "10.0.1.1";
    private const string ContainerGateway = "172.17.0.1";

    /// <summary>Connects the client to the switch, or to the router if the topology has one.</summary>
    internal static void ConnectClient(Laboratory lab)
    {
        var (client, topology) = (lab.Client, lab.Topology);
        if (lab.Router is { } router)
        {
            router.PlugIn();
            client.PlugInto(router.Namespace);
            router.Run("ip", "addr", "add", RouterInside + "/24", "dev", client.Port);
            router.Run("ip", "link", "set", client.Port, "up");
            router.Run("sysctl", "-q", "net.ipv4.ip_forward=1");
            client.Run("ip", "route", "add", "default", "via", RouterInside);
            if (topology.RouterRules.Length > 0) router.LoadFirewall(topology.RouterRules);
        }
        else
        {
            client.PlugIn();
        }
        if (topology.ClientRules.Length > 0) client.LoadFirewall(topology.ClientRules);
    }

    /// <summary>Configures a node that has just booted.</summary>
    internal static void Configure(LabNode node)
    {
        var topology = node.Lab.Topology;
        AddDefaultRoute(node);
        if (topology.BindsVirtualIp) node.Run("sysctl", "-q", "net.ipv4.ip_nonlocal_bind=1");
        if (topology.ConnectsFromVirtualIp) SeparateSourcePorts(node);
        if (topology.HasContainer) AddContainer(node);
        if (topology.NodeRules.Length > 0) node.LoadFirewall(topology.NodeRules);
    }

    // As docs/concepts/virtual-ips.md requires of nodes that share a source address.
    private static void SeparateSourcePorts(LabNode node)
    {
        const int Ports = 18_000;
        var first = 10_000 + (Ports * (node.Name[^1] - '1'));
        node.Run("sysctl", "-q", $"net.ipv4.ip_local_port_range={first} {first + Ports - 1}");
    }

    /// <summary>Adds the node's default route. The kernel drops it with the last address.</summary>
    internal static void AddDefaultRoute(LabNode node)
    {
        var gateway = node.Lab is { Topology.NodesUseRouter: true, Router: { } router } ? router : node.Lab.Gateway;
        node.Run("ip", "route", "replace", "default", "via", gateway.Address, "dev", "eth0", "onlink");
    }

    /// <summary>Addresses, packet filters and tracked connections of all hosts, for the report of a failure.</summary>
    internal static string Describe(Laboratory lab)
    {
        const string Script = "ip -br addr; nft -t list ruleset; "
            + "grep -v 'TIME_WAIT\\|CLOSE ' /proc/net/nf_conntrack | head -n 40";
        LabHost?[] hosts = [.. lab.Nodes.Where(node => node.IsRunning), lab.Router, lab.Client];
        return string.Join('\n', hosts.OfType<LabHost>()
            .Select(host => $"network of {host.Name}:\n{host.Try("sh", "-c", Script).Output}"));
    }

    // The namespace is mounted in the node's own /run, so it ends with the node.
    private static void AddContainer(LabNode node) => node.Run("sh", "-ec", $"""
        ip netns add {Topology.Container}
        ip link add veth0 type veth peer name eth0 netns {Topology.Container}
        ip addr add {ContainerGateway}/16 dev veth0
        ip link set veth0 up
        ip -n {Topology.Container} addr add {Topology.ContainerAddress}/16 dev eth0
        ip -n {Topology.Container} link set eth0 up
        ip -n {Topology.Container} route add default via {ContainerGateway}
        sysctl -q net.ipv4.ip_forward=1
        """);
}
