using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Core.Monitoring.Incidents;
using static Ha.Core.Tests.Engine.ScenarioCluster;

namespace Ha.Core.Tests.Incidents;

/// <summary>What the nodes conclude about times that they have not observed together.</summary>
public sealed class HistoryIncidentTests
{
    private readonly TrackedCluster tracked = new();

    [Theory]
    [InlineData(45, 0, true)]
    [InlineData(45, 20, true)]
    [InlineData(8, 0, true)]
    [InlineData(8, 0, false)]
    [Trait(Category.Name, Category.Ci)]
    public void AllNodesShutDownCleanly_TheOutageIsCriticalOnceTheyAreBack(int seconds, int apart, bool reboots)
    {
        foreach (var node in tracked.Cluster.Names)
        {
            tracked.Cluster[node].Stop();
            tracked.Run(apart);
        }

        tracked.Run(seconds);
        foreach (var node in tracked.Cluster.Names.Where(_ => reboots)) tracked.PowerOff(node);
        tracked.Heal();
        tracked.Run(25);

        var incident = Assert.Single(
            tracked.IncidentsOf("s1", TrackedCluster.Address), static one => one.Kind == IncidentKind.Failure);
        Assert.Equal((EventSeverity.Critical, true), (incident.AlertSeverity, incident.IsClosed));
        var (outage, client) = (Assert.Single(incident.Outages), tracked.ClientOutages[^1]);
        Assert.Equal((client.To - client.From).TotalSeconds, (outage.To - outage.From)!.Value.TotalSeconds, 1.0);
    }

    [Fact]
    public void NodesRebootInTurn_NothingAlertsAboveInfo()
    {
        foreach (var node in tracked.Cluster.Names)
        {
            tracked.Cluster[node].Stop();
            tracked.Run(30);
            tracked.PowerOff(node);
            tracked.Heal();
            tracked.Run(30);
        }

        Assert.True(tracked.Alerts.All(static alert => alert.Severity == EventSeverity.Info), $"{tracked}");
    }

    [Fact]
    public void StaleNodeBootsAlone_TheOutageIsAnUpperBound_WhichTheOtherNodeCorrects()
    {
        tracked.PowerOff("s1");
        tracked.Run(15);
        tracked.PowerOff("s2");
        tracked.Run(15);
        tracked.Start("s1");
        tracked.Run(20);
        Assert.True(tracked.IncidentsOf("s1", TrackedCluster.Address) is [{ Outages: [{ IsUpperBound: true }] }],
            $"{tracked}");

        tracked.Heal();
        tracked.Run(20);

        var recorded = tracked.IncidentsOf("s1").SelectMany(static incident => incident.Outages)
            .Sum(static outage => (outage.To!.Value - outage.From).TotalSeconds);
        Assert.Equal(tracked.ClientOutages.Sum(static seen => (seen.To - seen.From).TotalSeconds), recorded, 1.0);
    }

