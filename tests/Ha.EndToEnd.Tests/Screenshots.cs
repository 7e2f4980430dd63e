using Ha.Lab.Clusters;
using Ha.Lab.Running;
using Microsoft.Playwright;

namespace Ha.EndToEnd.Tests;

/// <summary>Takes the README's screenshots from the cluster of the demo. docs/images/update.sh runs it.</summary>
public sealed class Screenshots
{
    [Fact]
    [Trait(Category.Name, Category.Benchmark)]
    public async Task OverviewAndHaproxyPage_ShowARunningCluster()
    {
        DemoServers? started = null;
        await using var scene = await DashboardScene.OpenAsync(TimerProfile.Setup, node =>
        {
            ClusterFiles.UseConfiguration(node.Node, ReferenceHaproxy.Setup);
            DemoService.Configure(node.Node);
            started ??= new DemoServers(node.Node.Lab);
        });
        using var servers = started;
        using var traffic = new DemoTraffic(scene.Cluster.Lab);
        var page = await scene.SignInAsync();
        await page.SetViewportSizeAsync(1440, 900);

        // A switchover and its return give the availability bar both colours.
        await WaitForSamplesAsync(page, 10);
        await SwitchOverAsync(scene, page, "s2");
        await WaitForSamplesAsync(page, 18);
        await SwitchOverAsync(scene, page, "s1");
        await WaitForSamplesAsync(page, 30);
        await Assertions.Expect(page.Locator(".route.tone-good")).ToHaveCountAsync(DemoService.All.Count + 1);
        await SaveAsync(page, "dashboard.png");
    }

    private static async Task WaitForSamplesAsync(IPage page, int count)
    {
        var tile = page.Locator("[data-tile=requests]");
        while (await tile.GetAttributeAsync("data-samples") is { } samples && int.Parse(samples) < count)
            await Assertions.Expect(tile).Not.ToHaveAttributeAsync("data-samples", samples);
    }

    private static async Task SwitchOverAsync(DashboardScene scene, IPage page, string node)
    {
        Assert.Equal(0, scene.Cluster.S1.Cli("switchover").ExitCode);
        await Assertions.Expect(page.Locator(".hero-holder strong")).ToHaveTextAsync($"on {node}");
    }

    private static Task<byte[]> SaveAsync(IPage page, string name) =>
        page.ScreenshotAsync(new() { Path = Path.Combine(Programs.RepositoryRoot, "docs", "images", name) });
}
