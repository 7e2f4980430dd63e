using Microsoft.Playwright;

namespace Ha.Web.Tests;

/// <summary>The download of a backup on the configuration page.</summary>
public sealed class BackupPanelTests(Browser browser, DashboardSite site) : DashboardScenario(browser, site)
{
    private const string Passphrase = "correct horse battery";

    [Fact]
    public async Task PassphraseTypedTwice_DownloadsTheArchive_AndLeavesTheFormEmpty()
    {
        var page = await OpenAsync("/configuration");
        var button = page.GetByRole(AriaRole.Button, new() { Name = "Download backup" });
        var repeated = page.GetByLabel("Confirm passphrase");
        await Assertions.Expect(button).ToBeEnabledAsync();

        await page.GetByLabel("Passphrase (at least").FillAsync(Passphrase);
        await repeated.FillAsync("correct horse batterx");
        Assert.False(await repeated.EvaluateAsync<bool>("input => input.checkValidity()"));
        await repeated.FillAsync(Passphrase);
        await page.AssertAccessibleAsync("the backup form");
        var download = await page.RunAndWaitForDownloadAsync(() => button.ClickAsync());

        Assert.Equal("ha-backup-1.enc", download.SuggestedFilename);
        Assert.EndsWith(Passphrase, await File.ReadAllTextAsync(await download.PathAsync()), StringComparison.Ordinal);
        await Assertions.Expect(repeated).ToHaveValueAsync("");
        await Assertions.Expect(button).ToBeEnabledAsync();

        var bundle = await page.RunAndWaitForDownloadAsync(() =>
            page.GetByRole(AriaRole.Button, new() { Name = "Download support bundle" }).ClickAsync());
        Assert.Equal("bundle", await File.ReadAllTextAsync(await bundle.PathAsync()));
    }

    [Fact]
    public async Task UserWithoutBothPermissions_GetsNoForm()
    {
        First.Caller = Second.Caller = new Caller("carla", [Right.Read, Right.Operate, Right.Configure]);

        var page = await OpenAsync("/configuration");

        var panel = page.GetByRole(AriaRole.Region, new() { Name = "Backup" });
        await Assertions.Expect(panel).ToContainTextAsync("administer");
        await Assertions.Expect(panel.GetByRole(AriaRole.Button)).ToHaveCountAsync(0);
    }
}
