using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using static Ha.Core.Tests.Engine.HaproxyCluster;
using static Ha.Core.Tests.Engine.ServingPair;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Engine;

/// <summary>
/// Failures of unknown cause keep a node out only while another one can serve: when none can, the cluster goes on
/// trying, and nobody has to clean up.
/// </summary>
public sealed class RecoveryScenarios
{
    [Fact]
    public void HaproxyIsKilledThreeTimesOnEachNode_ItServesAgainWithinSeconds()
    {
        var cluster = Warm();
        foreach (var name in cluster.Names)
        {
            for (var i = 0; i < 3; i++)
            {
                cluster[name].TakeAway(Haproxy);
                cluster.Run(5 * Second);
            }
        }

        Assert.Single(cluster.HoldersOf(Address));
        cluster.Run(10 * Second);
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
        Assert.Single(cluster.HoldersOf(Address));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void HaproxyHadFailedOften_ServedWellSince_AndDiesOnBothAtOnce_NobodyWaitsForItsTurn()
    {
        var cluster = Warm();
        for (var i = 0; i < 20; i++)
        {
            foreach (var name in cluster.Names) cluster[name].TakeAway(Haproxy);
            cluster.Run(3 * Second);
        }

        cluster.Run(30 * Second);
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
        foreach (var name in cluster.Names) cluster[name].TakeAway(Haproxy);
        cluster.Run(Second);
        Assert.Single(cluster.HoldersOf(Address));
        Assert.Equal(["s1", "s2"], cluster.HoldersOf(Haproxy));
    }

    [Fact]
    public void ColdServiceIsKilledThreeTimesOnEachNode_TheOneThatFailedLongestAgoTakesOver()
    {
        var cluster = Serving();
        for (var i = 0; i < 3; i++) Kill(cluster, "s1");
        Assert.Equal(["s2"], cluster.HoldersOf(Proxy));
        for (var i = 0; i < 3; i++) Kill(cluster, "s2");

        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.Empty(cluster.Names.SelectMany(name => EventsOf(cluster, name, EventKind.GroupBlocked)));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void MonitorFailsOnBothNodes_RetriesAreReportedOnce_AndTheServiceRecovers()
    {
        var cluster = Serving();
        foreach (var name in cluster.Names)
            cluster[name].Fate = Failing(OperationKind.Monitor);
        cluster.Run(90 * Second);
        var count = cluster.Names.Sum(name => cluster[name].Events.Count);
        cluster.Run(600 * Second);
        count = cluster.Names.Sum(name => cluster[name].Events.Count) - count;
        Assert.True(count < 60, $"{count} events in ten minutes:\n{cluster.Transcript.ToString()[^6000..]}");
        var group = cluster["s2"].Snapshot.Groups[0];
        Assert.NotNull(group.NextTry);
        Assert.EndsWith(SnapshotMessages.SnapshotNextRetry("", group.NextTry.Node, group.NextTry.At!.Value).Text,
            group.Reason, StringComparison.Ordinal);

        foreach (var name in cluster.Names) cluster[name].Fate = _ => null;
        cluster.RunUntil(() => Serves(cluster, "s1") || Serves(cluster, "s2"), 31 * Second);
        cluster.Run(30 * Second);
        Assert.Single(EventsOf(cluster, "s1", EventKind.GroupTriedAgain));
        Assert.Single(EventsOf(cluster, "s1", EventKind.GroupActive),
            one => one.Is(nameof(GroupStateMessages.GroupActiveAfterRetry)));
        Assert.Null(cluster["s2"].Snapshot.Groups[0].NextTry);
    }

    [Fact]
    public void StartFailsEverywhereForHalfAMinute_ItIsTriedInTurn_AndServesWithinTenSeconds()
    {
        var cluster = new ScenarioCluster();
        foreach (var name in cluster.Names) cluster[name].Fate = Failing(OperationKind.Start);
        cluster.StartAll();
        cluster.Run(30 * Second);
        Assert.Empty(cluster.HoldersOf(Proxy));
        foreach (var name in cluster.Names)
            Assert.InRange(cluster[name].Operations.Count(one => one.Text == $"Start {Proxy}"), 3, 8);

        foreach (var name in cluster.Names) cluster[name].Fate = _ => null;
        cluster.RunUntil(() => Serves(cluster, "s1") || Serves(cluster, "s2"), 10 * Second);
    }

    [Fact]
    public void OneNodeHasOldFailures_TheOtherDies_ItTakesOverAtOnce()
    {
        var cluster = Serving();
        cluster["s1"].Fate = Failing(OperationKind.Start);
        Kill(cluster, "s1");
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);
        cluster["s1"].Fate = _ => null;
        cluster.Run(10 * Second);

        cluster["s2"].PowerOff();
        cluster.RunUntil(() => Serves(cluster, "s1"), Second);
    }

    [Fact]
    public void OneNodeLacksItsLink_TheOtherHasFailed_TheOtherIsTriedAgain()
    {
        var cluster = Serving();
        for (var i = 0; i < 3; i++) Kill(cluster, "s1");
        cluster.RunUntil(() => Serves(cluster, "s2"), 5 * Second);
        cluster["s2"].Misses(Group, WaitMessages.WaitForCarrier("eth0"));
        cluster.RunUntil(() => Serves(cluster, "s1"), 10 * Second);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void CoordinatorDiesWhileTheyTry_TheNextOneGoesOn()
    {
        var cluster = new ScenarioCluster(AutoFailback.On, "s1", "s2", "s3");
        foreach (var name in cluster.Names) cluster[name].Fate = Failing(OperationKind.Start);
        cluster.StartAll();
        cluster.Run(20 * Second);
        cluster["s1"].PowerOff();
        cluster.Run(10 * Second);
        Assert.Empty(cluster.HoldersOf(Proxy));

        cluster["s3"].Fate = _ => null;
        cluster.RunUntil(() => Serves(cluster, "s3"), 20 * Second);
        cluster.Run(30 * Second);
        Assert.Equal(["s3"], cluster.HoldersOf(Group));
    }

    [Fact]
    public void CopyOfACloneFailsOnOneNode_ItIsTriedAgainThere_AndTheAddressStaysWhereAllIsHealthy()
    {
        var cluster = Warm();
        cluster["s1"].BreakHaproxy();
        cluster["s1"].TakeAway(Haproxy);
        cluster.RunUntil(() => cluster["s2"].Runs(Address), Long);
        cluster.Run(20 * Second);
        Assert.False(cluster["s1"].Runs(Haproxy));

        cluster["s1"].Fate = _ => null;
        cluster.RunUntil(() => cluster["s1"].Runs(Haproxy), 10 * Second);
        cluster.Run(30 * Second);
        Assert.Equal(["s2"], cluster.HoldersOf(Address));

        cluster["s2"].PowerOff();
        cluster.RunUntil(() => cluster["s1"].Runs(Address), Second);
    }

    [Fact]
    public void NodeInStandbyIsNotTried_UntilItIsOnline()
    {
        var cluster = Serving();
        cluster["s1"].Ask(Ask(CommandKind.Standby) with { Node = "s1" });
        cluster.RunUntil(() => Serves(cluster, "s2") && ConfiguredCluster.Ended(cluster["s1"]), 5 * Second);
        cluster["s2"].Fate = Failing(OperationKind.Start);
        Kill(cluster, "s2");
        cluster.Run(20 * Second);
        Assert.Empty(cluster.HoldersOf(Proxy));

        cluster["s2"].Ask(Ask(CommandKind.Online) with { Node = "s1" });
        cluster.RunUntil(() => Serves(cluster, "s1"), 2 * Second);
    }

    [Fact]
    public void DocumentSaysWait_ItWaitsForTheFailureTimeout()
    {
        var cluster = new ScenarioCluster();
        foreach (var name in cluster.Names)
        {
            var kept = cluster[name].History.Current!.Document;
            cluster[name].History = ConfigurationHistory.Empty.Adopt(kept with
            {
                Version = new(2, 0),
                ResourceDefaults = kept.ResourceDefaults! with { WhenNoNodeIsLeft = LastResort.Wait },
            }, "anna", cluster.Clock.Wall, "");
            cluster[name].Fate = Failing(OperationKind.Start);
        }

        cluster.StartAll();
        cluster.Run(10 * Second);
        foreach (var name in cluster.Names) cluster[name].Fate = _ => null;
        cluster.Run(240 * Second);
        Assert.Empty(cluster.HoldersOf(Proxy));
        cluster.RunUntil(() => Serves(cluster, "s1"), 60 * Second);
    }

    [Fact]
    public void AddressVanishesThreeTimesInAMoment_ThatIsOneFailure_AndItStays()
    {
        var cluster = Serving();
        for (var i = 0; i < 3; i++)
        {
            cluster["s1"].TakeAway(Group);
            cluster.Run(TimeSpan.FromMilliseconds(130));
        }

        cluster.Run(5 * Second);
        Assert.Equal(["s1"], cluster.HoldersOf(Group));
        Assert.Equal(["s1"], cluster.HoldersOf(Proxy));
        Assert.DoesNotContain(
            cluster["s2"].Operations, one => one.Text.StartsWith("Start", StringComparison.Ordinal));
    }

    [Fact]
    public void ServiceDiesWhileNobodyManagesIt_ItIsStartedWhenSomebodyDoes_HoweverLongAgoThatWas()
    {
        var cluster = Serving();
        Manage(cluster, isManaged: false);
        cluster["s1"].TakeAway(Proxy);
        cluster.Run(TimeSpan.FromMinutes(8));
        Assert.Empty(cluster.HoldersOf(Proxy));

        Manage(cluster, isManaged: true);
        cluster.RunUntil(() => Serves(cluster, "s1") || Serves(cluster, "s2"), 12 * Second);
    }

    private static void Manage(ScenarioCluster cluster, bool isManaged)
    {
        var present = cluster["s1"].History.Current!;
        cluster["s1"].Ask(Ask(CommandKind.Configure) with
        {
            Document = ConfigurationText.Write(present.Document with
            {
                ResourceDefaults = present.Document.ResourceDefaults! with { IsManaged = isManaged },
            }),
            ExpectedVersion = $"{present.Version}",
        });
        cluster.Run(2 * Second);
    }

    private static void Kill(ScenarioCluster cluster, string node)
    {
        cluster[node].TakeAway(Proxy);
        cluster.Run(5 * Second);
    }

    private static List<ClusterEvent> EventsOf(ScenarioCluster cluster, string node, EventKind kind) =>
        [.. cluster[node].Events.Where(one => one.Kind == kind)];
}
