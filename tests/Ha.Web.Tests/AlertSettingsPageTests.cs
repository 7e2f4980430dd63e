using System.Text.Json;
using Ha.Web.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

public sealed class AlertSettingsPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly CheckIn FailedCall = new(DateTimeOffset.UtcNow, "s2", 404, "The monitor returned 404.");

    private static readonly AlertSettingsOverview Configured = new(
        new(SettingSource.Cluster, MailServerDraftTests.Server), new(SettingSource.Cluster, "https://ha.example.com"),
        new() { State = DeadMansSwitchState.Failing, Url = "https://hc-ping.com/***", LastCall = FailedCall });

    [Fact]
    public async Task MailServer_IsEditedWithoutItsPassword_WhileThePageReloads()
    {
        var receiver = ReceiverDraftTests.Mail with { Enabled = true };
        First.Webhooks = Second.Webhooks = [receiver];
        First.AlertSettings = Second.AlertSettings = Configured;
        Answer(_ => Results.Json(Configured, ApiSession.Json));
        var page = await OpenAsync("/alerts");
        await page.GetByRole(AriaRole.Button, new() { Name = "Edit mail server" }).ClickAsync();
        await page.GetByLabel("Sender").FillAsync("cluster@example.com");

        First.Webhooks = Second.Webhooks = [receiver with { Name = "Renamed elsewhere" }];
        First.AlertSettings = Second.AlertSettings = null;
        await Assertions.Expect(page.GetByText("Renamed elsewhere")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("[aria-labelledby=settings-title] .notice")).ToBeVisibleAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Save …" }).ClickAsync();
        await ConfirmAsync(page, "Save");

        Assert.Equal(MailServerDraftTests.Server with { From = "cluster@example.com" },
            Assert.Single(Commands).Body.Deserialize<MailServerSettings>(ApiSession.Json));
    }

    [Fact]
    public async Task DeadMansSwitch_IsSetTestedAndRemoved()
    {
        Answer(_ => Results.Json(FailedCall, ApiSession.Json));
        var page = await OpenAsync("/alerts");
        var row = page.GetByRole(AriaRole.Listitem).Filter(new() { HasText = "Dead man's switch" });

        await row.GetByRole(AriaRole.Button, new() { Name = "Edit" }).ClickAsync();
        await row.GetByLabel("Ping URL").FillAsync("https://hc-ping.com/key");
        await row.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        First.AlertSettings = Second.AlertSettings = Configured;
        await ConfirmAsync(page, "Save");
        await Assertions.Expect(row.Locator(".chip.tone-bad")).ToBeVisibleAsync();
        Assert.Equal("https://hc-ping.com/key", Assert.Single(Commands).Body.GetProperty("url").GetString());

        await row.GetByRole(AriaRole.Button, new() { Name = "Test" }).ClickAsync();
        await ConfirmAsync(page, "Call now");
        await Assertions.Expect(page.Locator("#outcome")).ToContainTextAsync(FailedCall.Error!);

        foreach (var name in new[] { "Edit dead man's switch", "Edit links in alerts", "Edit mail server" })
            await page.GetByRole(AriaRole.Button, new() { Name = name }).ClickAsync();
        await Assertions.Expect(page.GetByLabel("Sender")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("the editors of the alert settings");
        await page.AssertFitsPhoneAsync();
        await row.GetByRole(AriaRole.Button, new() { Name = "Remove" }).ClickAsync();
        await ConfirmAsync(page, "Remove");
        Assert.Contains(Commands, command => command.What == "DELETE dead-mans-switch");
    }

    private static async Task ConfirmAsync(IPage page, string button)
    {
        var dialog = page.GetByRole(AriaRole.Dialog);
        await dialog.GetByRole(AriaRole.Button, new() { Name = button }).ClickAsync();
        await Assertions.Expect(dialog).ToBeHiddenAsync();
    }
}
