using Ha.Core.Contracts;
using Ha.Core.Driver;
using static Ha.Core.Tests.Engine.HaproxyCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>The drain of a backend server is one operation, which lasts until the driver has seen its end.</summary>
public sealed class ServerDrainScenarios
{
    private readonly ScenarioCluster cluster = ObservingServers();

    private string Coordinator => cluster["s1"].Snapshot.View!.Coordinator;

    private ScenarioNode Follower => cluster[cluster.Names.First(name => name != Coordinator)];

    [Fact]
    public void Drain_IsContinuedByTheNextCoordinator_AndDisablesTheIdleServer()
    {
        var (survivor, id) = (Follower, Drain("one"));
        cluster[Coordinator].PowerOff();
        cluster.Run(Long);
        Assert.Equal(CommandState.Running, StateOf(id, survivor));

        survivor.ObserveServers(id, ServerProgress.Idle);
        Assert.Equal(HaproxyServerAdmin.Maintenance, Assert.Single(survivor.Intents.ServersOf(Haproxy)).State);
        survivor.ObserveServers(id, ServerProgress.Done);
        cluster.Run(Second);

        Assert.Equal(CommandState.Succeeded, StateOf(id, survivor));
    }

    [Fact]
    public void RepeatedDrain_JoinsTheRunningOne() => Assert.Equal(Drain("one"), Drain("one"));

    [Fact]
    public void ServerThatWasEnabledMeanwhile_IsNotDisabled()
    {
        var id = Drain("one");
        Submit(new() { Backend = "app", Server = "one", State = HaproxyServerAdmin.Ready });

        cluster[Coordinator].ObserveServers(id, ServerProgress.Idle);

        Assert.Empty(cluster[Coordinator].Intents.Servers);
    }

    [Fact]
    public void LongDrains_BlockNoOtherCommand_AndTheirEndReachesAllNodes()
    {
        var first = Drain("one");
        for (var other = 0; other < 7; other++) Drain($"{other}");

        Follower.Ask(Ask(CommandKind.Cleanup));
        var cleanup = Follower.LastAnswer!.OperationId!;
        cluster.Run(Long);
        cluster[Coordinator].ObserveServers(first, ServerProgress.Done);
        cluster.Run(Second);

        Assert.All([first, cleanup], id => Assert.Equal(CommandState.Succeeded, StateOf(id, Follower)));
    }

    private static CommandState StateOf(string id, ScenarioNode node) =>
        node.Snapshot.Operations.Single(operation => operation.Id == id).State;

    private string Drain(string server) =>
        Submit(new() { Backend = "app", Server = server, State = HaproxyServerAdmin.Drain, Graceful = true });

    private string Submit(ServerChange change)
    {
        Follower.Ask(Ask(CommandKind.SetServer) with { Server = change });
        Assert.Null(Follower.LastAnswer!.Rejection);
        cluster.Run(Second);
        return Follower.LastAnswer.OperationId!;
    }
}
