using System.Collections.Concurrent;
using Ha.Tests;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

public sealed class StatisticsPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private readonly ConcurrentQueue<string> errors = new();

    private IPage Page { get; set; } = default!;

    [Fact]
    public async Task Charts_ShowMarkers_AndWorkWithTheKeyboard()
    {
        await OpenWithAsync("/statistics?subject=service:shop", SampleStatistics.Report);
        await Expect("time-chart canvas").ToHaveCountAsync(6);
        await Expect("#chart-requests .chart-marker").ToHaveCountAsync(3);
        await Expect("#chart-status tbody th").ToHaveTextAsync(["2xx", "3xx", "4xx", "5xx"]);

        await Page.ClickAsync("#chart-bytes button >> nth=0");
        await Expect("#chart-bytes [aria-pressed=false]").ToHaveCountAsync(1);
        await Page.PressAsync("#chart-servers [role=slider]", "ArrowLeft");
        await Expect("#chart-servers [role=slider]").ToHaveAttributeAsync("aria-valuenow", "358");
        await Expect("#chart-servers .chart-tip").ToContainTextAsync("Up: 6");
        await AssertUsableAsync("statistics service", "#chart-servers canvas");
    }

    [Fact]
    public async Task SubjectAndRange_SurviveAReload()
    {
        const string Server = "server:shop/192.168.1.11:80";
        await OpenWithAsync("/statistics?subject=invalid&range=invalid", SampleStatistics.Report);
        await Page.SelectOptionAsync("#statistics-subject", "service:shop");
        await Page.SelectOptionAsync("#statistics-server", Server);
        await Page.ClickAsync(".chart-filters a:text-is('30d')");
        await Page.AssertUrlAsync("range=30d$");

        await Page.ReloadAsync();

        await Expect("#chart-requests [role=slider]").ToHaveAttributeAsync("aria-valuemax", "719");
        await Expect("#statistics-server").ToHaveValueAsync(Server);
        await Page.SelectOptionAsync("#statistics-subject", "node:s1");
        await AssertUsableAsync("statistics node", "#chart-loss canvas");
    }

    [Fact]
    public async Task MissingSamplesAndFailedReloads_AreStated_AndKeepTheCharts()
    {
        await OpenWithAsync("/statistics", (id, range) => SampleStatistics.Report(id, range) with { Series = [] });
        await AssertUsableAsync("statistics empty", ".empty-state");

        First.Statistics = Second.Statistics = (id, range) => SampleStatistics.Report(id, range) with
        {
            Series = [new(StatisticsMetric.Connections, [null, 3, null, 4, 5, .. new double?[355]])],
        };
        await Page.Locator("#statistics-ended").WaitForAsync();
        First.Statistics = Second.Statistics = (_, _) => null;

        await AssertUsableAsync("statistics stale", ".notice:has-text('The database is locked.')");
        await Expect("#chart-connections canvas").ToBeVisibleAsync();
    }

    private async Task OpenWithAsync(string path, Func<string, StatisticsRange, StatisticsReport?> reports)
    {
        First.Statistics = Second.Statistics = reports;
        Page = await OpenAsync("/");
        Page.PageError += (_, error) => errors.Enqueue(error);
        Page.Console += (_, message) =>
        {
            if (message.Type == "error") errors.Enqueue(message.Text);
        };
        await Page.GotoAsync(path);
    }

    private ILocatorAssertions Expect(string selector) => Assertions.Expect(Page.Locator(selector));

    // A violation of the content security policy is a console error.
    private async Task AssertUsableAsync(string state, string selector)
    {
        await Page.Locator(selector).WaitForAsync();
        Assert.Empty(errors);
        await Page.TakePicturesAsync(state);
        await Page.AssertAccessibleAsync(state);
        await Page.SetViewportSizeAsync(390, 844);
        Assert.Equal(390, await Page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
        errors.Clear(); // axe injects styles
    }
}
