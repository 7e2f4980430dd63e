using Ha.Core.Compatibility.HeartbeatFiles;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>The tasks of docs/operating/routine-tasks.md in a browser, while no client's request may fail.</summary>
public sealed class ClusterSettingsTests(ITestOutputHelper output) : PackageScenario(nodes: 3)
{
    private const string Backups = "/var/backups/ha-appliance", NewAddress = "192.168.1.110";

    private IPage page = null!;

    private string Dashboard => $"https://{new Uri(page.Url).Authority}/";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public Task NameAndKey_Change_AndBackupsBegin() => UnderTrafficAsync(async () =>
    {
        await ScheduleBackupsAsync();
        await ChangeAsync("Rename", "succeeded", ("name", "shop"));
        Assert.All(Both, server => Assert.Equal("shop", ControlClient.Snapshot(server.Host)!.Cluster));

        var oldKey = Keys(S1).Trim().Split(' ')[^1];
        await ChangeAsync("Renew key", "succeeded");
        Assert.Equal(Keys(S1), Keys(S2));
        Assert.DoesNotContain(oldKey, Keys(S1));

        await Expect(page.Locator("[data-backups]:not([data-backups='0'])")).ToHaveCountAsync(2);
        S1.Shell($"ha-agent restore --check $(ls {Backups}/* | tail -1)");

        static string Keys(Server server) => server.Host.Read("/etc/ha.d/authkeys");
    });

    [Fact]
    public Task Timers_ChangeInBothDirections_AndAFailureOnTheLastNodeIsUndone() => UnderTrafficAsync(async () =>
    {
        foreach (var (keepalive, deadtime) in ((int, int)[])[(2500, 10_000), (200, 1000), (400, 3000)])
        {
            await ChangeAsync("Change timers", "succeeded",
                ("timers-keepaliveMs", $"{keepalive}"), ("timers-deadtimeMs", $"{deadtime}"));
            Assert.All(Both, server => Assert.Equal(deadtime, Deadtime(server)));
        }

        // A mount point cannot be replaced, which no validation notices.
        Both.Single(server => server.Host.Name == ServedBy()).Shell("mount --bind /etc/ha.d/ha.cf{,}");
        var before = Array.ConvertAll(Both, HaCf);
        await ChangeAsync("Change timers", "failed", ("timers-deadtimeMs", "4000"));
        Assert.Equal(before, Array.ConvertAll(Both, HaCf));
        Assert.All(Both, server => Assert.Equal(3000, Deadtime(server)));

        static long Deadtime(Server server) =>
            ControlClient.Snapshot(server.Host)!.Nodes.Single(static node => node.IsLocal).DeadtimeMs;
    });

    [Fact]
    public Task Nodes_AreAddedReplacedAndRemoved_AlsoTheActiveOne() => UnderTrafficAsync(async () =>
    {
        var (s3, before) = (new Server(Lab.Nodes[2]), Array.ConvertAll(Both, HaCf));
        await ChangeAsync("Add node", "running", ("node", "s3"), ("addresses", "192.168.1.244"));
        await page.ClickAsync("#settings-change button");
        Assert.Equal(before, Array.ConvertAll(Both, HaCf));
        await page.ClickAsync("dialog[open] [data-submits]");
        await Expect(page.Locator("#settings-change")).ToHaveAttributeAsync("data-state", "failed");

        s3.Boot();
        s3.Install();
        await ChangeAsync("Add node", "running", ("node", "s3"), ("addresses", s3.Host.Address));
        await JoinAsync(s3, "s1 s2 s3");

        await ChangeAsync("Replace s1", "running", ("addresses", S1.Host.Address));
        await page.WaitForSelectorAsync("#join-command");
        BootBlank(S1);
        await JoinAsync(S1, "s1 s2 s3");

        await ChangeAsync("Remove s3", "succeeded");
        Assert.All(Both, server => Assert.DoesNotContain(s3.Host.Address, HaCf(server)));
        Assert.Equal("disabled\n", s3.Try("systemctl", "is-enabled", "ha-agent").Output);
    }, dashboard: Laboratory.VirtualAddress);

