using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Resources;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Tests.Service;

/// <summary>From the frames of two probers to the health of a virtual IP with two ports.</summary>
public sealed class PortScanTests : IDisposable
{
    private const string Address = "10.77.0.100";
    private const int First = KeeperNode.Port, Second = 9443;

    private readonly TestHost gateway = new();
    private readonly ProberNode holder;
    private readonly ProberNode standby;
    private readonly TcpListener second;
    private readonly Dictionary<ProberNode, ProbeRunner> runners = [];

    public PortScanTests()
    {
        gateway.Execute("ip", "link", "add", "eth0", "address", "02:00:00:00:00:09", "type", "bridge");
        HostPair.Configure(gateway, 9);
        (holder, standby) = (new(gateway, 1), new(gateway, 2));
        second = holder.Host.Run(static () =>
        {
            var listener = new TcpListener(IPAddress.Any, Second);
            listener.Start();
            return listener;
        });
        foreach (var node in (ProberNode[])[holder, standby])
        {
            node.Start(Address, First, Second);
            runners[node] = new(static () => DateTimeOffset.UtcNow, node.Prober.Find);
        }

        Await(() => Results.Count(static probe => probe.Problem is null) == 8);
    }

    private List<ServiceProbe> Results => [.. runners.Values.SelectMany(static runner => runner.Results)];

    private ClusterSnapshot Cluster => holder.Cluster with { ServiceProbes = [.. Results] };

    private List<ServiceProbe> Failures =>
        ProbeResults.OfService(Cluster, Cluster.Groups[0]).FindAll(ProbeResults.IsFailure);

    [Theory]
    [InlineData("drop")]
    [InlineData("reject with tcp reset")]
    public void OnePortFails_ItAloneIsReported_FromItsLastAnswer(string verdict)
    {
        var before = DateTimeOffset.UtcNow;
        holder.Filter("input", $"iifname eth0 tcp dport {Second} {verdict}");
        var after = DateTimeOffset.UtcNow;

        Await(() => Failures.Count > 0);

        var failure = Assert.Single(Failures);
        Assert.Equal(("s2", "s1", Second), (failure.From, failure.On, failure.Port));
        Assert.InRange(failure.Since, before - ProbeSeries.Validity, after + PortProbe.RetryInterval);
        holder.Change("nft", "delete table inet wall");
        Await(() => Failures.Count == 0);
    }

    [Theory]
    [InlineData("meta l4proto tcp drop", First, Second)]
    [InlineData("meta l4proto tcp reject", First, Second)]
    [InlineData("meta l4proto tcp reject with tcp reset", First, Second)]
    [InlineData("tcp dport 9443 drop", Second)]
    public void FirewallOfTheStandby_MakesItUnreadyWithinThreeSeconds_AndFailsNothingOnTheHolder(
        string rule, params int[] ports)
    {
        var expected = FailoverCandidateMessages.CandidatePortFailing(
            "s2", [.. ports.Order().Select(static port => $"{port}")], ProbeMessages.ProbeBlocked("s2").Text);

        standby.Filter("input", rule);
        var watch = Stopwatch.StartNew();

        Await(() => FailoverCandidates.Of(Cluster, Cluster.Groups[0])[0].Against == expected.Text);
        var seen = ports.Max(port => holder.Prober.Find(new(ProberNode.Resource, port, "s2"))!.Sighting!.At);
        Assert.InRange(watch.Elapsed - (Node.Loop.LoopClocks.Monotonic - seen), TimeSpan.Zero, TimeSpan.FromSeconds(3));
        Assert.Empty(Failures);
    }

    [Fact]
    public void BothNodesCloseThePortToEachOther_TheStandbyIsReady()
    {
        holder.Filter("input", $"iifname eth0 tcp dport {Second} drop");
        standby.Filter("input", $"iifname eth0 tcp dport {Second} drop");

        Await(() => Results.Count(static probe => probe is { IsStandby: true, IsNeverReached: true }) == 2);

        Assert.Null(FailoverCandidates.Of(Cluster, Cluster.Groups[0])[0].Obstacle);
    }

    [Theory]
    [InlineData("meta l4proto tcp")]
    [InlineData("tcp dport 9443")]
    public void HolderAdmitsItsClientsButNotItsPeer_ThePortFailsOnlyOnceClientsDo(string match)
    {
        holder.Filter("input", $"ip saddr 10.77.0.2 {match} drop");

        Await(() =>
        {
            using var client = gateway.Run(static () => new TcpClient(Address, Second));
            using var accepted = second.AcceptSocket();
            return Results.Exists(static probe => probe is { IsStandby: false, Port: Second, Problem: not null })
                && Results.Exists(static probe => probe is { Port: Second, HasClients: true });
        });
        Assert.DoesNotContain(Failures, static failure => failure.Port == Second);

        holder.Filter("input", $"iifname eth0 {match} reject with tcp reset");
        Await(() =>
        {
            Assert.ThrowsAny<Exception>(() => gateway.Run(static () => new TcpClient(Address, Second)));
            return Failures.Exists(static failure => failure.Port == Second);
        });
    }

    [Fact]
    public void NodeWhoseCableIsCut_ReportsNothing()
    {
        gateway.Execute("ip", "link", "set", "port2", "nomaster", "arp", "off");

        Await(() =>
        {
            Assert.All(Results, static probe => Assert.Null(probe.Problem));
            return !runners[standby].Results.Any();
        });
    }

    public void Dispose()
    {
        foreach (var runner in runners.Values) runner.Dispose();
        second.Dispose();
        holder.Dispose();
        standby.Dispose();
        gateway.Dispose();
        Assert.Empty(holder.Warnings.Concat(standby.Warnings));
    }

    private void Await(Func<bool> condition) => Wait.Until(() =>
    {
        foreach (var (node, runner) in runners)
        {
            var (name, peer) = node == holder ? ("s1", "s2") : ("s2", "s1");
            var service = ((int[])[First, Second]).Select(port => ProbedCluster.Target(port) with
            {
                Group = node.Cluster.Groups[0].Id, Resource = ProberNode.Resource, Address = IPAddress.Parse(Address),
            }).ToList();
            runner.Assign(node.Cluster,
                [.. service, .. service.Select(target => target with { Route = ProbeRoute.Peer, Peer = peer })],
                Results.Where(probe => probe.From != name));
            node.Host.Run(runner.Step);
        }

        return condition();
    }, () => string.Join('\n', Results), seconds: 20);
}
