using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A node whose default route or MTU is worse than its peer's.</summary>
public sealed class NetworkScenarios
{
    private const string One = "192.168.1.202", Two = "192.168.1.203";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void OwnerLosesItsDefaultRoute_TheGroupMoves_AndFailsBackOnlyWithTheRoute()
    {
        var cluster = Serving();

        cluster["s1"].HasNetwork(null);
        cluster.RunUntil(() => IsOn(cluster, "s2"), Second / 2);
        cluster.Run(10 * Second);

        Assert.True(IsOn(cluster, "s2"));
        Assert.NotNull(Standby(cluster).Obstacle);
        cluster["s1"].HasNetwork(One);
        cluster.RunUntil(() => IsOn(cluster, "s1"), 5 * Second);
    }

    [Fact]
    public void OnlyTheStandbyGetsADefaultRoute_TheGroupMovesThere()
    {
        var cluster = Serving(one: null, two: null);

        cluster["s2"].HasNetwork(Two);

        cluster.RunUntil(() => IsOn(cluster, "s2"), Second / 2);
    }

    [Theory]
    [InlineData(null, 1500, null)]
    [InlineData(null, 1500, "2001:db8::2")]
    [InlineData(null, 1500, "192.168.1.100")]
    [InlineData(One, 1400, Two)]
    public void NoPeerServesClientsBetter_NothingMoves(string? one, int mtu, string? two)
    {
        var cluster = Serving();
        cluster["s1"].Carried.Clear();

        cluster["s2"].HasNetwork(two);
        cluster.Run(Second);
        cluster["s1"].HasNetwork(one, mtu);
        cluster.Run(10 * Second);

        Assert.DoesNotContain($"Stop {Group}", cluster["s1"].Carried);
        Assert.Null(Standby(cluster).Obstacle);
    }

    [Theory]
    [InlineData(null, 1500)]
    [InlineData(Two, 1400)]
    public void StandbyWithAWorseNetwork_IsNotReady_ButServesWhenNoOtherNodeIsLeft(string? source, int mtu)
    {
        var cluster = Serving();
        cluster["s2"].HasNetwork(source, mtu);
        cluster.Run(Second);
        Assert.NotNull(Standby(cluster).Obstacle);

        cluster["s1"].Stop();

        cluster.RunUntil(() => IsOn(cluster, "s2"), 5 * Second);
    }

    [Fact]
    public void SmallerMtu_DoesNotKeepTheGroupOnAnOwnerWithoutARoute_ButPreventsAFailback()
    {
        var cluster = Serving();
        cluster["s2"].HasNetwork(Two, 1400);
        cluster["s1"].HasNetwork(null);
        cluster.RunUntil(() => IsOn(cluster, "s2"), Second / 2);

        cluster["s1"].HasNetwork(One, 1300);
        cluster.Run(10 * Second);

        Assert.True(IsOn(cluster, "s2"));
        cluster["s1"].HasNetwork(One, 1400);
        cluster.RunUntil(() => IsOn(cluster, "s1"), 5 * Second);
    }

    [Fact]
    public void OwnerLosesItsRouteWhileThePeerIsInStandby_TheGroupStays()
    {
        var cluster = Serving();
        cluster["s2"].Ask(ConfiguredCluster.Ask(CommandKind.Standby) with { Node = "s2" });
        cluster.Run(Second);
        cluster["s1"].Carried.Clear();

        cluster["s1"].HasNetwork(null);
        cluster.Run(10 * Second);

        Assert.DoesNotContain($"Stop {Group}", cluster["s1"].Carried);
    }

    private static bool IsOn(ScenarioCluster cluster, string node) =>
        cluster.HoldersOf(Group).SequenceEqual([node]) && cluster.HoldersOf(Proxy).SequenceEqual([node]);

    private static FailoverCandidate Standby(ScenarioCluster cluster) =>
        Assert.Single(FailoverCandidates.Of(cluster["s1"].Snapshot, cluster["s1"].Snapshot.Groups[0]));

    private static ScenarioCluster Serving(string? one = One, string? two = Two)
    {
        var cluster = new ScenarioCluster(AutoFailback.On);
        cluster.StartAll();
        cluster["s1"].HasNetwork(one);
        cluster["s2"].HasNetwork(two);
        cluster.RunUntil(() => IsOn(cluster, "s1"), 5 * Second);
        cluster.Run(Second);
        return cluster;
    }
}
