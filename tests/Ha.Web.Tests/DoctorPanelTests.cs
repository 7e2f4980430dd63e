using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;

namespace Ha.Web.Tests;

public sealed class DoctorPanelTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    private static readonly NodeSettings Node = new("s1", "shop", new(500, 2000, 12_000), ["s1", "s2"], new("/b", 0, 0))
    {
        Inspection = new(FirewallKind.Firewalld, [8443], [new("s2", 8443, "192.168.1.202")], [], 0),
    };

    private static readonly ClusterSettings Settings = new([Node, Node with
    {
        Node = "s2", Inspection = Node.Inspection with { Unreached = [] },
    }], [], []);

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public async Task Card_ListsTheOpenFindings_UntilItIsDismissed()
    {
        First.Settings = Second.Settings = Settings;
        Report([]);
        Answer(static _ => Results.NoContent());
        await StartAsync("/");
        await AssertUsableAsync("doctor card", "#doctor");
        await Expect("#doctor li").ToHaveCountAsync(4);
        string[] ids = ["receiver", "backup", "witness", "firewall-s2-8443-s1"];

        await Page.ClickAsync("#doctor .panel-head button");
        Report(ids);
        await Page.GetByRole(AriaRole.Dialog).GetByRole(AriaRole.Button, new() { Name = "Dismiss" }).ClickAsync();

        await Expect("#doctor").ToHaveCountAsync(0);
        Assert.Equal(ids, Assert.Single(Commands).Body.GetProperty("ids").EnumerateArray().Select(id => $"{id}"));
        await Page.GotoAsync("/configuration?view=cluster");
        await Expect("#doctor [data-state=acknowledged] button").ToHaveCountAsync(4);
        await AssertUsableAsync("doctor all", "#doctor [data-state=open]");
    }

    [Fact]
    public async Task MistypedPassphrase_IsNotSubmitted()
    {
        await StartAsync("/configuration/backups");
        await Expect("#item-review").ToBeEnabledAsync();
        await Page.FillAsync("#item-options-backupCopy-passphrase", "a long passphrase");
        await Page.FillAsync("#item-options-backupCopy-passphrase-again", "a lung passphrase");

        await Page.ClickAsync("#item-review");

        await AssertUsableAsync("backup copy", "#item-options-backupCopy-passphrase-again[aria-invalid=true]");
        Assert.Empty(Commands);
    }

    private void Report(string[] acknowledged)
    {
        var cluster = SampleHaproxy.Cluster(DateTimeOffset.UtcNow) with { Warnings = ["authkeys:2: md5 is weak"] };
        First.Doctor = Second.Doctor = Core.Monitoring.Readiness.DoctorRules.Of(new(cluster, Settings, [], 1, [],
            [.. acknowledged.Select(static id => new AcknowledgedFinding { Id = id })]), cluster.TakenAt);
    }
}
