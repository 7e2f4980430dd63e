namespace Ha.Web.Tests;

public sealed class ClusterSettingsTests(Browser browser, DashboardSite site) : LoadBalancerScenario(browser, site)
{
    private static readonly DateTimeOffset At = DateTimeOffset.UtcNow.AddMinutes(-2);

    private static readonly NodeSettings Node = new("s1", "shop", new(500, 2000, 12_000), ["s1", "s2", "s3"],
        new("/var/backups/ha-appliance", 7, 9 << 20, At) { IntervalSeconds = 86_400 });

    private static readonly SettingsChange Waiting = new()
    {
        Id = "c1", Node = "s1", Title = "Add the node s3", Actor = "anna", RequestedAt = At,
        State = CommandState.Running,
        JoinCommand = "ha-agent setup --join 192.168.1.202 --code 7K3QX-90HTB-M2VWA-J6RD4-EZC8N",
        Steps =
        [
            new("Add s3 on s1", StepState.Succeeded, At, At.AddSeconds(2), ""),
            new("Wait for the new host s3 to join", StepState.Running, At, null, ""),
        ],
    };

    [Fact]
    public async Task Page_FollowsAChange_AndShowsWhereTheNodesDiffer()
    {
        First.Settings = Second.Settings = new([Node, Node with { Node = "s2" }], ["s3"], [Waiting]);
        await StartAsync("/configuration?view=cluster");
        await AssertUsableAsync("settings invitation", "#join-command");
        await Expect("button:text-is('Rename')").ToBeDisabledAsync();

        var other = Node with { Node = "s2", Cluster = "old", Backups = Node.Backups with { Failure = "disk full" } };
        First.Settings = Second.Settings = new([Node, other], ["s3"],
            [Waiting with { State = CommandState.Failed, JoinCommand = null, Detail = "s3 did not join." }]);

        await Expect("#settings-values dd >> nth=0").ToContainTextAsync("s2");
        await AssertUsableAsync("settings failed", "[data-member=s2] [role=alert]");
        await Page.ClickAsync("button:text-is('Change timers')");
        await Expect("#settings-timers-deadtimeMs").ToHaveValueAsync("2000");
        await AssertUsableAsync("settings timers", "#settings-review");
    }

    [Theory]
    [InlineData("backups", "#item-options-backupInterval")]
    [InlineData("syslog", "#item-options-requestSyslog")]
    [InlineData("address", "#address-to")]
    public async Task Form_IsUsable(string form, string field)
    {
        await StartAsync($"/configuration/{form}?id=192.168.1.100");
        await AssertUsableAsync($"settings {form}", field);
    }
}
