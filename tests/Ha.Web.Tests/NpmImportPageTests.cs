using Microsoft.Playwright;

namespace Ha.Web.Tests;

public sealed class NpmImportPageTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    [Fact]
    public async Task Archive_IsReviewedWithTheWorstFirst_AndApplied()
    {
        await StartAsync("/services/import");
        await Page.ClickAsync("#import-read");
        await Expect("#import-archive").ToHaveAttributeAsync("aria-invalid", "true");

        await Page.SetInputFilesAsync(
            "#import-archive", new FilePayload { Name = "npm.tar.gz", MimeType = "application/gzip", Buffer = [1] });
        await Page.FillAsync("#import-servers", "app=192.168.1.11");
        await Page.ClickAsync("#import-read");
        await Expect("[data-outcome] th").ToHaveTextAsync(["proxy host 2", "proxy host 1"]);
        await Expect("[data-outcome=translated]").ToContainTextAsync("app=192.168.1.11");
        await AssertUsableAsync("import", "#import-apply");
        await Page.ClickAsync("#import-apply");

        await Expect("#import-done").ToBeVisibleAsync();
    }
}
