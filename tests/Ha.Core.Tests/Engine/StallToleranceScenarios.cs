using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using static Ha.Core.Tests.Engine.ScenarioCluster;
using static Ha.Core.Tests.Engine.ServingPair;

namespace Ha.Core.Tests.Engine;

/// <summary>The agent of the active node is silent, and its host may or may not be.</summary>
public sealed class StallToleranceScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Tolerance = 10 * Second;
    private static readonly TimeSpan Deadtime = 2 * Second;

    [Theory]
    [InlineData(500, "s1", "s2")]
    [InlineData(500, "s2", "s1")]
    [InlineData(5, "s1", "s2")]
    public void AgentStallsWhileItsHostResponds_NothingMoves_AndOneWarningIsRaised(
        int keepaliveMs, string active, string standby)
    {
        var cluster = Tolerant(keepaliveMs, active);

        cluster[active].Pause();
        cluster.Run(7 * Second);
        Assert.Equal(EventSeverity.Warning, Assert.Single(cluster[standby].Events, IsLate).Severity);
        Assert.Equal(active, cluster[standby].Snapshot.Nodes.Single(node => node.HostRespondedAt is not null).Name);
        cluster[active].Resume();
        cluster.Run(2 * Tolerance);

        Assert.True(Serves(cluster, active) && AtRest(cluster), cluster.Transcript.ToString());
        Assert.All(cluster[standby].Snapshot.Nodes, static node => Assert.Null(node.HostRespondedAt));
        Assert.All(cluster.Names, name => Assert.DoesNotContain(cluster[name].Events,
            static one => one.Kind is EventKind.NodeDead or EventKind.ViewInstalled or EventKind.TransitionStarted));
    }

    [Fact]
    public void PowerLoss_FailsOverAsSoonAsWithoutTheTolerance()
    {
        static TimeSpan Outage(TimeSpan? tolerance)
        {
            var cluster = Pair(tolerance, 500, "s1");
            cluster["s1"].PowerOff();
            return cluster.RunUntil(() => cluster["s2"].Runs(Group), Deadtime + Second);
        }

        Assert.Equal(Outage(null), Outage(Tolerance));
    }

    [Theory]
    [InlineData(Group, nameof(NodeMessages.NodeStallEndedByHost))]
    [InlineData(Proxy, nameof(NodeMessages.NodeStallEndedByService))]
    public void AddressOrServiceEndsDuringTheStall_ThePeerTakesOverWithinHalfTheDeadtime(string lost, string why)
    {
        var cluster = Tolerant();
        cluster["s1"].Pause();
        cluster.Run(4 * Second);

        cluster["s1"].Ends(lost);

        cluster.RunUntil(() => cluster["s2"].Runs(Group), (Deadtime / 2) + TimeSpan.FromMilliseconds(10));
        AssertDeath(cluster["s2"], why);
    }

    [Fact]
    public void OnlyHeartbeatsAreLost_TheWaitIsBounded_AndOneOwnerRemainsAfterwards()
    {
        var cluster = Tolerant();

        cluster.CutBoth("s1", "s2");
        var waited = cluster.RunUntil(() => cluster["s2"].Runs(Group), 2 * Tolerance);
        cluster.HealAll();

        Assert.InRange(waited, Tolerance + LeaseRule.KernelDelay, Tolerance + LeaseRule.KernelDelay + Deadtime);
        AssertDeath(cluster["s2"], nameof(NodeMessages.NodeStallToleranceExpired));
        cluster.RunUntil(() => Serves(cluster, "s1") && AtRest(cluster), Tolerance);
    }

    [Fact]
    public void ProbesAreDropped_ThePeerTakesOverAtTheDeadtime()
    {
        var cluster = Tolerant();
        cluster["s1"].AnswersProbes = false;

        cluster["s1"].Pause();

        Assert.InRange(cluster.RunUntil(() => cluster["s2"].Runs(Group), Tolerance), Second, Deadtime + (Second / 10));
    }

    [Fact]
    public void StandbyStallsToo_ItsOwnStallDoesNotCountAgainstTheHost()
    {
        var cluster = Tolerant();
        cluster["s1"].Pause();
        cluster.Run(3 * Second);

        cluster["s2"].Pause();
        cluster.Run(2 * Second);
        cluster["s2"].Resume();
        cluster.Run(2 * Second);

        Assert.True(Serves(cluster, "s1"), cluster.Transcript.ToString());
    }

    [Fact]
    public void KilledAgentRestartsAfterTheDeadtime_ItKeepsItsResources()
    {
        var cluster = Tolerant();

        cluster["s1"].KillAgent();
        cluster.Run(5 * Second);
        cluster["s1"].Start();
        cluster.Run(2 * Tolerance);

        Assert.True(Serves(cluster, "s1") && AtRest(cluster), cluster.Transcript.ToString());
        Assert.DoesNotContain(cluster["s2"].Operations, static one => one.Text == $"Start {Group}");
    }

    [Fact]
    public void HeartbeatsArriveOrTheStandbyIsSilent_NoProbeIsSent()
    {
        var cluster = Tolerant();
        cluster.Run(Tolerance);

        cluster["s2"].Pause();
        cluster.Run(Deadtime + Second);

        Assert.Equal((0, 0), (cluster["s1"].HostProbes, cluster["s2"].HostProbes));
        Assert.Contains(cluster["s1"].Events, static one => one.Kind == EventKind.NodeDead);
    }

    [Theory]
    [InlineData(ProtectionMode.Unprotected, false, StallObstacle.None, 10)]
    [InlineData(ProtectionMode.Quorum, false, StallObstacle.NotAPair, 1)]
    [InlineData(ProtectionMode.Arbiter, false, StallObstacle.Protection, 1)]
    [InlineData(ProtectionMode.Veto, true, StallObstacle.VrrpBridge, 1)]
    public void Tolerance_LengthensALeaseOnlyInAnUnprotectedPair(
        ProtectionMode protection, bool hasBridge, StallObstacle obstacle, int lease)
    {
        var tolerance = StallTolerance.Of(Tolerance, protection, hasBridge);

        Assert.Equal((obstacle, lease), (tolerance.Obstacle, LeaseRule.Lease(1, tolerance)));
        Assert.Equal((0, 30), (LeaseRule.Lease(0, tolerance), LeaseRule.Lease(30, tolerance)));
    }

    private static bool IsLate(ClusterEvent happened) => happened.Kind == EventKind.NodeLate;

    private static void AssertDeath(ScenarioNode observer, string why) => Assert.Equal(why,
        Assert.Single(observer.Events, static one => one.Kind == EventKind.NodeDead).Data["evidence"],
        ignoreCase: true);

    private static ScenarioCluster Tolerant(int keepaliveMs = 500, string active = "s1") =>
        Pair(Tolerance, keepaliveMs, active);

    private static ScenarioCluster Pair(TimeSpan? tolerance, int keepaliveMs, string active)
    {
        var cluster = new ScenarioCluster(AutoFailback.On) { Keepalive = TimeSpan.FromMilliseconds(keepaliveMs) };
        cluster.StartAll();
        cluster.RunUntil(() => Serves(cluster, "s1") && AtRest(cluster), ConfiguredCluster.Long);
        var document = cluster["s1"].History.Current!.Document;
        ConfiguredCluster.Configure(cluster, "s1", document with
        {
            Options = document.Options! with { StallTolerance = tolerance, BatchLimit = 10 },
            Locations = [.. document.Locations.Select(location => location with { Node = active })],
        });
        cluster.Run(5 * Second);
        Assert.True(Serves(cluster, active));
        foreach (var name in cluster.Names) cluster[name].Events.Clear();
        return cluster;
    }
}
