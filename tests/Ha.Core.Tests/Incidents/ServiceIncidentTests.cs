using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Tests.Engine;
using static Ha.Core.Tests.Engine.ScenarioCluster;
using static Ha.Core.Tests.Incidents.TrackedCluster;

namespace Ha.Core.Tests.Incidents;

/// <summary>Incidents of services on healthy nodes, and of planned work.</summary>
public sealed class ServiceIncidentTests
{
    private static readonly ServiceFinding Certificate =
        new("s1", Proxy, ServiceFinding.CertificateExpiry, "expires", "renew it");

    private readonly TrackedCluster tracked = new();

    [Fact]
    public void ProbesFailAndThenTheBackendIsFoundEmpty_OneIncidentLastsFromTheLastSuccessToTheFirst()
    {
        var lastSuccess = tracked.Now;
        tracked.Run(4);
        tracked.Observations = cluster => cluster with { ServiceProbes = Probe("timeout", lastSuccess) };
        tracked.Run(3);
        tracked.Observations = cluster => cluster with
        {
            ServiceProbes = Probe("503", lastSuccess), EmptyBackends = [new("s1", Proxy, "app")],
        };
        tracked.Run(20);
        var firstSuccess = tracked.Now;
        tracked.Run(2);
        tracked.Observations = cluster => cluster with { ServiceProbes = Probe(null, firstSuccess) };
        tracked.Run(1);

        var incident = Assert.Single(tracked.IncidentsOf("s2"));
        Assert.Equal((lastSuccess, firstSuccess), incident.Outages.Select(static one => (one.From, one.To)).Single());
        Assert.Equal(ClusterHealthMessages.HealthBackendEmpty("app").Text, incident.Title);
        Assert.All(incident.Problems, static entry => Assert.NotNull(entry.EndedAt));
        Assert.Equal([(incident.Id, EventSeverity.Critical)], tracked.Alerts);
        Assert.Equal([EventKind.CheckFailed, EventKind.CheckRecovered], tracked.Events.Select(static one => one.Kind));
    }

    [Fact]
    public void ServerOfTheUsersBackendIsDownAndThenAllAre_TheWarningEscalatesOnce()
    {
        tracked.Observations = cluster => cluster with { DownServers = [new("s1", Proxy, "app", "app1")] };
        tracked.Run(20);
        tracked.Observations =
            cluster => cluster with { EmptyBackends = [new("s1", Proxy, "app") { IsPartial = true }] };
        tracked.Run(20);

        var id = Assert.Single(tracked.IncidentsOf("s1")).Id;
        Assert.Equal([(id, EventSeverity.Warning), (id, EventSeverity.Critical)], tracked.Alerts);
    }

    [Theory]
    [InlineData(5, 1)]
    [InlineData(15, 2)]
    public void SecondOutage_ReopensTheIncidentOnlyBeforeItHasClosed(int pause, int incidents)
    {
        EmptyBackendFor(10);
        tracked.Run(pause);
        EmptyBackendFor(10);

        Assert.Equal(incidents, tracked.IncidentsOf("s1").Length);
    }

    [Fact]
    public void SecondOutageWhileAWarningKeepsTheIncidentOpen_GetsAnAlertOfItsOwn()
    {
        tracked.PowerOff("s2");
        EmptyBackendFor(10);
        tracked.Run(20);
        EmptyBackendFor(10);

        Assert.Equal(2, tracked.Alerts.Count(static alert => alert.Severity == EventSeverity.Critical));
    }

    [Fact]
    public void OutageLongAfterANodeFailure_IsAnotherIncident_WhichResolvesAlone()
    {
        tracked.PowerOff("s2");
        tracked.Run(120);
        EmptyBackendFor(10);
        tracked.Run(15);

        Assert.Equal([(EventSeverity.Warning, false), (EventSeverity.Critical, true)],
            tracked.IncidentsOf("s1").Select(static incident => (incident.Severity, incident.IsClosed)));
    }

    [Fact]
    public void ExpiringCertificate_IsOneIncidentForAllNodes_AndTakesNoFailureIn()
    {
        tracked.Observations = cluster =>
            cluster with { ServiceFindings = [Certificate, Certificate with { Node = "s2" }] };
        tracked.Run(6);
        tracked.PowerOff("s2");
        tracked.Run(10);

        Assert.Equal([2, 1], tracked.IncidentsOf("s1").Select(static incident => incident.Problems.Length));
    }

