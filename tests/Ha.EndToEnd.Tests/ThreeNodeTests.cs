using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>The reference cluster with a third node: a majority decides.</summary>
public sealed class ThreeNodeTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    public void PreferredNodeDies_AnotherServes_AndServiceReturnsWithTheNode()
    {
        BuildAndServe(Quick, nodes: 3);
        var foretold = S3.Cli("simulate", "--fail-node", "s1");
        Assert.True(foretold.ExitCode == 0, foretold.Output + foretold.Error);
        Print(foretold.Output);

        var died = S1.Node.Die();
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S2.Node) || Cluster.Lab.Vip.IsOnlyOn(S3.Node), "nobody takes over");
        var heir = Cluster.Nodes.Single(node => Cluster.Lab.Vip.IsOnlyOn(node.Node));
        Probe.WaitUntilServedBy(heir.Node, Soon);
        Assert.Contains($"s1 -> {heir.Node.Name}; SERVICE INTERRUPTED", foretold.Output, StringComparison.Ordinal);
        AssertCameBack(died);

        S1.Node.Boot();
        var back = LabClock.Now;
        S1.StartAgent();
        Probe.WaitUntilServedBy(S1.Node, Soon);
        AssertCameBack(back);
        AssertNeverTwoOwners(died);
        WaitUntil(() => heir.Saw(EventKind.TransitionStarted,
            static one => (one.Fact("cause"), one.Fact("causeSubject")) is ("nodeDead", "s1")), heir.Transcript);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void ActiveNodeIsCutOff_ItStopsWithoutQuorum_AndTheMajorityServes()
    {
        BuildAndServe(Quick, nodes: 3);

        var cut = LabClock.Now;
        Cluster.Lab.Switch.Cut(S1.Node);
        WaitUntil(() => !Cluster.Lab.Vip.Holders.Contains(S1.Node.Name), "s1 goes on without quorum");
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S2.Node) || Cluster.Lab.Vip.IsOnlyOn(S3.Node), "nobody takes over");
        var heir = Cluster.Nodes.Single(node => Cluster.Lab.Vip.IsOnlyOn(node.Node));
        Probe.WaitUntilServedBy(heir.Node, Soon);
        AssertCameBack(cut);
        AssertReportsNoQuorum(S1);
        WaitUntil(() => S1.Node.Processes("haproxy").Count == 0, "haproxy goes on on s1");

        Cluster.Lab.Switch.Heal();
        WaitUntil(() => Cluster.Lab.Vip.IsOnlyOn(S1.Node), "s1 does not take its group back");
        Probe.WaitUntilServedBy(S1.Node, Soon);
    }

    [Fact]
    public void NodeWithoutServiceIsCutOff_TheServiceStaysWhereItIs_AndItStartsNothing()
    {
        BuildAndServe(Calm, nodes: 3);

        // Two unicast lines a node: over each exactly one peer is expected.
        Last(Calm.DeadtimeSpan.TotalSeconds + 1);
        Assert.All(Cluster.Nodes, node => Assert.False(node.Saw(EventKind.LinkDead), node.Transcript));

        var cut = LabClock.Now;
        Cluster.Lab.Switch.Cut(S3.Node);
        WaitUntil(() => S1.View("s3") is { State: NodeState.Dead } && S3.View("s1") is { State: NodeState.Dead },
            "the cut is not noticed");
        Last(2);

        AssertNoChangeOfOwner(cut);
        Assert.Equal(["s1"], Probe.Recording.ServedBy(cut));
        AssertReportsNoQuorum(S3);
    }

    private void AssertReportsNoQuorum(HaNode node) => WaitUntil(() => node.Events.Any(one =>
        one.Kind is EventKind.TransitionStarted or EventKind.GroupFailed
            && one.Sentence.Contains(
            PlacementMessages.PlacementNoQuorum([node.Node.Name], 3, "stop").Text, StringComparison.Ordinal)),
        node.Transcript);
}
