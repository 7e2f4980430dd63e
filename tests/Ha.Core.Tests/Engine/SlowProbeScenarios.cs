using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>A script takes its time to say whether its service runs.</summary>
public sealed class SlowProbeScenarios
{
    private const string Slow = "slow";
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(60);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void StatusOfOneScriptHangs_TheOtherGroupsAreServed_AndItsOwnWaitsForTheAnswer(bool onBoth)
    {
        var cluster = new ScenarioCluster();
        foreach (var node in cluster.Names.Select(name => cluster[name]))
        {
            node.History = ConfigurationHistory.Empty.Adopt(
                WithSlow(node.History.Current!.Document), "haresources", cluster.Clock.Wall, "");
            if (onBoth || node.Name == "s2")
            {
                node.Takes = static run => run is { Kind: OperationKind.Probe, Resource.Id: Slow }
                    ? TimeSpan.FromSeconds(25) : null;
            }
        }

        cluster.StartAll();
        var served = cluster.RunUntil(() => cluster.HoldersOf(ScenarioCluster.Proxy).Any(), Long);
        Assert.Empty(cluster.HoldersOf(Slow));
        var started = served + cluster.RunUntil(() => cluster.HoldersOf(Slow).Any(), Long);

        Assert.InRange(served, TimeSpan.Zero, TimeSpan.FromSeconds(6));
        Assert.InRange(started, TimeSpan.FromSeconds(25), TimeSpan.FromSeconds(27));
        cluster.Run(TimeSpan.FromSeconds(10));
        Assert.Single(cluster.HoldersOf(Slow));
    }

    private static ConfigurationDocument WithSlow(ConfigurationDocument document) => document with
    {
        Resources = [.. document.Resources, new ConfiguredResource { Id = Slow, Type = "ocf:heartbeat:anything" }],
    };
}
