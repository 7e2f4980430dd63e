using Microsoft.Playwright;
using static Ha.Web.Tests.SampleIncidents;

namespace Ha.Web.Tests;

/// <summary>The page that alerts link to.</summary>
public sealed class IncidentPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task LinkFromAnAlert_SurvivesTheSignInAndFollowsTheIncidentUntilItIsResolved()
    {
        var now = DateTimeOffset.UtcNow;
        var incident = Outage(now.AddSeconds(-20));
        First.Incidents = Second.Incidents = [incident];
        var page = await Browser.OpenAsync(Dashboard.Address);
        await page.GotoAsync("/incidents/outage");
        await page.GetByLabel("API token").FillAsync(Token);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();

        var summary = page.GetByRole(AriaRole.Region, new() { Name = incident.Title });
        await Assertions.Expect(summary).ToContainTextAsync(incident.Remedy!);
        var length = summary.Locator(".incident-length");
        await Assertions.Expect(length).Not.ToHaveTextAsync(await length.InnerTextAsync());

        First.Incidents = Second.Incidents = [incident with { EndedAt = now }];
        await ShowAsync(SampleCluster.AtRest("s1", now) with { IncidentsVersion = 1 });

        await Assertions.Expect(length).ToHaveTextAsync("20.0 s");
        await Assertions.Expect(page.Locator(".panel .tone-bad")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task EveryState_IsAccessibleAndFitsAPhone()
    {
        var now = DateTimeOffset.UtcNow;
        First.Incidents = Second.Incidents =
            [Outage(now.AddSeconds(-20)), Drill(now.AddMinutes(-4)) with { MergedIds = ["absorbed"] }];
        var page = await OpenAsync("/");

        foreach (var (id, shown) in new[]
            { ("outage", ".timeline p.muted"), ("absorbed", ".incident-steps"), ("missing", ".unknown-incident") })
        {
            await page.GotoAsync($"/incidents/{id}");
            await page.Locator(shown).First.WaitForAsync();
            await page.AssertAccessibleAsync($"incident {id}");
            await page.AssertFitsPhoneAsync();
        }
    }
}
