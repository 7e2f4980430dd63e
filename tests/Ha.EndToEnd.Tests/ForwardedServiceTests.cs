using System.Net;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Forwarding;
using Ha.Lab.Interop;

namespace Ha.EndToEnd.Tests;

public sealed class ForwardedServiceTests(ITestOutputHelper output) : ForwardingScenario(output)
{
    private static readonly ServerCheck QuickCheck = new() { Type = ServerCheckType.Tcp, Interval = "500ms" };

    [Fact]
    public void WeightsBackupsDrainsAndAddressLists_ApplyAsInOtherModes()
    {
        Start();
        Put(Service with
        {
            Check = QuickCheck,
            Servers = [Service.Servers[0] with { Weight = 201 }, Service.Servers[1] with { Weight = 100 },
                new() { Address = Servers[2], Backup = true }],
        });
        var clients = Open(9, kinds: Conversation.Idle);
        Assert.Equal([6, 3, 0], Servers.Select(server => clients.All.Count(client => client.Server == server)));
        Await(() => ControlClient.Request(Active.Node, new(ControlMethod.Haproxy))!.Haproxy!.Value[0].Backends[0]
            .Traffic is { Sessions: 9, BytesIn: > 0, BytesOut: > 0 }, "the traffic is not counted");

        Assert.Equal(1, S2.Cli("service", "drain", "echo", Servers[0], "--wait", "--timeout", "3").ExitCode);
        AwaitServers(1);
        Assert.Empty(clients.DescribeLost());
        clients.Dispose();
        S2.Node.Run("ha-agent", "service", "drain", "echo", Servers[0], "--wait");
        Fail(1);
        AwaitServers(2);

        var flows = Open(1, kinds: Conversation.Datagrams);
        Put(Service with { Allow = ["192.168.0.0/16", "192.168.1.9/24", "fd00::/8"], Deny = [Lab.Client.Address] });
        AwaitServers();
        Await(() => flows.All[0].Problem is not null, "a denied client keeps its flow");
        Assert.All(Lab.Nodes, node => Assert.Equal([Servers[2]], Open(1, node).Servers));
    }

    [Theory]
    [InlineData(ForwardedProtocol.Both)]
    [InlineData(ForwardedProtocol.Udp)]
    public void FailedServer_LosesItsFlows_AndIsReported(ForwardedProtocol protocol)
    {
        Start();
        var isUdp = protocol == ForwardedProtocol.Udp;
        Put(Service with { Protocol = protocol, Check = isUdp ? null : QuickCheck });
        var clients = Open(4, null, isUdp ? [Conversation.Datagrams] : []);

        Lab.Switch.Disturb($"ip daddr {Servers[0].Split(':')[0]} drop");

        Await(() => clients.All.All(client => client.Problem is null == (client.Server == Servers[1])),
            "clients stay with the failed server");
        Await(() => Health is { State: ServiceState.Degraded, ServersDown: 1 }, "the server is not reported");
        Fail(1);
        Await(() => Health.State == ServiceState.Down, "the service is not reported");
    }

    [Fact]
    public void ServerInUse_StaysThroughItsRivalsReturnRestartsAndFailovers()
    {
        Start();
        Put(Service with { Balance = BalanceMethod.First, Check = QuickCheck });
        AwaitServers(0);
        Fail(0);
        AwaitServers(1);
        var clients = Open(2);
        Fail();
        Await(() => Health.State == ServiceState.Online, "the server does not return");

        Action[] steps = [() => RestartAgent(Active), () => Reboot(Standby), () => Reboot(Active), Isolate];
        foreach (var step in steps)
        {
            step();
            AwaitServers(1);
            Assert.Empty(clients.DescribeLost());
        }

        void Isolate()
        {
            Lab.Switch.Cut(Active.Node);
            Last(6);
            Lab.Switch.Heal();
            Last(3);
            AwaitSync();
            SwitchOver();
        }
    }

    [Theory]
    [InlineData("plain")]
    [InlineData("ipv6")]
    public void Node_RoutesNothingElse_RestoresFlushedRules_AndIsLeftAsItWas(string topology)
    {
        Start(topology);
        var node = Active.Node;
        string Settings() => node.Run("sh", "-c", "nft list tables; sysctl -a -r 'forward|accept_r|liberal|_events'");
        var before = Settings();
        Put(Service);
        var clients = Open();
        node.Run("sh", "-c", "(echo flush ruleset; nft list ruleset) >/etc/nftables.conf");
        for (var round = 0; round < 5; round++)
        {
            node.LoadFirewall("");
            AwaitServers(0, 1);
        }

        node.Run("nft", "-f", "/etc/nftables.conf");
        Assert.Empty(clients.DescribeLost());
        Lab.Client.Run("sysctl", "-q", "net.ipv4.conf.all.accept_redirects=0", "net.ipv4.conf.eth0.accept_redirects=0",
            "net.ipv6.conf.eth0.accept_redirects=0");
        Lab.Client.Run("ip", "route", "add", Lab.Topology.AddressOf(33), "via", node.Address);
        Assert.False(Connects(Servers[2]));
        node.Run("sh", "-c", "cp /usr/sbin/nft /run; mount --bind /bin/false /usr/sbin/nft; /run/nft flush ruleset");
        Assert.False(Connects(Servers[2]));
        node.Run("umount", "--lazy", "/usr/sbin/nft");
        AwaitServers(0, 1);

        node.Run("ha-agent", "service", "remove", "echo", "--wait");
        Await(() => Settings() == before, $"the host is not restored; its tables were {before.Split("net.")[0]}");
        Await(() => clients.All.All(static client => client.IsUdp || client.Problem is not null), "clients hang");
        Await(() => ControlClient.Request(node, new(ControlMethod.Incidents))!.Incidents!.Incidents
            .Where(static incident => incident.Kind == IncidentKind.Maintenance)
            .Any(static incident => incident.Problems.Any(static one => one.Problem.Code == "incidentClientsReset")),
            "no incident has the resets");
    }

