using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Agent.Tests.Service.ProbedCluster;

namespace Ha.Agent.Tests.Service;

/// <summary>Probes with real sockets, in a network namespace and in virtual time.</summary>
public sealed class ProbeRunnerTests : IDisposable
{
    private readonly TestHost host = new();
    private readonly ProbeRunner runner;
    private DateTimeOffset now = Start;

    public ProbeRunnerTests() => runner = new ProbeRunner(() => now);

    public void Dispose()
    {
        runner.Dispose();
        host.Dispose();
    }

    [Fact]
    public void TcpProbe_Succeeds_WithoutReachingTheApplication()
    {
        using var server = Listen(3306);
        runner.Assign(Snapshot("s2"), [Target(3306)], []);

        // The kernel completes the handshake if this process is descheduled for 200 ms, so such rounds are repeated.
        for (var quick = 0; quick < 5;)
        {
            var watch = Stopwatch.StartNew();
            Step(PortProbe.Interval);
            if (watch.ElapsedMilliseconds >= 150)
            {
                while (server.Pending()) server.AcceptSocket().Dispose();
                continue;
            }

            quick++;
            Assert.False(server.Pending());
        }

        Assert.Equal([("s2", "s1", null)], runner.Results.Select(static r => (r.From, r.On, r.Problem)));
    }

    [Theory]
    [InlineData("s1", false, true)]
    [InlineData("s2", false, false)]
    [InlineData("s2", true, true)]
    public void Requests_ComeFromTheHolder_AndFromAPeerOnlyWhileTheHoldersAgentIsSilent(
        string node, bool isStalled, bool getsRequest)
    {
        using var server = Listen(80);
        var cluster = Snapshot(node);
        if (isStalled) cluster = cluster with { Nodes = [cluster.Nodes[0] with { HostRespondedAt = Start }] };
        runner.Assign(cluster, [Target(80, ProbeProtocol.Http)], []);

        Assert.Equal(getsRequest, GetsRequest(server, isStandby: false));
    }

    [Theory]
    [InlineData(ProbeProtocol.Http, "s1", false, true)]
    [InlineData(ProbeProtocol.Http, null, false, false)]
    [InlineData(ProbeProtocol.Tls, "s1", false, false)]
    [InlineData(ProbeProtocol.Tls, "s1", true, true)]
    public void Standby_GetsRequests_OnlyWhileAnotherNodeServes_AndHellosOnlyWhileThatFails(
        string protocol, string? holder, bool isFailing, bool getsRequest)
    {
        using var server = Listen(80, IPAddress.Loopback);
        var service = Target(80, protocol);
        runner.Assign(Snapshot("s2", holder), [service, service with { Route = ProbeRoute.Standby }],
            [new ServiceProbe("s1", Group, "s1", Address, 80, isFailing ? "failed" : null)]);

        Assert.Equal(getsRequest, GetsRequest(server, isStandby: true));
    }

    [Fact]
    public void Holder_ConfirmsAPeersFailure()
    {
        runner.Assign(Snapshot("s1"), [Target(80)], [new ServiceProbe("s2", Group, "s1", Address, 80, "refused")]);

        Assert.Equal("s1", Await(static result => result.Problem is not null).From);
    }

    [Fact]
    public void ServicePortThatIsBlockedOnPurpose_Fails_UntilACleanup()
    {
        runner.Assign(Snapshot("s2"), [Target(80)], []);
        using (Listen(80)) Await(static result => result.Problem is null);
        Assert.False(Await(static result => result.Problem is not null).IsNeverReached);

        var cleanup = ExampleCluster.Operation("new", CommandState.Succeeded) with { Kind = CommandKind.Cleanup };
        runner.Assign(Snapshot("s2") with { Operations = [cleanup] }, [Target(80)], []);

        Assert.True(Await(static result => result.Problem is not null).IsNeverReached);
    }

    [Fact]
    public void NodeThatHasJustReleasedTheAddress_ProbesItsListenerWithoutARequest()
    {
        using var silent = Listen(80);
        var service = Target(80, ProbeProtocol.Http);
        runner.Assign(Snapshot("s2", holder: "s2"), [service], []);
        Step(TimeSpan.Zero);

        runner.Assign(Snapshot("s2"), [service, service with { Route = ProbeRoute.Standby }], []);
        // No time passes, so a request would neither get a response nor time out.
        for (var round = 0; round < 20 && !runner.Results.Any(static one => one.IsStandby); round++)
            Step(TimeSpan.Zero);

        Assert.Null(Assert.Single(runner.Results, static result => result.IsStandby).Problem);
    }

