using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Addresses.Clients;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Node.Loop;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Scheduling;

namespace Ha.Agent.Tests.Resources;

/// <summary>A node without an engine: the test gives the orders. It has a service that accepts connections.</summary>
internal sealed class KeeperNode : IDisposable
{
    public const int Port = 5432;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(30);

    private readonly string name;
    private readonly TemporaryFolder folder = new();
    private readonly Publication publication = new();
    private readonly RouteSocket routes;
    private readonly ArpAnnouncer announcer;
    private readonly ClientWatch clients;
    private readonly VirtualIpKeeper keeper;
    private readonly VirtualIps addresses;
    private readonly Socket service;
    private int opened;

    // The keeper's thread reads the cluster before its constructor has returned.
    private volatile bool hasKeeper;

    public KeeperNode(TestHost bridge, int number)
    {
        name = $"{number}";
        bridge.Execute("ip", "link", "add", $"port{number}", "up", "master", "eth0", "type", "veth",
            "peer", "name", "eth0", "address", $"02:00:00:00:00:0{number}", "netns", $"{Host.ThreadId}");
        HostPair.Configure(Host, number);
        (routes, announcer) = Host.Run(() => (new RouteSocket(), new ArpAnnouncer()));
        service = Listen(Host);
        See("1", "2");
        clients = new ClientWatch(publication, Post);
        var callbacks = KeeperParts.Callbacks(() => true, Posted.Enqueue);
        keeper = Host.Run(() => new VirtualIpKeeper(announcer, [], callbacks with
        {
            IsServedOn = static _ => true, Paths = new ClientPaths(folder.File("paths"), RunNft),
            Peers = new(Cluster),
            FindObstacle = _ => Obstacle, Changed = clients.Changed, AbandonClients = clients.Abandon,
        }));
        hasKeeper = true;
        Host.Run(() => clients.Start(() => keeper.Managed));
        addresses = KeeperParts.Addresses(new VirtualIpResource(routes, announcer), keeper);
    }

    public TestHost Host { get; } = new();

    public KeeperNode? Other { get; set; }

    public DrainObstacle? Obstacle { get; set; }

    public bool KnowsHardware { get; set; } = true;

    /// <summary>False: nft rejects the egress hook, as it does before Linux 5.16.</summary>
    public bool HasEgressHook { get; set; } = true;

    public int DrainSeconds { get; set; } = 300;

    public ConcurrentQueue<ClusterInput> Posted { get; } = new();

    public string Tables => Host.Execute("nft", "list", "tables");

    public string Events =>
        string.Join("; ", Posted.OfType<ShellReported>().Select(static report => report.Message.Text));

    public bool HasWarned => Posted.OfType<ShellReported>()
        .Any(static report => report is { Kind: EventKind.ClientsDrained, Severity: EventSeverity.Warning });

    public static Socket Listen(TestHost host) => host.Run(() =>
    {
        var listener = new Socket(SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(IPAddress.IPv6Any, Port));
        listener.Listen();
        return listener;
    });

    public static Socket Accept(Socket listener)
    {
        Assert.True(listener.Poll(WaitTimeout, SelectMode.SelectRead), "the client has not come to this host");
        return listener.Accept();
    }

    public Socket Accept() => Accept(service);

    public bool Has(string address) => Host.Execute("ip", "addr").Contains($" {address}/", StringComparison.Ordinal);

    public void Do(string address, OperationKind kind, string? counterpart = null)
    {
        var vip = VirtualIpSettingsTests.Resource(
            [("address", address), ("lease", "60"), ("drain", $"{DrainSeconds}")]);
        var ends = new ConcurrentQueue<OperationResult>();
        Host.Run(() => addresses.Run([new RunOperation(1, vip, kind, WaitTimeout, true) { Counterpart = counterpart }],
            (_, result) => ends.Enqueue(result)));
        Wait.Until(() => !ends.IsEmpty, $"end of {kind}");
        Assert.Equal(OperationResult.Succeeded(), ends.Single());
    }

    /// <summary>Waits until the other node has been sent so many connections.</summary>
    public void WaitUntilReported(int connections) =>
        Wait.Until(() => Volatile.Read(ref opened) >= connections, () => $"{opened} connections were reported");

    /// <summary>Sets the members of the cluster as this node sees it.</summary>
    public void See(params string[] members)
    {
        var cluster = ExampleCluster.Snapshot();
        publication.Publish(cluster with
        {
            View = new ViewSnapshot($"{members.Length}", members[0], [.. members]),
            Nodes = [cluster.Nodes[1] with { Name = name == "1" ? "2" : "1", IsLocal = false }],
        });
    }

    // Every node that has had an address still drains its connections.
    private ClusterSnapshot? Cluster()
    {
        if (!hasKeeper) return null;
        var (cluster, names) = (ExampleCluster.Snapshot(), (string[])["1", "2", "3"]);
        var draining = names.Select(static node =>
            new ResourceOnNode(node, ResourceState.Stopped, "") { Drain = new(1, DateTimeOffset.MaxValue) });
        return cluster with
        {
            Nodes = [.. names.Where(node => node != name)
                .Select(node => KeeperParts.Peer(node, KnowsHardware ? [$"02:00:00:00:00:0{node}"] : []))],
            Groups = [cluster.Groups[0] with { Resources = [.. keeper.Managed.Select(vip =>
                cluster.Groups[0].Resources[0] with { Id = vip.Resource, Nodes = [.. draining] })] }],
        };
    }

    public void Dispose()
    {
        foreach (var part in (IDisposable[])[keeper, clients, announcer, routes, service, publication, Host, folder])
            part.Dispose();
    }

    private string? RunNft(string script) => PacketFilter.Run(
        HasEgressHook ? script : script.Replace("hook egress", "hook unknown", StringComparison.Ordinal), WaitTimeout);

    private bool Post(ClusterInput input)
    {
        if (input is not SendSideMessage reported) Posted.Enqueue(input);
        else if (Other is { } other)
        {
            other.clients.Receive(new SideMessageReceived(name, reported.Topic, reported.Text));
            if (ConnectionUpdate.Read(reported.Text) is { Change: ClientChange.Opened } updates)
                Interlocked.Add(ref opened, updates.Connections.Count);
        }

        return true;
    }
}
