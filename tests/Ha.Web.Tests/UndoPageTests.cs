namespace Ha.Web.Tests;

public sealed class UndoPageTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    [Fact]
    public async Task History_UndoesOneChange_OrShowsWhyItCannot()
    {
        await StartAsync("/configuration?view=versions");
        Balancer.Rejection = FakeApi.Problem(409, "Conflict", "A later change has changed certificate shop again.");
        await Page.ClickAsync("[data-change='haproxy@2'] [data-action=undo]");
        await Expect("[data-undo=fault]").ToBeVisibleAsync();

        Balancer.Rejection = null;
        await Page.ClickAsync("[data-change='2.0'] [data-action=undo]");
        await AssertUsableAsync("history of changes", "[data-undo=review]");
        Assert.Empty(Balancer.Changes);
        await Page.ClickAsync("[data-action=confirm-undo]");

        await Expect("[data-undo=done]").ToBeVisibleAsync();
        Assert.Equal("POST /api/v1/changes/2.0/undo", Assert.Single(Balancer.Changes).Request);
    }
}
