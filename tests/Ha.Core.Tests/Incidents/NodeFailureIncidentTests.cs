using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;
using Ha.Tests;

namespace Ha.Core.Tests.Incidents;

/// <summary>Incidents of failed, frozen and disconnected nodes, compared with what a client experienced.</summary>
public sealed class NodeFailureIncidentTests
{
    private const double KeepaliveSeconds = 0.1;

    [Fact]
    public void HealthyCluster_HasNoIncident_AndItsTrackersGoIdle()
    {
        var tracked = new TrackedCluster();

        tracked.Run(30);

        Assert.Empty(tracked["s1"].Own.Incidents);
        Assert.NotNull(tracked["s2"].Own.ObservedFrom);
        Assert.True(tracked["s1"].IsIdle && tracked["s2"].IsIdle);
    }

    [Fact]
    public void ActiveNodeLosesPower_TheAddressHasTheOutage_AndTheNodeAnIncidentUntilItIsBack()
    {
        var tracked = new TrackedCluster();

        tracked.PowerOff("s1");
        tracked.Run(100);

        var (address, node) = (OnlyIncident(tracked, "s2"), Assert.Single(tracked.IncidentsOf("s2", "node/s1")));
        var outage = Assert.Single(address.Outages);
        Assert.Equal(Seconds(tracked), Seconds(address), 2 * KeepaliveSeconds);
        Assert.Equal(("s1", "s2", false), (outage.Before, outage.After, outage.IsPlanned));
        Assert.Equal(IncidentMessages.OutageNodeUnreachable("s1").Text, address.Title);
        Assert.Equal(TrackedCluster.Vip, Assert.Single(address.Addresses));
        Assert.Equal((RemedyMessages.RemedyCheckNode("s1").Text, null), (node.Remedy, node.EndedAt));
        Assert.Equal(node.Id, Assert.Single(tracked["s2"].ProblemStarts).Incident);

        tracked.Heal();
        tracked.Run(20);

        Assert.Equal(outage.To, Assert.Single(OnlyIncident(tracked, "s1").Outages).To);
        Assert.True(tracked.IncidentsOf("s1") is [{ IsClosed: true }, { IsClosed: true }], $"{tracked}");
        Assert.Equal([(address.Id, EventSeverity.Error), (node.Id, EventSeverity.Error)], tracked.Alerts);
        Assert.Empty(tracked.Events);
    }

    [Fact]
    public void SecondNodeFailsJustAfterTheFirstHasReturned_EachHasItsIncident_AndTheTitleNamesTheSecond()
    {
        var tracked = new TrackedCluster(EarlyPair.New());
        tracked.PowerOff("s1");
        tracked.Run(8);
        tracked.Heal();
        tracked.Run(5);

        tracked.PowerOff("s2");
        tracked.Run(12);

        Assert.Single(tracked.IncidentsOf("s1", "node/s1"));
        Assert.Null(Assert.Single(tracked.IncidentsOf("s1", "node/s2")).EndedAt);
        Assert.Equal(EarlyTakeoverMessages.OutageNodeSilent("s2").Text,
            tracked.IncidentsOf("s1", TrackedCluster.Address)[^1].Title);
    }

    [Theory]
    [InlineData("s1", EventSeverity.Error)]
    [InlineData("s2", EventSeverity.Warning)]
    [Trait(Category.Name, Category.Ci)]
    public void NodeIsUnplugged_ItReportsNoOutage_AndBothSidesHaveOneIncidentOfIt(string node, EventSeverity severity)
    {
        var tracked = new TrackedCluster();
        tracked.Unplug(node);
        tracked.Run(30);
        Assert.DoesNotContain(tracked.IncidentsOf(node), static one => one.Severity == EventSeverity.Critical);

        tracked.Heal();
        tracked.Run(20);

        var incident = Assert.Single(tracked.IncidentsOf("s1", $"node/{node}"));
        Assert.True((severity, severity, true) == (incident.Severity, incident.AlertSeverity, incident.IsClosed),
            $"{tracked}");
        Assert.Single(incident.MergedIds);
        Assert.InRange(tracked.IncidentsOf("s1").Sum(Seconds), 0, 1);
    }

    [Theory]
    [InlineData(0.4, 0)]
    [InlineData(1, 1)]
    [InlineData(2.2, 2.2)]
    [InlineData(30, 30)]
    public void OwnerDropsAllConnections_TheOutageIsRecordedAlthoughEverythingRuns(double seconds, double recorded)
    {
        var tracked = new TrackedCluster();

        tracked.Firewalled.Add("s1");
        tracked.Run(seconds);
        tracked.Firewalled.Clear();
        tracked.Run(15);

        Assert.Equal(recorded, tracked.IncidentsOf("s2").Sum(Seconds), 0.25);
        Assert.All(tracked.IncidentsOf("s2"),
            static one => Assert.Equal(IncidentMessages.OutageOwnerUnreachable("s1").Text, one.Title));
    }

    [Fact]
    public void MessagesPassInOneDirection_EachSidesIncidentLastsUntilTheRepair()
    {
        var tracked = new TrackedCluster(EarlyPair.New());
        tracked.Cluster.Cut("s2", "s1");
        tracked.Run(25);
        var repairedAt = tracked.Now;

        tracked.Heal();
        tracked.Run(20);

        Assert.True(Assert.Single(tracked.IncidentsOf("s2", "node/s2")).EndedAt >= repairedAt, $"{tracked}");
    }

    [Fact]
    public void OwnerAdmitsItsClientsButNotItsPeer_ThereIsNoIncident()
    {
        var tracked = new TrackedCluster();

        tracked.AdmitOnlyClients.Add("s1");
        tracked.Run(30);

        Assert.True(tracked["s1"].Own.Incidents.IsEmpty, $"{tracked}");
    }

