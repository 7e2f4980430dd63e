using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The overview's topology as the browser lays it out.</summary>
public sealed class TopologyPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Failover_MovesThePathToTheOtherNode()
    {
        var now = DateTimeOffset.UtcNow;
        SampleTopology.Populate(SampleTopology.Services(3), First, Second);
        await ShowAsync(SampleTopology.Cluster(now));
        var page = await OpenAsync("/");
        await ExpectPathAsync(page, "s1", services: 3);
        await page.TakePicturesAsync("topology healthy");

        await ShowAsync(SampleTopology.Failover(now));

        await ExpectPathAsync(page, "s2", services: 3);
        await Assertions.Expect(page.Locator(".heartbeats.is-broken[data-peer=s1]")).ToBeVisibleAsync();
        await page.TakePicturesAsync("topology failover");
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        await Assertions.Expect(page.Locator(".wire.active .wire-flow").First).ToHaveCSSAsync("animation-name", "none");
    }

    [Fact]
    public async Task FourNodesAndFiftyServices_FitALaptopAndAPhone()
    {
        SampleTopology.Populate(SampleTopology.Services(50), First, Second, down: "service-42");
        await ShowAsync(SampleTopology.Cluster(DateTimeOffset.UtcNow, nodes: 4));
        var page = await OpenAsync("/");
        await page.SetViewportSizeAsync(1440, 900);

        await ExpectPathAsync(page, "s1", services: 5);

        await Assertions.Expect(page.Locator("[aria-busy=true]")).ToHaveCountAsync(0);
        Assert.Equal(900, await page.EvaluateAsync<int>("document.documentElement.scrollHeight"));
        await page.TakePicturesAsync("topology large");
        await page.AssertAccessibleAsync("four nodes and fifty services");
        await page.AssertFitsPhoneAsync();
    }

    [Fact]
    public async Task ManyVirtualIps_AreCollapsedButKeepTheirSwitchover()
    {
        SampleTopology.Populate(SampleTopology.Services(3), First, Second);
        await ShowAsync(SampleTopology.Cluster(DateTimeOffset.UtcNow, addresses: 8));
        var page = await OpenAsync("/");
        await Assertions.Expect(page.Locator("[aria-busy=true]")).ToHaveCountAsync(0);
        await page.TakePicturesAsync("topology many addresses");

        await page.ClickAsync("#all-groups");
        await page.ClickAsync("#all-addresses");

        await Assertions.Expect(page.Locator(".owner-bar")).ToHaveCountAsync(8);
        var last = page.Locator("[data-anchor='group:192.168.1.107']");
        await last.Locator("summary").ClickAsync();
        await page.AssertAccessibleAsync("many virtual IPs");
        await last.GetByRole(AriaRole.Button).ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToContainTextAsync("192.168.1.107");
    }

    // The wires to the services leave this node only, and the arrow from the virtual IP touches its card.
    private static async Task ExpectPathAsync(IPage page, string node, int services)
    {
        await Assertions.Expect(page.Locator($".wire.active[data-from='node:{node}']")).ToHaveCountAsync(services);
        await Assertions.Expect(page.Locator(".wire.active")).ToHaveCountAsync(services + 1);
        Assert.True(await page.EvaluateAsync<bool>(
            """
            async anchor => {
              await new Promise(painted => requestAnimationFrame(() => requestAnimationFrame(painted)));
              const head = document.querySelector(`.active[data-to='${anchor}'] .wire-head`).getBoundingClientRect();
              const card = document.querySelector(`[data-anchor='${anchor}']`).getBoundingClientRect();
              return Math.abs(head.right - card.left) < 2 && head.top > card.top && head.bottom < card.bottom;
            }
            """, $"node:{node}"));
    }
}