    [Fact]
    public void PartitionThatAlsoBlocksArp_RecordsBothHoldersWhenItHeals()
    {
        tracked.Cluster.CutBoth("s1", "s2");
        tracked.Run(30);
        tracked.Heal();
        tracked.Run(25);

        var incident = tracked.IncidentsOf("s2", TrackedCluster.Address)[^1];
        Assert.True(
            incident.Title == ClusterHealthMessages.HealthAddressDuplicate(TrackedCluster.Vip, ["s1", "s2"]).Text,
            $"{tracked}");
        Assert.Equal((EventSeverity.Critical, true), (incident.AlertSeverity, incident.IsClosed));
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    [Trait(Category.Name, Category.Ci)]
    public void NodeIsReplacedAfterAPartition_ClosedIncidentsStayAsTheyWere(string node)
    {
        tracked.Cluster.CutBoth("s1", "s2");
        tracked.Run(20);
        tracked.Heal();
        tracked.Run(60);
        var closed = tracked.IncidentsOf("s2", TrackedCluster.Address)[^1];

        tracked.PowerOff(node, losesDisk: true);
        tracked.Run(10);
        tracked.Heal();
        tracked.Run(30);

        Assert.Contains(closed, tracked.IncidentsOf("s2"));
    }

    [Fact]
    public void StandbyLosesPowerAndItsServiceStartsLate_TheTitleKeepsTheCause()
    {
        tracked.PowerOff("s2");
        tracked.Run(10);
        var title = Assert.Single(tracked.IncidentsOf("s1")).Title;
        tracked.Observations = static cluster => cluster with { EmptyBackends = [new("s2", Proxy, "app")] };
        tracked.Heal();
        tracked.Run(10);

        var incident = Assert.Single(tracked.IncidentsOf("s1"));
        Assert.NotEqual(title, incident.Problems[^1].Problem.Sentence);
        Assert.Equal(title, incident.Title);
    }

    [Theory]
    [InlineData(5)]
    [InlineData(-5)]
    [Trait(Category.Name, Category.Ci)]
    public void ClockIsWrongForAWhile_BothNodesWarn_AndEachFailoverIsOneOutage(int hours)
    {
        RestartWithClock("s1", TimeSpan.FromHours(hours));
        Assert.All(tracked.Cluster.Names, node => Assert.Equal("clocks", Assert.Single(Problems(node)).Topic));
        RestartWithClock("s1", TimeSpan.Zero);
        Assert.Empty(Problems("s2"));

        tracked.PowerOff("s1");
        tracked.Run(10);
        Assert.True(tracked.IncidentsOf("s2", "node/s1").Where(static one => !one.IsClosed).ToList()
            is [{ AlertSeverity: EventSeverity.Error }], $"{tracked}");
        tracked.Heal();
        tracked.Run(30);

        var failovers = tracked.IncidentsOf("s1").SelectMany(static incident => incident.Outages)
            .Where(static outage => !outage.IsPlanned);
        Assert.True(failovers.Count() == 3 && tracked.IncidentsOf("s1").All(static one => one.IsClosed), $"{tracked}");
    }

    [Fact]
    public void CheckFailsLongBeforeItMovesTheGroup_TheOutageCountsFromItsFirstFailure()
    {
        var failedAt = tracked.Now;
        Check(CheckState.Failing);
        tracked.Run(40);
        Assert.Equal(EventSeverity.Warning, Assert.Single(tracked.Alerts).Severity);
        Check(CheckState.Unhealthy);
        tracked.Cluster["s1"].TakeAway(Proxy);
        tracked.Run(10);

        Assert.Equal(failedAt, Assert.Single(tracked.IncidentsOf("s1", TrackedCluster.Address)[0].Outages).From);

        void Check(CheckState state) => tracked.Observations = cluster => cluster with
        {
            Checks = [new() { Id = "api", Type = "exec", Target = "", Lowers = [Group],
                Nodes = [new("s1", state, "", null)] }],
        };
    }

    [Fact]
    public void FailoverIsSeenBeforeItsEvent_ItsCauseIsNotThePreviousTransition()
    {
        var earlier = tracked.Cluster["s1"].Events.Last(static one => one.Kind == EventKind.TransitionStarted);
        tracked.Cluster["s1"].Appended = tracked.Cluster["s2"].Appended = static _ => { };
        tracked.Observations = static cluster => cluster with
        {
            Checks = [new() { Id = "service", Type = "service", Target = "", Group = Group,
                Nodes = [new("s1", CheckState.Unhealthy, "", null)] }],
        };

        tracked.Cluster["s2"].Ask(Engine.ConfiguredCluster.Ask(CommandKind.Takeover) with { Node = "s2" });
        tracked.Run(10);

        var outage = Assert.Single(tracked["s1"].Own.Incidents.SelectMany(static incident => incident.Outages));
        Assert.NotEqual(earlier.Sentence.TrimEnd('.'), outage.Detail);
    }

    private ImmutableArray<VerdictProblem> Problems(string node) =>
        tracked.Cluster[node].Snapshot is var snapshot ? VerdictRules.Of(snapshot, snapshot.TakenAt).Problems : [];

    private void RestartWithClock(string node, TimeSpan offset)
    {
        tracked.PowerOff(node);
        tracked.Run(20);
        tracked.Cluster[node].ClockOffset = offset;
        tracked.Heal();
        tracked.Run(60);
    }
}
