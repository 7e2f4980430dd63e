using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;

namespace Ha.Core.Tests.Engine;

/// <summary>Many resources: heartbeats must not wait while their node thinks about each of them.</summary>
public sealed class LargeClusterScenarios
{
    private const int Many = 60;
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Fact]
    public void ManyServicesDieWithinAMoment_AreDecidedOnTogether_AndAllRunAgain()
    {
        var cluster = WithManyServices();
        var (events, operations) = (cluster["s1"].Events.Count, cluster["s1"].Operations.Count);
        for (var service = 0; service < Many; service++)
        {
            foreach (var node in cluster.HoldersOf($"unit{service}").ToList()) cluster[node].TakeAway($"unit{service}");
            cluster.Run(TimeSpan.FromMilliseconds(1));
        }

        cluster.Run(Long);
        Assert.All(Enumerable.Range(0, Many), service => Assert.Single(cluster.HoldersOf($"unit{service}")));
        var plans = cluster["s1"].Events.Skip(events).Count(one => one.Kind == EventKind.TransitionStarted);
        Assert.InRange(plans, 1, Many / 10);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(15)]
    [Trait(Category.Name, Category.Ci)]
    public void AllMove_NodesReportOnlyWhatChanges_AndSeeTheSame_AlsoWhenPacketsAreLost(int lostOfHundred)
    {
        var cluster = WithManyServices();
        cluster.Loses = lostOfHundred;
        cluster["s2"].Carried.Clear();

        StandBy(cluster, "s1");
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations[0].State == CommandState.Succeeded, Long);
        cluster.Run(TimeSpan.FromSeconds(5));

        Assert.Contains("ha_changes", cluster["s2"].Carried);
        Assert.Equal(lostOfHundred > 0, cluster["s2"].Carried.Contains("ha_report"));
        var (one, other) = (cluster["s1"].Snapshot, cluster["s2"].Snapshot);
        Assert.All(one.Groups, group => Assert.Equal("s2", Assert.Single(group.ActiveOn)));
        Assert.Equal(one.Groups.Select(Gist), other.Groups.Select(Gist));
        Assert.Equal(CommandState.Succeeded, other.Operations[0].State);
        Assert.Null(other.Transition);
    }

    [Fact]
    public void AllMove_TheImportantOneIsAmongTheFirst()
    {
        var cluster = WithManyServices();
        var important = $"unit{Many - 1}";
        var from = cluster.HoldersOf(important).Single();
        cluster[from].Operations.Clear();

        StandBy(cluster, from);
        cluster.Run(TimeSpan.FromSeconds(5));

        var stops = cluster[from].Operations
            .Where(one => one.Text.StartsWith("Stop", StringComparison.OrdinalIgnoreCase));
        Assert.Contains(stops.Take(4), one => one.Text.EndsWith(important, StringComparison.Ordinal));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void FastProfile_ANodeThatWorksForLongerThanTheDeadtime_HasSaidSo_AndLives()
    {
        var cluster = WithManyServices(keepaliveMs: 5);
        cluster.Run(TimeSpan.FromSeconds(3));
        Assert.Equal(20, cluster["s2"].Snapshot.Nodes[0].DeadtimeMs);
        cluster["s1"].Operations.Clear();

        StandBy(cluster, "s1");
        Assert.Empty(cluster["s1"].Operations);
        cluster["s1"].Pause();
        cluster.Run(TimeSpan.FromMilliseconds(45));
        cluster["s1"].Resume();
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations[0].State == CommandState.Succeeded, Long);

        Assert.DoesNotContain(cluster["s2"].Events,
            one => one.Kind is EventKind.NodeDead or EventKind.NodeLate or EventKind.LinkOneWay);
    }

    [Fact]
    public void FastProfile_AtRest_ADeathIsNoticedAfterTheConfiguredDeadtime()
    {
        var cluster = WithManyServices(keepaliveMs: 5);
        cluster.Run(TimeSpan.FromSeconds(3));

        cluster["s1"].PowerOff();

        var took = cluster.RunUntil(() => cluster["s2"].Events.Any(one => one.Kind == EventKind.NodeDead), Long);
        Assert.InRange(took.TotalMilliseconds, 15, 22);
    }

    private static (string, GroupState, string?, string) Gist(GroupSnapshot group) =>
        (group.Id, group.State, group.PlacedOn, group.Reason);

    private static void StandBy(ScenarioCluster cluster, string node) =>
        cluster["s1"].Ask(new OperatorCommand { Id = "away", Kind = CommandKind.Standby, Node = node, Actor = "anna" });

    private static ScenarioCluster WithManyServices(int keepaliveMs = 100)
    {
        var cluster = new ScenarioCluster { Keepalive = TimeSpan.FromMilliseconds(keepaliveMs) };
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs(ScenarioCluster.Proxy), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        var document = cluster["s1"].History.Current!.Document;
        var monitor = new ConfiguredOperation { Name = OperationName.Monitor, Interval = TimeSpan.FromSeconds(10) };
        var added = Enumerable.Range(0, Many).Select(service => new ConfiguredResource
        {
            Id = $"unit{service}", Type = $"systemd:unit{service}", Operations = [monitor],
            Meta = new() { Priority = service == Many - 1 ? 100 : 0 },
        });
        cluster["s1"].Ask(new OperatorCommand
        {
            Id = "many", Kind = CommandKind.Configure, Actor = "anna", ExpectedVersion = document.Version.ToString(),
            Document = ConfigurationText.Write(document with { Resources = [.. document.Resources, .. added] }),
        });
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations is [{ State: CommandState.Succeeded }, ..], Long);
        return cluster;
    }
}
