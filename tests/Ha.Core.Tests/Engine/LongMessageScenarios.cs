using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>What members tell each other arrives, however narrow the path is.</summary>
public sealed class LongMessageScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Fact]
    public void LargeCluster_NoDatagramIsLongerThanThePathCarries()
    {
        var cluster = Large();
        var longest = 0;
        cluster.Overhears = (_, datagram) => longest = Math.Max(longest, datagram.Length);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs("unit59"), Long);
        Assert.InRange(longest, 900, 1200);
    }

    [Theory]
    [InlineData(1200)]
    [InlineData(1000)]
    [InlineData(600)]
    [Trait(Category.Name, Category.Ci)]
    public void PathDropsLargeDatagrams_SwitchoverAndRestartStillComplete(int largest)
    {
        var cluster = Large();
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs("unit59"), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        cluster.Largest = largest;

        cluster["s1"].Ask(new OperatorCommand
        {
            Id = "move", Kind = CommandKind.Standby, Node = "s1", Actor = "anna",
        });
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy) && cluster["s2"].Runs("unit59"), Long);
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations[0].State == CommandState.Succeeded, Long);
        cluster["s2"].TakeAway(ScenarioCluster.Proxy);
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);

        var warnings = cluster["s1"].Events.Concat(cluster["s2"].Events)
            .Where(one => one.Kind == EventKind.PeerUnanswered);
        if (largest == 1200) Assert.Empty(warnings);
        else Assert.Contains(warnings, one => one.Is(nameof(PacketMessages.PacketsTooLarge)));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void LostPieces_AreSentAgainOneByOne_AtABoundedRate()
    {
        var cluster = Large();
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs("unit59"), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        // Only statuses pass.
        cluster.Largest = 420;
        cluster["s1"].TakeAway(ScenarioCluster.Proxy);
        cluster.Run(TimeSpan.FromSeconds(30));
        var packets = 0;
        cluster.Overhears = (_, datagram) => packets += datagram.Length > 420 ? 1 : 0;
        cluster.Run(TimeSpan.FromSeconds(10));
        Assert.InRange(packets, 0, 2000);
    }

    private static ScenarioCluster Large()
    {
        var cluster = new ScenarioCluster(AutoFailback.Off);
        foreach (var name in cluster.Names)
        {
            var history = cluster[name].History;
            var document = history.Current!.Document;
            cluster[name].History = history.Adopt(history.Next(document with
            {
                Resources =
                [
                    .. document.Resources, .. Enumerable.Range(0, 60).Select(number => new ConfiguredResource
                    {
                        Id = $"unit{number}", Type = "ocf:heartbeat:anything",
                        Parameters = ImmutableSortedDictionary<string, string>.Empty.Add("option", $"{number}"),
                    }),
                ],
                Groups = [.. document.Groups.Select(group => group with
                {
                    Members = [.. group.Members, .. Enumerable.Range(0, 60).Select(number => $"unit{number}")],
                })],
            }), "anna", cluster.Clock.Wall, "");
        }

        return cluster;
    }
}
