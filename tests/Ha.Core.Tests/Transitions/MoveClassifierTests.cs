using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;
using static Ha.Core.Tests.Engine.ServingPair;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Transitions;

/// <summary>The event of a transition is labeled a failover, switchover or failback if a group changes nodes.</summary>
public sealed class MoveClassifierTests
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    [Fact]
    public void FirstStart_HasNoLabel() => Assert.Empty(Moves(Running()));

    [Fact]
    public void NodeFails_IsAFailover_AndItsReturnAFailback()
    {
        var cluster = Running();
        cluster["s1"].PowerOff();
        RunUntilActiveOn(cluster, "s2");

        var failover = Assert.Single(Moves(cluster));
        Assert.Equal(("failover", "nodeDead", "s1"),
            (failover.Fact("move"), failover.Fact("cause"), failover.Fact("causeSubject")));
        Assert.StartsWith("Failover: ", failover.Sentence, StringComparison.Ordinal);
        Assert.Contains(
            TransitionMessages.TransitionChangeToOnlyNode(TransitionMessages.TransitionStarts([Group], ["s2"])).Text,
            failover.Sentence, StringComparison.Ordinal);
        var active = cluster["s2"].Events.Last(happened => happened.Kind == EventKind.GroupActive);
        Assert.Equal((Group, "s2"), (active.Fact("group"), active.Fact("nodes")));

        cluster["s1"].Start();
        RunUntilActiveOn(cluster, "s1");

        Assert.Equal(["failover", "failback"], Labels(cluster));
    }

    [Fact]
    public void Standby_IsASwitchover()
    {
        var cluster = Running();
        cluster["s1"].Ask(new OperatorCommand { Id = "1", Kind = CommandKind.Standby, Node = "s1", Actor = "anna" });
        RunUntilActiveOn(cluster, "s2");

        Assert.Equal(["switchover"], Labels(cluster));
        var succeeded = Assert.Single(cluster["s1"].Events, happened => happened.Kind == EventKind.CommandSucceeded);
        Assert.Equal("standby", succeeded.Fact("command"));
    }

    [Fact]
    public void GracefulShutdown_IsASwitchover()
    {
        var cluster = Running();
        cluster["s1"].Stop();
        RunUntilActiveOn(cluster, "s2");

        Assert.Equal(["switchover"], Labels(cluster));
    }

    [Fact]
    public void FailedStartOnTheFirstNode_IsAFailover()
    {
        var cluster = new ScenarioCluster();
        cluster["s1"].Fate = Failing(OperationKind.Start);
        cluster.StartAll();
        RunUntilActiveOn(cluster, "s2");

        Assert.Equal(["failover"], Labels(cluster));
    }

    [Fact]
    public void RestartInPlace_HasNoLabel_AlthoughTheFailedNodeLastReportedTheGroupAsActive()
    {
        var cluster = Running(AutoFailback.Off);
        cluster["s1"].PowerOff();
        RunUntilActiveOn(cluster, "s2");

        cluster["s2"].Ends(Proxy);
        RunUntilActiveOn(cluster, "s2");

        Assert.Single(Moves(cluster));
    }

    private static void RunUntilActiveOn(ScenarioCluster cluster, string node)
    {
        cluster.RunUntil(() => Serves(cluster, node), Timeout);
        cluster.Run(TimeSpan.FromSeconds(1));
    }

    private static IEnumerable<ClusterEvent> Moves(ScenarioCluster cluster) => cluster.Names
        .SelectMany(node => cluster[node].Events).OrderBy(static happened => happened.At)
        .Where(static happened => happened.Kind == EventKind.TransitionStarted && happened.Fact("move") is not null);

    private static IEnumerable<string?> Labels(ScenarioCluster cluster) =>
        Moves(cluster).Select(static happened => happened.Fact("move")).Distinct();
}
