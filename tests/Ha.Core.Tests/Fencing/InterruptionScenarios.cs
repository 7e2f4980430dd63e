using Ha.Core.Contracts;
using Ha.Core.Driver;
using static Ha.Core.Tests.Engine.HaproxyCluster;
using static Ha.Core.Tests.Fencing.ProtectedCluster;

namespace Ha.Core.Tests.Fencing;

/// <summary>With a witness or quorum, connections survive if HAProxy keeps running and the address returns.</summary>
public sealed class InterruptionScenarios
{
    public static TheoryData<int, string> Owners =>
        new() { { 2, "s1" }, { 2, "s2" }, { 3, "s1" }, { 3, "s2" }, { 3, "s3" } };

    [Theory]
    [MemberData(nameof(Owners))]
    [Trait(Category.Name, Category.Ci)]
    public void WholeNetworkIsInterrupted_HaproxyKeepsRunning_AndTheOwnerGetsItsAddressBack(int nodes, string owner)
    {
        var cluster = Serving(nodes, owner);
        foreach (var seconds in (double[])[1, 1.4, 1.6, 1.8, 2, 2.2, 3, 10])
        {
            cluster.Isolate([.. cluster.Names]);
            cluster.RunSafely(seconds);
            cluster.Reconnect();
            if (seconds >= 3) cluster.Isolate(owner);
            cluster.RunSafely(0.8);
            cluster.Reconnect();
            cluster.RunSafely(1);
            Assert.Equal([owner], cluster.HoldersOf(Address));
            cluster.RunSafely(5.1);
        }

        Assert.Equal([owner], cluster.NodesThat(OperationKind.Start, Address));
        Assert.Empty(cluster.NodesThat(OperationKind.Stop, Haproxy));
    }

    [Theory]
    [MemberData(nameof(Owners))]
    [Trait(Category.Name, Category.Ci)]
    public void StandbyIsIsolatedOrPaused_NothingStartsOrStops(int nodes, string owner)
    {
        var cluster = Serving(nodes, owner);
        var standby = owner == "s1" ? "s2" : "s1";
        foreach (var seconds in (double[])[1.4, 1.5, 1.6, 1.7, 1.8, 1.9, 2, 2.2, 8])
        {
            cluster.Isolate(standby);
            cluster.RunSafely(seconds);
            cluster.Reconnect();
            cluster.RunSafely(4.1);
            cluster[standby].Pause();
            cluster.RunSafely(seconds);
            cluster[standby].Resume();
            cluster.RunSafely(4.2);
        }

        Assert.Empty(cluster.NodesThat(OperationKind.Stop, Address));
        Assert.Empty(cluster.NodesThat(OperationKind.Stop, Haproxy));
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void OwnerWithAWitnessPausesWithinTheDeadtime_NoOtherNodeServes_AndHaproxyKeepsRunning(string owner)
    {
        var cluster = Serving(2, owner);
        foreach (var seconds in (double[])[1, 1.5, 1.7, 1.9, 1.96])
        {
            cluster[owner].Pause();
            cluster.RunSafely(seconds);
            cluster[owner].Resume();
            cluster.RunSafely(5.1);
            Assert.Equal([owner], cluster.HoldersOf(Address));
        }

        Assert.Empty(cluster.NodesThat(OperationKind.Start, Address).Except([owner]));
        Assert.Empty(cluster.NodesThat(OperationKind.Stop, Haproxy));
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void AnotherNodeHasServedMeanwhile_ItKeepsTheAddress(int nodes)
    {
        var cluster = Serving(nodes, "s1");
        cluster.Isolate("s1");
        cluster.Run(8 * Second);
        cluster.Reconnect();
        cluster.RunSafely(5);

        Assert.Equal(["s2"], cluster.HoldersOf(Address));
        Assert.All(cluster["s1"].PlannerState.Nodes, static node => Assert.Null(node.ReleasedAddresses));
    }

    [Theory]
    [InlineData(Uplink.Works, "s2")]
    [InlineData(Uplink.Lost, "s1")]
    [InlineData(Uplink.Unknown, "s1")]
    public void OwnerReachesOnlyTheWitness_ItYieldsOnlyToAPeerThatReachesItsGateway(Uplink ofStandby, string owner)
    {
        var cluster = Serving(2, "s1");
        cluster.CutBoth("s1", "s2");
        cluster.RunSafely(4);
        cluster["s1"].SeesGateway(Uplink.Lost);
        cluster["s2"].SeesGateway(ofStandby);
        cluster.RunSafely(4);
        Assert.Equal([owner], cluster.HoldersOf(Address));

        cluster.RunSafely(15);
        cluster.Reconnect();
        cluster.RunSafely(5);
        Assert.DoesNotContain(owner, cluster.NodesThat(OperationKind.Stop, Address));
    }

    [Fact]
    public void LinkBetweenCoordinatorAndOwnerFails_TheOwnerReleases_AndTheThirdNodeSeesNoSplitBrain()
    {
        var cluster = Serving(3, "s2");
        cluster.CutBoth("s1", "s2");
        cluster.RunSafely(10);

        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        Assert.NotEqual(VerdictLevel.Down, cluster["s3"].Health().Level);
    }
}
