using System.Net;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Forwarding;
using Ha.Lab.Hosts;
using Ha.Lab.Interop;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary>Only one node gets a rule in its forward chain.</summary>
public sealed class ForwardChainTests(ITestOutputHelper output) : ForwardingScenario(output)
{
    private Conversation Kind => Service.Protocol == ForwardedProtocol.Udp ? Conversation.Datagrams : Conversation.Idle;

    [Theory]
    [InlineData("plain", ForwardedProtocol.Tcp, "ct state new drop")]
    [InlineData("ipv6", ForwardedProtocol.Udp, "ct state new drop")]
    [InlineData("plain", ForwardedProtocol.Tcp, "ct direction reply drop")]
    public void RuleThatFailsClients_MovesTheAddress_CutsNothing_AndIsRecordedAsLongAsItHasLasted(
        string topology, ForwardedProtocol protocol, string rule)
    {
        Start(topology);
        Put(Service with { Protocol = protocol });
        var proxied = new ServiceDefinition
        {
            Id = "proxied", Mode = ServiceMode.Tcp, Servers = Service.Servers,
            Listen = [$"{new IPEndPoint(IPAddress.Parse(Lab.Topology.VirtualAddress), EchoServers.Port + 1)}"],
        };
        new LoadBalancerClient(Lab.S1).Put(proxied);
        AwaitServers(0, 1);
        using var held = EchoClients.Open(Lab.Client.Namespace, proxied, 2, Conversation.Idle);
        var (owner, forwarded) = (Active, Open(2, null, Kind));

        Filter(owner, rule);
        Assert.False(Serves());
        // The record begins with a reading of the counters, up to 1.5 s after the rule.
        var failedBy = DateTimeOffset.UtcNow.AddSeconds(1);
        // A program on the owner bypasses the chain, so its success must not hide the fault.
        Await(() => Serves(owner.Node) && Serves(), "the address does not move");
        // The new owner serves a moment before it reports its start.
        var servedBy = DateTimeOffset.UtcNow.AddSeconds(1);

        Assert.Empty(held.DescribeLost().Concat(forwarded.DescribeLost()));
        AwaitFinding(owner, ServiceFinding.ForwardingAtRisk);
        Await(() => Outages().Any(outage => outage.From <= failedBy && outage.To <= servedBy),
            "the outage is not recorded as the client saw it");
        owner.Node.Run("nft", "delete table inet wall");
        AwaitFinding(owner, null);
    }

    [Theory]
    [InlineData("ip saddr != CLIENT drop")]
    [InlineData("ip saddr STRANGER drop")]
    public void RuleThatDropsAStranger_MovesNothing_AndIsNoOutage(string rule)
    {
        Start();
        Put(Service with { Protocol = ForwardedProtocol.Tcp });
        AwaitServers(0, 1);
        var (owner, clients) = (Active, Open(2, null, Kind));
        var stranger = Lab.Topology.AddressOf(77);
        Lab.Client.Run("ip", "address", "add", $"{stranger}/24", "dev", "eth0");
        Last(3);

        Filter(owner, "ct state established accept; "
            + rule.Replace("CLIENT", Lab.Client.Address, StringComparison.Ordinal)
            .Replace("STRANGER", stranger, StringComparison.Ordinal));
        for (var attempt = 0; attempt < 18; attempt++) Assert.False(Serves(from: stranger));

        Assert.Equal(owner, Active);
        Assert.Empty(Outages());
        Assert.True(Serves());
        Assert.Empty(clients.DescribeLost());
    }

    [Fact]
    public void OwnerOfThreeDies_TheStandbyThatDropsTheProbesIsPassedOver()
    {
        Start(nodes: 3);
        Put(Service with { Protocol = ForwardedProtocol.Tcp });
        AwaitServers(0, 1);
        var owner = Active;
        var standbys = Cluster.Nodes.Where(node => node != owner).ToList();
        Filter(standbys[0], "drop");
        Await(() => standbys[1].Snapshot!.Checks.SelectMany(static check => check.Nodes)
            .Any(static on => on.State == CheckState.Unhealthy), "the service check passes on all nodes");

        owner.Node.Die();

        Await(() => standbys.Exists(HasAddress), "the address does not move");
        Assert.Equal([standbys[1]], standbys.FindAll(HasAddress));
        Await(() => Serves(), "the new owner does not serve");

        bool HasAddress(HaNode node) => node.Node.LifetimeOf(Lab.Topology.VirtualAddress) is not null;
    }

    [Theory]
    [InlineData("plain")]
    [InlineData("ipv6")]
    public void InputChainOfAStandbyClosesTheForwardedPort_AsUfwDoes_ItStaysReady(string topology)
    {
        Start(topology);
        Put(Service with { Protocol = ForwardedProtocol.Tcp });
        AwaitServers(0, 1);
        var (standby, clients) = (Standby, Open(2, null, Kind));
        Last(3);

        standby.Node.Run("nft", "table inet wall { chain arriving { type filter hook input priority 0; "
            + $"meta l4proto tcp fib daddr type != local drop; tcp dport {EchoServers.Port} drop; }}; }}");
        Last(8);

        standby.Node.Run("ha-agent", "switchover");
        Assert.Equal(standby, Active);
        Assert.True(Serves());
        Assert.Empty(clients.DescribeLost());
    }

    private static void Filter(HaNode node, string rules) => node.Node.Run(
        "nft", $"table inet wall {{ chain passing {{ type filter hook forward priority 0; {rules}; }}; }}");

    private IEnumerable<ServiceOutage> Outages() => ControlClient.Incidents(Active.Node)
        .SelectMany(static incident => incident.Outages).Where(outage => outage.Service == Service.Id);

    private bool Serves(LabHost? on = null, string? from = null) =>
        NetworkNamespace.Run((on ?? Lab.Client).Namespace, () =>
        {
            using var client = new EchoClient(IPEndPoint.Parse(Service.Listen[0]), Kind, timeoutMs: 1000,
                from is null ? null : new IPEndPoint(IPAddress.Parse(from), 0));
            return client.Problem is null;
        });
}
