using System.Net;
using Ha.Api.Monitoring.Incidents;
using Microsoft.Extensions.DependencyInjection;
using static Ha.Api.Tests.Incidents.SampleIncidents;

namespace Ha.Api.Tests.Incidents;

public sealed class IncidentRouteTests
{
    private const string List = "/api/v1/incidents";
    private readonly DateTimeOffset start = DateTimeOffset.UtcNow.AddHours(-1);

    [Fact]
    public async Task List_FiltersAndPages_AndAMergedIdFindsTheSurvivor()
    {
        await using var api = await StartAsync(
            Failure("open", start.AddMinutes(30), null), Switchover("move", start.AddMinutes(20), 1),
            Failure("b", start, 600) with { MergedIds = ["absorbed"] }, Failure("a", start, 5));
        var middle = $"{start.AddMinutes(5).UtcDateTime:O}";

        Assert.Equal(["open", "b", "a"], await IdsAsync(api, "?limit=1"));
        Assert.Equal(["open"], await IdsAsync(api, "?state=open"));
        Assert.Equal(["move", "b", "a"], await IdsAsync(api, "?state=resolved&kind=failure&kind=switchover&limit=2"));
        Assert.Equal(["open", "b"], await IdsAsync(api, $"?from={middle}"));
        Assert.Equal(["b", "a"], await IdsAsync(api, $"?to={middle}"));
        Assert.Equal("b", (await api.GetAsync($"{List}/absorbed", HaJson.Default.Incident)).Id);
        await ApiApplication.ProblemAsync(
            await api.Client.GetAsync($"{List}/other"), HttpStatusCode.NotFound, "not-found");
        await ApiApplication.ProblemAsync(
            await api.Anonymous.GetAsync(List), HttpStatusCode.Unauthorized, "unauthorized");
        var problem = await ApiApplication.ProblemAsync(
            await api.Client.GetAsync($"{List}?state=x&kind=x&from=x&to=x&cursor=x&limit=0"),
            HttpStatusCode.BadRequest, "malformed-request");
        Assert.Equal(["?state", "?kind", "?from", "?to", "?cursor", "?limit"],
            problem.Errors.Select(static error => error.Pointer));
    }

    [Fact]
    public async Task OutageOfOneService_LowersOnlyItsAvailability_AndThatOfItsAddressLowersAll()
    {
        var now = DateTimeOffset.UtcNow;
        await using var api = await StartAsync(Failure("earlier", start, 60));
        api.Agent.Show(Sample.Cluster() with
        {
            Version = 1000, EmptyBackends = [new("s1", "haproxy", "ha.shop") { IsPartial = true }],
            Services = [.. ((string[])["shop", "blog"]).Select(static id =>
                new ServiceSnapshot(id, "haproxy", [new(Address, 80, Sample.Group)], 1))],
        });
        var outage = Outage(now.AddMinutes(-20), 30) with { Service = "shop", Addresses = [] };
        await ReportAsync(api, Failure("shop", outage.From, 30) with { Outages = [outage], Services = ["shop"] },
            Failure("address", now.AddMinutes(-10), 2) with { Services = ["blog", "shop"] });

        var availability = await api.GetAsync("/api/v1/availability", HaJson.Default.Availability);
        var metrics = (await api.Client.GetStringAsync("/metrics")).Split('\n');

        // The records of blog begin after all these outages.
        Assert.Equal((62, 32, 0), (availability.Items[0].Day.OutageSeconds, availability.Services[0].Day.OutageSeconds,
            availability.Services[1].Day.OutageSeconds));
        Assert.Equal(["address", "shop"], await IdsAsync(api, "?service=shop"));
        Assert.Equal(["address"], await IdsAsync(api, "?service=blog"));
        Assert.Contains("ha_service_state{service=\"shop\",state=\"down\"} 1", metrics);
        Assert.Contains("ha_service_state{service=\"blog\",state=\"online\"} 1", metrics);
        Assert.Contains("ha_service_availability_ratio{service=\"blog\",period=\"24h\"} 1", metrics);
    }

    [Fact]
    public async Task AvailabilityAndMetrics_FollowTheIncidents()
    {
        await using var api = await StartAsync(Failure("open", start, null), Switchover("move", start.AddDays(-2), 1));

        var availability = await api.GetAsync("/api/v1/availability", HaJson.Default.Availability);
        var metrics = (await api.Client.GetStringAsync("/metrics")).Split('\n');

        var item = Assert.Single(availability.Items);
        Assert.Equal((Address, Sample.Group, 1, 1),
            (item.Address, item.Group, item.Day.Outages, item.Month.PlannedOutages));
        Assert.Equal((availability.At - start).TotalSeconds, item.Day.OutageSeconds, precision: 3);
        Assert.Contains("ha_incidents_open{severity=\"critical\",kind=\"failure\"} 1", metrics);
        Assert.Contains($"ha_outage_duration_seconds_count{{address=\"{Address}\",planned=\"true\"}} 0", metrics);
    }