    [Fact]
    public void FirewallThatDropsForwardedPackets_IsReportedOnBothNodes_UntilItHasTheRemedy()
    {
        Start("firewall");
        Assert.NotEmpty(ControlClient.Request(Lab.S1, new(ControlMethod.Services)
        {
            Services = new() { Action = ServiceAction.Put, Service = Service, Preview = true },
        })!.Preview!.Warnings);
        Put(Service);
        AwaitFinding(Standby, ServiceFinding.ForwardingAtRisk);
        Await(() => !Connects(Service.Listen[0]) && Health.State == ServiceState.Down, "the outage is not reported");
        Assert.Equal(4, Standby.Cli("takeover").ExitCode);

        foreach (var node in Lab.Nodes)
            node.Run("nft", $"insert rule inet filter forward {ForwardRules.IsForwarded} accept");
        var clients = Open();

        foreach (var node in Cluster.Nodes) AwaitFinding(node, null);
        Await(() => Standby.Snapshot!.ClientLooks is [{ Problem: null }], "the input chain fails the probes");
        Active.Node.Die();
        Assert.Empty(clients.DescribeLost());
    }

    [Fact]
    public void BridgeThatDropsClients_IsAWarningOfTheChange_AndWorksWithTheRemedy()
    {
        const string Filter = "net.bridge.bridge-nf-call-iptables";
        Start(prepare: static node => node.Run("sh", "-ec", $"""
            ip addr flush dev eth0; ip link set eth0 down; ip link set eth0 name port0 up
            ip link add eth0 address {node.HardwareAddress} up type bridge; ip link set port0 master eth0
            ip addr add {node.Address}/24 dev eth0; sysctl -w {Filter}=1
            """));
        Assert.NotEmpty(Warnings());
        Put(Service);
        Await(() => !Connects(Service.Listen[0]) && Health.State == ServiceState.Down, "the outage is not reported");

        foreach (var node in Lab.Nodes) node.Run("sysctl", "-w", $"{Filter}=0");

        Assert.Empty(Warnings());
        var clients = Open();
        foreach (var node in Cluster.Nodes) AwaitFinding(node, null);
        Active.Node.Die();
        Assert.Empty(clients.DescribeLost());

        IEnumerable<string> Warnings() => ControlClient.Request(Lab.S1, new(ControlMethod.Services)
        {
            Services = new() { Action = ServiceAction.Put, Service = Service with { Mirror = true }, Preview = true },
        })!.Preview!.Warnings.Where(static warning => warning.Contains(Filter, StringComparison.Ordinal));
    }

    [Fact]
    public void DropPolicyOfIptables_IsReported_UntilItHasTheManualsRemedy()
    {
        Start();
        foreach (var node in Lab.Nodes) node.Run("iptables", "-P", "FORWARD", "DROP");
        Put(Service);
        AwaitFinding(Standby, ServiceFinding.ForwardingAtRisk);

        var remedy = File.ReadLines(Path.Join(Programs.RepositoryRoot, "docs/operating/forwarded-services.md"))
            .Single(static line => line.StartsWith("iptables ", StringComparison.Ordinal));
        foreach (var node in Lab.Nodes) node.Run("sh", "-c", remedy);

        var clients = Open();
        foreach (var node in Cluster.Nodes) AwaitFinding(node, null);
        Active.Node.Die();
        Assert.Empty(clients.DescribeLost());
    }

    [Fact]
    public void ServersWithoutARouteForTheirReplies_AreReported()
    {
        Start();
        Put(Service with { Protocol = null, PreserveClientAddress = true });

        Await(() => !Connects(Service.Listen[0]) && Health.State == ServiceState.Down, "the outage is not reported");

        Assert.Contains(S1.Snapshot!.ServiceFindings, static found => found.Kind == ServiceFinding.NotForwarded);
    }

    private bool Connects(string address) => NetworkNamespace.Run(Lab.Client.Namespace, () =>
    {
        using var client = new EchoClient(IPEndPoint.Parse(address), Conversation.Idle, timeoutMs: 1000);
        return client.Problem is null;
    });
}
