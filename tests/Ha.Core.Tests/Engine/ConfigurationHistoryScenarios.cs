using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.ConfiguredCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// What nodes keep of documents and wishes: who was away learns it, and an earlier version comes back.
/// </summary>
public sealed class ConfigurationHistoryScenarios
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void NodeWithOlderDocumentJoins_AdoptsTheNewer_NothingIsStopped()
    {
        var cluster = Started();
        cluster["s2"].PowerOff();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[1].State == NodeState.Dead, Long);
        for (var change = 0; change < 3; change++)
        {
            Configure(cluster, "s1", WithResource(cluster["s1"].History.Current!.Document, $"unit{change}"));
            cluster.RunUntil(() => Ended(cluster["s1"]), Long);
        }

        cluster["s2"].Start();
        cluster.RunUntil(() => AllAt(cluster, "4.0"), Long);
        cluster.Run(TimeSpan.FromSeconds(3));
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text.StartsWith("Stop", StringComparison.Ordinal));
        Assert.Contains(cluster["s2"].Events, one => one.Kind == EventKind.ConfigurationAdopted);
        Assert.Empty(cluster["s1"].Snapshot.Warnings);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void NodeThatSkippedVersions_KnowsTheirAncestorsAllTheSame()
    {
        var cluster = Started("s1", "s2", "s3");
        cluster["s2"].PowerOff();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[1].State == NodeState.Dead, Long);
        Configure(cluster, "s1", WithResource(cluster["s1"].History.Current!.Document, "one"));
        cluster.RunUntil(() => Ended(cluster["s1"]), Long);
        cluster["s3"].PowerOff();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[2].State == NodeState.Dead, Long);
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s2"].History.Current!.Version.Epoch == 2, Long);
        Configure(cluster, "s1", WithResource(cluster["s1"].History.Current!.Document, "two"));
        cluster.RunUntil(() => cluster["s2"].History.Current!.Version.Epoch == 3, Long);
        cluster["s1"].PowerOff();
        cluster["s3"].Start();

        cluster.RunUntil(() => cluster["s3"].History.Current!.Version.Epoch == 3, Long);
        Assert.DoesNotContain(cluster["s2"].Events, one => one.Kind == EventKind.ConfigurationConflict);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void RolledBack_TheEarlierContentHoldsAsANewVersion()
    {
        var cluster = Started();
        Configure(cluster, "s1", WithResource(cluster["s1"].History.Current!.Document, "mail"));
        cluster.RunUntil(() => Ended(cluster["s1"]), Long);
        cluster["s2"].Ask(Ask(CommandKind.RollBack) with { ToVersion = "1.0", Reason = "did not work" });
        cluster.RunUntil(() => AllAt(cluster, "3.0"), Long);
        cluster.RunUntil(() => !cluster.HoldersOf("mail").Any(), Long);
        cluster["s1"].Ask(Ask(CommandKind.RollBack) with { ToVersion = "7.0" });

        Assert.Equal(RejectionCode.UnknownVersion, cluster["s1"].LastAnswer!.Rejection!.Code);
        Assert.DoesNotContain(cluster["s1"].History.Current!.Document.Resources, one => one.Id == "mail");
    }

    [Fact]
    public void CoordinatorMissedAVersion_AnotherNodeCanRollBackToIt()
    {
        var cluster = Started();
        cluster["s1"].PowerOff();
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);
        foreach (var unit in new[] { "red", "blue" })
        {
            Configure(cluster, "s2", WithResource(cluster["s2"].History.Current!.Document, unit));
            cluster.RunUntil(() => Ended(cluster["s2"]), Long);
        }

        cluster["s1"].Start();
        cluster.RunUntil(() => AllAt(cluster, "3.0") && cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        Assert.Null(cluster["s1"].History.Find(new ConfigurationVersion(2, 0)));
        cluster["s1"].Ask(Ask(CommandKind.RollBack) with { ToVersion = "2.0" });
        var rejection = cluster["s1"].LastAnswer!.Rejection!;
        Assert.Equal(RejectionCode.UnknownVersion, rejection.Code);
        Assert.Contains("another node", rejection.Detail, StringComparison.Ordinal);

        cluster["s2"].Ask(Ask(CommandKind.RollBack) with { ToVersion = "2.0" });
        cluster.RunUntil(() => AllAt(cluster, "4.0") && Ended(cluster["s2"]), Long);

        var resources = cluster["s1"].History.Current!.Document.Resources;
        Assert.Contains(resources, static one => one.Id == "red");
        Assert.DoesNotContain(resources, static one => one.Id == "blue");
        Assert.Contains(cluster["s2"].Snapshot.Operations[0].Steps, static step =>
            step.Title.Contains("blue", StringComparison.Ordinal));
    }

    [Fact]
    public void StandbyAndMaintenance_SurviveARestartOfTheWholeCluster()
    {
        var cluster = Started();
        cluster["s1"].Ask(Ask(CommandKind.Standby) with { Node = "s1" });
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy) && Ended(cluster["s1"]), Long);
        cluster["s2"].Ask(Ask(CommandKind.Maintenance) with { Enabled = true });
        Assert.Contains(ScenarioCluster.Group, cluster["s1"].Guarded);
        cluster.RunUntil(() => cluster["s1"].Snapshot.Maintenance, Long);
        // In maintenance an operator may put addresses where he likes.
        Assert.Empty(cluster["s1"].Guarded);
        cluster["s1"].PowerOff();
        cluster["s2"].PowerOff();
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Snapshot.View?.Members.Length == 2, Long);
        cluster.Run(TimeSpan.FromSeconds(3));

        Assert.Equal(NodeMode.Standby, cluster["s1"].Snapshot.Nodes[0].Mode);
        Assert.True(cluster["s2"].Snapshot.Maintenance);
        Assert.Empty(cluster.HoldersOf(ScenarioCluster.Proxy));
        cluster["s1"].Ask(Ask(CommandKind.Maintenance) with { Enabled = false });
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);
        Assert.False(cluster["s1"].Runs(ScenarioCluster.Proxy));
    }
}
