namespace Ha.Web.Tests;

public sealed class UndoPageTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    [Fact]
    public async Task Removal_IsConfirmed_AndUndoneFromItsResult_WhichKeepsTheForm()
    {
        var removal = new Core.Configuration.LoadBalancer.Removal("shop", "shop.test", "/", ["https://shop.test"]);
        Balancer.Preview = SampleLoadBalancer.Preview with { BaseVersion = "4.0", Risks = [removal.ToRisk(1200)] };
        await StartAsync("/services/edit?id=shop");
        await Page.FillAsync("#service-hosts", "shpo.test");
        await Page.ClickAsync("#service-review");
        await AssertUsableAsync("review of a removal", "#risks [data-risk=removal]");
        await Page.ClickAsync("#change-apply.danger");

        await Page.ClickAsync("#change [data-action=undo]");
        await AssertUsableAsync("review of an undo", "[data-undo=review]");
        await Page.ClickAsync("[data-action=confirm-undo]");
        await Expect("[data-undo=done]").ToBeVisibleAsync();
        await Page.ClickAsync("#change-close");

        await Expect("#change").ToHaveCountAsync(0);
        await Expect("#service-hosts").ToHaveValueAsync("shpo.test");
        Assert.Equal(["PUT /api/v1/services/shop", "POST /api/v1/changes/2.0/undo"],
            Balancer.Changes.Select(static change => change.Request));
    }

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
