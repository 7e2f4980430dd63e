using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Tests.Engine;
using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.RemedyMessages;
using static Ha.Core.Tests.Engine.ConfiguredCluster;

namespace Ha.Core.Tests.Verdict;

/// <summary>Cluster health while the nodes have conflicting configurations.</summary>
public sealed class ConfigurationConflictHealthTests
{
    private static readonly string[] Nodes = ["s1", "s2"];

    [Fact]
    public void Conflict_IsAWarningOnEveryNode_UntilTheOverriddenVersionIsKept()
    {
        var cluster = new ScenarioCluster();
        Edit(cluster, "s1", "red");
        Edit(cluster, "s2", "blue");
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Snapshot.View?.Members.Length == 2, Long);
        cluster.Run(TimeSpan.FromSeconds(5));

        Assert.All(Nodes, node =>
        {
            var health = Health(cluster[node].Snapshot);
            var problem = Assert.Single(health.Problems);
            Assert.Equal((VerdictLevel.Warning, HealthConfigurationConflict().Code, RemedyChooseConfiguration().Text),
                (health.Level, problem.Code, problem.Remedy));
            Assert.Equal("s2", Assert.Single(cluster[node].Snapshot.OverriddenNodes));
        });

        Configure(cluster, "s2", cluster["s2"].History.Current!.Document);
        cluster.RunUntil(() => AllAt(cluster, "3.0"), Long);
        cluster.Run(TimeSpan.FromSeconds(5));

        Assert.All(Nodes, node =>
        {
            Assert.Equal(VerdictLevel.Well, Health(cluster[node].Snapshot).Level);
            Assert.Empty(cluster[node].Snapshot.OverriddenNodes);
        });
    }

    private static ClusterVerdict Health(ClusterSnapshot snapshot) => VerdictRules.Of(snapshot, snapshot.TakenAt);
}
