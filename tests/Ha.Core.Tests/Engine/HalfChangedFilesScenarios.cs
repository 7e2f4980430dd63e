using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>Files change node by node; the cluster serves on meanwhile.</summary>
public sealed class HalfChangedFilesScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void OneSettingDiffersOnOneNode_AKilledServiceIsRestarted_AndSwitchoverWorks(string changed)
    {
        var cluster = Started();
        Rewrite(cluster, changed, Changed);
        cluster.RunUntil(() => Reported(cluster, EventKind.FilesDiffer) > 0, Long);
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), Long);
        cluster.Run(TimeSpan.FromSeconds(1));

        var holder = cluster[cluster.HoldersOf(ScenarioCluster.Proxy).Single()];
        holder.TakeAway(ScenarioCluster.Proxy);
        cluster.RunUntil(() => holder.Runs(ScenarioCluster.Proxy), TimeSpan.FromSeconds(2));
        var other = cluster[holder.Name == "s1" ? "s2" : "s1"];
        cluster["s1"].Ask(new OperatorCommand
        {
            Id = "away", Kind = CommandKind.Standby, Node = holder.Name, Actor = "anna",
        });
        cluster.RunUntil(() => other.Runs(ScenarioCluster.Proxy) && !holder.Runs(ScenarioCluster.Proxy), Long);
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations[0].State == CommandState.Succeeded, Long);

        Assert.Equal(1, Reported(cluster, EventKind.FilesDiffer));
        Assert.Equal(0, Reported(cluster, EventKind.ConfigurationConflict));
        Assert.All(cluster.Names, name => Assert.True(cluster[name].Snapshot.HasDifferingFiles));
        string[] warnings = [Warning("s1", "s2"), Warning("s2", "s1")];
        Assert.All(["s1", "s2"], name => Assert.Contains(Assert.Single(cluster[name].Snapshot.Warnings), warnings));

        string Failback(string node) => node == changed ? "off" : "on";

        string Warning(string node, string peer) => ReplicationMessages.ReplicationFilesDiffer(node, peer,
        [
            ReplicationMessages.ReplicationValueDiffers("auto_failback", node, Failback(node), peer, Failback(peer)),
        ]).Text;
    }

    [Theory]
    [InlineData("s1", "s2")]
    [InlineData("s2", "s1")]
    public void SecondFileIsChangedToo_TheNodesAgree_AndTheNewContentHolds(string first, string second)
    {
        var cluster = Started();
        Rewrite(cluster, first, Changed);
        cluster.RunUntil(() => Reported(cluster, EventKind.FilesDiffer) > 0, Long);
        Rewrite(cluster, second, Changed);
        cluster.RunUntil(() => cluster["s2"].Snapshot.View?.Members.Length == 2, Long);
        cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), Long);
        cluster.Run(TimeSpan.FromSeconds(2));

        Assert.Equal(1, Reported(cluster, EventKind.FilesAgree));
        Assert.DoesNotContain(OpenProblemEvents.Of([.. cluster.Names.SelectMany(name => cluster[name].Events)
            .Select(static (one, position) => new JournalEntry(position, one))]),
            static one => one.Event.Kind == EventKind.FilesDiffer);
        Assert.All(["s1", "s2"], name => Assert.Empty(cluster[name].Snapshot.Warnings));
        Assert.Equal(cluster["s1"].History.Current!.Hash, cluster["s2"].History.Current!.Hash);
    }

    [Theory]
    [InlineData("s1", "s2", "s3")]
    [InlineData("s3", "s2", "s1")]
    public void ThreeFilesAreChangedInTurn_TheServiceIsGuardedAllTheTime_AndNothingIsLeftToSay(params string[] order)
    {
        var cluster = Started("s1", "s2", "s3");
        foreach (var node in order)
        {
            Rewrite(cluster, node, Changed);
            cluster.Run(TimeSpan.FromSeconds(5));
            var holder = cluster[cluster.HoldersOf(ScenarioCluster.Proxy).Single()];
            holder.TakeAway(ScenarioCluster.Proxy);
            cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), TimeSpan.FromSeconds(2));
        }

        cluster.Run(TimeSpan.FromSeconds(5));
        Assert.Equal(1, Reported(cluster, EventKind.FilesAgree));
        Assert.All(order, name => Assert.Empty(cluster[name].Snapshot.Warnings));
    }

    [Fact]
    public void FilesDiffer_AndTheNodeThatServesDies_TheOtherTakesOver()
    {
        var cluster = Started();
        Rewrite(cluster, "s2", Changed);
        cluster.RunUntil(() => Reported(cluster, EventKind.FilesDiffer) > 0, Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), TimeSpan.FromSeconds(2));
    }

    [Fact]
    public void CoordinatorReturnsWithAnEmptyFile_TheServiceGoesOn()
    {
        var cluster = Started();
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);
        Rewrite(cluster, "s1", static document => document with { Resources = [], Groups = [] });
        cluster.RunUntil(() => Reported(cluster, EventKind.FilesDiffer) > 0, Long);
        cluster.Run(TimeSpan.FromSeconds(5));

        Assert.Equal("s1", cluster["s2"].Snapshot.View!.Coordinator);
        Assert.Single(cluster.HoldersOf(ScenarioCluster.Proxy));
    }

    [Theory]
    [InlineData("setup", "setup")]
    [InlineData("haresources", "cluster.json")]
    [InlineData("cluster.json", "haresources")]
    public void InitialDocumentsDiffer_IsAConfigurationConflictUntilOneIsSubmitted(string onS1, string onS2)
    {
        var cluster = new ScenarioCluster();
        var document = cluster.Imported();
        cluster["s1"].History = ConfigurationHistory.Empty.Adopt(document, onS1, cluster.Clock.Wall, "");
        cluster["s2"].History = ConfigurationHistory.Empty.Adopt(Changed(document), onS2, cluster.Clock.Wall, "");
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));

        Assert.All(cluster.Names, name => Assert.True(cluster[name].Snapshot.HasConfigurationConflict));
        Assert.Equal(1, Reported(cluster, EventKind.ConfigurationConflict));
        Assert.True(Assert.Single(cluster["s2"].Events, static raised => raised.Kind == EventKind.FilesDiffer)
            .Has("message", nameof(ReplicationMessages.ReplicationVersionsDiffer)));

        ConfiguredCluster.Submit(cluster, "s1", document);
        cluster.RunUntil(() => cluster.Names.All(name => !cluster[name].Snapshot.HasConfigurationConflict), Long);
        Assert.Equal(1, Reported(cluster, EventKind.ConfigurationAgreed));
    }

    private static ScenarioCluster Started(params string[] names)
    {
        var cluster = new ScenarioCluster(names: names);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        return cluster;
    }

    // auto_failback off.
    private static ConfigurationDocument Changed(ConfigurationDocument document) =>
        document with { Options = document.Options! with { Failback = false } };

    // The file is edited, and the agent restarted.
    private static void Rewrite(
        ScenarioCluster cluster, string node, Func<ConfigurationDocument, ConfigurationDocument> change)
    {
        cluster[node].KillAgent();
        cluster[node].History = ConfigurationHistory.Empty.Adopt(
            change(cluster[node].History.Current!.Document), "haresources", cluster.Clock.Wall, "");
        cluster[node].Start();
    }

    private static int Reported(ScenarioCluster cluster, EventKind kind) =>
        cluster.Names.Sum(name => cluster[name].Events.Count(one => one.Kind == kind));
}
