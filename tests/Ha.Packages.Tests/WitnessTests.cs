using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>Follows docs/operating/witness.md on the README's pair and a third host with the package.</summary>
public sealed class WitnessTests : PackageScenario
{
    private const int MaxResidentKilobytes = 25 * 1024;

    private readonly ITestOutputHelper output;
    private readonly Server s3;

    public WitnessTests(ITestOutputHelper output) : base(nodes: 3)
    {
        this.output = output;
        s3 = new Server(Lab.Nodes[2]);
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void OwnerIsCutOff_ItReleasesTheAddressBeforeTheStandbyTakesIt()
    {
        Parallel.Invoke(BootCluster, () =>
        {
            s3.Boot();
            s3.Install();
        });
        WaitUntilReadyForFailover(S2);
        Follow("Add a witness");
        RelyOnTheGrantAlone();
        var began = LabClock.Now;

        Lab.Switch.Cut(S1.Host);
        WaitUntilServedBy(S2);

        Assert.Empty(Lab.Vip.Ownership.WithSeveralOwners(began, LabClock.Now));
        Lab.Switch.Heal();
        AwaitHolder("s2");
    }

    [Fact]
    public void WitnessIsDown_CommandsThatRestartTheAgentAreRefused_AndChangeNoFile()
    {
        BootCluster();
        s3.Boot();
        s3.Install();
        WaitUntilReadyForFailover(S2);
        Follow("Add a witness");
        AwaitHolder("s1");
        s3.Run("systemctl", "stop", "ha-witness");
        Eventually(() => ControlClient.Snapshot(S1.Host)?.View?.Authority?.Indispensable.Length == 2, S1.Diagnostics);
        const string state = "sha256sum /etc/ha.d/{ha.cf,authkeys}; systemctl show -p MainPID ha-agent";
        var before = S1.Shell(state);

        Assert.Equal(4, S1.Try("ha-agent", "restart").ExitCode);
        Assert.Equal(1, S1.Try("ha-agent", "key", "renew").ExitCode);
        Assert.Equal(1, S1.Try("ha-agent", "node", "add", "s3", s3.Host.Address).ExitCode);

        Assert.Equal((before, "s1"), (S1.Shell(state), ServedBy()));
    }

    [Fact]
    public async Task Manual_GivesOneOwnerInAPartition_AndNoClientNoticesTheWitness()
    {
        BootCluster();
        s3.Boot();
        s3.Install();
        WaitUntilReadyForFailover(S2);
        var began = LabClock.Now;
        using (var clients = new ConnectedClients(Lab, 20))
        {
            Assert.Equal(1, S1.Try("ha-agent", "witness", "add", s3.Host.Address, "--timeout", "1").ExitCode);
            Follow("Add a witness");
            AwaitHolder("s1");
            AssertSmallAndUnprivileged();
            Follow("Test it");
            AwaitHolder("s1");
            S1.Run("ha-agent", "restart");
            AwaitHolder("s1");
            s3.Install();
            s3.Reboot();
            AwaitHolder("s1");
            Assert.True(clients.Cut == 0, $"{clients.Problem}\n{S1.Diagnostics()}");
        }

        Assert.DoesNotContain(Lab.Vip.Ownership.Changes, change => change.At >= began);
        RelyOnTheGrantAlone();
        Lab.Switch.Cut(S1.Host);
        WaitUntilServedBy(S2);
        Assert.Equal(4, S2.Try("ha-agent", "witness", "remove").ExitCode);
        Lab.Switch.Heal();
        AwaitHolder("s2");
        Assert.Empty(Lab.Vip.Ownership.WithSeveralOwners(began, LabClock.Now));

        var key = (string)Configuration()["fencing"]!["witness"]!["sharedKey"]!;
        Eventually(() => S1.Try("ha-agent", "support-bundle", "/root/support.tar.gz").ExitCode == 0, S1.StatusText);
        Assert.DoesNotContain(key, S1.Shell("tar -xzOf /root/support.tar.gz; journalctl"), StringComparison.Ordinal);
        Follow("Remove the witness");
        Assert.Empty(List(s3)["clusters"]!.AsArray());
        Assert.Null(Configuration()["fencing"]);
        await AddInTheBrowserAsync();

        S2.Host.Die();
        Eventually(() => S1.Try("ha-agent", "witness", "remove", "--force").ExitCode == 0, S1.Diagnostics);
        WaitUntilServedBy(S1);
    }

    [Fact]
    public async Task PeerIsAbsent_NoInterfaceRemovesTheWitness()
    {
        BootCluster();
        s3.Boot();
        s3.Install();
        WaitUntilReadyForFailover(S2);
        var without = S1.Run("ha-agent", "config", "show");
        Follow("Add a witness");
        AwaitHolder("s1");
        await using var browser = await ClientBrowser.StartAsync(Lab);
        var page = await browser.SignInAsync(S1, S1.Host.Address);
        await page.ClickAsync("nav.pages a[href=configuration]");
        await page.ClickAsync("[data-item=witness] a.button");
        await page.ClickAsync("#item-remove");
        await Expect(page.Locator("#change-apply")).ToBeEnabledAsync();

        Lab.Switch.Cut(S2.Host);
        Eventually(() => S1.Snapshot() is { View.Members.Length: 1 }, S1.StatusText);

        var version = S1.Snapshot()!.ConfigurationVersion;
        Assert.Equal(4, S1.Try("ha-agent", "witness", "remove").ExitCode);
        Assert.Equal(4, S1.Try("ha-agent", "config", "rollback", "1.0").ExitCode);
        Assert.Contains("node-not-online",
            S1.Rest("PUT", "configuration", "-H", $"If-Match: \"{version}\"", "--json", without).Body);
        await page.ClickAsync("#change-apply");
        await Expect(page.Locator("#change-fault")).ToContainTextAsync("s2");
        Assert.Equal(version, S1.Snapshot()!.ConfigurationVersion);
    }

    [Fact]
    public void ThirdNode_ReplacesTheWitnessByQuorum()
    {
        BootCluster();
        s3.Boot();
        s3.Run("systemctl", "enable", "--now", "--quiet", "haproxy");
        s3.Install();
        WaitUntilReadyForFailover(S2);
        Follow("Add a witness");

        Follow("Add a node", "routine-tasks.md");

        Assert.Equal("stop", (string?)Configuration()["options"]!["noQuorumPolicy"]);
        WaitUntilServedBy(S1);
    }

    private static JsonNode List(Server server) => JsonNode.Parse(server.Run("ha-agent", "witness", "list", "--json"))!;

    private JsonNode Configuration() => JsonNode.Parse(S1.Run("ha-agent", "config", "show", "--secrets"))!;

    private void Follow(string title, string page = "witness.md") => new RecipeRunner(
        (node, line) => Both.Append(s3).Single(server => server.Host.Name == node).Start("bash", "-c", line),
        static _ => Assert.Fail("no reboot is needed"), output.WriteLine).Run(Recipe.Read(
            File.ReadAllText(Path.Combine(Programs.RepositoryRoot, "docs/operating", page)), title));

    // With early takeover, an isolated owner keeps the address behind its closed gate.
    private void RelyOnTheGrantAlone()
    {
        AwaitHolder("s1");
        S1.Run("ha-agent", "early-takeover", "off", "--wait");
        foreach (var server in Both)
            Eventually(() => server.Try("nft", "list", "table", "netdev", "ha_gate").ExitCode != 0, server.Diagnostics);
    }

    private void AwaitHolder(string node)
    {
        foreach (var server in Both)
        {
            Eventually(() => ControlClient.Snapshot(server.Host) is
                { View.Members.Length: 2, Transition: null, Arbiter: { UnreachableFrom: [] } witness }
                && witness.Holder == node, server.Diagnostics);
        }
    }

    private void AssertSmallAndUnprivileged()
    {
        var process = $"/proc/{s3.Run("systemctl", "show", "--value", "-p", "MainPID", "ha-witness").Trim()}";
        output.WriteLine(s3.Run("grep", "Rss", $"{process}/status"));
        Assert.Equal("ha-witness\n", s3.Run("stat", "--format=%U", process));
        var kilobytes = int.Parse(s3.Run("awk", "/^VmRSS/ { print $2 }", $"{process}/status"));
        Assert.InRange(kilobytes, 1, MaxResidentKilobytes);
    }

    private async Task AddInTheBrowserAsync()
    {
        await using var browser = await ClientBrowser.StartAsync(Lab);
        var page = await browser.SignInAsync(S1, S1.Host.Address);
        await page.ClickAsync("nav.pages a[href=configuration]");
        await page.ClickAsync("#open-witness");
        await page.FillAsync("#item-address", s3.Host.Address);
        await page.ClickAsync("#item-review");
        await Expect(page.Locator("#item-address-error")).ToBeVisibleAsync();
        await ClientBrowser.PictureAsync(page, "witness-form");

        s3.Shell(await page.InnerTextAsync("#witness-command"));
        await page.ClickAsync("#item-review");
        await page.ClickAsync("#change-apply");
        await Expect(page.Locator("#change-operation")).ToHaveAttributeAsync("data-state", "succeeded");
        await page.ClickAsync("#change-close");
        await Expect(page.Locator("[data-item=witness] .chip.tone-good")).ToBeVisibleAsync();
        AwaitHolder("s2");
        await ClientBrowser.PictureAsync(page, "witness-configuration");

        s3.Host.Die();
        await page.GotoAsync($"https://{S1.Host.Address}:8080/");
        await Expect(page.Locator("#arbiter.tone-warning")).ToBeVisibleAsync();
        await ClientBrowser.PictureAsync(page, "witness-overview");
        Assert.Equal("s2", ServedBy());
    }
}
