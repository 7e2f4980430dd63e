using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// What a node sends arrives, and nothing reaches it: who hears nobody is the sick one. HAProxy runs on both nodes.
/// </summary>
public sealed class DeafScenarios
{
    private static readonly TimeSpan Deadtime = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan Heartbeat = TimeSpan.FromMilliseconds(100);

    private static void Deafen(ScenarioCluster cluster, string node)
    {
        foreach (var other in cluster.Names)
        {
            if (other != node) cluster.Cut(other, node);
        }
    }

    private static int Count(ScenarioCluster cluster, string node, string operation) =>
        cluster[node].Operations.Count(one => one.Text == operation);

    [Fact]
    public void OwnerReceivesNothing_ThePeerTakesOverWithinDeadtime_AndOneOwnerRemainsAfterRecovery()
    {
        var cluster = Warm();
        Deafen(cluster, "s1");
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Deadtime + Heartbeat);
        cluster.Run(20 * Second);
        Assert.True(cluster["s2"].Runs(Address), cluster.Transcript.ToString());
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind == EventKind.AuthorityLost);
        Assert.Equal(NodeMessages.NodeReceivesNothingReason().Text, cluster["s2"].Snapshot.Nodes[0].Reason);

        cluster.HealAll();
        cluster.RunUntil(() => cluster.HoldersOf(Address).Count() == 1, Second);
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
    }

    [Fact]
    public void StandbyIsDeaf_TheHolderKeepsServing_AndAnnouncesItsAddressAgainWhenTheDeafOneClaimsIt()
    {
        var cluster = Warm();
        Deafen(cluster, "s2");
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
        cluster.RunUntil(() => Count(cluster, "s1", $"Announce {Address}") > 0, Heartbeat);
        cluster.Run(20 * Second);
        Assert.True(cluster["s1"].Runs(Address), cluster.Transcript.ToString());
        Assert.DoesNotContain(cluster["s1"].Events, one => one.Kind == EventKind.AuthorityLost);
        Assert.InRange(Count(cluster, "s1", $"Announce {Address}"), 1, 3);

        cluster["s1"].ReceivesRival(Address);
        Assert.Equal($"Announce {Address}", cluster["s1"].Operations[^1].Text);

        cluster.HealAll();
        cluster.RunUntil(() => cluster.HoldersOf(Address).SequenceEqual(["s1"]), Second);
        Assert.Equal(0, Count(cluster, "s1", $"Stop {Address}"));
        Assert.Equal(0, Count(cluster, "s2", $"Stop {Haproxy}"));
    }

    // Found by the simulator, seed 211: the other heard nobody because this node had been away, and served by then.
    [Fact]
    public void PeerReceivedNothingWhileThisNodeWasPaused_ThePeerIsNotTreatedAsFailed()
    {
        var cluster = Warm();
        cluster.Cut("s1", "s2");
        cluster.Run(Deadtime * 3 / 4);
        cluster["s1"].Pause();
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
        cluster.Run(Second);
        cluster.HealAll();
        cluster["s1"].Resume();
        cluster.RunUntil(() => cluster.HoldersOf(Address).Count() == 1, Second);
        Assert.DoesNotContain(cluster["s1"].Events, one => one.Is(nameof(NodeMessages.NodeReceivesNothing))
            || one.Has("causeMessage", nameof(NodeMessages.NodeReceivesNothingCause)));
    }

    // Heartbeats are blocked in one direction, the link itself is not: who hears a foreign claim is not deaf.
    [Fact]
    public void OnlyHeartbeatsAreBlockedOneWay_TheOtherReceivesTheRivalsClaim_TheNodeThatKnowsGivesWay()
    {
        var cluster = Warm();
        Deafen(cluster, "s2");
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Second);
        cluster["s2"].ReceivesRival(Address);

        cluster.RunUntil(() => cluster.HoldersOf(Address).SequenceEqual(["s2"]), Second);
        cluster.Run(10 * Second);
        Assert.Equal(["s2"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void ThreeNodes_TheHolderIsDeaf_TheMajorityGoesOn()
    {
        var cluster = new ScenarioCluster(names: ["s1", "s2", "s3"]);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), 5 * Second);
        cluster.Run(Second);
        Deafen(cluster, "s1");

        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Second);
        cluster.Run(3 * Second);
        Assert.Equal(["s2"], cluster.HoldersOf(ScenarioCluster.Group));
    }

    [Fact]
    public void OneInThreePacketsIsLost_NothingMoves()
    {
        var cluster = Warm();
        var before = Starts(cluster);
        cluster.Loses = 30;
        cluster.Run(300 * Second);
        Assert.Equal(before, Starts(cluster));
        Assert.DoesNotContain(cluster["s1"].Events, one => one.Kind is EventKind.AuthorityLost or EventKind.NodeDead);
    }

    private static int Starts(ScenarioCluster cluster) => cluster.Names.Sum(name =>
        cluster[name].Operations.Count(one => one.Text is $"Start {Address}" or $"Stop {Address}"));
}