    [Fact]
    public void ShortWarning_HasAStartButNoIncident()
    {
        tracked.Observations = cluster => cluster with { ServiceFindings = [Certificate] };
        tracked.Run(3);
        Assert.Null(Assert.Single(tracked["s1"].ProblemStarts).Incident);
        tracked.Observations = static cluster => cluster;
        tracked.Run(10);

        Assert.Empty(tracked["s1"].Own.Incidents);
        Assert.Empty(tracked["s1"].ProblemStarts);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void TwoOwners_AreCriticalWithoutAnOutage_AlsoInMaintenanceMode(bool maintenance)
    {
        tracked.Observations = cluster =>
            cluster with { Maintenance = maintenance, Duplicates = [new("s1", Group, Vip, "02:00", "s2")] };
        tracked.Run(5);

        var incident = Assert.Single(tracked.IncidentsOf("s1"), static one => one.Kind == IncidentKind.Failure);
        Assert.Equal(EventSeverity.Critical, incident.AlertSeverity);
        Assert.Empty(incident.Outages);
    }

    [Fact]
    public void ServiceCrashesAndRestartsAtOnce_TheIncidentIsAnUnplannedError()
    {
        tracked.Cluster["s1"].TakeAway(Proxy);
        tracked.Run(15);

        var incident = Assert.Single(tracked.IncidentsOf("s1", Address));
        Assert.Equal((IncidentKind.Failure, EventSeverity.Error), (incident.Kind, incident.AlertSeverity));
    }

    [Fact]
    public void Switchover_IsAPlannedOutageWithoutAnAlert_AlsoAfterItsCoordinatorFails()
    {
        tracked.Cluster["s2"].Takes = static run => run.Resource.Id == Proxy ? TimeSpan.FromSeconds(2) : null;
        Ask(CommandKind.Move);
        tracked.Run(30);
        Assert.Empty(tracked.Alerts);
        tracked.PowerOff("s1");
        tracked.Run(10);

        var incidents = tracked["s2"].Own.Incidents;
        Assert.Equal([IncidentKind.Switchover, IncidentKind.Failure], incidents.Select(static one => one.Kind));
        Assert.True(Assert.Single(incidents.SelectMany(static incident => incident.Outages)).IsPlanned);
    }

    [Fact]
    public void SwitchoverWhoseStartFailsEverywhere_BecomesACriticalFailure()
    {
        foreach (var node in tracked.Cluster.Names) tracked.Cluster[node].BreakHaproxy();
        Ask(CommandKind.Move);
        tracked.Run(20);

        Assert.Equal(EventSeverity.Critical, Assert.Single(tracked.IncidentsOf("s1", Address)).AlertSeverity);
    }

    [Fact]
    public void GracefulShutdownAndReturnOfTheActiveNode_IsMaintenance()
    {
        tracked.Cluster["s1"].Stop();
        tracked.Run(30);
        Assert.True(Assert.Single(tracked["s2"].ProblemStarts).IsPlanned);
        tracked.Heal();
        tracked.Run(30);

        Assert.True(tracked.IncidentsOf("s1") is [{ Kind: IncidentKind.Maintenance, IsClosed: true }], $"{tracked}");
        Assert.Equal(EventSeverity.Info, Assert.Single(tracked.Alerts).Severity);
    }

    [Fact]
    public void ShutdownWhileTheOtherNodeCannotStartTheService_BecomesACriticalFailure()
    {
        tracked.Cluster["s2"].Lacks = static _ => ScenarioNode.FreeProcess;
        tracked.Cluster["s1"].Stop();
        tracked.Run(40);

        Assert.True(tracked.Alerts.Any(static alert => alert.Severity == EventSeverity.Critical), $"{tracked}");
    }

    [Fact]
    public void DisabledGroup_PagesNoOne_AlsoIfItHasNeverRun()
    {
        tracked.Observations = static cluster => cluster with
        {
            Groups = [cluster.Groups[0], cluster.Groups[0] with
            {
                Id = "spare", State = GroupState.Stopped, ActiveOn = [], IsDisabled = true, Resources = [],
            }],
        };
        tracked.Run(40);

        Assert.Equal(EventSeverity.Info, Assert.Single(tracked.Alerts).Severity);
    }

    [Fact]
    public void ServersAreDownInManyBackends_ALaterFailureStillGetsItsIncident()
    {
        ImmutableArray<DownServer> down =
            [.. Enumerable.Range(0, 100).Select(static backend => new DownServer("s1", Proxy, $"app{backend}", "one"))];
        tracked.Observations = cluster => cluster with { DownServers = down };
        tracked.Run(90);
        tracked.PowerOff("s2");
        tracked.Run(10);

        Assert.Equal([16, 1], tracked.IncidentsOf("s1").Select(static incident => incident.Problems.Length));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void OwnerReturnsInMaintenanceModeWithoutProbes_HasHadAnOutageOnlyIfItRebooted(bool reboots)
    {
        tracked.Cluster["s2"].Ask(HaproxyCluster.Ask(CommandKind.Maintenance) with { Enabled = true });
        tracked.Run(5);
        tracked.Cluster["s1"].Stop();
        tracked.Run(1);
        if (reboots) tracked.PowerOff("s1");
        tracked.Run(20);
        tracked.Heal();
        tracked.Run(20);
        tracked.Cluster["s2"].Ask(HaproxyCluster.Ask(CommandKind.Maintenance) with { Enabled = false });
        tracked.Run(30);

        Assert.Equal(reboots ? 41 : 0, tracked["s2"].Own.Incidents.SelectMany(static incident => incident.Outages)
            .Sum(static outage => (outage.To!.Value - outage.From).TotalSeconds), tolerance: 3);
    }

    [Fact]
    public void NodeInStandbyFails_AFailureFollowsTheMaintenance()
    {
        Ask(CommandKind.Standby);
        tracked.Run(20);
        tracked.PowerOff("s2");
        tracked.Run(20);

        Assert.Equal([(IncidentKind.Maintenance, true), (IncidentKind.Failure, false)],
            tracked.IncidentsOf("s1").Select(static incident => (incident.Kind, incident.IsClosed)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Drill_PagesNoOne_UnlessItsProblemOutlastsIt(bool recovers)
    {
        var began = tracked.Now;
        foreach (var node in tracked.Cluster.Names) tracked[node].Observe(Drill(EventKind.DrillBegan, began), began);
        tracked.Run(1);
        tracked.Unplug("s1");
        tracked.Run(8);
        if (recovers) tracked.Heal();
        tracked.Run(2);
        tracked["s2"].Observe(Drill(EventKind.DrillEnded, began), tracked.Now);
        tracked.Run(30);

        var drill = tracked.IncidentsOf("s2", Address)[0];
        Assert.Equal((IncidentKind.Drill, true), (drill.Kind, drill.IsClosed));
        Assert.All(drill.Outages, static outage => Assert.True(outage.IsPlanned));
        Assert.True(recovers == tracked.Alerts.All(static alert => alert.Severity == EventSeverity.Info), $"{tracked}");
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void ManyIncidents_TheOldestAreDropped_AndNotOpenedAgain()
    {
        for (var count = 0; count < 200; count++)
        {
            EmptyBackendFor(0.5);
            tracked.Run(11);
        }

        Assert.Equal(192, tracked.IncidentsOf("s2").Length);
        Assert.Equal(200, tracked.Alerts.Count);
    }

    private static ImmutableArray<ServiceProbe> Probe(string? problem, DateTimeOffset since) =>
        [new("s2", Group, "s1", Vip, 80, problem) { Since = since, IsSilent = problem is not null }];

    private void EmptyBackendFor(double seconds)
    {
        tracked.Observations = static cluster => cluster with { EmptyBackends = [new("s1", Proxy, "app")] };
        tracked.Run(seconds);
        tracked.Observations = static cluster => cluster;
    }

    private void Ask(CommandKind kind) => tracked.Cluster["s1"].Ask(kind == CommandKind.Move
        ? HaproxyCluster.Ask(kind) with { Group = Group, To = "s2" } : HaproxyCluster.Ask(kind) with { Node = "s2" });

    private ClusterEvent Drill(EventKind kind, DateTimeOffset began) => new()
    {
        Id = "s2/1/1", Node = "s2", At = tracked.Now, MonotonicMicroseconds = 0, Kind = kind,
        Severity = EventSeverity.Info, Subject = Group, Sentence = "",
        Data = new DrillReport
        {
            Id = "d1", Kind = DrillKind.Cut, Group = Group, Address = Vip, On = "s1", From = "s2", Actor = "anna",
            StartedAt = began,
        }.ToData(),
    };
}
