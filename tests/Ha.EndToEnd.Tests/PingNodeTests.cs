using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Clusters;

namespace Ha.EndToEnd.Tests;

/// <summary>The reference cluster's own ha.cf: its gateway is a ping node, and ipfail is asked for.</summary>
public sealed class PingNodeTests(ITestOutputHelper output) : ClusterScenario(output)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void ActiveNodeLosesItsPingNode_TheOtherServes_AndTheGroupFailsBackOnce()
    {
        BuildAndServe(Calm);
        WaitUntil(() => Cluster.Nodes.All(node => Gateway("s1", node) == PingState.Answers
            && Gateway("s2", node) == PingState.Answers), "the gateway is not seen");
        Assert.Contains("Ping node 192.168.1.2  s1: up  s2: up",
            S1.Cli("status", "--verbose").Output, StringComparison.Ordinal);

        var from = LabClock.Now;
        Cluster.Lab.Switch.CutPing(S1.Node);
        Probe.WaitUntilServedBy(S2.Node, Soon);
        WaitUntil(() => S2.Saw(EventKind.TransitionStarted, static one =>
            one.Has("causeMessage", nameof(ConnectivityMessages.PingNodeDownCause))
            && (one.Fact("pingNode"), one.Fact("node")) is ("192.168.1.2", "s1")), "no event has the cause");
        Last(5);

        // What answers both nodes no more moves nothing.
        Cluster.Lab.Switch.Heal();
        Probe.WaitUntilServedBy(S1.Node, Soon);
        Cluster.Lab.Switch.CutPing(Cluster.Lab.Gateway);
        WaitUntil(() => Gateway("s1", S1) == PingState.Dead && Gateway("s2", S1) == PingState.Dead,
            "the gateway is not missed");
        Last(5);

        AssertNeverTwoOwners(from);
        Assert.Equal(["s2", "s1"], Cluster.Lab.Vip.Ownership.Changes
            .Where(change => change.At > from && change.Holds).Select(static change => change.Node));
        Assert.All(Cluster.Nodes, node => Assert.False(node.Saw(EventKind.NodeDead), node.Transcript));
    }

    private static PingState? Gateway(string seenBy, HaNode node) => node.Snapshot?.PingNodes
        .FirstOrDefault(static one => one.Name == "192.168.1.2")?.Nodes
        .FirstOrDefault(one => one.Node == seenBy)?.State;
}
