using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Model.Safety;
using Ha.Core.Tests.Engine;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Connectivity;

/// <summary>Ping nodes and what follows from them, for groups that run and for nodes that are lost.</summary>
public sealed class ConnectivityScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static bool IsActiveOnly(ScenarioCluster cluster, string node) =>
        cluster.HoldersOf(Group).SequenceEqual([node]) && cluster.HoldersOf(Proxy).SequenceEqual([node]);

    private static (ScenarioCluster Cluster, PingRounds Pings) Running(
        Action<ScenarioCluster>? prepare = null, AutoFailback failback = AutoFailback.On, params string[] names)
    {
        var cluster = new ScenarioCluster(failback, names) { PingNodes = ["gateway"] };
        prepare?.Invoke(cluster);
        var pings = new PingRounds(cluster);
        cluster.StartAll();
        cluster.RunUntil(() => IsActiveOnly(cluster, "s1"), 5 * Second);
        cluster.Run(3 * Second);
        return (cluster, pings);
    }

    private static int Moves(ScenarioCluster cluster) => cluster.Names
        .Sum(name => cluster[name].Operations.Count(one => one.Text == $"Start {Group}"));

    [Fact]
    public void NodeLosesItsGateway_ItsGroupFailsOverOnce_AndFailsBackWhenTheGatewayIsStable()
    {
        var (cluster, pings) = Running();
        pings.Lose("s1");
        var took = cluster.RunUntil(() => IsActiveOnly(cluster, "s2"), 10 * Second);
        Assert.InRange(took, 2 * Second, 3.5 * Second);
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.TransitionStarted
            && one.Fact("trigger") == ConnectivityMessages.PingNodeDownCause("gateway", "s1").Description.Text);
        var fewer = NodeReasonMessages.PlacementNodeReason(
            NodeReasonKind.FewerPingNodes, "s2", "", 0, 0, NodeReasonMessages.PlacementPingCounts(0, 1, 1, 1));
        Assert.Contains(fewer.Text, cluster["s1"].Snapshot.Groups[0].Reason, StringComparison.Ordinal);

        pings.Find("s1");
        cluster.Run(Second);
        Assert.True(IsActiveOnly(cluster, "s2"), cluster.Transcript.ToString());
        cluster.RunUntil(() => IsActiveOnly(cluster, "s1"), 5 * Second);
        cluster.Run(60 * Second);
        Assert.Equal(3, Moves(cluster));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void GatewayComesAndGoes_TheGroupMovesLessAndLess()
    {
        var (cluster, pings) = Running();
        for (var minute = 0; minute < 10; minute++)
        {
            for (var times = 0; times < 6; times++)
            {
                pings.Lose("s1");
                cluster.Run(4 * Second);
                pings.Find("s1");
                cluster.Run(6 * Second);
            }
        }

        // Sixty losses.
        Assert.InRange(Moves(cluster), 2, 12);
    }

    [Fact]
    public void AllPingNodesAreGoneAtOnce_NothingMoves()
    {
        var (cluster, pings) = Running(one => one.PingNodes = ["gateway", "other"]);
        for (var ping = 0; ping < 2; ping++)
        {
            pings.Lose("s1", ping);
            pings.Lose("s2", ping);
        }

        cluster.Run(60 * Second);
        pings.Find("s1");
        pings.Find("s1", 1);
        pings.Find("s2");
        pings.Find("s2", 1);
        cluster.Run(60 * Second);
        Assert.True(IsActiveOnly(cluster, "s1"));
        Assert.Equal(1, Moves(cluster));
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.PingNodeDead);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void ThirtyPercentOfAllPacketsAreLost_NothingMovesInAnHour()
    {
        var (cluster, pings) = Running();
        // Half of all questions and answers together.
        pings.Loses = 51;
        cluster.Run(TimeSpan.FromHours(1));
        Assert.Equal(1, Moves(cluster));
    }

    [Fact]
    public void WithoutIpfail_PingNodesAreWatched_AndMoveNothing()
    {
        var (cluster, pings) = Running(one => one.HasIpfail = false);
        pings.Lose("s1");
        cluster.Run(60 * Second);
        Assert.True(IsActiveOnly(cluster, "s1"));
        Assert.Equal([PingState.Dead, PingState.Answers],
            cluster["s2"].Snapshot.PingNodes.Single().Nodes.Select(one => one.State));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OtherNodeLacksPingNodes_OrInStandby_OrInMaintenance_NothingMoves()
    {
        var (uneven, rounds) = Running(one => one["s2"].LacksPingNodes = true);
        rounds.Lose("s1");
        uneven.Run(30 * Second);
        Assert.True(IsActiveOnly(uneven, "s1"));

        foreach (var kind in new[] { CommandKind.Standby, CommandKind.Maintenance })
        {
            var (cluster, pings) = Running();
            cluster["s1"].Ask(new OperatorCommand
            {
                Id = "1", Kind = kind, Node = "s2", Enabled = true, Actor = "test",
            });
            pings.Lose("s1");
            cluster.Run(30 * Second);
            Assert.True(IsActiveOnly(cluster, "s1"), $"{kind}: {cluster.Transcript}");
        }
    }

    [Fact]
    public void NodeThatSeesMoreDies_TheGroupRunsWhereFewerAreSeen()
    {
        var (cluster, pings) = Running();
        pings.Lose("s1");
        cluster.RunUntil(() => IsActiveOnly(cluster, "s2"), 10 * Second);
        cluster["s2"].PowerOff();
        cluster.RunUntil(() => IsActiveOnly(cluster, "s1"), 5 * Second);
    }

    [Fact]
    public void PingNodeIsANodeOfTheCluster_ItDoesNotCount_AndThatIsReported()
    {
        var (cluster, pings) = Running(one => one.PingNodes = ["gateway", "s2-address"]);
        pings.Own = ("s2", 1);
        pings.Lose("s1", 1);
        cluster.Run(30 * Second);
        Assert.True(IsActiveOnly(cluster, "s1"));
        Assert.Single(cluster["s2"].Events, one => one.Kind == EventKind.ConfigurationWarning
            && one.Is(nameof(ConnectivityMessages.PingNodeIsLocal))
            && (one.Fact("pingNode"), one.Fact("node")) == ("s2-address", "s2"));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void SplitWithVeto_TheIsolatedHolderReleasesBeforeTheOtherTakesOver()
    {
        var (cluster, pings) = Running(one => one.Reconfigure = configuration => configuration with
        {
            Safety = new SafetySettings { Unprotected = UnprotectedTakeover.Veto },
        });
        cluster.CutBoth("s1", "s2");
        pings.Lose("s1");
        cluster.RunUntil(() =>
        {
            Assert.True(cluster.HoldersOf(Group).Count() <= 1, cluster.Transcript.ToString());
            return IsActiveOnly(cluster, "s2");
        }, 10 * Second);
        cluster.Run(30 * Second);
        Assert.True(IsActiveOnly(cluster, "s2"), cluster.Transcript.ToString());

        // Its network comes back before it hears the other one.
        pings.Find("s1");
        cluster.Run(Second);
        cluster.HealAll();
        cluster.RunUntil(() =>
        {
            Assert.True(cluster.HoldersOf(Group).Count() <= 1, cluster.Transcript.ToString());
            return IsActiveOnly(cluster, "s1");
        }, 30 * Second);
    }

    [Fact]
    public void SplitWithVeto_TheIsolatedNodeThatHoldsNothingTakesNothingOver()
    {
        var (cluster, pings) = Running(one => one.Reconfigure = configuration => configuration with
        {
            Safety = new SafetySettings { Unprotected = UnprotectedTakeover.Veto },
        });
        cluster.CutBoth("s1", "s2");
        pings.Lose("s2");
        cluster.Run(60 * Second);
        Assert.True(IsActiveOnly(cluster, "s1"), cluster.Transcript.ToString());
        Assert.Equal(1, Moves(cluster));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void DeadIsolatedAndPartitioned_AreDistinguished()
    {
        var (cluster, pings) = Running(null, AutoFailback.Off, "s1", "s2", "s3");
        NodeLoss Loss(string at, string of) => cluster[at].Snapshot.Nodes.Single(one => one.Name == of).Loss;
        cluster.CutBoth("s1", "s2");
        cluster.Run(5 * Second);
        Assert.Equal(NodeLoss.Partitioned, Loss("s2", "s1"));
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.NodePartitioned
            && one.Is(nameof(ConnectivityMessages.PartitionSeenByPeer)) && one.Fact("peer") == "s3");

        cluster.HealAll();
        cluster.Run(5 * Second);
        Assert.Equal(NodeLoss.None, Loss("s2", "s1"));
        cluster["s3"].PowerOff();
        cluster.Run(5 * Second);
        Assert.Equal(NodeLoss.Dead, Loss("s1", "s3"));

        cluster.CutBoth("s1", "s2");
        pings.Lose("s2");
        cluster.Run(5 * Second);
        Assert.Equal((NodeLoss.Isolated, NodeLoss.Unclear), (Loss("s2", "s2"), Loss("s2", "s1")));
        Assert.Equal((NodeLoss.None, NodeLoss.Dead), (Loss("s1", "s1"), Loss("s1", "s2")));
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.NodeIsolated);

        cluster.HealAll();
        cluster.Run(5 * Second);
        Assert.Equal(NodeLoss.None, Loss("s2", "s2"));
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.IsolationEnded);
    }
}
