using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>Whether everybody can use the page, in each of its states.</summary>
public sealed class AccessibilityTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    [Fact]
    public async Task Overview_HasNoViolationsInAnyState()
    {
        var page = await Browser.OpenAsync(Dashboard.Address);
        await page.AssertAccessibleAsync("sign-in");
        await page.GetByLabel("API token").FillAsync("wrong");
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAsync();
        await page.ErrorNotice().WaitForAsync();
        await page.AssertAccessibleAsync("sign-in refused");

        await Browser.SignInAsync(page, Token);
        await page.AssertAccessibleAsync("overview at rest");

        await page.GetByRole(AriaRole.Button, new() { Name = "Put s1 in standby …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).WaitForAsync();
        await page.AssertAccessibleAsync("dialog");
        await page.Keyboard.PressAsync("Escape");

        await ShowAsync(SampleCluster.Troubled(DateTimeOffset.UtcNow));
        await page.GetByText("Transition in progress").WaitForAsync();
        await page.AssertAccessibleAsync("conflict, operation and transition");

        await First.DisposeAsync();
        await Second.DisposeAsync();
        await page.GetByText("Disconnected from the cluster.").WaitForAsync();
        await page.AssertAccessibleAsync("disconnected");
    }
}