    [Fact]
    public void FailoverBetweenTwoSnapshots_IsAnOutageToo()
    {
        var tracked = new TrackedCluster { SkipsSnapshots = true };
        tracked.PowerOff("s1");
        tracked.Run(0.5);
        tracked.Observations = static cluster => cluster;
        tracked.Run(5);

        Assert.Equal(Seconds(tracked), Seconds(Assert.Single(tracked.IncidentsOf("s2", TrackedCluster.Address))),
            3 * KeepaliveSeconds);
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void AgentRestartsInPlace_ThereIsNoIncident_AndOneWriter(string node)
    {
        var tracked = new TrackedCluster();
        tracked.Cluster[node].ExpectRestart();
        tracked.Run(0.2);
        tracked.KillAgent(node);
        tracked.Run(0.3);
        tracked.Start(node);
        tracked.Run(20);

        Assert.True(tracked.IncidentsOf("s1").IsEmpty, tracked.ToString());
        Assert.Equal((true, false), (tracked["s1"].IsWriter, tracked["s2"].IsWriter));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(20)]
    public void ActiveNodeRebootsWithinDeadtime_TheOutageIsUnplanned(int standbyUptime)
    {
        var tracked = new TrackedCluster();
        tracked.PowerOff("s2");
        tracked.Run(4);
        tracked.Start("s2");
        tracked.DelaysWrites = true;
        tracked.Run(standbyUptime);
        tracked.PowerOff("s1");
        tracked.Run(0.1);
        // The peer's report of the restart precedes the first snapshot.
        tracked.SkipsSnapshots = true;
        tracked.Start("s1");
        tracked.Run(0.05);
        tracked.SkipsSnapshots = false;
        tracked.Run(20);

        var outages = tracked.IncidentsOf("s1").SelectMany(static incident => incident.Outages).ToList();
        Assert.True(outages is [{ IsPlanned: false }], $"{tracked}");
        Assert.True((tracked.ClientOutages[0].From - outages[0].From).Duration().TotalSeconds <= 3 * KeepaliveSeconds,
            $"{tracked}");
    }

    [Fact]
    public void ActiveNodeFreezes_OnlyTheFailoverCountsAsAnOutage()
    {
        var tracked = new TrackedCluster();
        tracked.Freeze("s1");
        tracked.Run(20);
        tracked.Heal();
        tracked.Run(20);

        Assert.Equal(EventSeverity.Error, OnlyIncident(tracked, "s1").Severity);
        Assert.All(tracked.Alerts, static alert => Assert.Equal(EventSeverity.Error, alert.Severity));
    }

    [Theory]
    [InlineData("off")]
    [InlineData("frozen")]
    [InlineData("unplugged")]
    [Trait(Category.Name, Category.Ci)]
    public void AllNodesFail_TheOutageIsRecordedWithItsWholeDuration(string fault)
    {
        var tracked = new TrackedCluster();
        foreach (var node in tracked.Cluster.Names) Strike(tracked, fault, node);
        tracked.Run(60);
        tracked.Heal();
        tracked.Run(25);

        var incident = Assert.Single(tracked.IncidentsOf("s1"), static one => one.Severity == EventSeverity.Critical);
        Assert.Equal(Seconds(tracked), Seconds(incident), 2.0);
    }

    [Fact]
    public void AllAgentsRestartWhileTheServiceRuns_ThereIsNoOutage()
    {
        var tracked = new TrackedCluster();
        foreach (var node in tracked.Cluster.Names) tracked.KillAgent(node);
        tracked.Run(8);
        tracked.Heal();
        tracked.Run(20);

        Assert.Empty(tracked.ClientOutages);
        Assert.Empty(tracked.IncidentsOf("s1"));
    }

    [Fact]
    public void ReplacedNode_GetsTheIncidents_AndOpensNoneTwice()
    {
        var tracked = new TrackedCluster();
        tracked.PowerOff("s1", losesDisk: true);
        tracked.Run(20);
        var ids = tracked.IncidentsOf("s2").Select(static incident => incident.Id).ToList();

        tracked.Heal();
        tracked.Run(20);

        Assert.Equal(ids, tracked.IncidentsOf("s1").Select(static incident => incident.Id));
    }

    [Fact]
    public void CoordinatorOfAnOlderRelease_TheOtherNodeTracksTheIncidents()
    {
        var tracked = new TrackedCluster();
        tracked.PowerOff("s1");
        tracked.Run(2);
        tracked.Start("s1", tracks: false);
        tracked.Run(15);

        Assert.True(tracked["s2"].IsWriter);
        Assert.Equal("s1", tracked.Cluster["s2"].Snapshot.View!.Coordinator);
    }

    private static void Strike(TrackedCluster tracked, string fault, string node)
    {
        if (fault == "off") tracked.PowerOff(node);
        else if (fault == "frozen") tracked.Freeze(node);
        else tracked.Unplug(node);
    }

    private static Incident OnlyIncident(TrackedCluster tracked, string node)
    {
        var found = tracked.IncidentsOf(node).Where(static incident => !incident.Outages.IsEmpty).ToList();
        Assert.True(found is [{ IsClosed: true, Subject: TrackedCluster.Address }], tracked.ToString());
        return found[0];
    }

    private static double Seconds(Incident incident) =>
        incident.Outages.Sum(static outage => (outage.To!.Value - outage.From).TotalSeconds);

    private static double Seconds(TrackedCluster tracked) =>
        tracked.ClientOutages.Sum(static outage => (outage.To - outage.From).TotalSeconds);
}
