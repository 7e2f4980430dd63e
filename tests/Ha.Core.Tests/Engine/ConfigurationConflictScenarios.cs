using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Engine.Configuration;
using static Ha.Core.Tests.Engine.ConfiguredCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>Nodes have documents of which neither comes from the other.</summary>
public sealed class ConfigurationConflictScenarios
{
    [Fact]
    public void ConfigurationsOfEqualVersionDiffer_AllNodesUseOne_UntilANewerOneIsSubmitted()
    {
        var cluster = new ScenarioCluster();
        Edit(cluster, "s1", "red");
        Edit(cluster, "s2", "blue");
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Snapshot.View?.Members.Length == 2, Long);
        cluster.Run(TimeSpan.FromSeconds(5));

        // The coordinator's; each keeps its own.
        Assert.Single(cluster.HoldersOf(ScenarioCluster.Group));
        Assert.Single(cluster.HoldersOf("red"));
        Assert.Empty(cluster.HoldersOf("blue"));
        Assert.Contains(cluster["s2"].History.Current!.Document.Resources, one => one.Id == "blue");
        Assert.Single(cluster["s1"].Events, one => one.Kind == EventKind.ConfigurationConflict);
        string[] conflict =
        [
            VersionConflictMessages.VersionConflictInContent("s1", "s2", "2.0", []).Text,
            VersionConflictMessages.VersionConflictInContent("s2", "s1", "2.0", []).Text,
        ];
        Assert.All(["s1", "s2"], name =>
        {
            Assert.Contains(cluster[name].Snapshot.Warnings[0], conflict);
            Assert.Contains("blue", cluster[name].Snapshot.Warnings[1], StringComparison.Ordinal);
        });

