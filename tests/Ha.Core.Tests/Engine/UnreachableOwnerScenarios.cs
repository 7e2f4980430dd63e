using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>A planned move completes when the new owner is reachable, and is undone otherwise.</summary>
public sealed class UnreachableOwnerScenarios
{
    [Theory]
    [InlineData(CommandKind.Standby, true)]
    [InlineData(CommandKind.Standby, false)]
    [InlineData(CommandKind.Takeover, false)]
    [InlineData(CommandKind.Move, false)]
    public void Command_FailsAndIsUndoneOnce_AndSucceedsAfterTheRepair(CommandKind kind, bool failback)
    {
        var cluster = Warm(document => document with { Options = document.Options! with { Failback = failback } });
        Block(cluster["s1"]);
        Block(cluster["s2"]);

        var failed = Finish(cluster, ToS2(kind));

        Assert.Equal(CommandState.Failed, failed.State);
        Assert.Contains(MoveMessages.MoveSuspectsLink("s2").Text, failed.Detail, StringComparison.Ordinal);
        Assert.Equal(["s1"], cluster.HoldersOf(Address));
        AssertStays(cluster, "s1", undone: 1);
        Assert.Empty(cluster["s1"].Intents.Standby);

        cluster["s2"].Blocked = null;
        Assert.Equal(CommandState.Succeeded, Finish(cluster, ToS2(kind)).State);
        Assert.Equal(["s2"], cluster.HoldersOf(Address));
    }

    [Fact]
    public void Standby_KeepsItsHaproxyUntilTheTestEnds_EvenIfNoResultArrives()
    {
        var cluster = Warm();
        cluster["s2"].VerificationTime = TimeSpan.FromHours(1);

        cluster["s1"].Ask(ToS2(CommandKind.Standby));
        cluster.Run(Long);

        Assert.True(cluster["s1"].Runs(Haproxy));
        cluster.Run(2 * Long);
        Assert.Equal(CommandState.Succeeded, cluster["s1"].Snapshot.Operations[0].State);
        Assert.False(cluster["s1"].Runs(Haproxy));
    }

    [Theory]
    [InlineData("s1", "s2", true)]
    [InlineData("s1", "s2", false)]
    [InlineData("s2", "s1", true)]
    [InlineData("s2", "s1", false)]
    public void StandbyDuringTheTestOfAnotherMove_SharesItsOutcome(string from, string to, bool isReachable)
    {
        var cluster = Warm();
        if (from == "s2")
        {
            cluster[to].PowerOff();
            cluster.RunUntil(() => cluster[from].Runs(Address), Long);
        }

        (cluster[to].Blocked, cluster[to].VerificationTime) = (isReachable ? null : new(Address, 80), 3 * Second);
        if (from == "s2") cluster[to].Start();
        else cluster[from].Ask(ToS2(CommandKind.Move));
        cluster.RunUntil(() => cluster[to].Runs(Address), Long);
        cluster.Run(Second);

        cluster[from].Ask(Ask(CommandKind.Standby) with { Node = from });

        AssertStays(cluster, isReachable ? to : from, undone: isReachable ? 0 : 1);
        Assert.All(cluster[from].Snapshot.Operations,
            command => Assert.Equal(isReachable ? CommandState.Succeeded : CommandState.Failed, command.State));
        Assert.Equal(!isReachable, cluster[from].Runs(Haproxy));
    }

    [Theory]
    [InlineData(false, "s1", 1)]
    [InlineData(true, "s2", 0)]
    public void RepeatedStandbyDuringAFailingTest_IsUndoneUnlessItIsForced(bool force, string owner, int undone)
    {
        var cluster = Warm();
        (cluster["s2"].Blocked, cluster["s2"].VerificationTime) = (new(Address, 80), 6 * Second);
        cluster["s1"].Ask(ToS2(CommandKind.Move));
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Long);
        foreach (var kind in (CommandKind[])[CommandKind.Standby, CommandKind.Online])
        {
            cluster["s1"].Ask(Ask(kind) with { Node = "s1" });
            cluster.Run(Second);
        }

        cluster["s1"].Ask(Ask(CommandKind.Standby) with { Node = "s1", Force = force });

        AssertStays(cluster, owner, undone);
    }

    [Fact]
    public void FailbackAfterAReboot_IsUndone_AndNotRepeated()
    {
        var cluster = Warm();
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Long);
        Block(cluster["s1"]);

        cluster["s1"].Start();

        AssertStays(cluster, "s2", undone: 1);
    }

    [Fact]
    public void FailbackAfterAStandby_FailsTheCommand_AndLeavesTheNodeAvailableForAFailover()
    {
        var cluster = Warm();
        Finish(cluster, ToS2(CommandKind.Standby));
        Block(cluster["s1"]);

        Assert.Equal(CommandState.Failed, Finish(cluster, Ask(CommandKind.Online) with { Node = "s1" }).State);

        AssertStays(cluster, "s2", undone: 1);
        cluster["s2"].PowerOff();
        cluster.RunUntil(() => cluster["s1"].Runs(Address), Long);
    }

    [Theory]
    [InlineData("force")]
    [InlineData("failure")]
    [InlineData("shutdown")]
    public void ForcedMove_FailoverAndShutdown_AreNotUndone(string cause)
    {
        var cluster = Warm();
        Block(cluster["s2"]);

        if (cause == "force") cluster["s1"].Ask(ToS2(CommandKind.Move) with { Force = true });
        else if (cause == "failure") cluster["s1"].BreakHaproxy();
        else cluster["s1"].Stop();

        AssertStays(cluster, "s2", undone: 0);
    }

    private static void Block(ScenarioNode node) =>
        (node.Blocked, node.VerificationTime) = (new(Address, 80), Second / 5);

    private static OperatorCommand ToS2(CommandKind kind) =>
        Ask(kind) with { Node = kind == CommandKind.Standby ? "s1" : "s2", Group = Address, To = "s2" };

    private static void AssertStays(ScenarioCluster cluster, string owner, int undone)
    {
        cluster.Run(Long);
        Assert.Equal([owner], cluster.HoldersOf(Address));
        Assert.Equal(undone, cluster.Names.SelectMany(name => cluster[name].Events)
            .Count(static one => one is { Kind: EventKind.TransitionAborted, Severity: EventSeverity.Error }));
    }

    private static CommandSnapshot Finish(ScenarioCluster cluster, OperatorCommand command)
    {
        cluster["s1"].Ask(command);
        cluster.RunUntil(() => ConfiguredCluster.Ended(cluster["s1"]), Long);
        return cluster["s1"].Snapshot.Operations[0];
    }
}
