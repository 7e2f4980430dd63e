using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// ha.cf is changed on one node after the other, and lists other nodes there meanwhile, or says something else.
/// </summary>
public sealed class NodeListScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void OneNodeListsThemTheOtherWayRound_TheyServeAndMoveAllTheSame(string changed)
    {
        var cluster = Started("s1", "s2");
        Rewrite(cluster, changed, "s2", "s1");
        cluster.Run(TimeSpan.FromSeconds(3));

        AssertGuarded(cluster);
        cluster["s1"].Ask(new OperatorCommand { Id = "away", Kind = CommandKind.Standby, Node = "s1", Actor = "anna" });
        cluster.RunUntil(() =>
            cluster["s2"].Runs(ScenarioCluster.Proxy) && !cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        Assert.All(["s1", "s2"], name => Assert.Contains(cluster[name].Snapshot.Warnings,
            text => text.Contains($"s2 s1 on {changed}", StringComparison.Ordinal)));
    }

    [Fact]
    public void EachOfThreeListsItselfFirst_TheyServe()
    {
        var cluster = new ScenarioCluster(names: ["s1", "s2", "s3"]);
        cluster["s2"].Lists = ["s2", "s3", "s1"];
        cluster["s3"].Lists = ["s3", "s1", "s2"];
        cluster.StartAll();
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), Long);
        cluster.RunUntil(() => cluster["s1"].Snapshot.View?.Members.Length == 3, Long);
        AssertGuarded(cluster);
    }

    [Fact]
    public void FirstOfThreeIsTakenOut_OneFileAfterTheOther_TheOthersGoOnTogether()
    {
        var cluster = Started("s1", "s2", "s3");
        cluster["s1"].Stop();
        cluster.RunUntil(() =>
            cluster["s2"].Runs(ScenarioCluster.Proxy) || cluster["s3"].Runs(ScenarioCluster.Proxy), Long);
        Rewrite(cluster, "s2", "s2", "s3");
        cluster.Run(TimeSpan.FromSeconds(3));
        AssertTogether(cluster);
        AssertGuarded(cluster);

        Rewrite(cluster, "s3", "s2", "s3");
        cluster.Run(TimeSpan.FromSeconds(3));
        AssertGuarded(cluster);
        AssertTogether(cluster);
    }

    [Fact]
    public void NodeMissingFromOneHaCf_IsReported_AndTheServiceStartsAfterTheFix()
    {
        var cluster = new ScenarioCluster(names: ["s1", "s2", "s3"]);
        cluster["s3"].Lists = ["s2", "s3"];
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Events.Exists(static one =>
            one.Subject == "s3" && one.Has("cause", nameof(NodeMessages.NodeNotListedByPeer))
            && one.Fact("localNode") == "s1"), Long);

        Rewrite(cluster, "s3", "s1", "s2", "s3");
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), Long);
        AssertGuarded(cluster);
    }

    [Fact]
    public void OneFileLosesANodeThatServes_ItServesOn_AlsoAfterItsAgentWasRestarted()
    {
        var cluster = Started("s1", "s2", "s3");
        Rewrite(cluster, "s3", "s2", "s3");
        cluster.Run(TimeSpan.FromSeconds(3));
        Rewrite(cluster, "s1", "s1", "s2", "s3");
        cluster.Run(TimeSpan.FromSeconds(3));
        AssertGuarded(cluster);
        Assert.Equal(["s1"], cluster.HoldersOf(ScenarioCluster.Proxy));
    }

    [Theory]
    [InlineData("s0")]
    [InlineData("s3")]
    public void FurtherNodeStartsBeforeAllKnowIt_NobodyIsDisturbed_AndItIsAMemberWhenTheyDo(string further)
    {
        ImmutableArray<string> all = [.. new[] { "s1", "s2", further }.Order(StringComparer.Ordinal)];
        var cluster = new ScenarioCluster(names: [.. all]);
        foreach (var name in new[] { "s1", "s2" })
        {
            cluster[name].Lists = ["s1", "s2"];
            cluster[name].Start();
        }

        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), Long);
        Rewrite(cluster, "s1", [.. all]);
        cluster[further].Start();
        cluster.Run(TimeSpan.FromSeconds(1));
        var views = EventsOf(cluster, EventKind.ViewInstalled).Count;
        cluster.Run(TimeSpan.FromSeconds(4));
        Assert.Equal(views, EventsOf(cluster, EventKind.ViewInstalled).Count);
        AssertGuarded(cluster);

        Rewrite(cluster, "s2", [.. all]);
        cluster.RunUntil(() => all.All(name => cluster[name].Snapshot.View?.Members.Length == 3), Long);
        AssertGuarded(cluster);
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void DirectivesDiffer_OneEventShowsBothValues_AndOneReportsTheEnd(string first, string second)
    {
        var cluster = new ScenarioCluster();
        foreach (var name in cluster.Names) cluster[name].Directives = ["keepalive 1", "deadtime 30"];
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);

        cluster[first].Directives = ["keepalive 1", "deadtime 10", "ping 192.168.1.2"];
        Rewrite(cluster, first, "s1", "s2");
        cluster.RunUntil(() => EventsOf(cluster, EventKind.FilesDiffer).Count > 0, Long);
        cluster.Run(TimeSpan.FromSeconds(2));
        var differ = Assert.Single(EventsOf(cluster, EventKind.FilesDiffer));
        Assert.True(differ.Is(nameof(ReplicationMessages.ReplicationDirectivesDiffer)), differ.Sentence);
        Assert.Matches(
            first == "s1" ? @"deadtime \w+ 10 on s1 \w+ 30 on s2" : @"deadtime \w+ 30 on s1 \w+ 10 on s2",
            differ.Sentence);
        Assert.Contains($"missing on {second}", differ.Sentence, StringComparison.Ordinal);
        Assert.All(cluster.Names, name => Assert.Equal(differ.Sentence, cluster[name].Snapshot.Warnings.Single()));
        Assert.All(cluster.Names, name => Assert.True(cluster[name].Snapshot.HasDifferingFiles));

        cluster[second].Directives = cluster[first].Directives;
        Rewrite(cluster, second, "s1", "s2");
        cluster.Run(TimeSpan.FromSeconds(2));
        Assert.Single(EventsOf(cluster, EventKind.FilesAgree));
        Assert.All(["s1", "s2"], name => Assert.Empty(cluster[name].Snapshot.Warnings));
        Assert.All(cluster.Names, name => Assert.False(cluster[name].Snapshot.HasDifferingFiles));
    }

    [Fact]
    public void NodeIsAddedOnOneNodeSoFar_TheFilesDoNotCountAsDiffering()
    {
        var cluster = Started("s1", "s2");

        Rewrite(cluster, "s1", "s1", "s2", "s3");
        cluster.Run(TimeSpan.FromSeconds(5));

        Assert.All(cluster.Names, name => Assert.False(cluster[name].Snapshot.HasDifferingFiles));
    }

    private static ScenarioCluster Started(params string[] names)
    {
        var cluster = new ScenarioCluster(names: names);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        return cluster;
    }

    // The file is edited, and the agent goes on with it.
    private static void Rewrite(ScenarioCluster cluster, string node, params string[] nodes)
    {
        cluster[node].KillAgent();
        cluster[node].Lists = [.. nodes];
        cluster[node].Start();
    }

    private static void AssertGuarded(ScenarioCluster cluster)
    {
        var holder = cluster[cluster.HoldersOf(ScenarioCluster.Proxy).Single()];
        holder.TakeAway(ScenarioCluster.Proxy);
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), TimeSpan.FromSeconds(2));
        cluster.Run(TimeSpan.FromSeconds(1));
        Assert.Single(cluster.HoldersOf(ScenarioCluster.Proxy));
    }

    private static void AssertTogether(ScenarioCluster cluster) => Assert.All(["s2", "s3"], name =>
        Assert.Equal("s2 s3", string.Join(' ', cluster[name].Snapshot.View!.Members.Order(StringComparer.Ordinal))));

    private static List<ClusterEvent> EventsOf(ScenarioCluster cluster, EventKind kind) =>
        [.. cluster.Names.SelectMany(name => cluster[name].Events).Where(one => one.Kind == kind)];
}
