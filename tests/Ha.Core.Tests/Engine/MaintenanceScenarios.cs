using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Core.Tests.Engine;

/// <summary>Hands off: in maintenance nothing is started, stopped or watched, whatever happens to agents and
/// views.</summary>
public sealed class MaintenanceScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Fact]
    public void AgentStoppedInMaintenance_ExitsImmediately_AndLeavesResourcesRunning()
    {
        var cluster = Started();
        Maintain(cluster, "s1", true);

        cluster["s1"].Stop();
        cluster.RunUntil(() => cluster["s1"].Halted is not null, TimeSpan.FromSeconds(5));
        cluster.Run(Long);

        Assert.True(cluster["s1"].Halted!.Clean);
        var stopped = cluster["s1"].Events[^1];
        Assert.True(stopped.Has("note", nameof(LifecycleMessages.AgentLeftResourcesRunning)), stopped.Sentence);
        Assert.Equal($"{ScenarioCluster.Group},{ScenarioCluster.Proxy}", stopped.Fact("unmanaged"));
        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text.StartsWith("Stop", StringComparison.Ordinal));
    }

    [Fact]
    public void AgentComesBackInMaintenance_FindsWhatRuns_AndNothingMovesWhenItIsOver()
    {
        var cluster = Started();
        Maintain(cluster, "s1", true);
        cluster["s1"].Stop();
        cluster.RunUntil(() => cluster["s1"].Halted is not null, Long);

        cluster["s1"].Start();
        cluster.RunUntil(() => cluster["s2"].Snapshot.View?.Members.Length == 2, Long);
        Maintain(cluster, "s2", false);
        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text.StartsWith("Stop", StringComparison.Ordinal));
        Assert.DoesNotContain(cluster["s2"].Operations, one => one.Text.StartsWith("Start", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void AgentOfANodeInMaintenanceStops_ItsGroupStaysThere_AlsoWhenTheAgentReturns(string owner)
    {
        var cluster = WithOwnerInMaintenance(owner, out var peer);

        StopAgentOnly(cluster, owner);
        Assert.NotEqual(GroupState.Moving, cluster[peer].Snapshot.Groups[0].State);
        Assert.Equal([owner], cluster.HoldersOf(ScenarioCluster.Proxy));
        cluster[owner].Start();
        cluster.Run(Long);

        Assert.Equal([owner], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.DoesNotContain(cluster[peer].Operations, one => one.Text.StartsWith("Start", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void NodeInMaintenanceIsUnreachable_OnlyAGroupThatRanThereCountsAsLeftRunning(bool isOwner)
    {
        var cluster = Started();
        var (stopped, peer) = isOwner ? ("s1", "s2") : ("s2", "s1");
        MaintainNode(cluster, stopped, stopped, on: true);
        if (isOwner) StopAgentOnly(cluster, stopped);
        else cluster[stopped].PowerOff();
        cluster.Run(Long);

        var disabled = new ResourceMeta { TargetRole = ResourceTarget.Stopped };
        Configure(cluster, peer, document => document with
        {
            Resources = [.. document.Resources.Select(one => one with { Meta = disabled })],
        });
        cluster.Run(Long);

        var snapshot = cluster[peer].Snapshot;
        var group = snapshot.Groups[0];
        Assert.Equal((GroupState.Stopped, isOwner ? stopped : null), (group.State, group.LeftOn));
        Assert.Equal(isOwner, Deliberate.MayRunUnmanaged(snapshot, group));
    }

    [Fact]
    public void NodeInMaintenanceFailsAfterItsAgentStopped_TheEndOfItsMaintenanceFailsOver()
    {
        var cluster = WithOwnerInMaintenance("s1", out var peer);
        StopAgentOnly(cluster, "s1");
        cluster["s1"].PowerOff();

        MaintainNode(cluster, peer, "s1", on: false);
        cluster.Run(Long);

        Assert.Equal([peer], cluster.HoldersOf(ScenarioCluster.Proxy));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void HostOfANodeInMaintenanceShutsDownOrFails_ItsGroupFailsOver(bool isGraceful)
    {
        var cluster = WithOwnerInMaintenance("s1", out var peer);
        // The announcement of an earlier generation does not count.
        StopAgentOnly(cluster, "s1");
        cluster["s1"].Start();
        cluster.Run(Long);

        if (isGraceful) cluster["s1"].Stop();
        cluster.Run(TimeSpan.FromSeconds(0.1));
        cluster["s1"].PowerOff();
        cluster.Run(Long);

        Assert.Equal([peer], cluster.HoldersOf(ScenarioCluster.Proxy));
    }

    [Fact]
    public void StopCouldNotBegin_MaintenanceComes_ItIsTriedNoMore_AndWhatRunsIsKnownAfterwards()
    {
        var cluster = Started();
        cluster["s1"].Lacks = run =>
            run is { Kind: OperationKind.Stop, Resource.Id: ScenarioCluster.Proxy } ? ScenarioNode.FreeProcess : null;
        cluster["s2"].Ask(new OperatorCommand
        {
            Id = "away", Kind = CommandKind.Standby, Node = "s1", Actor = "anna", Reason = "",
        });
        cluster.Run(3 * TimeSpan.FromSeconds(1));
        Maintain(cluster, "s1", true);
        cluster["s1"].Operations.Clear();
        cluster["s1"].Lacks = _ => null;

        cluster.Run(Long);

        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text.StartsWith("Stop", StringComparison.Ordinal));
        Assert.True(cluster["s1"].Runs(ScenarioCluster.Proxy));
        Maintain(cluster, "s1", false);
        cluster.Run(Long);
        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.Contains(cluster["s1"].Operations, one => one.Text == $"Monitor {ScenarioCluster.Proxy}");
    }

    [Fact]
    public void MaintenanceWhileConfigurationsConflict_NothingIsWatchedAnyMore()
    {
        var cluster = Started();
        cluster.CutBoth("s1", "s2");
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[1].State == NodeState.Dead
            && cluster["s2"].Snapshot.Nodes[0].State == NodeState.Dead, Long);
        foreach (var (name, limit) in new[] { ("s1", 11), ("s2", 12) })
        {
            Configure(cluster, name, document => document with
            {
                Options = document.Options! with { BatchLimit = limit },
            });
        }

        cluster.Run(TimeSpan.FromSeconds(2));
        cluster.HealAll();
        cluster.RunUntil(() => cluster["s1"].Events.Any(one => one.Kind == EventKind.ConfigurationConflict), Long);
        cluster["s1"].Ask(Ask(CommandKind.Maintenance) with { Enabled = true });
        cluster.RunUntil(() => cluster["s2"].Snapshot.Maintenance, Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        var before = Watched(cluster);
        cluster.Run(Long);

        Assert.True(before > 0);
        Assert.Equal(before, Watched(cluster));
    }

    [Fact]
    public void CopyThatIsPerhapsThere_AndNotManaged_IsNotStoppedAsSurplus()
    {
        var cluster = Started();
        Configure(cluster, "s1", document => document with
        {
            Resources =
            [
                .. document.Resources.Select(one => one with { Meta = new ResourceMeta { IsManaged = false } }),
            ],
        });
        cluster.RunUntil(() => cluster["s2"].Snapshot.ConfigurationVersion == "2.0", Long);
        cluster["s2"].PowerOff();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[1].State == NodeState.Dead, Long);

        cluster["s2"].Fate = request => request.Kind == OperationKind.Probe ? OperationOutcome.Failed : null;
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s1"].Snapshot.View?.Members.Length == 2, Long);
        cluster.Run(Long);

        Assert.DoesNotContain(cluster["s1"].Operations.Concat(cluster["s2"].Operations),
            one => one.Text.StartsWith("Stop", StringComparison.Ordinal));
    }

    [Fact]
    public void AddressBelowAServiceThatNobodyMayTouch_ItsNodeLeavesAllTheSame()
    {
        var cluster = Started();
        Configure(cluster, "s1", document => document with
        {
            Resources =
            [
                .. document.Resources.Select(one => one.Id == ScenarioCluster.Proxy
                    ? one with { Meta = new ResourceMeta { Maintenance = true } } : one),
            ],
        });
        cluster.RunUntil(() => cluster["s2"].Snapshot.ConfigurationVersion == "2.0", Long);

        cluster["s1"].Stop();
        cluster.RunUntil(() => cluster["s1"].Halted is not null, TimeSpan.FromSeconds(5));

        Assert.True(cluster["s1"].Halted!.Clean);
        Assert.False(cluster["s1"].Runs(ScenarioCluster.Group));
        Assert.True(cluster["s1"].Runs(ScenarioCluster.Proxy));
    }

    [Theory]
    [InlineData(CommandKind.Move)]
    [InlineData(CommandKind.Takeover)]
    [InlineData(CommandKind.Standby)]
    public void WhatFailedInMaintenance_IsNotCarriedOutWhenItIsOver(CommandKind kind)
    {
        var cluster = Started();
        Maintain(cluster, "s1", true);
        cluster["s2"].Ask(Ask(kind) with
        {
            Node = kind == CommandKind.Standby ? "s1" : "s2",
            Group = kind == CommandKind.Move ? ScenarioCluster.Group : null,
            To = kind == CommandKind.Move ? "s2" : null,
        });
        cluster.RunUntil(() => cluster["s2"].Snapshot.Operations[0].State == CommandState.Failed, Long);

        Maintain(cluster, "s1", false);
        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
        Assert.All(cluster.Names, name => Assert.Equal(NodeMode.Active, cluster[name].Snapshot.Nodes[0].Mode));
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text.StartsWith("Stop", StringComparison.Ordinal));
    }

    [Fact]
    public void MoveFailsBecauseNothingStartsThere_TheGroupDoesNotGoThereLater()
    {
        var cluster = Started();
        cluster["s2"].Fate = static run => run.Kind == OperationKind.Start ? OperationOutcome.Failed : null;
        cluster["s1"].Ask(Ask(CommandKind.Move) with { Group = ScenarioCluster.Group, To = "s2" });
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations[0].State == CommandState.Failed, Long);
        cluster["s2"].Fate = static _ => null;

        cluster["s1"].Ask(Ask(CommandKind.Cleanup));
        cluster.Run(Long);

        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
    }

    private static int Watched(ScenarioCluster cluster) => cluster.Names.Sum(name =>
        cluster[name].Operations.Count(one => one.Text.StartsWith("Monitor", StringComparison.Ordinal)));

    private static ScenarioCluster Started()
    {
        var cluster = new ScenarioCluster(AutoFailback.On);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        return cluster;
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void MaintenanceForAnHour_EndsByItself_AlsoUnderANewCoordinator()
    {
        var cluster = Started();
        var end = cluster.Clock.Wall + TimeSpan.FromHours(1);
        cluster["s1"].Ask(Ask(CommandKind.Maintenance) with { Enabled = true, Until = end });
        cluster.RunUntil(() => cluster["s2"].Snapshot.MaintenanceUntil == end, Long);
        cluster["s1"].PowerOff();
        cluster.Run(TimeSpan.FromMinutes(50));
        Assert.True(cluster["s2"].Snapshot.Maintenance);
        Assert.Empty(cluster.HoldersOf(ScenarioCluster.Proxy));

        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Contains("s2"), TimeSpan.FromMinutes(11));

        Assert.Null(cluster["s2"].Snapshot.MaintenanceUntil);
        Assert.Single(cluster["s2"].Events, one => one.Kind == EventKind.MaintenanceEnded);
    }

    [Fact]
    public void MaintenanceWithEndTimeInThePast_IsRejected()
    {
        var cluster = Started();
        cluster["s1"].Ask(Ask(CommandKind.Maintenance) with { Enabled = true, Until = cluster.Clock.Wall });

        var rejection = cluster["s1"].LastAnswer!.Rejection!;
        Assert.Equal(RejectionCode.Malformed, rejection.Code);
        Assert.Contains($"{cluster.Clock.Wall:u}", rejection.Detail, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void StandbyForAnHour_EndsByItself_AlsoUnderANewCoordinator()
    {
        var cluster = Started();
        var end = cluster.Clock.Wall + TimeSpan.FromHours(1);
        cluster["s2"].Ask(Ask(CommandKind.Standby) with { Node = "s2", Until = end });
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[1].StandbyUntil == end, Long);
        cluster["s1"].PowerOff();
        cluster.Run(TimeSpan.FromMinutes(50));
        Assert.Empty(cluster.HoldersOf(ScenarioCluster.Proxy));

        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Contains("s2"), TimeSpan.FromMinutes(11));

        Assert.Equal((NodeMode.Active, null),
            (cluster["s2"].Snapshot.Nodes[1].Mode, cluster["s2"].Snapshot.Nodes[1].StandbyUntil));
        Assert.Single(cluster["s2"].Events, one => one.Kind == EventKind.StandbyEnded);
    }

    [Fact]
    public void PartialStandbyWithEndTime_IsRejected()
    {
        var cluster = Started();
        cluster["s1"].Ask(Ask(CommandKind.Standby) with
        {
            Node = "s1", Set = GroupSet.Local, Until = cluster.Clock.Wall + TimeSpan.FromHours(1),
        });

        var rejection = cluster["s1"].LastAnswer!.Rejection!;
        Assert.Equal(RejectionCode.Malformed, rejection.Code);
        Assert.Contains("all groups", rejection.Detail, StringComparison.Ordinal);
    }

    private static void Maintain(ScenarioCluster cluster, string node, bool on)
    {
        cluster[node].Ask(Ask(CommandKind.Maintenance) with { Enabled = on });
        cluster.RunUntil(() => cluster.Names.All(name => cluster[name].Snapshot.Maintenance == on), Long);
    }

    private static ScenarioCluster WithOwnerInMaintenance(string owner, out string peer)
    {
        var cluster = Started();
        peer = cluster.Names.Single(name => name != owner);
        cluster[owner].Ask(Ask(CommandKind.Takeover) with { Node = owner });
        cluster.Run(Long);
        MaintainNode(cluster, owner, owner, on: true);
        cluster[peer].Operations.Clear();
        return cluster;
    }

    internal static void MaintainNode(ScenarioCluster cluster, string asked, string node, bool on)
    {
        Configure(cluster, asked, document => document with
        {
            Nodes = [.. document.Nodes.Select(one => one.Name == node ? one with { Maintenance = on } : one)],
        });
        cluster.Run(TimeSpan.FromSeconds(5));
    }

    private static void StopAgentOnly(ScenarioCluster cluster, string node)
    {
        cluster[node].StopAgentOnly();
        cluster.Run(Long);
        Assert.True(cluster[node].Halted!.Clean);
    }

    private static void Configure(
        ScenarioCluster cluster, string node, Func<ConfigurationDocument, ConfigurationDocument> change)
    {
        var present = cluster[node].History.Current!;
        cluster[node].Ask(Ask(CommandKind.Configure) with
        {
            Document = ConfigurationText.Write(change(present.Document)), ExpectedVersion = $"{present.Version}",
        });
        Assert.Null(cluster[node].LastAnswer!.Rejection);
    }

    private static OperatorCommand Ask(CommandKind kind) =>
        new() { Id = Guid.NewGuid().ToString("N"), Kind = kind, Actor = "anna" };
}
