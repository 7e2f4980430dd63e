using Ha.Tests;
using Microsoft.AspNetCore.Http;
using static Ha.Web.Tests.SampleLoadBalancer;

namespace Ha.Web.Tests;

/// <summary>The pages on which an operator learns why a site fails, and silences it.</summary>
public sealed class ServiceDiagnosisTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    private static readonly LoggedRequest Denied = new()
    {
        At = DateTimeOffset.UtcNow, Node = "s1", Service = "shop", Client = "203.0.113.7", Method = "GET",
        Host = "shop.example.com", Path = "/admin", Status = 403, Rule = RequestRule.DenyList, Outcome = "denied",
    };

    [Fact]
    public async Task List_BeginsWithTheProblems_AndSortsByAColumn()
    {
        Balancer.Services =
            [.. Enumerable.Range(1, 96).Select(n => Status(Service($"site{n}", 8000 + n, 2))), .. Services];
        await StartAsync("/services");

        await Expect("[data-service]:nth-child(-n+3) th").ToHaveTextAsync(["api", "wiki", "shop"]);
        await AssertUsableAsync("services hundred", ".sparkline-line[d^=M]");
        await Page.ClickAsync("#sort-service");
        await Expect("[data-service]:nth-child(-n+2) th").ToHaveTextAsync(["api", "kubernetes"]);
        await Page.ClickAsync("#sort-service");
        await Expect("[data-service]:first-child th").ToHaveTextAsync("wiki");
    }

    [Fact]
    public async Task ServicePage_JoinsServersErrorsChartsIncidentsAndChanges()
    {
        Balancer.Search = query => new() { Items = query["failed"] == "true" ? [Denied] : [] };
        First.Incidents = Second.Incidents = [SampleIncidents.Outage(Denied.At) with { IsFlapping = true }];
        await StartAsync("/services/show?id=shop");

        await Expect("[data-certificate]").ToHaveAttributeAsync("data-certificate", "shop");
        await Expect("#chart-time tbody tr").ToHaveCountAsync(3);
        await Expect("#service-changes time").ToHaveCountAsync(1);
        await AssertUsableAsync("service page", "[data-rule=denyList]");
        await Page.GotoAsync("/services/show?id=api");
        await AssertUsableAsync("service page degraded", "#service-cause");
        await Expect("tr[data-server-state]:first-child").ToHaveAttributeAsync("data-server-state", "down");
        await Expect("#service-changes time").ToHaveCountAsync(0);
    }

    [Theory]
    [InlineData("/services/show?id=shop", SilenceKind.Service, "shop", "services/shop/silence")]
    [InlineData("/nodes", SilenceKind.Node, "s1", "nodes/s1/silence")]
    [InlineData("/incidents/outage", SilenceKind.Incident, "outage", "incidents/outage/acknowledgement")]
    public async Task Silence_IsSetShownAndEnded(string page, SilenceKind kind, string target, string route)
    {
        var now = DateTimeOffset.UtcNow;
        First.Incidents = Second.Incidents = [SampleIncidents.Outage(now.AddSeconds(-20))];
        var silence = new Silence
        {
            Kind = kind, Target = target, Actor = "anna", Reason = "new disk", At = now, Until = now.AddHours(1),
        };
        Answer(_ =>
        {
            First.Silences = Second.Silences = Commands.Length > 1 ? [] : [silence];
            return Results.NoContent();
        });
        await StartAsync(page);

        await Page.ClickAsync("button:has-text('Silence alerts'), button:has-text('Acknowledge')");
        await Page.ClickAsync("dialog[open] [data-submits]");
        await AssertUsableAsync($"silenced {kind}", $"[data-silence={target}]");
        await Page.ClickAsync("[data-silence] button");
        await Page.ClickAsync("dialog[open] [data-submits]");

        await Expect("[data-silence]").ToHaveCountAsync(0);
        Assert.Equal([$"PUT /api/v1/{route}", $"DELETE /api/v1/{route}"], Commands.Select(command => command.What));
        Assert.Equal(kind != SilenceKind.Incident, Commands[0].Body.TryGetProperty("until", out _));
    }

    [Fact]
    public async Task UrlTest_BeginsWithTheSitesUrl_AndTakesAClient()
    {
        Balancer.Route = test => new()
        {
            Summary = test.Url, Listen = "192.168.1.100:443", Service = "shop", Certificates = ["shop"],
            Rule = test.Client == Denied.Client ? RequestRule.DenyList : null,
        };
        await StartAsync("/services/show?id=shop");

        await Page.ClickAsync("#test-url");
        await Expect(".url-route h2").ToHaveTextAsync("https://shop.example.com");
        await Page.FillAsync("#tested-client", Denied.Client);
        await Page.Keyboard.PressAsync("Enter");

        await AssertUsableAsync("url test", ".url-route[data-rule=denyList]");
        await Page.FillAsync("#tested-client", "10.0.0.x");
        await Page.Keyboard.PressAsync("Enter");
        await AssertUsableAsync("url test mistyped", "#tested-client[aria-invalid=true]");
    }

    [Fact]
    public async Task LogFilters_SurviveAReload_AndApplyToTheExport()
    {
        Balancer.Search = query => new() { Items = query.ContainsKey("from") ? [Denied] : [] };
        await StartAsync("/services/log");

        await Page.FillAsync("#log-text", "a&b");
        await Page.FillAsync("#log-from", "2026-12-01T10:00:05");
        await Page.SelectOptionAsync("#log-status", "failed");
        await Page.AssertUrlAsync("from=");
        await Page.ReloadAsync();
        await AssertUsableAsync("request log of all", "[data-rule=denyList]");
        await Expect("#log-from").ToHaveValueAsync("2026-12-01T10:00:05");
        var download = await Page.RunAndWaitForDownloadAsync(() => Page.ClickAsync("#log-export"));

        Assert.StartsWith("?failed=true&text=a%26b&from=2026-12-01T",
            await File.ReadAllTextAsync(await download.PathAsync()));
    }
}