    [Fact]
    public Task Services_GetANewAddress_AndAFailedBackupAlerts() => UnderTrafficAsync(async () =>
    {
        using var servers = new WebServers(Lab);
        foreach (var server in Both)
        {
            server.Shell($"sed -i 's/bind [*]:80/bind {Laboratory.VirtualAddress}:80 transparent/' "
                + "/etc/haproxy/haproxy.cfg && systemctl reload haproxy");
        }

        new LoadBalancerClient(Lab.S1).Put(WebServers.Service("shop", 81));
        using (var old = NewProbe(81)) await AssertServedAsync(old, () => ChangeAddressAsync(closesOld: false));
        SiteResponse.WaitFor(Lab, $"http://{NewAddress}:81/", static _ => true);
        using (var added = NewProbe(81, NewAddress))
            await AssertServedAsync(added, () => ChangeAddressAsync(closesOld: true));
        Assert.Equal(0, SiteResponse.Get(Lab, $"http://{Laboratory.VirtualAddress}:81/").Status);

        // The incident of the cluster's boot would alert a new receiver while it is open.
        Eventually(() => Incidents(S1) is [_, ..] all && all.TrueForAll(static one => one.IsClosed), S1.StatusText);
        using var receiver = AddReceiver();
        // This address loses its only port, which is no failure.
        S1.Run("ha-agent", "service", "change-address", NewAddress, Laboratory.VirtualAddress, "--close-old", "--wait");
        Eventually(() => S1.Snapshot()!.ServiceProbes.All(static probe => probe.Address != NewAddress), S1.StatusText);

        S1.Shell($"mkdir -p {Backups} && mount -t tmpfs -o size=1m small {Backups}");
        await ScheduleBackupsAsync();
        await Expect(page.Locator("[data-member=s1] [role=alert]")).ToContainTextAsync(Backups);
        Eventually(() => receiver.Messages.Any(static alert => alert.Body.Contains(Backups)), S1.Diagnostics);

        // Planned restarts neither alert, nor end an open problem.
        await ChangeAsync("Renew key", "succeeded");
        await ChangeAsync("Change timers", "succeeded", ("timers-keepaliveMs", "900"), ("timers-deadtimeMs", "4000"));
        List<string> alerts = [.. receiver.Messages.Select(static alert => alert.Body)];
        Assert.True(alerts.Count == 1, $"{string.Join('\n', alerts)}\n{S1.Run("ha-agent", "incidents", "--json")}");
    });

    private static string HaCf(Server server) => server.Host.Read("/etc/ha.d/ha.cf");

    private static async Task AssertServedAsync(Probe probe, Func<Task> task)
    {
        var began = LabClock.Now;
        await task();
        Assert.Contains(probe.Recording.Records, static request => request.IsAnswered);
        Assert.Empty(probe.Recording.Records.Where(static request => !request.IsAnswered)
            .Select(request => $"{request.Outcome} at {LabClock.Milliseconds(began, request.Start):0} ms"));
    }

    private WebhookReceiver AddReceiver()
    {
        var receiver = new WebhookReceiver(Lab.Client);
        S1.Shell("curl -sfk --oauth2-bearer $(cat /etc/ha-appliance/api-token) https://localhost:8443/api/v1/webhooks "
            + $$"""--json '{"url":"{{receiver.Url}}","format":"slack","minimumSeverity":"warning"}'""");
        return receiver;
    }

    private Probe NewProbe(int port, string? address = null) =>
        new(Lab, TimeSpan.FromMilliseconds(25), timeoutMs: 10_000, port: port, address: address);

    private async Task UnderTrafficAsync(Func<Task> tasks, string? dashboard = null)
    {
        BootCluster();
        WaitForDashboards();
        await using var browser = await ClientBrowser.StartAsync(Lab);
        page = await browser.SignInAsync(S2, dashboard ?? S2.Host.Address);
        using var probe = NewProbe(80);
        try
        {
            await page.GotoAsync($"{Dashboard}configuration?view=cluster");
            await AssertServedAsync(probe, tasks);
        }
        catch
        {
            output.WriteLine($"{page.Url}\n{await page.InnerTextAsync("body")}");
            output.WriteLine($"{S1.Diagnostics()}\n{S2.Diagnostics()}");
            throw;
        }
    }

    private async Task ChangeAsync(string button, string state, params (string Field, string Text)[] input)
    {
        await page.WaitForSelectorAsync("#settings-values");
        var last = await page.EvaluateAsync<string>("document.querySelector('#settings-change')?.dataset.id ?? ''");
        await page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();
        foreach (var (field, text) in input) await page.FillAsync($"#settings-{field}", text);
        await page.ClickAsync("#settings-review");
        await page.ClickAsync("dialog[open] [data-submits]");
        await Expect(page.Locator($"#settings-change:not([data-id='{last}'])"))
            .ToHaveAttributeAsync("data-state", state);
        await ClientBrowser.PictureAsync(page, $"{button} {state}");
    }

    private async Task JoinAsync(Server server, string members)
    {
        server.Shell(await page.InnerTextAsync("#join-command"));
        await Expect(page.Locator("#settings-change")).ToHaveAttributeAsync("data-state", "succeeded");
        Eventually(() => S2.Placement().StartsWith($"haproxy-clone: {members}", StringComparison.Ordinal),
            S2.Diagnostics);
    }

    private async Task ScheduleBackupsAsync()
    {
        await page.GotoAsync($"{Dashboard}configuration/backups");
        await page.GetByLabel("Schedule", new() { Exact = true }).SelectOptionAsync("24h");
        await page.GetByLabel("Backups to keep").FillAsync("3");
        await ApplyAsync("#item-review", "#change-operation");
    }

    private async Task ChangeAddressAsync(bool closesOld)
    {
        await page.GotoAsync($"{Dashboard}configuration/virtual-ip?id=vip");
        await page.ClickAsync("a[href^='configuration/address']");
        await page.FillAsync("#address-to", NewAddress);
        await page.SetCheckedAsync("#address-closeOld", closesOld);
        await ApplyAsync("#address-review", "#change-rollout");
    }

    private async Task ApplyAsync(string review, string progress)
    {
        await page.ClickAsync(review);
        await page.ClickAsync("#change-apply");
        await Expect(page.Locator(progress)).ToHaveAttributeAsync("data-state", "succeeded");
        await page.ClickAsync("#change-close");
        await page.WaitForSelectorAsync("nav.tabs");
    }
}
