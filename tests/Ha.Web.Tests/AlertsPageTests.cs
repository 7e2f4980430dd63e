using Ha.Web.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>Who is told when something breaks.</summary>
public sealed class AlertsPageTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private static readonly Webhook Slack = new()
    {
        Id = "wh-1", Url = "https://hooks.slack.com/services/T0/B0/secret", Format = WebhookFormat.Slack,
        Content = WebhookContent.Incidents,
        Enabled = true, MinimumSeverity = EventSeverity.Error, Kinds = [], CreatedAt = DateTimeOffset.UtcNow,
        Pending = 0, DeadLetters = 1,
    };

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task NobodyIsNotified_AChannelIsAddedAndTested()
    {
        Answer(_ => Results.Json(Slack, ApiSession.Json, statusCode: 201));
        var page = await OpenAsync("/alerts");
        await Assertions.Expect(page.GetByText("No receivers are configured.")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("no receivers");

        await page.GetByLabel("URL").FillAsync(Slack.Url);
        await page.GetByRole(AriaRole.Button, new() { Name = "Add …" }).ClickAsync();
        First.Webhooks = Second.Webhooks = [Slack];
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Add receiver" })
            .ClickAsync();
        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();
        await Assertions.Expect(page.GetByText("Slack · incidents · errors · 1 failed")).ToBeVisibleAsync();
        Assert.Equal($$"""{"url":"{{Slack.Url}}","format":"slack","minimumSeverity":"error"}""",
            Assert.Single(Commands).Body.ToString());

        Answer(_ => Results.Json(
            new WebhookTestResult
            {
                Delivered = false, Status = 404, Error = "The receiver answered 404.", DurationMs = 9,
            },
            ApiSession.Json));
        await page.GetByRole(AriaRole.Button, new() { Name = "Test hooks.slack.com …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Send test" }).ClickAsync();
        await Assertions.Expect(page.GetByText("Test failed: The receiver answered 404."))
            .ToBeVisibleAsync();
    }

    [Fact]
    public async Task TeamsAcceptsTheTest_TheOperatorIsAskedToCheckTheChannel()
    {
        First.Webhooks = Second.Webhooks =
            [Slack with { Url = "https://teams.example/", Format = WebhookFormat.Teams }];
        Answer(_ => Results.Json(
            new WebhookTestResult { Delivered = true, Status = 202, DurationMs = 9 }, ApiSession.Json));
        var page = await OpenAsync("/alerts");

        await page.GetByRole(AriaRole.Button, new() { Name = "Test teams.example …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Send test" }).ClickAsync();

        await Assertions.Expect(page.GetByText("check the channel")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task MessageThatWasGivenUp_IsSentAgainByTheNodeThatHasIt()
    {
        First.Webhooks = Second.Webhooks = [Slack];
        Second.Deliveries =
        [
            new()
            {
                Id = 7, MessageId = "s1/7/5", State = DeliveryState.Dead, Attempts = 3,
                CreatedAt = DateTimeOffset.UtcNow, Deadline = DateTimeOffset.UtcNow,
                LastStatus = 404, LastError = "The receiver answered 404.",
            },
        ];
        Answer(_ => Results.Json(Second.Deliveries[0], ApiSession.Json));
        var page = await OpenAsync("/alerts", ColorScheme.Dark);

        await page.GetByRole(AriaRole.Button, new() { Name = "Edit hooks.slack.com" }).ClickAsync();
        await Assertions.Expect(page.GetByText("s1/7/5")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("a receiver with its messages");
        await page.GetByRole(AriaRole.Button, new() { Name = "Resend …" }).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Resend" }).ClickAsync();

        await Assertions.Expect(page.GetByText("Message queued for delivery.")).ToBeVisibleAsync();
        Assert.Empty(First.Commands);
        Assert.Equal("redeliver 7", Assert.Single(Second.Commands).What);
        await page.AssertFitsPhoneAsync();
    }
}
