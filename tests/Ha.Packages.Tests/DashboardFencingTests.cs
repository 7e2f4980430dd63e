using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Tests;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>A user with a password configures and uses fencing in the browser, with Debian's IPMI agent.</summary>
public sealed class DashboardFencingTests(ITestOutputHelper output) : PackageScenario
{
    private const string Password = "correct horse battery";

    [Fact]
    public async Task Administrator_AddsAndTestsDevices_FencesANode_AndConfirmsOneOffWhoseDeviceIsDead()
    {
        BootCluster();
        WaitForDashboards();
        using var bmc1 = BoardController.OnGateway(S1.Host, "192.168.1.212", S1.Boot);
        using var bmc2 = BoardController.OnGateway(S2.Host, "192.168.1.213", S2.Boot);
        S1.Shell("ha-api user add anna --role administrator <<<'a forgotten password'");
        S1.Shell($"ha-api user reset-password anna <<<'{Password}'");
        await using var browser = await ClientBrowser.StartAsync(Lab);
        var page = await browser.NewWindowAsync();
        try
        {
            await SignInAsync(page, S2);
            await page.ClickAsync("nav.pages a[href=configuration]");
            await AddDeviceAsync(page, "s1", bmc1);
            await AddDeviceAsync(page, "s2", bmc2);
            await AssertSupportBundleAsync(page);

            await CommandAsync(page, "s1", "Fence: power off");
            WaitUntilServedBy(S2);
            Assert.Equal(["off"], bmc1.Requests);

            S1.Boot();
            WaitForDashboards();
            Eventually(() => S1.Placement() == "haproxy-clone: s1 s2 | vip: s2", S1.Diagnostics);
            bmc2.Kill();
            S2.Host.Die();
            await SignInAsync(page, S1);
            Assert.Equal("", ServedBy());
            await CommandAsync(page, "s2", "Confirm s2 is off");
            WaitUntilServedBy(S1);
        }
        catch
        {
            output.WriteLine($"{page.Url}\n{await page.InnerTextAsync("body")}");
            output.WriteLine($"{S1.Diagnostics()}\n{S2.Diagnostics()}");
            throw;
        }
    }

    private static async Task SignInAsync(IPage page, Server server)
    {
        await page.GotoAsync($"https://{server.Host.Address}:8080/");
        await page.GetByLabel("User name").FillAsync("anna");
        await page.GetByLabel("Password").FillAsync(Password);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in", Exact = true }).ClickAsync();
        await Expect(page.Locator(".account-link")).ToContainTextAsync("anna");
    }

    private static async Task AddDeviceAsync(IPage page, string node, BoardController bmc)
    {
        await page.ClickAsync("#open-fence-device");
        await page.SelectOptionAsync("#item-agent", "fence_ipmilan");
        await page.FillAsync("#item-id", $"bmc-{node}");
        await page.FillAsync("#item-parameters-ip", bmc.Address);
        await page.FillAsync("#item-parameters-username", BoardController.User);
        await page.FillAsync("#item-parameters-password", "wrong");
        await page.SelectOptionAsync("#item-parameters-lanplus", "true");
        await page.ClickAsync("#section-parameters summary");
        await page.FillAsync("#item-parameters-cipher", "3");
        await page.FillAsync($"#item-plugs-{node}", node);
        await TestAsync(responds: "false");
        await page.FillAsync("#item-parameters-password", BoardController.Password);
        await TestAsync(responds: "true");

        await page.ClickAsync("#item-review");
        await page.ClickAsync("#change-apply");
        await Expect(page.Locator("#change-operation")).ToHaveAttributeAsync("data-state", "succeeded");
        await page.ClickAsync("#change-close");
        await Expect(page.Locator($"[data-item=bmc-{node}]")).ToBeVisibleAsync();

        async Task TestAsync(string responds)
        {
            await page.ClickAsync("#device-test");
            await Expect(page.Locator($"[data-target={node}]")).ToHaveAttributeAsync("data-responds", responds);
        }
    }

    private static async Task AssertSupportBundleAsync(IPage page)
    {
        var download = await page.RunAndWaitForDownloadAsync(
            () => page.GetByRole(AriaRole.Button, new() { Name = "Download support bundle" }).ClickAsync());
        var content = Command.Run(["tar", "-xOzf", await download.PathAsync()]);
        Assert.Contains("bmc-s2", content, StringComparison.Ordinal);
        Assert.All([Password, BoardController.Password],
            secret => Assert.DoesNotContain(secret, content, StringComparison.Ordinal));
    }

    private static async Task CommandAsync(IPage page, string node, string button)
    {
        await page.ClickAsync("nav.pages a[href=nodes]");
        await page.AssertUrlAsync("/nodes$");
        await page.Locator($"section[aria-labelledby=node-{node}]")
            .GetByRole(AriaRole.Button, new() { Name = button }).ClickAsync();
        await page.FillAsync("#confirm-reason", "test");
        await page.ClickAsync("dialog[open] button.danger");
    }
}