        Configure(cluster, "s2", cluster["s2"].History.Current!.Document);
        cluster.RunUntil(() => AllAt(cluster, "3.0"), Long);
        cluster.RunUntil(() => cluster.HoldersOf("blue").Any(), Long);
        Assert.Contains(cluster["s1"].Events, one => one.Kind == EventKind.ConfigurationAgreed);
        Assert.Empty(cluster["s1"].Snapshot.Warnings);
    }

    [Fact]
    public void OfTwoOwners_TheConfigurationThatClientsWereUsingWins_EvenIfItIsOlder()
    {
        static RunningContent Side(string node, int epoch, long traffic) =>
            new(node, new(new(epoch, 0), node, []), Serves: true, traffic);

        Assert.Equal("s2", ConfigurationChoice.Choose([Side("s1", 5, 0), Side("s2", 3, 900)]).Node);
        Assert.Equal("s1", ConfigurationChoice.Choose([Side("s2", 3, 0), Side("s1", 5, 0)]).Node);
    }

    [Fact]
    public void OneChangeAgainstForty_IsAConflict_WhichOnlyAChangeThatDerivesFromBothEnds()
    {
        var cluster = new ScenarioCluster();
        Edit(cluster, "s1", "base");
        Edit(cluster, "s2", "base");
        for (var change = 0; change < 40; change++) Edit(cluster, "s1", $"red{change}");
        Edit(cluster, "s2", "blue");
        cluster.StartAll();
        cluster.RunUntil(() => cluster.Names.All(name => cluster[name].Snapshot.HasConfigurationConflict), Long);
        cluster.RunUntil(() => cluster["s1"].Snapshot.OverriddenNodes.Length == 1, Long);
        var (own, other) = (cluster["s2"].History.Current!, cluster["s1"].History.Current!);
        CommandRejection? Submit(params string[] sources)
        {
            cluster["s2"].Ask(Ask(CommandKind.Configure) with
            {
                Document = ConfigurationText.Write(own.Document), ExpectedVersion = $"{own.Version}",
                DerivesFrom = [.. sources],
            });
            return cluster["s2"].LastAnswer!.Rejection;
        }

        Assert.Equal(RejectionCode.VersionConflict, Submit(own.Hash)?.Code);
        Assert.Null(Submit(own.Hash, other.Hash));
        cluster.RunUntil(() => AllAt(cluster, "43.0"), Long);
    }

    [Fact]
    public void ThreeNodesHaveDifferentConfigurations_TheConflictNamesAllOfThem()
    {
        var cluster = new ScenarioCluster(AutoFailback.On, "s1", "s2", "s3");
        Edit(cluster, "s1", "red");
        Edit(cluster, "s2", "blue");
        Edit(cluster, "s3", "green");
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Snapshot.View?.Members.Length == 3, Long);
        cluster.Run(TimeSpan.FromSeconds(1));

        var third = VersionConflictMessages.VersionConflictOtherNode("s3", "2.0");
        Assert.Equal(VersionConflictMessages.VersionConflictInContent("s1", "s2", "2.0", [third]).Text,
            cluster["s1"].Events.Last(one => one.Kind == EventKind.ConfigurationConflict).Sentence);
    }

    [Fact]
    public void MergeOfTwoOfThreeSides_IsAdoptedByThoseTwo_AndTheThirdKeepsItsOwn()
    {
        var cluster = new ScenarioCluster(AutoFailback.On, "s1", "s2", "s3");
        foreach (var name in cluster.Names) Edit(cluster, name, $"of-{name}");
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Snapshot.OverriddenNodes.Length == 2, Long);
        ConfigurationRecord Own(string name) => cluster[name].History.Current!;
        var third = Own("s3");

        cluster["s2"].Ask(Ask(CommandKind.Configure) with
        {
            Document = ConfigurationText.Write(WithResource(Own("s1").Document, "of-s2")), ExpectedVersion = "2.0",
            DerivesFrom = [Own("s2").Hash, Own("s1").Hash],
        });
        cluster.RunUntil(() => cluster.Names.All(name => cluster[name].Snapshot.ConfigurationVersion == "3.0"), Long);
        cluster.Run(TimeSpan.FromSeconds(1));

        Assert.Equal(Own("s1").Hash, Own("s2").Hash);
        Assert.Same(third, Own("s3"));
        Assert.Equal("s3", Assert.Single(cluster["s3"].Snapshot.OverriddenNodes));
    }

    [Fact]
    public void NodeReturnsWithADivergentConfiguration_ResourcesKeepRunning_AndAnOperatorChooses()
    {
        var cluster = Started();
        cluster["s2"].PowerOff();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Nodes[1].State == NodeState.Dead, Long);
        Configure(cluster, "s1", WithResource(cluster["s1"].History.Current!.Document, "red"));
        cluster.RunUntil(() => Ended(cluster["s1"]), Long);
        Edit(cluster, "s2", "blue");
        Edit(cluster, "s2", "green");
        cluster["s2"].Start();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Warnings.Length > 0, Long);
        cluster.Run(TimeSpan.FromSeconds(3));

        Assert.Equal(VersionConflictMessages.VersionConflictInHistory("s2", "3.0", "s1", "2.0", []).Text,
            cluster["s1"].Snapshot.Warnings[0]);
        Assert.True(cluster["s1"].Runs(ScenarioCluster.Proxy));
        Assert.False(cluster["s2"].Runs("green"));
        Configure(cluster, "s1", cluster["s1"].History.Current!.Document);
        cluster.RunUntil(() => AllAt(cluster, "4.0"), Long);
        cluster.RunUntil(() => cluster["s1"].Snapshot.Warnings.IsEmpty, Long);
        Assert.DoesNotContain(cluster["s1"].Operations, one => one.Text.StartsWith("Stop", StringComparison.Ordinal));
    }

    [Fact]
    public void DocumentsDiffer_ANodeMayLetItsOwnVersionHold()
    {
        var cluster = new ScenarioCluster();
        Edit(cluster, "s1", "red");
        Edit(cluster, "s2", "blue");
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s2"].Snapshot.Warnings.Length > 1, Long);

        cluster["s2"].Ask(Ask(CommandKind.RollBack) with { ToVersion = "2.0" });
        Assert.Null(cluster["s2"].LastAnswer!.Rejection);
        cluster.RunUntil(() => AllAt(cluster, "3.0"), Long);

        Assert.Contains(cluster["s1"].History.Current!.Document.Resources, static one => one.Id == "blue");
    }
}
