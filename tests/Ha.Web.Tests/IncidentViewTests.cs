using Ha.Web.Client;
using Ha.Web.Components.History;
using Ha.Web.Components.Incidents;
using Ha.Web.Components.Overview;
using Microsoft.AspNetCore.Components;
using static Ha.Web.Tests.RenderedPage;
using static Ha.Web.Tests.SampleCluster;
using static Ha.Web.Tests.SampleIncidents;

namespace Ha.Web.Tests;

/// <summary>Incidents and availability, read from an API and rendered without a browser.</summary>
public sealed class IncidentViewTests : IAsyncLifetime
{
    private readonly string folder = Directory.CreateTempSubdirectory("ha-web-incidents-").FullName;
    private FakeApi api = default!;
    private ApiEndpoint endpoint = default!;

    public async ValueTask InitializeAsync()
    {
        api = await FakeApi.StartAsync(AtRest());
        endpoint = new ApiEndpoint(api.Address, CertificatePins.Load(folder, []));
    }

    public async ValueTask DisposeAsync()
    {
        await api.DisposeAsync();
        endpoint.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Overview_ListsOpenIncidentsFirstAndNoneThatEndedOverADayAgo()
    {
        api.Incidents = [Failover(Then.AddHours(-1)), Failover(Then.AddHours(-25), "old"), Outage(Then.AddDays(-3))];

        var html = await RenderAsync<IncidentsPanel>();

        Assert.Equal(["outage", "failover"], Links(html));
        Assert.Contains("429 ms", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Overview_WithManyNewerIncidents_StillListsTheOpenOne()
    {
        api.Incidents =
        [
            .. Enumerable.Range(1, 9).Select(hours => Failover(Then.AddHours(-hours), $"f{hours}")),
            Outage(Then.AddDays(-3)),
        ];

        var html = await RenderAsync<IncidentsPanel>();

        Assert.Equal(["outage", "f1", "f2"], Links(html));
        Assert.Equal(2, Count(html, "href=\"history\""));
    }

    [Fact]
    public async Task Overview_WithoutRecentIncidents_IgnoresErrorEventsAndLinksToTheLastIncident()
    {
        api.History = SampleEvents(Then);
        api.Incidents = [Failover(Then.AddDays(-3))];

        var html = await RenderAsync<IncidentsPanel>();

        Assert.Contains("no-incidents", html, StringComparison.Ordinal);
        Assert.Equal(["failover"], Links(html));
    }

    [Fact]
    public async Task ArchiveFails_NoPanelClaimsThatAllIsHealthy()
    {
        api.HistoryFailure = () => FakeApi.Problem(507, "Storage unavailable", "The disk is full.");

        var html = await RenderAsync<ClusterOverview>() + await RenderAsync<AvailabilityView>();

        Assert.Equal(2, Count(html, "The disk is full. (trace 0af7651916cd43dd)"));
        Assert.DoesNotContain("no-incidents", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task ResolvedIncident_ShowsItsOutageAndEventsButNothingActive()
    {
        var incident = Failover(Then.AddMinutes(-4).AddMilliseconds(-440)) with { Remedy = "an outdated remedy" };
        (api.Incidents, api.History) = ([incident], SampleEvents(Then));

        var html = await PageAsync(incident.Id);

        Assert.All([incident.Title, incident.Effect, "<strong>429 ms</strong>", SampleCluster.NodeLost.Text, "+400 ms"],
            text => Assert.Contains(text, html, StringComparison.Ordinal));
        Assert.All(["tone-bad", "tone-warning", ">0.0 s", incident.Remedy, api.History[^1].Sentence],
            text => Assert.DoesNotContain(text, html, StringComparison.Ordinal));
    }

    [Fact]
    public async Task OpenIncident_ShowsOnlyTheRemedyOfItsActiveProblem()
    {
        api.Incidents = [Outage(Then.AddSeconds(-20))];

        var html = await PageAsync("outage");

        Assert.Equal((1, 0), (Count(html, ProbeFailed.Remedy!), Count(html, SampleIncidents.NodeLost.Remedy!)));
        Assert.Equal(1, Count(html, "is-ended"));
        Assert.Contains("incident-length\">21.0 s<", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task StaleData_StopsTheDurationsAndSaysSo()
    {
        api.Incidents = [Outage(Then.AddSeconds(-30))];

        var html = await PageAsync("outage", age: TimeSpan.FromSeconds(12));

        Assert.Contains("incident-length\">19.0 s<", html, StringComparison.Ordinal);
        Assert.Contains("outdated", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Drill_IsMarkedAsPlanned()
    {
        api.Incidents = [Drill(Then.AddHours(-1)), Failover(Then.AddHours(-2))];

        Assert.Equal(1, Count(await RenderAsync<IncidentsPanel>(), "tag planned"));
        Assert.Equal(1, Count(await PageAsync("drill"), "tag planned"));
    }

    [Theory]
    [InlineData("absorbed", "hint merged")]
    [InlineData("missing", "unknown-incident")]
    [InlineData("../cluster?x", "unknown-incident")]
    public async Task IdWithoutItsOwnIncident_IsExplained(string id, string expected)
    {
        api.Incidents = [Failover(Then) with { MergedIds = ["absorbed"] }];

        var html = await PageAsync(id);

        Assert.Equal([expected], new[] { "hint merged", "unknown-incident" }.Where(html.Contains));
    }

    [Fact]
    public async Task TextOfAnIncident_CannotBecomeMarkup()
    {
        const string Script = "<script>alert(1)</script>";
        api.Incidents = [Outage(Then) with { Title = Script, Effect = Script, Remedy = Script }];
        api.History = [Event(1, Script)];

        Assert.DoesNotContain("<script>",
            await PageAsync("outage") + await PageAsync(Script) + await RenderAsync<IncidentsPanel>(),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task AvailabilityTable_ShowsPlannedTimeSeparatelyAndTheStartOfShortRecords()
    {
        api.Availability = SampleIncidents.Availability(Then);

        var html = await RenderAsync<AvailabilityView>();

        Assert.All(["99.999 %", "99.997 %", "429 ms", "1 min 15 s", "81 ms"],
            text => Assert.Contains(text, html, StringComparison.Ordinal));
        Assert.Equal(1, Count(html, "since <time"));
        Assert.Contains($"{Then.AddDays(-40).UtcDateTime:O}", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AvailabilityTable_ListsTheWorstServiceFirst_WithALinkToItsIncidents()
    {
        api.Availability = AvailabilityOfServices(Then);

        var html = await RenderAsync<AvailabilityView>();

        var rows = html.Split("data-service=\"")[1..];
        Assert.Equal(["shop", "blog"], rows.Select(static row => row.Split('"')[0]));
        Assert.All(["href=\"history?service=shop\"", "99.95", "21 min 15 s"],
            text => Assert.Contains(text, rows[0], StringComparison.Ordinal));
    }

    private static IEnumerable<string> Links(string html) =>
        html.Split("href=\"incidents/").Skip(1).Select(static rest => rest.Split('"')[0]);

    private Task<string> PageAsync(string id, TimeSpan? age = null) => RenderAsync<IncidentView>(age, id);

    private Task<string> RenderAsync<TContent>(TimeSpan? age = null, string? id = null)
        where TContent : IComponent
    {
        var reader = new ApiReader(new(FakeApi.DefaultToken), [endpoint], () => endpoint, TimeProvider.System);
        return OfAsync<TContent>(Live(AtRest()), age, change: live => live with { Reader = reader }, id: id);
    }
}
