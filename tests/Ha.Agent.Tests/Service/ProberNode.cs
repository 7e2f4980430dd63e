using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Loop;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Resources;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Service;

/// <summary>Node s1 or s2 of a pair, with a prober and a listener but no engine. s1 has the virtual IP.</summary>
internal sealed class ProberNode : IDisposable
{
    public const string Resource = "vip";

    private readonly int number;
    private readonly Socket service;
    private volatile ClusterSnapshot cluster = ExampleCluster.Snapshot();
    private readonly ProbeFilter filter = new(new());
    private ManagedAddress[] managed = [];
    private Prober? prober;
    private int ruleChanges;

    public ProberNode(TestHost bridge, int number)
    {
        this.number = number;
        bridge.Execute("ip", "link", "add", $"port{number}", "up", "master", "eth0", "type", "veth",
            "peer", "name", "eth0", "address", $"02:00:00:00:00:0{number}", "netns", $"{Host.ThreadId}");
        HostPair.Configure(Host, number);
        Host.Execute("ip", "route", "add", "default", "via", "10.77.0.9");
        service = KeeperNode.Listen(Host);
        See(NodeState.Online, ResourceState.Started);
    }

    public TestHost Host { get; } = new();

    public Prober Prober => prober!;

    public ClusterSnapshot Cluster => cluster;

    /// <summary>The virtual MAC address, if the virtual IP has one.</summary>
    public string? Mac { get; set; }

    /// <summary>The interface that carries the virtual IP.</summary>
    public string Device { get; set; } = "eth0";

    public Socket Service => service;

    public ConcurrentQueue<ClusterInput> Posted { get; } = new();

    public ConcurrentQueue<string> Warnings { get; } = new();

    /// <summary>Sets the peer's state, and that of the virtual IP on s1.</summary>
    public void See(NodeState peer, ResourceState onFirst, bool knowsPeer = true)
    {
        var example = ExampleCluster.Snapshot();
        var other = 3 - number;
        cluster = example with
        {
            Node = $"s{number}",
            Nodes =
            [
                example.Nodes[0] with { Name = $"s{number}" },
                (knowsPeer ? KeeperParts.Peer($"s{other}", $"02:00:00:00:00:0{other}") : KeeperParts.Peer($"s{other}"))
                    with { State = peer, DefaultRouteSources = knowsPeer ? [$"10.77.0.{other}"] : null },
            ],
            Groups = [example.Groups[0] with { Resources = [example.Groups[0].Resources[0] with
            {
                Id = Resource, Nodes = [new("s1", onFirst, ""), new("s2", ResourceState.Stopped, "")],
            }] }],
        };
    }

    public void Start(string address, params int[] ports) => Start(address, number == 1, ports);

    public void Start(string address, bool holds, params int[] ports)
    {
        var isSix = address.Contains(':', StringComparison.Ordinal);
        if (holds) Host.Execute("ip", ["addr", "add", $"{address}/{(isSix ? 64 : 24)}", "dev", Device,
            .. isSix ? (string[])["nodad", "preferred_lft", "0"] : []]);
        var mac = Mac is null ? "" : $", \"mac\": \"{Mac}\"";
        var configuration = ConfigurationReader.Read(Encoding.UTF8.GetBytes($$"""
            { "resources": [{ "id": "{{Resource}}", "type": "builtin:vip",
              "parameters": { "address": "{{address}}", "interface": "eth0"{{mac}} } }] }
            """), new ClusterFacts(["s1", "s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2), false)).Active!;
        var vip = configuration.Find(Resource)!;
        var phase = holds ? AddressPhase.Held : AddressPhase.Absent;
        managed = [new(Resource, VirtualIpSettings.Read(vip, out _)!) { Phase = phase }];
        var view = new NodeView($"s{number}", () => configuration, () => cluster, Post, Warnings.Enqueue);
        prober = Host.Run(() => new Prober(view, () => managed, static () => { }, new ArpBudget()));
        prober.Expect([.. ports.Select(port => new ProbeTarget("group", Resource, IPAddress.Parse(address),
            new(port, ProbeProtocol.Tcp, new()), ProbeRoute.Service))]);
    }

    /// <summary>Drops or rejects what the rule matches, in one hook.</summary>
    public void Filter(string hook, string rule, string family = "inet") => Change("nft",
        $"add table {family} wall; add chain {family} wall {hook} {{ type filter hook {hook} priority 0; }}; "
        + $"add rule {family} wall {hook} {rule}");

    /// <summary>Runs a command that changes the firewall, and lets the agent's table follow.</summary>
    public void Change(string program, params string[] arguments)
    {
        Host.Execute(program, arguments);
        Host.Run(() =>
        {
            using var routes = new RouteSocket();
            using var reader = new HostReader(routes, KeptTables.IsOwn, static _ => []);
            filter.Follow(reader.State with { RuleChanges = ++ruleChanges }, managed);
        });
    }

    public void Await(string node, Sight address, Sight host, bool isUnresolved = false)
    {
        var expected = new NodeSighting(Resource, node, address, host) { IsUnresolved = isUnresolved };
        Wait.Until(() => Of(node) with { ClosedPorts = null } == expected,
            () => $"{Of(node)} {string.Join(' ', Warnings)}", seconds: 20);
    }

    public void AwaitClosed(string node, params int[] ports) => Wait.Until(
        () => Of(node).ClosedPorts?.SequenceEqual(ports) == true,
        () => $"{Of(node)} {string.Join(' ', Of(node).ClosedPorts ?? [])}", seconds: 20);

    public NodeSighting Of(string node) =>
        Posted.OfType<SightingsChanged>().LastOrDefault()?.Sightings.FirstOrDefault(one => one.Node == node)
        ?? new(Resource, node, Sight.Blind, Sight.Blind);

    /// <summary>Repeats a request, as the engine does, until it has an answer.</summary>
    public T Ask<T>(Action request, Func<T, bool>? isWanted = null)
        where T : ClusterInput
    {
        var before = Posted.Count;
        T? Answer() => Posted.Skip(before).OfType<T>().FirstOrDefault(isWanted ?? (static _ => true));
        Wait.Until(() =>
        {
            request();
            return SpinWait.SpinUntil(() => Answer() is not null, 25);
        }, () => $"{typeof(T).Name} {string.Join(' ', Warnings)}", seconds: 20);
        return Answer()!;
    }

    public void Stop() => prober?.Dispose();

    public void Dispose()
    {
        Stop();
        Host.Run(filter.Dispose);
        service.Dispose();
        Host.Dispose();
    }

    private bool Post(ClusterInput input)
    {
        Posted.Enqueue(input);
        return true;
    }
}
