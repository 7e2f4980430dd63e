using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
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

    [Fact]
    public void Holder_ProbesItself_OnlyWhileNoPeerReachesThePort()
    {
        using var server = Listen(80);
        var peer = new ServiceProbe("s2", Group, "s1", Address, 80, "timed out") { IsNeverReached = true };
        runner.Assign(Snapshot("s1"), [Target(80)], [peer]);
        Assert.Equal("s1", Await(static result => result.Problem is null).On);

        runner.Assign(Snapshot("s1"), [Target(80)], [peer with { Problem = null, IsNeverReached = false }]);

        Assert.Empty(runner.Results);
    }

    [Fact]
    public void Holder_ProbesItself_WhileAPeerReportsAFailure()
    {
        runner.Assign(Snapshot("s1"), [Target(80)], [new ServiceProbe("s2", Group, "s1", Address, 80, "refused")]);

        Assert.Equal("s1", Await(static result => result.Problem is not null).From);
    }

    [Fact]
    public void FormerHolder_ThatRespondedBeforeTheFailover_Fails_UntilACleanup()
    {
        var target = Target(80) with { Route = ProbeRoute.Peer, Peer = new("s1", IPAddress.Loopback) };
        using (Listen(80))
        {
            runner.Assign(Snapshot("s2"), [target], []);
            for (var round = 0; round < 3; round++) Step(PortProbe.Interval);
            Assert.Empty(runner.Results);
        }

        var active = Snapshot("s2", holder: "s2");
        runner.Assign(active, [], []);
        runner.Assign(active, [target], []);
        var failure = Await(static result => result.Problem is not null);
        Assert.Equal(("s2", "s1", true, false), (failure.From, failure.On, failure.IsStandby, failure.IsNeverReached));

        var cleanup = ExampleCluster.Operation("new", CommandState.Succeeded) with { Kind = CommandKind.Cleanup };
        runner.Assign(active with { Operations = [cleanup] }, [target], []);
        Assert.True(Await(static result => result.Problem is not null).IsNeverReached);
    }

    [Fact]
    public void StandbyThatWasNeverReached_Fails_OnlyWhileItReachesTheActiveNode()
    {
        var target = Target(80) with { Route = ProbeRoute.Peer, Peer = new("s2", IPAddress.Loopback) };
        var standby = new ServiceProbe("s2", Group, "s2", Address, 80, null) { IsStandby = true };
        foreach (var reachesActiveNode in (bool[])[false, true, false])
        {
            runner.Assign(Snapshot("s1"), [target], [standby with { ReachesActiveNode = reachesActiveNode }]);
            for (var round = 0; round < 3; round++) Step(PortProbe.Interval);

            Assert.Equal(!reachesActiveNode, Await(static result => result.Problem is not null).IsNeverReached);
        }
    }

    [Fact]
    public void Standby_ReportsWhetherItReachesTheActiveNode()
    {
        var active = Target(80) with { Route = ProbeRoute.Peer, Peer = new("s1", IPAddress.Loopback) };
        runner.Assign(Snapshot("s2"), [Target(80) with { Route = ProbeRoute.StandbyBound }, active], []);

        using (Listen(80)) Assert.Equal("s2", Await(static result => result.ReachesActiveNode).On);
        Assert.Equal("s2", Await(static result => !result.ReachesActiveNode).On);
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

        runner.Assign(Snapshot("s2"), [service, service with { Route = ProbeRoute.Standby }], []);
        // No time passes, so a request would neither get a response nor time out.
        for (var round = 0; round < 20 && !runner.Results.Any(); round++) Step(TimeSpan.Zero);

        Assert.True(Assert.Single(runner.Results) is { IsStandby: true, Problem: null });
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
    [InlineData("address add 127.0.0.2/32 dev lo")]
    [InlineData("link set lo down")]
    public void NodeThatStillHasTheAddress_OrWhoseInterfaceIsDown_WithdrawsItsResult(string change)
    {
        using var server = Listen(80);
        runner.Assign(Snapshot("s2"), [Target(80)], []);
        Await(static result => result.Problem is null);

        host.Execute("ip", change.Split(' '));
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
            failed.UnionWith(runner.Results.Where(static r => r.Problem is not null).Select(static r => r.Port));
        }

        servers.ForEach(static server => server.Dispose());
        Assert.InRange(failed.Count, 0, 5);
    }

    private TcpListener Listen(int port) => host.Run(() =>
    {
        var server = new TcpListener(IPAddress.Any, port);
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
