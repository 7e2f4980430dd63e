using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ServingPair;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A node dies, returns, stops or is told to give up: the group goes where it belongs.</summary>
public sealed class FailoverScenarios
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private static OperatorCommand Command(CommandKind kind, string? node = null, GroupSet set = GroupSet.All) =>
        new() { Id = Guid.NewGuid().ToString("N"), Kind = kind, Node = node, Set = set, Actor = "test" };

    [Fact]
    public void BothStarted_GroupStartsOnPreferredNode_WithinASecond()
    {
        var cluster = Running();
        Assert.Equal(["s1", "s2"], cluster["s2"].Snapshot.View!.Members.AsEnumerable());
        Assert.Equal("s1", cluster["s2"].Snapshot.View!.Coordinator);
        Assert.DoesNotContain(cluster["s2"].Operations, one => one.Text.StartsWith("Start", StringComparison.Ordinal));
    }

    [Fact]
    public void ActiveNodeFails_ThePeerTakesOverWithinDeadtimePlusStartTime()
    {
        var cluster = Running();
        cluster["s1"].PowerOff();
        var took = cluster.RunUntil(() => Serves(cluster, "s2"), 2 * Second);
        Assert.InRange(took.TotalMilliseconds, 300, 450);
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.TransitionStarted
            && one.Has("causeMessage", nameof(NodeMessages.NodeUnreachableCause)) && one.Fact("nodes") == "s1");
    }

    [Fact]
    public void FailedNodeReturns_GroupFailsBack_WhenAutoFailbackIsOn()
    {
        var cluster = Running();
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => Serves(cluster, "s2"), 2 * Second);
        cluster["s1"].Start();
        cluster.RunUntil(() => Serves(cluster, "s1") && AtRest(cluster), 2 * Second);
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.TransitionStarted
            && one.Has("causeMessage", nameof(MembershipMessages.MembershipEnteredCause))
            && (one.Fact("node"), one.Fact("peers"), one.Fact("move")) == ("s1", "s2", "failback"));
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind == EventKind.NodeLate);
    }

    [Fact]
    public void CoordinatorReturnsWithoutTheOperation_ItStillSucceeds()
    {
        for (var delay = 0; delay < 40; delay++)
        {
            var cluster = Running();
            cluster["s2"].Ask(Command(CommandKind.Standby, "s2"));
            cluster.Run(Second);
            cluster["s1"].StopAgentOnly();
            cluster.RunUntil(() => cluster["s2"].Snapshot.View?.Members.Length == 1, 5 * Second);
            cluster.Run(Second);
            cluster["s1"].Start();
            cluster.Run(TimeSpan.FromMilliseconds(delay));
            var online = Command(CommandKind.Online, "s2");

            cluster["s2"].Ask(online);
            cluster.Run(5 * Second);

            Assert.Equal("s1", cluster["s2"].Snapshot.View!.Coordinator);
            Assert.Equal(CommandState.Succeeded,
                Assert.Single(cluster["s2"].Snapshot.Operations, one => one.Command?.Id == online.Id).State);
            Assert.NotEqual(NodeMode.Standby, cluster["s1"].Snapshot.Nodes[1].Mode);
        }
    }

    [Fact]
    public void DeadNodeReturns_GroupStays_WhenAutoFailbackIsOff()
    {
        var cluster = Running(AutoFailback.Off);
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => Serves(cluster, "s2"), 2 * Second);
        cluster["s1"].Start();
        cluster.Run(5 * Second);
        Assert.True(Serves(cluster, "s2"), cluster.Transcript.ToString());
        Assert.Equal(2, cluster["s1"].Snapshot.View!.Members.Length);
    }

    [Fact]
    public void AgentRestartsWithinDeadtime_NothingIsStoppedOrStarted()
    {
        var cluster = Running();
        var before = cluster["s1"].Operations.Count + cluster["s2"].Operations.Count;
        cluster["s1"].KillAgent();
        cluster.Run(TimeSpan.FromMilliseconds(200));
        cluster["s1"].Start();
        cluster.RunUntil(() => AtRest(cluster) && cluster["s2"].Snapshot.View!.Members.Length == 2, 2 * Second);
        cluster.Run(3 * Second);
        Assert.True(Serves(cluster, "s1"), cluster.Transcript.ToString());
        var probesAndMonitors = 2 + 2;
        Assert.Equal(before + probesAndMonitors, cluster["s1"].Operations.Count + cluster["s2"].Operations.Count);
    }

    [Fact]
    public void NodePausedBeyondDeadtime_GivesUpFirst_ThenOneOwner()
    {
        var cluster = Running();
        cluster["s1"].Pause();
        cluster.RunUntil(() => cluster["s2"].Runs(Proxy), 2 * Second);
        cluster.Run(Second);
        var before = cluster["s1"].Operations.Count;
        cluster["s1"].Resume();
        Assert.Equal($"Stop {Group}", cluster["s1"].Operations[before].Text);
        Assert.False(cluster["s1"].Runs(Group));
        cluster.RunUntil(() => Serves(cluster, "s1") && AtRest(cluster), 3 * Second);
    }

    [Fact]
    public void NodePausedShorterThanDeadtime_NothingMoves()
    {
        var cluster = Running();
        var before = cluster["s1"].Operations.Count;
        cluster["s1"].Pause();
        cluster.Run(TimeSpan.FromMilliseconds(250));
        cluster["s1"].Resume();
        cluster.Run(2 * Second);
        Assert.Equal(before, cluster["s1"].Operations.Count);
        Assert.True(Serves(cluster, "s1"));
    }

    [Fact]
    public void StandbyAndOnline_GroupMovesAwayAndBack_OperationsSucceed()
    {
        var cluster = Running();
        cluster["s2"].Ask(Command(CommandKind.Standby, "s1"));
        var id = cluster["s2"].LastAnswer!.OperationId;
        Assert.NotNull(id);
        var took = cluster.RunUntil(() => Serves(cluster, "s2"), 2 * Second);
        Assert.True(took < TimeSpan.FromMilliseconds(100), $"{took}");
        cluster.RunUntil(
            () => cluster["s2"].Snapshot.Operations.Any(one => one.Id == id && one.State == CommandState.Succeeded),
            Second);
        Assert.Equal(6, cluster["s2"].Snapshot.Operations[0].Steps.Length);
        cluster["s1"].Ask(Command(CommandKind.Online, "s1"));
        cluster.RunUntil(() => Serves(cluster, "s1") && AtRest(cluster), 2 * Second);
    }

    [Fact]
    public void Takeover_OverridesFailback_UntilTheOtherTakesBack()
    {
        var cluster = Running();
        cluster["s2"].Ask(Command(CommandKind.Takeover, "s2"));
        cluster.RunUntil(() => Serves(cluster, "s2"), 2 * Second);
        cluster.Run(3 * Second);
        Assert.True(Serves(cluster, "s2"));
        cluster["s1"].Ask(Command(CommandKind.Takeover, "s1", GroupSet.Local));
        cluster.RunUntil(() => Serves(cluster, "s1"), 2 * Second);
    }

    [Fact]
    public void GracefulStop_HandsOverWithoutWaitingForDeadtime()
    {
        var cluster = Running();
        cluster["s1"].Stop();
        var took = cluster.RunUntil(() => Serves(cluster, "s2"), Second);
        Assert.True(took < TimeSpan.FromMilliseconds(100), $"{took}");
        cluster.RunUntil(() => cluster["s1"].Halted is { Clean: true }, Second);
        Assert.Equal(NodeState.Left, cluster["s2"].Snapshot.Nodes[0].State);
        cluster.Run(3 * Second);
        Assert.Equal(NodeState.Left, cluster["s2"].Snapshot.Nodes[0].State);
    }

    [Fact]
    public void LastNodeStops_ItsResourcesStop()
    {
        var cluster = Running();
        cluster["s2"].Stop();
        cluster.RunUntil(() => cluster["s2"].Halted is not null, Second);
        cluster["s1"].Stop();
        cluster.RunUntil(() => cluster["s1"].Halted is { Clean: true }, Second);
        Assert.Empty(cluster.HoldersOf(Group));
        Assert.Empty(cluster.HoldersOf(Proxy));
    }

    [Fact]
    public void PeerAbsentAtStart_NodeGoesOnAloneAfterInitdead()
    {
        var cluster = new ScenarioCluster();
        cluster["s2"].Start();
        cluster.Run(TimeSpan.FromMilliseconds(1990));
        Assert.Empty(cluster.HoldersOf(Group));
        cluster.RunUntil(() => Serves(cluster, "s2"), Second);
    }

    [Fact]
    public void StartFailsOnTarget_GroupReturns_AndTheOperationReportsTheCause()
    {
        var cluster = Running();
        cluster["s2"].Fate = run =>
            run.Kind == OperationKind.Start && run.Resource.Id == Proxy ? OperationOutcome.Failed : null;
        cluster["s1"].Ask(Command(CommandKind.Takeover, "s2"));
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations is [{ State: CommandState.Failed }], 3 * Second);
        Assert.True(Serves(cluster, "s1"), cluster.Transcript.ToString());
        var failure = ResourceMessages.ResourceFailureDetail(
            OperationKind.Start, Proxy, OperationOutcome.Failed, TimeSpan.Zero, detail: null);
        Assert.Contains(failure.Text, cluster["s1"].Snapshot.Operations[0].Detail, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void StopHangs_GroupIsBlocked_AndStartedNowhereElse()
    {
        var cluster = Running();
        cluster["s1"].Fate = run =>
            run.Kind == OperationKind.Stop && run.Resource.Id == Proxy ? OperationOutcome.TimedOut : null;
        cluster["s1"].Ask(Command(CommandKind.Standby, "s1"));
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations is [{ State: CommandState.Failed }], 300 * Second);
        cluster.Run(TimeSpan.FromMilliseconds(10));
        Assert.Equal(GroupState.Blocked, cluster["s2"].Snapshot.Groups[0].State);
        Assert.False(cluster["s2"].Runs(Group));
        Assert.False(cluster["s2"].Runs(Proxy));
    }

    [Fact]
    public void AddressTakenAwayBehindOurBack_IsCheckedAtOnce_AndStartedAgainInPlace()
    {
        var cluster = Running();
        var before = cluster["s1"].Operations.Count;

        cluster["s1"].TakeAway(Group);
        var took = cluster.RunUntil(
            () => Serves(cluster, "s1") && AtRest(cluster), TimeSpan.FromMilliseconds(500));

        Assert.True(took < Second, $"{took}");
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.AddressLost);
        Assert.Equal($"Monitor {Group}", cluster["s1"].Operations[before].Text);
    }

    [Fact]
    public void WordThatAResourceIsNotHealthy_IsIgnoredWhereItDoesNotRun()
    {
        var cluster = Running();
        var before = cluster["s2"].Operations.Count;

        cluster["s2"].TakeAway(Group);
        cluster["s2"].TakeAway("unknown");
        cluster.Run(Second);

        Assert.Equal(before, cluster["s2"].Operations.Count);
        Assert.True(Serves(cluster, "s1"));
    }

    [Fact]
    public void ThreeNodes_CoordinatorDies_NextOneTakesOver()
    {
        var cluster = new ScenarioCluster(AutoFailback.On, "s1", "s2", "s3");
        cluster.StartAll();
        cluster.RunUntil(() => Serves(cluster, "s1") && AtRest(cluster), Second);
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => Serves(cluster, "s2"), 2 * Second);
        cluster.Run(Second);
        Assert.Equal(["s2", "s3"], cluster["s3"].Snapshot.View!.Members.AsEnumerable());
    }

    [Fact]
    public void StandbyNodeRestarts_ItLearnsThatItIsInStandby()
    {
        var cluster = Running();
        cluster["s1"].Ask(Command(CommandKind.Standby, "s2"));
        cluster.Run(Second);
        cluster["s2"].Stop();
        cluster.RunUntil(() => cluster["s2"].Halted is not null, Second);
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s2"].Snapshot.Nodes[1].Mode == NodeMode.Standby, 2 * Second);
    }
}
