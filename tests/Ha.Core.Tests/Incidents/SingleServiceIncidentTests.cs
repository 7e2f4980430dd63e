using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Tests.Engine.ScenarioCluster;
using static Ha.Core.Tests.Incidents.TrackedCluster;

namespace Ha.Core.Tests.Incidents;

/// <summary>Incidents of load-balanced services that share one virtual IP.</summary>
public sealed class SingleServiceIncidentTests
{
    private static readonly ImmutableArray<ServiceSnapshot> Services =
        [.. Enumerable.Range(0, 17).Select(static n =>
            new ServiceSnapshot($"site{n}", Proxy, [new(Vip, 80, Group)], 1))];

    private readonly TrackedCluster tracked = new();
    private SharedFailure? shared;

    [Fact]
    public void OneOfManySitesIsDown_TheOutageIsOfThatServiceAndNotOfTheAddress()
    {
        var failedAt = tracked.Now;
        tracked.Run(6);
        Down(20, 3);
        var recoveredAt = tracked.Now;
        Down(15);

        var incident = Assert.Single(tracked.IncidentsOf("s2"));
        var outage = Assert.Single(incident.Outages);
        Assert.Equal(("site3", failedAt, recoveredAt), (outage.Service, outage.From, outage.To));
        Assert.Empty(outage.Addresses);
        Assert.Equal("site3", Assert.Single(incident.Services));
        Assert.Equal([(incident.Id, EventSeverity.Critical)], tracked.Alerts);
    }

    [Fact]
    public void SitesFailTogetherAndAnotherLater_EachHasItsIncident()
    {
        Down(30, 1, 2);
        Down(10, 1, 2, 3);

        Assert.Equal(["service/site1", "service/site2", "service/site3"],
            tracked.IncidentsOf("s1").Select(static incident => incident.Subject));
        Assert.Equal(3, tracked.Alerts.Count);
    }

    [Fact]
    public void SiteFailsJustAfterTheAlertOfAnother_GetsItsOwnAlert()
    {
        Down(6, 1);
        Down(10, 1, 2);

        Assert.Equal(2, tracked.Alerts.Count);
    }

