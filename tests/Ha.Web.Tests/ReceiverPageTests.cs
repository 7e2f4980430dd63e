using System.Text.Json;
using Ha.Web.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

public sealed class ReceiverPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly Webhook Telegram = ReceiverDraftTests.Mail with
    {
        Format = WebhookFormat.Telegram, Url = "https://bots.example/bot***/sendMessage?chat_id=-100", Enabled = true,
    };

    [Fact]
    public async Task UserWithoutThePermissionConfigure_GetsNeitherListNorForm()
    {
        First.Caller = Second.Caller = new Caller("carla", [Right.Read, Right.Operate]);
        First.Webhooks = Second.Webhooks = [Telegram];

        var page = await OpenAsync("/alerts");

        await Assertions.Expect(page.Locator("#permission-title")).ToBeVisibleAsync();
        await Assertions.Expect(page.Locator("#add-title")).ToHaveCountAsync(0);
        await Assertions.Expect(page.GetByText(Telegram.Name!)).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Pagerduty_IsAddedWithRegionAndRoutingKey()
    {
        Answer(_ => Results.Json(Telegram, ApiSession.Json, statusCode: 201));
        var page = await OpenAsync("/alerts");

        await page.GetByLabel("Type").SelectOptionAsync(nameof(WebhookFormat.Pagerduty));
        await page.GetByLabel("Region").SelectOptionAsync(new SelectOptionValue { Label = "EU" });
        await page.GetByLabel("Routing key").FillAsync("key");
        await page.GetByRole(AriaRole.Button, new() { Name = "Add …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Add receiver" }).ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();

        var sent = JsonSerializer.Deserialize<WebhookSettings>(
            Assert.Single(Commands).Body.ToString()!, ApiSession.Json)!;
        Assert.Equal((WebhookFormat.Pagerduty, "https://events.eu.pagerduty.com/v2/enqueue", "key"),
            (sent.Format, sent.Url, sent.Secret));
    }

    [Fact]
    public async Task Receiver_ShowsTheNodesWithProblems_AndIsEditedWithoutItsToken()
    {
        First.Webhooks = Second.Webhooks = [Telegram];
        First.WebhookStatus = Second.WebhookStatus =
        [
            new()
            {
                Id = Telegram.Id, State = WebhookState.Failing, Pending = 14, DeadLetters = 0,
                Nodes =
                [
                    new() { Node = "s1", Reach = OutboxReach.Reported, IsCoordinator = true, Error = "status 503" },
                    new() { Node = "s2", Reach = OutboxReach.Unreachable, IsCoordinator = false },
                ],
            },
        ];
        Answer(_ => Results.Json(Telegram, ApiSession.Json));
        var page = await OpenAsync("/alerts");
        var row = page.GetByRole(AriaRole.Listitem).Filter(new() { HasText = Telegram.Name });
        await Assertions.Expect(row.Locator("[data-node=s1]")).ToContainTextAsync("status 503");
        await Assertions.Expect(row.Locator("[data-node=s2]")).ToBeVisibleAsync();
        await Assertions.Expect(row.Locator(".chip.tone-bad")).ToBeVisibleAsync();

        await row.GetByRole(AriaRole.Button, new() { Name = "Edit" }).ClickAsync();
        await row.GetByLabel("Name").FillAsync("Day shift");
        await row.GetByLabel("Chat ID").FillAsync("-200");
        await page.AssertAccessibleAsync("the editor of a receiver");
        // The status is reloaded without losing the input.
        First.WebhookStatus = Second.WebhookStatus = [First.WebhookStatus[0] with { State = WebhookState.Ok }];
        await Assertions.Expect(row.Locator(".chip.tone-good")).ToBeVisibleAsync();
        await row.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();

        var sent = JsonSerializer.Deserialize<WebhookSettings>(
            Assert.Single(Commands).Body.ToString()!, ApiSession.Json)!;
        Assert.Equal(("Day shift", "https://bots.example/bot***/sendMessage?chat_id=-200", EventSeverity.Critical),
            (sent.Name, sent.Url, sent.MinimumSeverity));
        await row.GetByRole(AriaRole.Button, new() { Name = "Edit" }).ClickAsync();
        await Assertions.Expect(row.GetByLabel("Chat ID")).ToBeVisibleAsync();
        await page.AssertFitsPhoneAsync();
    }
}
