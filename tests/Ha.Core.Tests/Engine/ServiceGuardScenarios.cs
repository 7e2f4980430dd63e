using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>While not everything can be decided, what runs is kept running.</summary>
public sealed class ServiceGuardScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    // The wait for the other, the monitor, and the time that a start takes.
    private static readonly TimeSpan Soon = TimeSpan.FromSeconds(5);

    [Fact]
    public void OtherNodeIsFindingOutForLongWhatRunsThere_KilledServiceIsStartedAgain()
    {
        var cluster = Alone();
        cluster["s2"].Fate = run => run.Kind == OperationKind.Probe && !run.Resource.IsVip
            ? OperationOutcome.TimedOut : null;
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[1].State == NodeState.Joining, Long);
        cluster.Run(TimeSpan.FromSeconds(1));

        cluster["s1"].TakeAway(ScenarioCluster.Proxy);
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Soon);
        Assert.Equal(NodeState.Joining, cluster["s1"].Snapshot.Nodes[1].State);
        Assert.DoesNotContain(
            cluster["s2"].Operations, one => one.Text.StartsWith("Start", StringComparison.Ordinal));
    }

    [Fact]
    public void OnlyHeartbeatsPass_KilledServiceIsStartedAgain_AndACommandEndsWithTheReason()
    {
        var cluster = Alone();
        cluster.Largest = 420;
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[1].State == NodeState.Joining, Long);
        cluster.Run(TimeSpan.FromSeconds(1));

        cluster["s1"].TakeAway(ScenarioCluster.Proxy);
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Soon);
        cluster["s1"].Ask(new OperatorCommand
        {
            Id = "away", Kind = CommandKind.Standby, Node = "s1", Actor = "anna",
        });
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations is [{ State: CommandState.Failed }], Long);
        Assert.Contains("s2", cluster["s1"].Snapshot.Operations[0].Detail, StringComparison.Ordinal);
        Assert.True(cluster["s1"].Runs(ScenarioCluster.Proxy));

        // The path is mended: now the node leaves as it was asked to.
        cluster.Largest = int.MaxValue;
        cluster.RunUntil(() =>
            cluster["s2"].Runs(ScenarioCluster.Proxy) && !cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
    }

    [Fact]
    public void OtherNodeActedAloneAndRestartsBeforeItCouldReport_NothingIsStartedThatItMayRun()
    {
        var cluster = Alone();
        cluster["s2"].Start();
        cluster.Run(Soon);
        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Largest = 420;
        cluster.HealAll();
        cluster.Run(TimeSpan.FromSeconds(1));

        cluster["s2"].KillAgent();
        cluster["s2"].Start();
        cluster["s1"].TakeAway(ScenarioCluster.Proxy);
        cluster.Run(Soon);

        Assert.Equal(["s2"], cluster.HoldersOf(ScenarioCluster.Proxy));
        cluster.Largest = int.MaxValue;
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).SequenceEqual(["s1"]), Long);
    }

    private static ScenarioCluster Alone()
    {
        var cluster = new ScenarioCluster();
        cluster["s1"].Start();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        return cluster;
    }
}