    [Fact]
    public async Task WithoutTheAgent_TheLastReportIsStale_AndTheArchiveSurvivesTheLossOfItsState()
    {
        await using var api = await StartAsync(Failure("open", start, null), Failure("a", start, 5));

        await api.StopAgentAsync();
        await Until.TrueAsync(() => api.Parts.GetRequiredService<IncidentFeed>().Current is null, "the agent is gone");
        using var stale = await api.Client.GetAsync(List);
        Assert.Equal(["agent-not-running"], stale.Headers.GetValues("X-State-Stale"));
        Assert.Equal(["open"], await IdsAsync(api, "?state=open"));

        await api.RestartProgramAsync();
        await ApiApplication.ProblemAsync(
            await api.Client.GetAsync(List), HttpStatusCode.ServiceUnavailable, "no-state");

        api.StartAgent(Sample.Cluster(generation: 6));
        await api.StateIsKnownAsync();
        Assert.Equal(["open", "a"], await IdsAsync(api, "?state=resolved"));
    }

    [Fact]
    public async Task UnusableDatabase_IsLogged_AndCatchesUpLater()
    {
        await using var api = await ApiApplication.StartAsync();
        var database = Directory.CreateDirectory(api.StateFile("incidents.db"));

        await ReportAsync(api, Failure("a", start, 5));
        await Until.TrueAsync(() => api.Logged.Any(line => line.StartsWith("Error", StringComparison.Ordinal)
            && line.Contains(database.FullName, StringComparison.Ordinal)), "the fault is logged");
        Assert.Equal(["a"], await IdsAsync(api, ""));

        database.Delete();
        await ReportAsync(api, Failure("b", start, 5));
        await api.RestartProgramAsync(() => api.Agent.Incidents = []);
        await api.StateIsKnownAsync();
        Assert.Equal(["b", "a"], await IdsAsync(api, ""));
    }

    [Fact]
    public async Task RefusalOfTheAgent_IsAnError_AndTheFeedRetries()
    {
        await using var api = await ApiApplication.StartAsync(
            before: static application => application.Agent.IncidentsRefusal = "busy");

        api.Agent.Incidents = [Failure("a", start, 5)];
        await Until.TrueAsync(async () => (await api.Client.GetAsync(List)).StatusCode == HttpStatusCode.BadGateway,
            "the refusal is reported");

        api.Agent.IncidentsRefusal = null;
        await Until.TrueAsync(() => Archive(api).Incidents.ContainsKey("a"), "the feed retries");
    }

    [Fact]
    public async Task ReplacedNode_GetsTheYearFromItsPeer()
    {
        await using var api = await StartAsync(
            [.. Enumerable.Range(1, 300).Select(days => Failure($"f{days}", start.AddDays(-days), 10))]);
        await using var replaced = await ApiApplication.StartAsync(before: application =>
        {
            application.Agent.Show(Sample.Cluster(node: "s2"));
            application.Agent.Peers.Add(api.Agent);
            api.Agent.Peers.Add(application.Agent);
        });

        await Until.TrueAsync(() => Archive(replaced) is { Incidents.Count: 300, Starts.Count: 2 }, "it is copied");

        var year = (await replaced.GetAsync("/api/v1/availability", HaJson.Default.Availability)).Items[0].Year;
        Assert.Equal(300, year.Outages);
        Assert.Equal(3000, year.OutageSeconds, precision: 3);
    }

    private static ArchiveContent Archive(ApiApplication api) =>
        api.Parts.GetRequiredService<IncidentArchive>().Content;

    private async Task<ApiApplication> StartAsync(params ImmutableArray<Incident> incidents)
    {
        var api = await ApiApplication.StartAsync(
            before: application => application.Agent.ObservedFrom = start.AddDays(-350));
        await ReportAsync(api, incidents);
        return api;
    }

    private static Task ReportAsync(ApiApplication api, params ImmutableArray<Incident> incidents)
    {
        api.Agent.Incidents = incidents;
        return Until.TrueAsync(() => Archive(api).Incidents.ContainsKey(incidents[0].Id), "they are archived");
    }

    private static async Task<List<string>> IdsAsync(ApiApplication api, string query)
    {
        List<string> ids = [];
        for (var link = List + query; link is not null;)
        {
            var page = await api.GetAsync(link, HaJson.Default.PageIncident);
            ids.AddRange(page.Items.Select(static incident => incident.Id));
            link = page.NextLink;
        }

        return ids;
    }
}
