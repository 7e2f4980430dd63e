using Ha.Core.Catalog;
using Ha.Core.Contracts;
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

        Assert.Empty(tracked["s1"].State.Incidents);
        Assert.NotNull(tracked["s2"].State.ObservedFrom);
        Assert.True(tracked["s1"].IsIdle && tracked["s2"].IsIdle);
    }

    [Fact]
    public void ActiveNodeLosesPower_OneIncidentCountsFromTheLastHeartbeat_AndEndsWhenTheNodeIsBack()
    {
        var tracked = new TrackedCluster();
        tracked.PowerOff("s1");
        tracked.Run(100);

        var open = Assert.Single(tracked.IncidentsOf("s2"));
        var outage = Assert.Single(open.Outages);
        Assert.Equal(Seconds(tracked), Seconds(open), 2 * KeepaliveSeconds);
        Assert.Equal(("s1", "s2", false), (outage.Before, outage.After, outage.IsPlanned));
        Assert.Equal(IncidentMessages.OutageNodeUnreachable("s1").Text, open.Title);
        Assert.Equal(TrackedCluster.Vip, Assert.Single(open.Addresses));
        Assert.Equal(RemedyMessages.RemedyCheckNode("s1").Text, open.Remedy);
        Assert.Null(open.EndedAt);
        Assert.Equal(open.Id, Assert.Single(tracked["s2"].ProblemStarts).Incident);

        tracked.Heal();
        tracked.Run(20);

        var closed = OnlyIncident(tracked);
        Assert.Equal(Seconds(open), Seconds(closed), KeepaliveSeconds);
        Assert.Equal(outage.To, Assert.Single(closed.Outages).To);
        Assert.Equal([(open.Id, EventSeverity.Error)], tracked.Alerts);
        Assert.Empty(tracked.Events);
    }

    [Theory]
    [InlineData("s1", EventSeverity.Error)]
    [InlineData("s2", EventSeverity.Warning)]
    [Trait(Category.Name, Category.Ci)]
    public void NodeIsUnplugged_ItsOwnViewOfAnOutageIsRefuted_AndBothSidesMergeTheirIncidents(
        string node, EventSeverity severity)
    {
        var tracked = new TrackedCluster();
        tracked.Unplug(node);
        tracked.Run(30);
        Assert.Equal(EventSeverity.Critical, Assert.Single(tracked.IncidentsOf(node)).Severity);

        tracked.Heal();
        tracked.Run(20);

        var incident = OnlyIncident(tracked);
        Assert.Equal((severity, severity), (incident.Severity, incident.AlertSeverity));
        Assert.Single(incident.MergedIds);
        Assert.InRange(Seconds(incident), 0, 1);
    }

    [Fact]
    public void FailoverBetweenTwoSnapshots_IsAnOutageToo()
    {
        var tracked = new TrackedCluster { SkipsSnapshots = true };
        tracked.PowerOff("s1");
        tracked.Run(0.5);
        tracked.Observations = static cluster => cluster;
        tracked.Run(5);

        Assert.Equal(Seconds(tracked), Seconds(Assert.Single(tracked.IncidentsOf("s2"))), 3 * KeepaliveSeconds);
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("s2")]
    public void AgentRestartsInPlace_ThereIsNoIncident_AndOneLeader(string node)
    {
        var tracked = new TrackedCluster();
        tracked.Cluster[node].ExpectRestart();
        tracked.Run(0.2);
        tracked.KillAgent(node);
        tracked.Run(0.3);
        tracked.Start(node);
        tracked.Run(20);

        Assert.True(tracked.IncidentsOf("s1").IsEmpty, tracked.ToString());
        Assert.Equal((true, false), (tracked["s1"].IsLeader, tracked["s2"].IsLeader));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    [InlineData(20)]
    public void ActiveNodeRebootsWithinDeadtime_AnUnplannedOutageBeginsAtItsLastHeartbeat(int standbyUptime)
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
        Assert.Equal(tracked.ClientOutages[0].From, outages[0].From, TimeSpan.FromSeconds(2 * KeepaliveSeconds));
    }

    [Fact]
    public void ActiveNodeFreezes_OnlyTheFailoverCountsAsAnOutage()
    {
        var tracked = new TrackedCluster();
        tracked.Freeze("s1");
        tracked.Run(20);
        tracked.Heal();
        tracked.Run(20);

        Assert.Equal(EventSeverity.Error, OnlyIncident(tracked).Severity);
        Assert.Equal(EventSeverity.Error, Assert.Single(tracked.Alerts).Severity);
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

        var incident = OnlyIncident(tracked);
        Assert.Equal(EventSeverity.Critical, incident.Severity);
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
        var id = Assert.Single(tracked.IncidentsOf("s2")).Id;

        tracked.Heal();
        tracked.Run(20);

        Assert.Equal(id, OnlyIncident(tracked).Id);
    }

    [Fact]
    public void CoordinatorOfAnOlderRelease_TheOtherNodeTracksTheIncidents()
    {
        var tracked = new TrackedCluster();
        tracked.PowerOff("s1");
        tracked.Run(2);
        tracked.Start("s1", tracks: false);
        tracked.Run(15);

        Assert.True(tracked["s2"].IsLeader);
        Assert.Equal("s1", tracked.Cluster["s2"].Snapshot.View!.Coordinator);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [Trait(Category.Name, Category.Ci)]
    public void RandomFaults_AllNodesAgreeOnClosedIncidents_WhoseOutagesMatchTheClients(int nodes) =>
        RunRandomFaults(nodes, seeds: 3);

    [Theory]
    [Trait(Category.Name, Category.Extended)]
    [InlineData(2)]
    [InlineData(3)]
    public void RandomFaultsOfMoreSeeds_AreRecordedAsTheClientExperiencedThem(int nodes) =>
        RunRandomFaults(nodes, seeds: 25);

    private static void RunRandomFaults(int nodes, int seeds)
    {
        for (var seed = 0; seed < seeds; seed++)
        {
            var random = new Random(seed);
            var tracked = new TrackedCluster([.. Enumerable.Range(1, nodes).Select(static number => $"s{number}")]);
            var faults = new List<string>();
            for (var round = 0; round < 2; round++)
            {
                foreach (var node in tracked.Cluster.Names.Where(_ => random.Next(2) == 0))
                {
                    var fault = random.GetItems(["off", "frozen", "unplugged"], 1)[0];
                    faults.Add($"{tracked.Now:mm:ss} {node} {fault}");
                    Strike(tracked, fault, node);
                    tracked.Run(random.Next(3) * 3);
                }

                tracked.Run(random.Next(3, 15));
                tracked.Heal();
                tracked.Run(random.Next(8, 20));
            }

            tracked.Run(20);
            var scenario = $"seed {seed}: {string.Join(", ", faults)}\n{tracked}";
            var incidents = tracked["s1"].State.Incidents;
            Assert.True(incidents.All(static incident => incident.IsClosed), scenario);
            Assert.True(tracked.Cluster.Names.All(node => tracked[node].State.Incidents.Select(Version)
                .SequenceEqual(incidents.Select(Version))), scenario);
            Assert.True(Math.Abs(incidents.Sum(Seconds) - Seconds(tracked)) < 3, scenario);
            Assert.True(tracked.ClientOutages.Where(static outage => (outage.To - outage.From).TotalSeconds > 5)
                .All(outage => incidents.Count(incident => incident.Kind == IncidentKind.Failure
                    && incident.Outages.Any(known => known.From < outage.To && known.To > outage.From)) == 1),
                    scenario);
        }

        static (string, long) Version(Incident incident) => (incident.Id, incident.Revision);
    }

    private static void Strike(TrackedCluster tracked, string fault, string node)
    {
        if (fault == "off") tracked.PowerOff(node);
        else if (fault == "frozen") tracked.Freeze(node);
        else tracked.Unplug(node);
    }

    private static Incident OnlyIncident(TrackedCluster tracked)
    {
        Assert.True(tracked.IncidentsOf("s1") is [{ IsClosed: true }], tracked.ToString());
        var incident = tracked.IncidentsOf("s1")[0];
        Assert.Equal(incident, Assert.Single(tracked.IncidentsOf("s2")));
        return incident;
    }

    private static double Seconds(Incident incident) =>
        incident.Outages.Sum(static outage => (outage.To!.Value - outage.From).TotalSeconds);

    private static double Seconds(TrackedCluster tracked) =>
        tracked.ClientOutages.Sum(static outage => (outage.To - outage.From).TotalSeconds);
}
