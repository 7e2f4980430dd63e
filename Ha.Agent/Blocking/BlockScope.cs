using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.Node.Features;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Blocking;

/// <summary>Where blocks apply, and to whom they do not. Other ports, such as those of the management, stay open.
/// </summary>
/// <param name="NodeAddresses">The addresses of all nodes, and the virtual IPs.</param>
/// <param name="HasProxies">Whether a service takes the address of a client from a proxy.</param>
/// <param name="Servers">The servers of forwarded services, whose replies go to any port of the virtual IP.</param>
internal sealed record BlockScope(List<ServedPort> Ports, SparedNetworks Spared, HashSet<UInt128> NodeAddresses,
    bool Forwards, bool HasProxies, List<BlockNetwork> Servers);

/// <summary>Reads the scope from the configuration, the host and HAProxy's files.</summary>
internal sealed class BlockScopeReader(AgentContext agent, HaproxyInstances haproxies)
{
    private const int MaxRemembered = 1024;

    private readonly NodeAddresses addresses = new(agent.Settings.Media, agent.View.Cluster);

    // A peer's address leaves the table of neighbours while it is unused, and must be spared before its next use.
    private readonly HashSet<UInt128> nodes = [];
    private (List<SeenFile> Files, List<ServedPort> Ports) frontends = ([], []);

    public BlockScope Read()
    {
        var (active, document) = (agent.Configuration, agent.Store.Current.Current?.Document ?? new());
        if (nodes.Count > MaxRemembered) nodes.Clear();
        nodes.AddRange(addresses.FindAll().Select(static address => BlockNetwork.Of(address).Address));
        nodes.AddRange(Parse((agent.Cluster?.Nodes ?? []).SelectMany(static node => node.DefaultRouteSources ?? [])
            .Concat(new ServiceTopology(document).VirtualIps.Keys)).Select(static host => host.Address));
        List<ServedPort> ports =
        [
            .. ReadFrontends(),
            .. from service in active.Forwarded
               from protocol in ForwardedService.ProtocolsOf(service.Definition)
               from listener in service.Listeners
               from place in listener.Addresses
               select new ServedPort(IPAddress.Parse(place.Host), protocol, place.Port),
            .. from server in active.VirtualServers
               where server is { Address: not null, Port: > 0 }
               select new ServedPort(IPAddress.Parse(server.Address!),
                   ValueText.Of(server.Protocol ?? TransportProtocol.Tcp), server.Port!.Value),
        ];
        var servers = active.Forwarded.SelectMany(static service => service.Servers);
        return new(ports, new(FindSpared(document)), nodes, !active.Forwarded.IsEmpty,
            document.Services.Any(BlockLines.AreNeeded),
            [.. Parse(servers.Select(static server => server.Address.Host)).Distinct()]);
    }

    private static IEnumerable<BlockNetwork> Parse(params IEnumerable<string> texts) =>
        texts.Select(BlockNetwork.TryParse).OfType<BlockNetwork>();

    private IEnumerable<(BlockNetwork, string)> FindSpared(ConfigurationDocument document) =>
    [
        .. Parse("127.0.0.0/8", "::1", WorkerBlocks.Marker).Select(static own => (own, "a local address")),
        .. nodes.Select(static node => (new BlockNetwork(node, BlockNetwork.HostLength), "an address of the cluster")),
        .. Parse(TestRequestLines.UnknownIPv4, TestRequestLines.UnknownIPv6)
            .Select(static test => (test, "the client of rehearsals")),
        .. from service in document.Services
           from proxy in Parse(service.TrustedProxies?.Networks ?? [])
           select (proxy, $"a trusted proxy of service {service.Id}"),
    ];

    // The generated frontends and the user's own.
    private List<ServedPort> ReadFrontends()
    {
        List<HaproxySettings> all = [.. haproxies.All.Select(static haproxy => haproxy.Settings)];
        List<SeenFile> files = [.. all.SelectMany(static settings => HaproxyFiles.Parsed(settings.Config))
            .Select(static path => new SeenFile(path, FileStatus.Of(path)))];
        if (files.SequenceEqual(frontends.Files)) return frontends.Ports;
        var ports = from settings in all
            from bind in BindProbe.Binds(HaproxyFiles.Lines(HaproxyFiles.Parsed(settings.Config)),
                settings.EnvironmentWith(agent.Environment.Variables))
            select new ServedPort(bind.Place.Address, "tcp", bind.Place.Port);
        return (frontends = (files, [.. ports])).Ports;
    }
}
