using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Tests.ClusterConfiguration;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Clients that are connected when an address moves: nobody cuts them off.</summary>
public sealed class DrainScenarios
{
    private readonly ScenarioCluster cluster = Warm();

    private ScenarioNode S1 => cluster["s1"];

    private ScenarioNode S2 => cluster["s2"];

    [Fact]
    public void AddressMoves_BothNodesKnowEachOther_AndTheSnapshotSaysWhoIsLeft()
    {
        S1.Clients = 12;

        Move("s2");

        Assert.Equal(["Stop address: s2"], S1.Counterparts);
        Assert.Equal(["Start address: s1"], S2.Counterparts);
        Assert.Equal(12, Left(S2.Snapshot, "s1")?.Connections);
        S1.Serves(Address, 0);
        cluster.Run(Second);
        Assert.Null(Left(S2.Snapshot, "s1"));
    }

    [Fact]
    public void NobodyIsConnected_TheNewHolderPassesNothingOn()
    {
        Move("s2");

        Assert.Empty(S2.Counterparts);
    }

    [Fact]
    public void HolderDies_TheOtherNodePassesNothingOn()
    {
        S1.Clients = 12;

        S1.PowerOff();
        cluster.RunUntil(() => S2.Runs(Address), Long);

        Assert.Empty(S2.Counterparts);
    }

    [Fact]
    public void AddressReturnsWhileClientsAreLeftOnBothNodes_EachPassesOnToTheOther()
    {
        (S1.Clients, S2.Clients) = (12, 3);
        Move("s2");

        Move("s1");

        Assert.Equal("Start address: s2", S1.Counterparts[^1]);
    }

    [Fact]
    public void Standby_HaproxyStopsAfterTheLastClient_AndTheOperationEndsWithIt()
    {
        S1.Clients = 12;

        S2.Ask(Ask(CommandKind.Standby) with { Node = "s1" });
        cluster.RunUntil(() => S2.Runs(Address), Long);
        cluster.Run(Long);

        Assert.True(S1.Runs(Haproxy));
        Assert.Equal(CommandState.Running, AskedState());
        S1.Serves(Address, 0);
        cluster.Run(Second);
        Assert.False(S1.Runs(Haproxy));
        Assert.Equal(CommandState.Succeeded, AskedState());
    }

    [Fact]
    public void OnlineDuringTheDrain_EndsTheStandbyCommand()
    {
        S1.Clients = 12;
        S2.Ask(Ask(CommandKind.Standby) with { Node = "s1" });
        cluster.Run(Long);

        S2.Ask(Ask(CommandKind.Online) with { Node = "s1" });
        cluster.Run(Long);

        Assert.Equal([CommandState.Succeeded, CommandState.Failed],
            S2.Snapshot.Operations.Take(2).Select(static operation => operation.State));
        Assert.Equal(CommandResultMessages.CommandResultBroughtOnline("s1").Text, S2.Snapshot.Operations[1].Detail);
        Assert.True(S1.Runs(Haproxy));
    }

    [Fact]
    public void AddressIsRemovedFromTheConfigurationDuringAStandby_TheOperationEndsWithTheLastClient()
    {
        S1.Clients = 12;
        S2.Ask(Ask(CommandKind.Standby) with { Node = "s1" });
        cluster.RunUntil(() => S2.Runs(Address), Long);

        var document = S1.History.Current!.Document;
        ConfiguredCluster.Configure(cluster, "s1", new() { Version = document.Version });
        cluster.Run(Long);

        Assert.False(S2.Runs(Address));
        Assert.Equal(CommandState.Running, AskedState());
        S1.Serves(Address, 0);
        cluster.Run(Second);
        Assert.Equal(CommandState.Succeeded, AskedState());
    }

    [Fact]
    public void AgentIsStopped_ItEndsAfterTheLastClient()
    {
        S1.Clients = 12;

        S1.Stop();
        cluster.RunUntil(() => S2.Runs(Address), Long);
        cluster.Run(Long);

        Assert.Null(S1.Halted);
        Assert.True(S1.Runs(Haproxy));
        S1.Serves(Address, 0);
        cluster.Run(Second);
        Assert.True(S1.Halted?.Clean);
    }

    [Fact]
    public void NewHolderDies_AddressReturnsToWhereClientsAreLeft()
    {
        S1.Clients = 12;
        Move("s2");

        S2.PowerOff();
        cluster.RunUntil(() => S1.Runs(Address), Long);

        Assert.Equal(["Stop address: s2"], S1.Counterparts);
    }

    [Fact]
    public void SplitHeals_TheSecondCopyOfAServiceEndsAtOnce_AlthoughClientsAreLeftOnItsNode()
    {
        var split = new ScenarioCluster();
        split.StartAll();
        split.RunUntil(() => split["s1"].Runs(ScenarioCluster.Proxy), Long);
        split.CutBoth("s1", "s2");
        split["s1"].Ask(Ask(CommandKind.Standby) with { Node = "s2" });
        split.RunUntil(() => split["s2"].Runs(ScenarioCluster.Proxy), Long);
        split["s2"].Serves(ScenarioCluster.Group, 12);

        split.HealAll();
        split.Run(3 * Second);

        Assert.Equal(["s1"], split.HoldersOf(ScenarioCluster.Proxy));
    }

    [Theory]
    [InlineData("""{ "group": "address" }""")]
    [InlineData("""{ "attribute": "primary" }""")]
    public void HealthCheckFailsOnTheOwner_ItsClientsAreNotDrained(string effect)
    {
        var checks = Documents.Good(Documents.With("address", $$"""
            "checks": [ { "id": "primary", "type": "file", "parameters": { "path": "/run/primary" }, "fall": 1,
              "interval": "1s", "timeout": "1s", "effect": {{effect}} } ]
            """)).Checks;
        var pair = Warm(document => document with { Checks = checks });
        pair["s1"].Clients = 12;

        pair["s1"].Trouble = static _ => "read-only";
        pair.Run(3 * Second);
        pair["s1"].Ask(Ask(CommandKind.Move) with { Group = Address, To = "s2" });
        pair.RunUntil(() => pair["s2"].Runs(Address), Long);

        Assert.Empty(pair["s1"].Counterparts);
        Assert.Empty(pair["s2"].Counterparts);
    }

    [Fact]
    public void ServiceThatTheAddressFollowsHasFailed_ItsClientsAreNotDrained()
    {
        S1.Clients = 12;

        S1.BreakHaproxy();
        cluster.RunUntil(() => S2.Runs(Address), Long);

        Assert.Empty(S1.Counterparts);
    }

    private void Move(string to)
    {
        S1.Ask(Ask(CommandKind.Move) with { Group = Address, To = to });
        cluster.RunUntil(() => cluster[to].Runs(Address), Long);
        cluster.Run(Second);
    }

    private CommandState AskedState() =>
        S2.Snapshot.Operations.Single(one => one.Id == S2.LastAnswer!.OperationId).State;

    private static ClientDrain? Left(ClusterSnapshot snapshot, string node) =>
        snapshot.Groups.SelectMany(group => group.Resources).Single(one => one.Id == Address).Nodes
            .Single(one => one.Node == node).Drain;
}
