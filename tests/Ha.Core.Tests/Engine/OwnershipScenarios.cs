using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>The three rules of ownership. s1 has the address and is preferred; HAProxy runs on both nodes.</summary>
public sealed class OwnershipScenarios
{
    private static readonly NodeSighting OpenStandby = new(Address, "s2", Sight.Blind, Sight.Served);

    private static NodeSighting Sees(string node, Sight address, Sight host = Sight.Blind) =>
        new(Address, node, address, host);

    private static ScenarioCluster Observed()
    {
        var cluster = Warm();
        cluster["s1"].Observes(Sees("s1", Sight.Served), OpenStandby);
        cluster["s2"].Observes(Sees("s1", Sight.Served, Sight.Served));
        return cluster;
    }

    private static ScenarioCluster WithClosedPorts(Sight host, int[] onStandby, int[]? onOwner)
    {
        var cluster = Observed();
        cluster["s1"].Observes(
            Sees("s1", Sight.Served), Sees("s2", Sight.Blind, host) with { ClosedPorts = [.. onStandby] });
        cluster["s2"].Observes(
            Sees("s1", Sight.Served, Sight.Served) with { ClosedPorts = onOwner is null ? null : [.. onOwner] });
        cluster.Run(Second);
        return cluster;
    }

    [Fact]
    public void LostHeartbeats_MoveNothing_AndAreNoOutage_UntilTheOwnerFails()
    {
        var cluster = Warm();
        cluster["s1"].ServesWithoutHeartbeats = true;
        cluster.CutBoth("s1", "s2");
        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        var standby = cluster["s2"].Snapshot;
        Assert.Equal(AuthorityObstacle.PeerHoldsAddress, standby.View?.Authority?.Obstacle);
        Assert.Equal(VerdictLevel.Warning, VerdictRules.Of(standby, standby.TakenAt).Level);

        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second / 2);
    }

    [Fact]
    public void SilentOwnerWhoseSitesFail_LosesTheAddress()
    {
        var cluster = Warm();
        cluster["s1"].ServesWithoutHeartbeats = true;
        cluster.CutBoth("s1", "s2");
        cluster.Run(2 * Second);

        cluster["s2"].SeesRequestsFail(Address);

        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second / 2);
    }

    [Fact]
    public void OwnerThatLosesItsRouteAndItsHeartbeats_IsReplaced_ThoughItServesTheLink()
    {
        var cluster = Warm();
        cluster["s1"].HasNetwork("192.168.1.202");
        cluster["s2"].HasNetwork("192.168.1.203");
        cluster.Run(Second);
        cluster["s1"].ServesWithoutHeartbeats = cluster["s2"].ServesWithoutHeartbeats = true;

        cluster.Cut("s2", "s1");
        cluster["s1"].HasNetwork(null);
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
        cluster["s1"].Observes(Sees("s2", Sight.Served));
        cluster.Run(Long);

        Assert.Equal(["s2"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void NodeThatBootsWithoutHeartbeats_LeavesTheAddress()
    {
        var cluster = Warm();
        cluster["s1"].ServesWithoutHeartbeats = true;
        cluster["s2"].PowerOff();
        cluster.CutBoth("s1", "s2");
        cluster["s2"].Start();
        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void OwnerInMaintenance_KeepsTheAddressWithoutItsAgent_UntilItsHostFails()
    {
        var cluster = Warm(static document => document with
        {
            Nodes = [new() { Name = "s1" }, new() { Name = "s2" }],
        });
        MaintenanceScenarios.MaintainNode(cluster, "s1", "s1", on: true);
        cluster["s1"].ServesWithoutHeartbeats = true;
        cluster["s1"].StopAgentOnly();
        cluster.Run(Long);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));

        cluster["s1"].PowerOff();

        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
    }

    [Fact]
    public void OwnerThatStillAnswersClients_KeepsTheAddress_ThoughItsPeerIsBlocked()
    {
        var cluster = Observed();
        cluster["s2"].Observes(Sees("s1", Sight.Failed, Sight.Failed));
        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
    }

    [Theory]
    [InlineData("s2", "s3")]
    [InlineData("s3", "s2")]
    public void OwnerOfThreeFailsForOnePeer_IsNotStopped_WhileItServesTheOther(string first, string second)
    {
        var cluster = EarlyPair.New(names: ["s1", "s2", "s3"]);
        cluster.StartAll();
        cluster.Run(Long);
        NodeSighting owner = new(ScenarioCluster.Group, "s1", Sight.Served, Sight.Served);
        cluster[second].Observes(owner);
        cluster["s1"].Carried.Clear();

        cluster[first].Observes(owner with { Address = Sight.Failed, Host = Sight.Failed, IsUnresolved = true },
            owner with { Node = second, Address = Sight.Blind });
        cluster.Run(Long);
        Assert.DoesNotContain($"Stop {ScenarioCluster.Group}", cluster["s1"].Carried);

        cluster[second].Observes();
        cluster.Run(Long);
        Assert.Equal([second], cluster.HoldersOf(ScenarioCluster.Group));
    }

    [Fact]
    public void OwnerThatAdmitsOnlyClients_KeepsTheAddress_UntilItAnswersNone()
    {
        var cluster = Observed();
        cluster.Cut("s2", "s1");
        cluster["s2"].Observes(Sees("s1", Sight.Failed, Sight.Failed));
        cluster.Run(Long);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));

        cluster["s1"].Observes(Sees("s1", Sight.Failed), OpenStandby);

        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
    }

    [Fact]
    public void OwnerThatAdmitsOnlyClients_IsNoOutageForItsPeer_AndKeepsTheAddressWhenItAdmitsThePeerAgain()
    {
        var cluster = Observed();
        cluster.Cut("s2", "s1");
        cluster["s2"].Observes(Sees("s1", Sight.Failed, Sight.Failed));
        cluster.Run(Long);
        Assert.True(Standstill.IsMinority(cluster["s2"].Snapshot));
        cluster["s2"].Events.Clear();

        cluster.HealAll();
        cluster.Run(Second);

        Assert.DoesNotContain(cluster["s2"].Events,
            static one => one.Kind == EventKind.OperationDone && one.Subject == Address);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void UnreachableOwner_LosesTheAddress_AndGetsItBackWhenItsPortsOpen()
    {
        var cluster = Observed();
        cluster["s1"].Observes(Sees("s1", Sight.Failed), OpenStandby);
        cluster["s2"].Observes(Sees("s1", Sight.Failed, Sight.Failed));
        cluster.RunUntil(() => cluster.HoldersOf(Address).SequenceEqual(["s2"]), Second);
        cluster["s1"].Observes(Sees("s2", Sight.Served, Sight.Served));
        cluster["s2"].Observes(Sees("s1", Sight.Blind, Sight.Failed), Sees("s2", Sight.Served));
        cluster.Run(Long);
        Assert.Equal(["s2"], cluster.HoldersOf(Address));

        cluster["s2"].Observes(Sees("s1", Sight.Blind, Sight.Served), Sees("s2", Sight.Served));

        cluster.RunUntil(() => cluster.HoldersOf(Address).SequenceEqual(["s1"]), Second);
    }

    [Fact]
    public void AddressThatFailsOnEveryNode_DoesNotCircle()
    {
        var cluster = Observed();
        cluster["s1"].Observes(Sees("s1", Sight.Failed), OpenStandby);
        cluster["s2"].Observes(Sees("s1", Sight.Failed, Sight.Served));
        cluster.RunUntil(() => cluster.HoldersOf(Address).SequenceEqual(["s2"]), Second);
        cluster["s1"].Observes(Sees("s2", Sight.Failed, Sight.Served));
        cluster["s2"].Observes(Sees("s1", Sight.Blind, Sight.Served), Sees("s2", Sight.Failed));
        cluster.Run(Long);

        Assert.Equal(1, cluster["s2"].Operations.Count(static one => one.Text == $"Start {Address}"));
        Assert.Single(cluster.HoldersOf(Address));
    }

    [Fact]
    public void PortsThatAreClosedToThePeersEverywhere_MoveNothing()
    {
        var cluster = Warm();
        cluster["s1"].Observes(Sees("s1", Sight.Failed), Sees("s2", Sight.Blind, Sight.Failed));
        cluster["s2"].Observes(Sees("s1", Sight.Failed, Sight.Failed));
        cluster.Run(Long);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));

        cluster["s1"].Ask(Ask(CommandKind.Takeover) with { Node = "s2" });

        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
    }

    [Theory]
    [InlineData(CommandKind.Takeover, "s2")]
    [InlineData(CommandKind.Standby, "s1")]
    public void MoveToAClosedNode_IsRejectedUnlessForced(CommandKind kind, string node)
    {
        var cluster = Observed();
        cluster["s1"].Observes(Sees("s1", Sight.Served), Sees("s2", Sight.Blind, Sight.Failed));
        cluster.Run(Second);

        cluster["s1"].Ask(Ask(kind) with { Node = node });
        Assert.Equal(RejectionCode.ServiceWouldStop, cluster["s1"].LastAnswer?.Rejection?.Code);

        cluster["s1"].Ask(Ask(kind) with { Node = node, Force = true });
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
    }

    [Theory]
    [InlineData(Sight.Failed, new[] { 80, 443 }, new int[0], new[] { 80, 443 })]
    [InlineData(Sight.Served, new[] { 443, 8404 }, new[] { 8404 }, new[] { 443 })]
    [InlineData(Sight.Served, new[] { 8404 }, new[] { 8404 }, null)]
    [InlineData(Sight.Served, new[] { 8404 }, null, null)]
    public void PortsThatOnlyTheStandbyCloses_AreInEachSnapshot_AndRejectAMove(
        Sight host, int[] onStandby, int[]? onOwner, int[]? lost)
    {
        var cluster = WithClosedPorts(host, onStandby, onOwner);

        Assert.All(cluster.Names, name => Assert.Equal(lost, cluster[name].Snapshot.Groups
            .SelectMany(static group => group.Unreachable ?? []).SingleOrDefault(static one => one.Node == "s2")?.Ports
            .ToArray()));
        cluster["s1"].Ask(Ask(CommandKind.Takeover) with { Node = "s2" });
        cluster.Run(Second);
        Assert.Equal([lost is null ? "s2" : "s1"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void StandbyThatClosesOnePort_StillReplacesAnOwnerThatFails()
    {
        var cluster = WithClosedPorts(Sight.Served, [443], []);

        cluster["s1"].BreakHaproxy();
        cluster["s1"].TakeAway(Haproxy);

        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
    }

    [Fact]
    public void OwnerWithoutItsOwnAddress_ReleasesTheVirtualIpOnlyToAPeerThatServesIt()
    {
        var cluster = Observed();
        var lost = Sees("s1", Sight.Served) with { IsUnresolved = true };
        cluster.CutBoth("s1", "s2");
        cluster["s1"].Observes(lost);
        cluster.Run(Long);
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Address));

        cluster["s1"].ServesWithoutHeartbeats = false;
        cluster["s2"].ServesWithoutHeartbeats = true;
        cluster["s1"].Observes(lost, Sees("s2", Sight.Served));
        cluster.Run(Second / 2);

        Assert.Equal(["s2"], cluster.HoldersOf(Address));
    }

    [Theory]
    [InlineData(3000, true)]
    [InlineData(600, false)]
    public void KilledHaproxyWithoutAStandby_RestartsAtOnce_UnlessItIsInACrashLoop(int runsMs, bool isAlwaysPrompt)
    {
        var cluster = Warm();
        cluster["s2"].PowerOff();
        cluster.Run(Long);
        List<TimeSpan> outages = [];

        for (var kill = 0; kill < 8; kill++)
        {
            var killedAt = cluster.Now;
            cluster["s1"].TakeAway(Haproxy);
            cluster.RunUntil(() => cluster["s1"].Runs(Haproxy) && cluster["s1"].Runs(Address), Long);
            outages.Add(cluster.Now - killedAt);
            cluster.Run(TimeSpan.FromMilliseconds(runsMs));
        }

        Assert.True(isAlwaysPrompt == outages.Max() < Second / 4, string.Join(' ', outages));
    }

    [Fact]
    public void OwnerDoesNotYieldToAClaimThatClientsCannotReach()
    {
        var cluster = Observed();
        cluster.Cut("s1", "s2");
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
        cluster["s1"].Observes(Sees("s1", Sight.Served), Sees("s2", Sight.Failed, Sight.Failed));
        cluster["s2"].ReceivesRival(Address);
        cluster.Run(Long);

        Assert.True(cluster["s1"].Runs(Address), cluster.Transcript.ToString());
    }
}