    [Fact]
    public void NoHolder_IsProbedInEveryRound()
    {
        runner.Assign(Snapshot("s2", holder: null), [Target(80)], []);
        var first = Await(static result => result.Problem is not null);

        var later = Await(result => result.ProbedAt > first.ProbedAt);

        Assert.Equal((null, first.Since), (later.On, later.Since));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void NodeThatStillHasTheAddress_OrWhoseInterfaceIsDown_WithdrawsItsResult(bool isDraining)
    {
        using var server = Listen(80);
        var cluster = Snapshot("s2");
        runner.Assign(cluster, [Target(80)], []);
        Await(static result => result.Problem is null);

        var (group, vip) = (cluster.Groups[1], cluster.Groups[1].Resources[0]);
        vip = vip with { Nodes = [vip.Nodes[0], vip.Nodes[1] with { Drain = new(1, Start) }] };
        if (isDraining) runner.Assign(cluster with { Groups = [group with { Resources = [vip] }] }, [Target(80)], []);
        else host.Execute("ip", "link", "set", "lo", "down");
        for (var round = 0; round < 4; round++)
        {
            Step(PortProbe.Interval);
            Assert.All(runner.Results, static result => Assert.Null(result.Problem));
        }

        Assert.Empty(runner.Results);
    }

    [Fact]
    public void AttemptsDuringAStall_AreIgnored()
    {
        using var server = Listen(80);
        runner.Assign(Snapshot("s2"), [Target(80)], []);
        Await(static result => result.Problem is null);
        DropPackets();

        for (var stall = 0; stall < 4; stall++) Step(TimeSpan.FromSeconds(5));

        Assert.Null(Assert.Single(runner.Results).Problem);
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void BlackHole_FailsTwoHundredFiftySixPorts_WithinSixSeconds()
    {
        runner.Assign(Snapshot("s2"), [.. Enumerable.Range(1000, 256).Select(static port => Target(port))], []);
        DropPackets();

        // The fault may have begun a whole interval before the first attempt.
        while (now < Start + TimeSpan.FromSeconds(5)) Step(PortProbe.RetryInterval);

        Assert.Equal(256, runner.Results.Count(static result => result.Problem is not null));
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void ThirtyPercentLoss_FailsHardlyAnyPort()
    {
        var servers = Enumerable.Range(1000, 20).Select(Listen).ToList();
        runner.Assign(Snapshot("s2"), [.. Enumerable.Range(1000, 20).Select(static port => Target(port))], []);
        DropPackets("numgen random mod 100 < 30");
        var failed = new HashSet<int>();

        while (now < Start + TimeSpan.FromSeconds(15))
        {
            Step(PortProbe.RetryInterval);
            failed.AddRange(runner.Results.Where(static r => r.Problem is not null).Select(static r => r.Port));
        }

        servers.ForEach(static server => server.Dispose());
        Assert.InRange(failed.Count, 0, 5);
    }

    // No time passes, so a request gets no result.
    private bool GetsRequest(TcpListener silent, bool isStandby)
    {
        bool HasResult() => runner.Results.Any(result => result.IsStandby == isStandby);
        for (var round = 0; round < 20 && !HasResult() && !silent.Pending(); round++) Step(TimeSpan.Zero);
        return !HasResult() && silent.Pending();
    }

    private TcpListener Listen(int port) => Listen(port, IPAddress.Any);

    private TcpListener Listen(int port, IPAddress address) => host.Run(() =>
    {
        var server = new TcpListener(address, port);
        server.Start();
        return server;
    });

    private void DropPackets(string match = "") => host.Execute("nft",
        $"add table ip t; add chain ip t c {{ type filter hook input priority 0; }}; add rule ip t c {match} drop");

    private void Step(TimeSpan after)
    {
        now += after;
        host.Run(runner.Step);
    }

    private ServiceProbe Await(Func<ServiceProbe, bool> condition)
    {
        for (var round = 0; round < 100 && !runner.Results.Any(condition); round++) Step(PortProbe.Interval);
        return Assert.Single(runner.Results, result => condition(result));
    }
}
