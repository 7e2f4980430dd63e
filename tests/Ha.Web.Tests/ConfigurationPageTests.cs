using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The page of the cluster configuration: nothing holds before it was checked and confirmed.</summary>
public sealed class ConfigurationPageTests(Browser browser, DashboardSite site) : ConfigurationScenario(browser, site)
{
    private const string Present = """{"options":{"batchLimit":1}}""";
    private const string Resources = """ "resources":[{"id":"192.168.1.100/24/eth0:0"},{"id":"haproxy"}]""";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task DocumentIsEdited_ErrorsAreReportedWhileTyping_AndTheDifferenceBeforeItHolds()
    {
        Prepare();
        Answer(_ => FakeApi.Accepted(
            SampleCluster.Operation("op-4", CommandState.Running, DateTimeOffset.UtcNow,
                "update the cluster configuration (based on version 2.0)", "")));
        await StartAsync("/configuration?view=json");
        await Expect("#apply-document").ToBeDisabledAsync();

        await PasteAsync("{\n  \"options\": {\n    \"colour\": 1\n  }\n}");
        await Expect(".cm-error-message").ToContainTextAsync("there is no 'colour'");
        await Expect("#apply-document").ToBeDisabledAsync();
        await AssertUsableAsync("configuration error", ".remark [data-line='3']");

        // Longer than a message from the browser may be.
        await PasteAsync($$$"""{{{{Resources}}},"options":{"batchLimit":2}{{{new string(' ', 100_000)}}}}""");
        await Assertions.Expect(Page.GetByText("Ready to apply: 1 change.")).ToBeVisibleAsync();
        await Page.AssertAccessibleAsync("a difference");
        await Page.ClickAsync("#apply-document");
        await Expect("#change-diff").ToContainTextAsync("/options/batchLimit");
        await Page.FillAsync("#change-reason", "more at once");
        First.Configuration = Second.Configuration = ("3.0", Present);
        await ConfirmAsync();

        await Expect("#editor-title").ToContainTextAsync("3.0");
        var command = Assert.Single(Commands);
        Assert.Equal("configure \"2.0\" more at once", command.What);
        Assert.Equal(2, command.Body.GetProperty("options").GetProperty("batchLimit").GetInt32());
        await Page.AssertFitsPhoneAsync();
    }

    [Fact]
    public async Task EarlierVersion_ShowsWhatItChangedAndCanComeBack()
    {
        Prepare();
        Answer(_ => FakeApi.Accepted(
            SampleCluster.Operation("op-4", CommandState.Running, DateTimeOffset.UtcNow,
                "roll back the cluster configuration to version 1.0", "")));
        var page = await OpenAsync("/configuration?view=versions", ColorScheme.Dark);

        await page.GetByText("Version 2.0 anna changed service shop · “more servers”").ClickAsync();
        await Assertions.Expect(page.GetByText("/options/batchLimit")).ToBeVisibleAsync();
        await page.GetByText("Version 1.0 anna").ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Roll back to 1.0 …" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog);
        await Assertions.Expect(dialog).ToContainTextAsync("/options/batchLimit");
        await page.AssertAccessibleAsync("versions");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Roll back to 1.0" }).ClickAsync();

        await Assertions.Expect(dialog).ToBeHiddenAsync();
        Assert.Equal(("rollback", "1.0"),
            (Assert.Single(Commands).What, Commands[0].Body.GetProperty("version").GetString()));
    }

    [Fact]
    public async Task Rollback_ListsItsRisks_AndCanBeConfirmedAndForced()
    {
        Prepare();
        First.RollbackRisks = Second.RollbackRisks =
            [new(RiskKind.EarlierPassword, "services", "anna", "shop", "The password of anna returns.")];
        Answer(static command => command.Body.TryGetProperty("force", out _)
            ? FakeApi.Accepted(SampleCluster.Operation("op-4", CommandState.Running, DateTimeOffset.UtcNow))
            : FakeApi.Problem(409, "A service would stop", ""));
        var page = await OpenAsync("/configuration?view=versions", ColorScheme.Dark);
        await page.GetByText("Version 1.0 anna").ClickAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Roll back to 1.0 …" }).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog);

        await Assertions.Expect(dialog.Locator("[data-risk=earlierPassword]")).ToBeVisibleAsync();
        await page.AssertAccessibleAsync("risks of a rollback");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Roll back to 1.0" }).ClickAsync();
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Force rollback" }).ClickAsync();

        await Assertions.Expect(dialog).ToBeHiddenAsync();
        Assert.Equal(Enumerable.Repeat("rollback?confirm=true&baseVersion=2.0", 2),
            Commands.Select(static command => command.What));
    }

    private void Prepare()
    {
        foreach (var api in new[] { First, Second })
        {
            api.Configuration = ("2.0", Present);
            api.OnCheck = text => text.Contains("colour", StringComparison.Ordinal)
                ? new ConfigurationCheck
                {
                    Remarks = [new("/options/colour", IsMistake: true, "there is no 'colour'", "leave it out")],
                    Differences = [],
                }
                : new ConfigurationCheck { Remarks = [], Differences = [new("/options/batchLimit", "1", "2")] };
        }
    }
}
