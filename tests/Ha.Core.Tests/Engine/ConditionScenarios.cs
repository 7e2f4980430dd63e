using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Engine.Executor;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>What is missing and comes by itself counts against nobody, and gives the node back by itself.</summary>
public sealed class ConditionScenarios
{
    private static readonly WaitCondition Carrier = WaitMessages.WaitForCarrier("eth0");
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void BothNodesLoseCarrier_TheOwnerKeepsItsAddress_AndServesWhenCarrierReturns()
    {
        var cluster = Serving();
        LoseLink(cluster, "s1", "s2");
        cluster.Run(45 * Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.Contains(PlacementMessages.PlacementExcluded("s2", [WaitingFor(Carrier)]).Text, Reason(cluster, "s2"),
            StringComparison.Ordinal);
        RegainLink(cluster, "s1", "s2");
        cluster.RunUntil(() => AssertOneHolder(cluster) && Settled(cluster, "s1"), Second);
        cluster.Run(10 * Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
        Assert.DoesNotContain(cluster["s2"].Operations, one => one.Text == $"Start {Group}");
        foreach (var name in cluster.Names)
        {
            Assert.Equal([WaitMessages.WaitStarted(name, Group, Carrier.Description).Text],
                Reported(cluster, name, EventKind.ConditionAwaited));
            Assert.Equal([WaitMessages.WaitEnded(name, Carrier.Description).Text],
                Reported(cluster, name, EventKind.ConditionMet));
        }
    }

    [Fact]
    public void AddressIsHeldByAnotherNodeOfTheCluster_NobodyWaitsForItsHost()
    {
        const string Hardware = "02:00:00:00:02:02";
        var cluster = Serving();
        cluster["s2"].Misses(Group, WaitMessages.WaitForAddressRelease("192.168.1.100", Hardware, null));
        cluster.Run(Second);
        Assert.NotNull(cluster["s1"].Snapshot.Groups[0].Resources[0].Nodes[1].WaitsFor);

        cluster["s1"].Sees(Group, Hardware, own: true);
        cluster.Run(Second);

        Assert.Null(cluster["s1"].Snapshot.Groups[0].Resources[0].Nodes[1].WaitsFor);
        cluster["s1"].KillAgent();
        cluster.RunUntil(() => cluster["s2"].Runs(Group), 2 * Second);
    }

    [Fact]
    public void BothBootBeforeTheirSwitch_OneServesAsSoonAsItIsThere()
    {
        var cluster = new ScenarioCluster();
        cluster.CutBoth("s1", "s2");
        cluster.StartAll();
        foreach (var name in cluster.Names) cluster[name].Misses(Group, Carrier);
        cluster.Run(30 * Second);
        Assert.Empty(cluster.HoldersOf(Group));

        RegainLink(cluster, "s1", "s2");
        cluster.RunUntil(() => AssertOneHolder(cluster) && Settled(cluster, "s1"), 2 * Second);
    }

    [Fact]
    public void EachNodeRestartsItsNetworkInTurn_TheOtherServesMeanwhile()
    {
        var cluster = Serving(AutoFailback.Off);
        foreach (var (name, other) in new[] { ("s1", "s2"), ("s2", "s1"), ("s1", "s2") })
        {
            LoseLink(cluster, name);
            cluster.Run(2 * Second);
            RegainLink(cluster, name);
            cluster.RunUntil(() => cluster.HoldersOf(Group).Any() && cluster.HoldersOf(Proxy).Any(), 2 * Second);
            cluster.Run(5 * Second);
            Assert.Single(cluster.HoldersOf(Group));
            Assert.Equal(NodeState.Online, cluster[other].Snapshot.Nodes.Single(one => one.Name == name).State);
        }
    }

    [Fact]
    public void OnlyTheVirtualIpLosesCarrier_TheGroupFailsOver_AndFailsBack()
    {
        var cluster = Serving();
        cluster["s1"].Misses(Group, Carrier);
        cluster.RunUntil(() => Settled(cluster, "s2"), 2 * Second);
        Assert.Contains(PreferredButWaiting("s1", Carrier), Reason(cluster, "s1"), StringComparison.Ordinal);
        Assert.Equal(Carrier.Description.Text, cluster["s2"].Snapshot.Groups[0].Resources[0].Nodes[0].WaitsFor);

        cluster["s1"].Misses(Group, WaitCondition.None);
        cluster.RunUntil(() => Settled(cluster, "s1"), Second);
    }

    [Fact]
    public void ServiceThatRunsCouldNotBeRestarted_StaysWhereItIs_UntilItDies()
    {
        var cluster = Serving();
        cluster["s1"].Misses(Proxy, HaproxyFileMessages.HaproxyFileCondition("haproxy.cfg"));
        cluster.Run(30 * Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));

        cluster["s1"].TakeAway(Proxy);
        cluster.RunUntil(() => Settled(cluster, "s2"), 2 * Second);
    }

    [Fact]
    public void DeviceAppearsLateAtBoot_TheServiceStartsWithinSeconds()
    {
        var cluster = new ScenarioCluster();
        var device = WaitMessages.WaitForDevice("/dev/sdb");
        foreach (var name in cluster.Names)
            cluster[name].Lacks = run => run.Kind == OperationKind.Start && run.Resource.Id == Proxy ? device : null;

        cluster.StartAll();
        cluster.Run(60 * Second);
        Assert.Empty(cluster.HoldersOf(Proxy));
        Assert.InRange(cluster["s1"].Operations.Count(one => one.Text == $"Start {Proxy}"), 5, 30);
        Assert.Single(Reported(cluster, "s1", EventKind.ConditionAwaited));
        Assert.Empty(Reported(cluster, "s1", EventKind.OperationFailed));
        Assert.Contains(PlacementMessages.PlacementExcluded("s1", [WaitingFor(device)]).Text, Reason(cluster, "s1"),
            StringComparison.Ordinal);

        foreach (var name in cluster.Names) cluster[name].Lacks = _ => null;
        cluster.RunUntil(() => cluster.HoldersOf(Group).Any() && cluster.HoldersOf(Proxy).Any(), 6 * Second);
        cluster.RunUntil(() => Settled(cluster, "s1"), 6 * Second);
        cluster.Run(5 * Second);
        Assert.Single(Reported(cluster, "s1", EventKind.ConditionMet));
    }

    [Fact]
    public void StopLacksAProcess_ItIsTriedAgainForAsLongAsItTakes_AndNothingIsBlocked()
    {
        var cluster = Serving();
        cluster["s1"].Lacks = run => run.Resource.Id == Proxy ? ScenarioNode.FreeProcess : null;
        cluster["s1"].Ask(Command(CommandKind.Standby, "s1"));
        cluster.Run(60 * Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
        Assert.DoesNotContain(cluster["s1"].Events, one => one.Kind == EventKind.GroupBlocked);

        cluster["s1"].Lacks = _ => null;
        cluster.RunUntil(() => Settled(cluster, "s2"), 3 * Second);
    }

    [Fact]
    public void MonitorsCannotBeRun_NothingIsConcluded()
    {
        var cluster = Serving();
        cluster["s1"].Lacks = run => run.Kind == OperationKind.Monitor ? ScenarioNode.FreeProcess : null;
        var begun = cluster["s1"].Operations.Count;
        cluster.Run(120 * Second);

        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
        Assert.All(cluster["s1"].Operations.Skip(begun),
            one => Assert.StartsWith("Monitor", one.Text, StringComparison.Ordinal));
    }

    [Fact]
    public void AgentStartsWhenNoProcessIsFree_ItJoins_AndFindsOutLaterWhatRuns()
    {
        var cluster = Serving();
        cluster["s1"].KillAgent();
        cluster["s1"].Lacks = run => run.Resource.Id == Proxy ? ScenarioNode.FreeProcess : null;
        cluster["s1"].Start();
        cluster.Run(20 * Second);
        Assert.Equal(NodeState.Online, cluster["s2"].Snapshot.Nodes[0].State);
        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));

        cluster["s1"].Lacks = _ => null;
        cluster.RunUntil(() => Settled(cluster, "s1"), 5 * Second);
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text == $"Stop {Proxy}");
    }

    [Fact]
    public void Condition_IsReportedAsAFailureThatEndsWithIt()
    {
        var set = new LocalResourceSet(Serving().Options("s1", 1).Configuration.Groups);
        set.NoteCondition(Proxy, WaitMessages.WaitForDevice("/dev/sdb"));
        var report = set.Find(Proxy)!.Report(new(5_000_000));

        var reported = Assert.Single(report.Failures);
        Assert.Equal(("start_0", 1_000_000, true), (reported.Operation, reported.Count, reported.IsCondition));
        set.NoteCondition(Proxy, WaitCondition.None);
        Assert.Empty(set.Find(Proxy)!.Report(new(6_000_000)).Failures);
    }

    private static void LoseLink(ScenarioCluster cluster, params string[] names)
    {
        cluster.CutBoth("s1", "s2");
        foreach (var name in names) cluster[name].Misses(Group, Carrier);
    }

    private static void RegainLink(ScenarioCluster cluster, params string[] names)
    {
        cluster.HealAll();
        foreach (var name in names) cluster[name].Misses(Group, WaitCondition.None);
    }

    private static bool AssertOneHolder(ScenarioCluster cluster)
    {
        Assert.InRange(cluster.HoldersOf(Group).Count(), 0, 1);
        return true;
    }

    private static bool Settled(ScenarioCluster cluster, string node) => cluster.HoldersOf(Group).SequenceEqual([node])
        && cluster.HoldersOf(Proxy).SequenceEqual([node]) && cluster[node].Snapshot.Transition is null;

    private static string Reason(ScenarioCluster cluster, string node) => cluster[node].Snapshot.Groups[0].Reason;

    private static Message WaitingFor(WaitCondition condition) =>
        NodeReasonMessages.PlacementNodeReason(NodeReasonKind.ConditionMissing, "", condition.Description.Text, 0, 0,
            null);

    private static string PreferredButWaiting(string node, WaitCondition condition) =>
        PlacementMessages.PlacementFavoredButExcluded(node,
            [NodeReasonMessages.PlacementNodeReason(NodeReasonKind.Preferred, "", "", 0, 0, null)],
            [WaitingFor(condition)]).Text;

    private static List<string> Reported(ScenarioCluster cluster, string node, EventKind kind) =>
        [.. cluster[node].Events.Where(one => one.Kind == kind).Select(one => one.Sentence)];

    private static OperatorCommand Command(CommandKind kind, string node) => new()
    {
        Id = Guid.NewGuid().ToString("N"), Kind = kind, Node = node, Actor = "anna", Reason = "",
    };

    private static ScenarioCluster Serving(AutoFailback failback = AutoFailback.On)
    {
        var cluster = new ScenarioCluster(failback);
        cluster.StartAll();
        cluster.RunUntil(() => Settled(cluster, "s1"), 5 * Second);
        cluster.Run(Second);
        return cluster;
    }
}