    [Fact]
    public void FailoverWhileASiteIsDown_GetsItsOwnAlert_AndTheSitesOutageContinues()
    {
        Down(20, 3);
        tracked.PowerOff("s1");
        tracked.Run(20);

        Assert.True(tracked.IncidentsOf("s2") is
        [
            { Severity: EventSeverity.Critical, Outages: [.., { Service: "site3", To: null }] },
            { AlertSeverity: EventSeverity.Error, Outages: [{ Service: null }], Services.Length: 17 },
            { Subject: "node/s1" },
        ], $"{tracked}");
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void CertificateOfManySitesExpires_EachSiteIsCritical_AfterTheUrgentWarning()
    {
        var expiring =
            new ServiceFinding("s1", Proxy, ServiceFinding.ManagedCertificateExpiry, "", "") { IsUrgent = true };
        var rejected = new ServiceFinding("s1", Proxy, ServiceFinding.CertificateRejected, "expired", "")
        {
            Services = [.. Services.Select(static service => service.Id)],
        };
        tracked.Observations = cluster => cluster with { Services = Services, ServiceFindings = [expiring] };
        tracked.Run(30);
        tracked.Observations = cluster => cluster with { Services = Services, ServiceFindings = [expiring, rejected] };
        tracked.Run(10);

        Assert.True(tracked.IncidentsOf("s1")[0] is { AlertSeverity: EventSeverity.Error, Outages: [] }, $"{tracked}");
        Assert.Equal(17, tracked.IncidentsOf("s1")
            .Count(static one => one is { AlertSeverity: EventSeverity.Critical, Outages.Length: 1 }));
    }

    [Fact]
    public void PortFailsJustAfterTheServerHasRecovered_TheOutagesStayApart()
    {
        Down(20, 1);
        Down(2);
        var refused = new ServiceProbe("s2", Group, "s1", Vip, 80, "refused") { Since = tracked.Now };
        tracked.Observations = cluster =>
            cluster with { Services = Services, ServiceProbes = [refused, Probe("s2") with { Port = 81 }] };
        tracked.Run(10);

        Assert.Equal(2, tracked.IncidentsOf("s1").SelectMany(static incident => incident.Outages)
            .Count(static outage => outage.Service == "site1"));
    }

    [Fact]
    public void PortsOfAnAddressReturnASecondApart_NoServiceGetsAnOutage()
    {
        var since = tracked.Now;
        tracked.Observations = cluster => cluster with
        {
            Services = Services,
            ServiceProbes =
                [new("s2", Group, "s1", Vip, 80, "refused") { Since = since }, Probe("s2") with { Port = 81 }],
        };
        tracked.Run(1.5);
        Down(15);

        Assert.Empty(tracked["s1"].Own.Incidents);
    }

    [Theory]
    [InlineData("s2", ServiceFinding.DiskFull, true)]
    [InlineData("s1", ServiceFinding.DiskFull, false)]
    [InlineData("s2", ServiceFinding.FileConflict, false)]
    public void Warning_IsHarmlessOnlyIfAnotherNodesProbeRulesOutItsEffect(string prober, string kind, bool isHarmless)
    {
        tracked.Observations = cluster =>
            cluster with { ServiceProbes = [Probe(prober)], ServiceFindings = [new("s1", Proxy, kind, "", "")] };
        tracked.Run(10);

        var incident = Assert.Single(tracked.IncidentsOf("s1"));
        Assert.Equal(isHarmless, incident.IsHarmless);
        Assert.Equal(isHarmless, incident.Effect == IncidentMessages.EffectNone(isActive: true).Text);
    }

    [Fact]
    public void ToolsOutput_IsInTheProblemButNotInTheTitle()
    {
        var finding = new ServiceFinding("s1", Proxy, ServiceFinding.CertificateOrder, "failed; output: x", "");
        tracked.Observations = cluster => cluster with { ServiceFindings = [finding with { Title = "failed" }] };
        tracked.Run(10);

        var incident = Assert.Single(tracked.IncidentsOf("s1"));
        Assert.Equal(("failed", finding.Sentence), (incident.Title, incident.Problems[0].Problem.Sentence));
    }

    [Fact]
    public void AgentsRestartDuringAnOutage_ItStaysOneProblem()
    {
        foreach (var node in (string[])["s2", "s1"])
        {
            Down(20, 3);
            tracked.Cluster[node].ExpectRestart();
            tracked.KillAgent(node);
            tracked.Start(node);
            // The new agent has not asked HAProxy yet.
            Down(4);
        }

        Down(10, 3);

        Assert.True(tracked.IncidentsOf("s2") is [{ IsFlapping: false, Problems.Length: 1 }], $"{tracked}");
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void SiteFailsEveryHalfMinute_IsOneFlappingIncident_WhichClosesAfterAQuietPeriod()
    {
        for (var cycle = 0; cycle < 4; cycle++)
        {
            Down(10, 3);
            Down(20);
        }

        Down(70);
        Assert.True(tracked.IncidentsOf("s2") is [{ IsFlapping: true, IsClosed: false, Outages.Length: 4 }],
            $"{tracked}");
        Down(220);
        Assert.True(Assert.Single(tracked.IncidentsOf("s2")).IsClosed);
        Assert.Single(tracked.Alerts);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void SiteFailsInASlowCycle_ItsThirdIncidentTakesTheRest_ButNotAnotherSite()
    {
        for (var cycle = 0; cycle < 3; cycle++)
        {
            Down(5, 3);
            Down(70);
        }

        Down(5, 3, 4);

        Assert.Equal([("site3", false), ("site3", false), ("site3", true), ("site4", false)],
            tracked.IncidentsOf("s1").Select(static one => (Assert.Single(one.Services), one.IsFlapping)));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void DeadSiteGoesThroughMaintenance_KeepsItsIncident_UntilSomethingSucceeds()
    {
        Down(10, 3);
        tracked.Observations = static cluster => cluster with
        {
            Services = Services.SetItem(3, Services[3] with { IsInMaintenance = true }),
            UnprovenBackends = [new("s1", Proxy, "ha.site3") { IsUnproven = true }],
        };
        tracked.Run(70);
        Down(5, 3);
        Assert.True(tracked.IncidentsOf("s1") is [{ IsClosed: false, Outages.Length: 2 }], $"{tracked}");

        Down(62);

        Assert.True(tracked.IncidentsOf("s1") is [{ IsClosed: true }], $"{tracked}");
    }

    [Fact]
    public void ServerOfManySitesFails_TheTitleOfEachNamesIt()
    {
        shared = new("10.0.0.1:80", Services.Length);

        Down(5, [.. Enumerable.Range(0, Services.Length)]);

        Assert.Equal(Services.Select(static site => HealthSharedServerDown("10.0.0.1:80", 17, site.Id).Text).Order(),
            tracked.IncidentsOf("s2").Select(static incident => incident.Title).Order());
    }

    [Theory]
    [InlineData(3, 15, 1)]
    [InlineData(3, 40, 2)]
    [InlineData(4, 15, 2)]
    public void StandbyHasNoServerAfterAnOutage_AlertsAgainOnlyIfThatLasts_OrIsOfAnotherSite(
        int site, double seconds, int alerts)
    {
        Down(10, 3);

        tracked.Observations = cluster => cluster with
        {
            Services = Services, EmptyBackends = [new("s2", Proxy, $"ha.site{site}") { IsPartial = true }],
        };
        tracked.Run(seconds);

        Assert.True(tracked.Alerts.Count == alerts, $"{tracked}");
    }

    private static ServiceProbe Probe(string from) => new(from, Group, "s1", Vip, 80, null);

    private void Down(double seconds, params int[] sites)
    {
        tracked.Observations = cluster => cluster with
        {
            Services = Services,
            DownServers = shared is null ? []
                : [.. sites.Select(site => new DownServer("s1", Proxy, $"ha.site{site}", "web") { Shared = shared })],
            EmptyBackends =
            [
                .. cluster.View?.Members.SelectMany(_ => sites, static (node, site) =>
                    new EmptyBackend(node, Proxy, $"ha.site{site}") { IsPartial = true, DetectionSeconds = 6 }) ?? [],
            ],
        };
        tracked.Run(seconds);
    }
}
