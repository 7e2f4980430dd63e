using Ha.Web.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>
/// Every page in the states that all pages have. With <c>HA_WEB_PICTURES=DIRECTORY</c> each is also taken as a picture,
/// at two widths and in both themes.
/// </summary>
public sealed class EveryPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly (string Name, string Path)[] Pages =
    [
        ("overview", "/"), ("haproxy", "/haproxy"), ("incidents", "/history"), ("events", "/history?view=events"),
        ("actions", "/history?view=actions"), ("nodes", "/nodes"), ("what-if", "/what-if?fail=s1"),
        ("configuration", "/configuration"), ("alerts", "/alerts"), ("people", "/people"), ("not-found", "/nowhere"),
        ("resolved-incident", "/incidents/failover"), ("open-incident", "/incidents/outage"),
        ("availability", "/history?view=availability"),
    ];

    // Their own tests check these pages, so here they are only pictured.
    private static readonly (string Name, string Path)[] PicturedPages =
    [
        ("services", "/services"), ("certificates", "/certificates"), ("files", "/files"),
        ("statistics", "/statistics"),
    ];

    [Fact]
    public async Task EveryPage_CanBeUsedByEverybodyInEveryState()
    {
        var now = DateTimeOffset.UtcNow;
        Fill(now);
        var page = await OpenAsync("/");

        var left = new ClientDrain(12, now.AddMinutes(4));
        await ShowAsync(SampleHaproxy.Cluster(now).WithClientsLeft("s2", left) with
        {
            ServiceProbes = SampleIncidents.Probes(now.AddHours(-2)),
        });
        await VisitAsync(page, "at rest");

        await ShowAsync(SampleCluster.SplitBrain(now));
        await VisitAsync(page, "with two owners", only: ["overview"]);

        var troubled = SampleCluster.Troubled(now)
            .WithHaproxy("s2", new ServiceConfiguration("haproxy", new string('b', 64), ""));
        await ShowAsync(troubled);
        First.Haproxy = [SampleHaproxy.On("s1", SampleHaproxy.Server("web1"),
            SampleHaproxy.Server("web2", HaproxyServerState.Down))];
        var changed = SampleHaproxy.On("s2");
        Second.Haproxy = [changed with { Configuration = changed.Configuration with { IsLoaded = false } }];
        First.Differences = Second.Differences = [SampleHaproxy.Changed("s2")];
        await VisitAsync(page, "in trouble", only: ["overview", "haproxy", "nodes"]);

        await ShowAsync(SampleCluster.InMaintenance(now));
        First.Caller = Second.Caller = new Caller("carla", [Right.Read]);
        First.HistoryFailure = Second.HistoryFailure =
            () => FakeApi.Problem(507, "The database cannot be used now", "The disk is full.");
        await VisitAsync(page, "in maintenance, for a reader, without a history",
            only: ["overview", "incidents", "open-incident", "nodes", "alerts", "people"]);

        if (PageChecks.TakesPictures) await PictureFailuresAsync(page, now);

        // What is there before the page answers to clicks.
        await page.RouteAsync("**/_framework/**", static route => route.AbortAsync());
        await VisitAsync(page, "loading", isAlive: false, only: ["overview", "haproxy", "open-incident"]);
    }

    private async Task PictureFailuresAsync(IPage page, DateTimeOffset now)
    {
        Fill(now);
        First.Caller = Second.Caller = null;
        First.HistoryFailure = Second.HistoryFailure = null;
        First.Differences = Second.Differences = [];
        var services = SampleLoadBalancer.Services;
        (string Name, ClusterSnapshot Cluster, string? Down)[] states =
        [
            ("healthy", SampleTopology.Cluster(now), null), ("failover", SampleTopology.Failover(now), null),
            ("partition", SampleTopology.Partition(now), null),
            ("backend outage", SampleTopology.ShopIsDown(now), "shop"),
        ];
        foreach (var (state, cluster, down) in states)
        {
            SampleTopology.Populate(services, First, Second, down);
            First.Incidents = Second.Incidents = [state == "healthy"
                ? SampleIncidents.Failover(now.AddHours(-4)) : SampleIncidents.Outage(now.AddSeconds(-20))];
            await ShowAsync(cluster);
            // The overview comes last, because it shares its reads with the pages of the previous state.
            foreach (var (name, path) in PicturedPages.Concat(Pages.Reverse()))
            {
                await page.GotoAsync(path);
                if (name != "not-found") await page.Locator(".live .age[data-age]").WaitForAsync();
                await Assertions.Expect(page.Locator("[aria-busy=true]")).ToHaveCountAsync(0);
                if (name == "overview")
                    await Assertions.Expect(page.Locator(".route.tone-bad")).ToHaveCountAsync(down is null ? 0 : 1);
                await page.TakePicturesAsync($"{name} {state}");
            }
        }
    }

    private static async Task VisitAsync(IPage page, string state, bool isAlive = true, params string[] only)
    {
        foreach (var (name, path) in Pages.Where(one => only.Length == 0 || only.Contains(one.Name)))
        {
            await page.GotoAsync(path);
            if (isAlive && name != "not-found")
            {
                await page.Locator(".live .age").First.WaitForAsync();
                await Assertions.Expect(page.Locator("[aria-busy=true]")).ToHaveCountAsync(0);
            }

            await page.AssertAccessibleAsync($"{name} {state}");
            Assert.False(await page.Locator("#blazor-error-ui").IsVisibleAsync(), $"{name} {state} has stopped");
            await page.TakePicturesAsync($"{name} {state}");
        }
    }

    private void Fill(DateTimeOffset now)
    {
        foreach (var api in new[] { First, Second })
        {
            api.Haproxy = [SampleHaproxy.On(api == First ? "s1" : "s2")];
            api.Incidents =
            [
                SampleIncidents.Outage(now.AddSeconds(-20)),
                SampleIncidents.Failover(now.AddMinutes(-4).AddMilliseconds(-440)),
                SampleIncidents.Drill(now.AddHours(-5)),
            ];
            api.Availability = SampleIncidents.AvailabilityOfServices(now);
            api.Moves = [new GroupMove(now, 340, ""), new GroupMove(now, 60, "")];
            api.Configuration = ("2.0", "{\n  \"options\": {\n    \"batchLimit\": 1\n  }\n}");
            api.People = [new() { Id = "p-1", Name = "anna", Rights = [Right.Read, Right.Operate], TokenSince = now }];
            api.Audit =
            [
                new AuditEntry
                {
                    Id = 1, At = now, Actor = "anna", From = "192.168.1.202", For = "10.0.0.9",
                    What = SampleCluster.StandbyTitle, Reason = "new disk",
                    Request = "PUT /api/v1/nodes/s1/mode", Status = 202,
                },
            ];
            api.Webhooks =
            [
                new Webhook
                {
                    Id = "wh-1", Url = "https://hooks.slack.com/services/T0/B0/x", Format = WebhookFormat.Slack,
                    Kinds = [], Enabled = true, MinimumSeverity = EventSeverity.Error, CreatedAt = now, Pending = 0,
                    DeadLetters = 1,
                },
            ];
            api.Drills = [WhatIfPageTests.Tried(now), WhatIfPageTests.Tried(now) with { Id = "s2-2", EndedAt = null }];
            api.OnSimulate = _ => Results.Json(WhatIfPageTests.Death(new() { FailNodes = ["s1"] }), ApiSession.Json);
        }
    }
}
