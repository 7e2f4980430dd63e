using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The configuration page while s1 and s2 have different versions 6.0, and both use that of s1.</summary>
public sealed class ConfigurationConflictPageTests(Browser browser, DashboardSite site)
    : DashboardScenario(browser, site)
{
    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task BothVersionsAreShown_AndTheKeptOneIsSentToItsOwnNode()
    {
        await ShowConflictAsync();
        Answer(_ => FakeApi.Accepted(SampleCluster.Operation("op-4", CommandState.Running, DateTimeOffset.UtcNow)));
        var page = await OpenAsync("/configuration");

        await Assertions.Expect(Side(page, "s1").Locator("dd").First).ToHaveTextAsync("6");
        await Assertions.Expect(Side(page, "s2").Locator("dd").First).ToHaveTextAsync("7");
        await page.AssertAccessibleAsync("a conflict");
        await page.TakePicturesAsync("diverged configurations");
        await Side(page, "s2").GetByRole(AriaRole.Button).ClickAsync();
        var dialog = page.GetByRole(AriaRole.Dialog);
        await Assertions.Expect(dialog).ToContainTextAsync("haproxy");
        await dialog.Locator("button.primary").ClickAsync();

        await Assertions.Expect(dialog).ToBeHiddenAsync();
        Assert.Empty(First.Commands);
        var command = Assert.Single(Second.Commands);
        Assert.Equal("configure \"6.0@s2\" ", command.What);
        Assert.Equal(7, command.Body.GetProperty("resourceDefaults").GetProperty("migrationThreshold").GetInt32());
        await page.AssertFitsPhoneAsync();
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task AfterAMerge_EachObjectShowsBothVersions_AndOnlyTheChosenOneIsSent()
    {
        foreach (var (api, node) in new[] { (First, "s1"), (Second, "s2") })
        {
            api.Conflicts =
            [
                new("services/shop", "s1", "s2",
                    [new("/services/0/balance", "\"random\"", null), new("/services/0/listen", "[80]", "[8080]")]),
                new("locations/near", "s1", "s2", [new("/locations", null, """[{"id":"near","score":100}]""")]),
            ];
            await api.SetAsync(SampleCluster.AtRest(node, DateTimeOffset.UtcNow) with
            {
                ServiceFindings = [new("s1", "cluster", ServiceFinding.ConfigurationConflict, "a conflict", "choose")],
            });
        }

        Answer(_ => FakeApi.Accepted(SampleCluster.Operation("op-4", CommandState.Running, DateTimeOffset.UtcNow)));
        var page = await OpenAsync("/configuration");

        var unused = page.GetByRole(AriaRole.Region, new() { Name = "services/shop: s2" });
        await Assertions.Expect(unused.Locator("dd").Last).ToHaveTextAsync("[8080]");
        await page.AssertAccessibleAsync("conflicting objects");
        await page.TakePicturesAsync("conflicting objects");
        await unused.GetByRole(AriaRole.Button).ClickAsync();
        await page.GetByRole(AriaRole.Dialog).Locator("button.primary").ClickAsync();

        await Assertions.Expect(page.GetByRole(AriaRole.Dialog)).ToBeHiddenAsync();
        var body = Assert.Single(First.Commands.Concat(Second.Commands)).Body;
        Assert.Equal("services/shop s2", $"{body.GetProperty("name")} {body.GetProperty("node")}");
        await page.AssertFitsPhoneAsync();
    }

    [Fact]
    public async Task VersionThatCannotBeLoaded_IsNamed_AndAppearsAfterARetry()
    {
        await ShowConflictAsync();
        var stored = Second.Configuration;
        Second.Configuration = (stored.Version, "{");
        var page = await OpenAsync("/configuration");

        var notice = page.Locator("[aria-labelledby=conflict-title] .notice");
        await Assertions.Expect(notice).ToContainTextAsync("s2");
        await Assertions.Expect(Side(page, "s1").GetByRole(AriaRole.Button)).ToBeEnabledAsync();
        Second.Configuration = stored;
        await notice.GetByRole(AriaRole.Button).ClickAsync();

        await Assertions.Expect(Side(page, "s2")).ToBeVisibleAsync();
    }

    private static ILocator Side(IPage page, string node) =>
        page.GetByRole(AriaRole.Region, new() { Name = $"Version of {node}" });

    private async Task ShowConflictAsync()
    {
        const string Address = """{"id":"192.168.1.100/24/eth0:0","type":"builtin:vip"}""";
        const string Haproxy = """{"id":"haproxy","type":"heartbeat:haproxy"}""";
        First.Configuration =
            ("6.0@s1", $$"""{"resourceDefaults":{"migrationThreshold":6},"resources":[{{Address}},{{Haproxy}}]}""");
        Second.Configuration =
            ("6.0@s2", $$"""{"resourceDefaults":{"migrationThreshold":7},"resources":[{{Address}}]}""");
        foreach (var (api, node) in new[] { (First, "s1"), (Second, "s2") })
        {
            await api.SetAsync(SampleCluster.AtRest(node, DateTimeOffset.UtcNow) with
            {
                ConfigurationVersion = "6.0", HasConfigurationConflict = true, OverriddenNodes = ["s2"],
            });
        }
    }
}
