using System.Globalization;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>
/// What open dashboards cost, and how soon a change is on the screen. <c>HA_DASHBOARDS=50</c> in front of the command
/// opens as many as docs/internals/benchmarks.md says.
/// </summary>
[Trait(Category.Name, Category.Benchmark)]
public sealed class DashboardSpeedTests(Browser browser, DashboardSite site, ITestOutputHelper output)
    : DashboardScenario(browser, site)
{
    private const int Changes = 21;

    private static readonly int Open = int.Parse(
        Environment.GetEnvironmentVariable("HA_DASHBOARDS") ?? "2", CultureInfo.InvariantCulture);

    private static readonly TimeSpan Watched = TimeSpan.FromSeconds(Open > 2 ? 30 : 2);

    [Fact]
    public async Task ChangeOfTheCluster_ReachesEveryOpenPage()
    {
        SampleTopology.Populate(SampleTopology.Services(50), First, Second);
        await ShowAsync(SampleTopology.Cluster(DateTimeOffset.UtcNow));
        // Animations in 50 pages would take the processors from ha-web.
        var pages = new List<IPage>
        {
            await Browser.OpenAsync(Dashboard.Address, options => options.ReducedMotion = ReducedMotion.Reduce),
        };
        await Browser.SignInAsync(pages[0], Token);
        await pages[0].Context.AddInitScriptAsync(
            """
            new MutationObserver((_, watch) => {
              if (!document.querySelector('.page:has(.route-servers) .hero button:enabled')) return;
              window.usableAt = performance.now();
              watch.disconnect();
            }).observe(document, { subtree: true, childList: true, attributes: true });
            """);
        var loads = new List<double>();
        while (pages.Count < Open)
        {
            var page = await pages[0].Context.NewPageAsync();
            await page.GotoAsync("/", new() { WaitUntil = WaitUntilState.Commit });
            await page.Locator(".page:has(.route-servers) .hero button:enabled").WaitForAsync();
            loads.Add(await page.EvaluateAsync<double>("usableAt"));
            pages.Add(page);
        }

        var before = Dashboard.ProcessorTime;
        await Task.Delay(Watched);
        var share = (Dashboard.ProcessorTime - before) / Watched;

        var times = new List<double>();
        for (var change = 1; change <= Changes; change++)
        {
            times.Add(await UntilShownAsync(pages[^1], $"change {change} of the cluster"));
        }

        output.WriteLine($"{Open} open dashboards: {share:P1} of one core");
        output.WriteLine($"a page is usable after {loads.Order().ElementAt(loads.Count / 2):0} ms (median), "
            + $"{loads.Max():0} ms at most");
        output.WriteLine($"a change is on the screen after {times.Order().ElementAt(Changes / 2):0} ms (median), "
            + $"{times.Max():0} ms at most");
    }

    // Both clocks are the one of this machine.
    private async Task<double> UntilShownAsync(IPage page, string reason)
    {
        var shown = page.EvaluateAsync<double>(
            """
            reason => new Promise(done => {
              const look = () => document.body.textContent.includes(reason) && (done(Date.now()), watch.disconnect());
              const watch = new MutationObserver(look);
              watch.observe(document.body, { subtree: true, childList: true, characterData: true });
              look();
            })
            """, reason);
        var now = DateTimeOffset.UtcNow;
        var cluster = SampleTopology.Cluster(now);
        await ShowAsync(cluster with { Groups = [.. cluster.Groups.Select(group => group with { Reason = reason })] });
        return await shown - now.ToUnixTimeMilliseconds();
    }
}
