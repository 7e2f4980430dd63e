using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Lab.Routed;
using static Ha.Lab.Routed.RoutedPair;
using static Microsoft.Playwright.Assertions;

namespace Ha.Packages.Tests;

/// <summary>Follows docs/operating/routed-addresses.md, with the router configurations of that page.</summary>
public sealed class RoutedAddressTests(ITestOutputHelper output) : IDisposable
{
    private readonly RoutedPair pair = new() { Log = output.WriteLine };

    private Server S1 => pair.S1;

    private Server S2 => pair.S2;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void Route_FollowsASwitchoverAndAPowerLoss()
    {
        using var router = BgpRouter.Start(pair.Lab, "bird");
        SetUp();

        S1.Run("ha-agent", "switchover");
        pair.AwaitHealthy(S2);
        Assert.Equal((false, true), (IsAnnouncedBy(S1), IsAnnouncedBy(S2)));

        S2.Host.Die();
        pair.AwaitServedBy(S1);
    }

    [Fact]
    public void SwitchoverToARouteThatTheRouterRejects_FailsAndIsUndone()
    {
        using var router = BgpRouter.Start(pair.Lab, pair.Lab.Gateway, "bird",
            Recipe.Block(BgpRouter.Manual, "Configure the router", "bird")
                .Replace("import where", "import where from != 10.2.0.2 &&", StringComparison.Ordinal));
        SetUp();
        pair.Await(() => Snapshot(S1)?.ClientLooks is [{ Problem: null }]);

        Assert.Equal(1, S1.Try("ha-agent", "switchover").ExitCode);

        Assert.Contains(
            MoveMessages.MoveSuspectsRouter("s2").Text, Snapshot(S1)!.Operations[0].Detail, StringComparison.Ordinal);
        pair.AwaitHealthy(S1);
    }

    [Fact]
    public void Shutdown_SwitchesOverBeforeTheRoutingDaemonStops()
    {
        using var router = BgpRouter.Start(pair.Lab, "bird");
        SetUp();
        // One transaction stops both, as in a reboot.
        S1.Shell("printf '[Unit]\\nConflicts=bird.service ha-agent.service\\n' >/run/systemd/system/down.target");

        AssertNoneRefused(() =>
        {
            S1.Run("systemctl", "start", "down.target");
            pair.Await(() => S1.Try("systemctl", "is-active", "bird", "ha-agent").Output == "inactive\ninactive\n");
        }, Address);

        pair.AwaitServedBy(S2);
    }

    [Theory]
    [InlineData("bird")]
    [InlineData("frr")]
    public void Manual_GivesAPairThatRefusesNoConnectionInASwitchover_AndFollowsItsSessions(string daemon)
    {
        using var router = BgpRouter.Start(pair.Lab, daemon);
        SetUp();
        AssertNoneRefused(() => Follow("Add an address, or IPv6"), Address);
        pair.AwaitServedBy(S1, Address6);
        pair.Await(() => S2.Try("ha-agent", "bgp").ExitCode == 0);
        pair.AwaitHealthy(S1);
        AssertNoneRefused(() => Follow("Test it"), Address, Address6);
        AssertNoneRefused(() => S1.Run("ha-agent", "restart"), Address, Address6);
        AssertNoneRefused(() => S1.Run("systemctl", "stop", "ha-agent"), Address, Address6);
        Assert.Equal("", S1.Shell("ip route show table local proto static; ip -6 route show table local proto static"));
        S1.Run("systemctl", "start", "ha-agent");
        pair.AwaitHealthy(S2);

        S2.Run("systemctl", "stop", "bird");
        AwaitBothServedBy(S1);
        Assert.Equal(1, S2.Try("ha-agent", "bgp").ExitCode);
        Assert.Equal(VerdictLevel.Warning, HealthOf(S1));
        S1.Run("systemctl", "stop", "bird");
        pair.AwaitFinding(S1, ServiceFinding.RouteNotAnnounced);
        Assert.Equal(VerdictLevel.Down, HealthOf(S1));
        output.WriteLine(S1.Try("ha-agent", "status").Output);
        foreach (var server in pair.Both)
        {
            server.Run("systemctl", "start", "bird");
            pair.Await(() => server.Try("ha-agent", "bgp").ExitCode == 0);
        }

        pair.AwaitHealthy(S1);
        FreezeUntilServedByPeer(S1, "bird");
        FreezeUntilServedByPeer(S2, "ha-agent");

        using var waiting = new WaitingClients(S1.Host, 5, Address);
        pair.Await(() => Snapshot(S2)?.ClientLooks is [_, ..]);
        LabClock.Pause(TimeSpan.FromSeconds(1));
        S1.Host.Die();
        AwaitBothServedBy(S2);
        pair.Await(() => waiting.Told == 5);
        pair.Boot(S1);
        pair.AwaitHealthy(S2);
    }

    [Fact]
    public void AddedAddress_WhoseFirstSessionIsTheStandbys_MovesNothing_AndResetsNoClient()
    {
        using var router = BgpRouter.Start(pair.Lab, "bird");
        SetUp();
        Birdc("disable s1_v6");
        using var waiting = new WaitingClients(S1.Host, 5, Address);

        Follow("Add an address, or IPv6");
        pair.Await(() => S2.Try("ha-agent", "bgp").ExitCode == 0);
        pair.AwaitFinding(S1, ServiceFinding.RouteNotAnnounced);
        LabClock.Pause(TimeSpan.FromSeconds(15));
        Birdc("enable s1_v6");

        AwaitBothServedBy(S1);
        Assert.Equal(0, waiting.Told);
        pair.AwaitHealthy(S1);
        Birdc("disable s1_v6");
        AwaitBothServedBy(S2);
    }

    [Fact]
    public void ExistingBirdAndFrr_StayUnchanged_AndWorkWithThePrintedLines()
    {
        using var router = BgpRouter.Start(pair.Lab, "bird");
        S1.Host.Write("/etc/bird/bird.conf", "router id 10.1.0.2;\nprotocol device {}\n");
        S1.Run("systemctl", "start", "bird");
        S2.Shell("sed -i s/bgpd=no/bgpd=yes/ /etc/frr/daemons; systemctl start frr");
        var before = DaemonFiles();

        Follow("Set up a pair");

        Assert.Equal(before, DaemonFiles());
        pair.Await(() => Snapshot(S1)?.View?.Members.Length == 2);
        // The change is stored, but its command fails, because the address cannot start without a session.
        Assert.Throws<InvalidOperationException>(() => Follow("Add an address, or IPv6"));
        Follow("Use an existing BIRD or FRR");
        foreach (var server in pair.Both) pair.Await(() => server.Try("ha-agent", "bgp").ExitCode == 0);
        pair.AwaitHealthy(S1);
        pair.AwaitServedBy(S1, Address6);
        AssertNoneRefused(() => Follow("Test it"), Address, Address6);

        S2.Run("vtysh", "-c", "configure", "-c", "router bgp", "-c", $"no network {Address}/32");
        AssertNoneRefused(() => Assert.Equal(1, S1.Try("ha-agent", "switchover").ExitCode), Address);
        AwaitBothServedBy(S1);

        S2.Run("vtysh", "-c", "configure", "-c", "router bgp", "-c", "no bgp network import-check", "-c",
            $"network {Address}/32");
        pair.AwaitFinding(S2, ServiceFinding.StaleRoute);
    }

    [Fact]
    public void BirdThatHasTheSession_AnnouncesTheAddressWithThePrintedFilter()
    {
        using var router = BgpRouter.Start(pair.Lab, "bird");
        WriteBirdWithSession("", "");
        S1.Run("systemctl", "start", "bird");
        S2.Run("systemctl", "start", "bird");
        Follow("Set up a pair");
        pair.Await(() => Snapshot(S1)?.View?.Members.Length == 2);

        var lines = S1.Run("ha-agent", "bgp", "--lines").Split('\n');
        WriteBirdWithSession(lines[0], lines.Single(static line => line.StartsWith("if ", StringComparison.Ordinal)));
        S1.Run("birdc", "configure");

        pair.Await(() => S1.Try("ha-agent", "switchover", "--to", "s1").ExitCode == 0 || IsAnnouncedBy(S1));
        pair.AwaitHealthy(S1);
        AssertNoneRefused(() => Follow("Test it"), Address);

        void WriteBirdWithSession(string protocol, string filter) => S1.Host.Write("/etc/bird/bird.conf", $$"""
            router id 10.1.0.2;
            protocol device {}
            protocol bfd {}
            {{protocol}}
            protocol bgp uplink {
                local as 65010; neighbor 10.1.0.1 as 65000; graceful restart off; bfd on;
                ipv4 { import none; export filter { {{filter}} reject; }; };
            }
            """);
    }

    [Fact]
    public void SecondRouterBehindTheFirst_LearnsTheRouteWithAPassword_AndItsLossMovesNothing()
    {
        const string Password = "a-session-password";
        using var router = BgpRouter.Start(pair.Lab, "bird");
        SetUp();
        var far = pair.Lab.Client;
        using (BgpRouter.Start(pair.Lab, far, "bird", $$"""
            router id {{far.Address}};
            protocol device {}
            template bgp node {
                local as 65001; multihop 2; password "{{Password}}"; ipv4 { import all; export none; };
            }
            protocol bgp s1 from node { neighbor 10.1.0.2 as 65010; }
            protocol bgp s2 from node { neighbor 10.2.0.2 as 65010; }
            """))
        {
            AssertNoneRefused(() => pair.Edit($$"""
                { "bgp": { "neighbors": ["…",
                  { "address": "{{far.Address}}", "as": 65001, "multihop": 2, "password": "{{Password}}" }] } }
                """), Address);
            pair.Await(() => HasRouteFrom(S1) && !HasRouteFrom(S2));
            pair.AwaitHealthy(S1);
            AssertNoneRefused(() => S1.Run("ha-agent", "switchover"), Address);
            pair.Await(() => HasRouteFrom(S2) && !HasRouteFrom(S1));
            far.Run("birdc", "-s", BgpRouter.SocketOf(pair.Lab, far), "down");
        }

        AssertNoneRefused(() => pair.AwaitFinding(S2, ServiceFinding.BgpSessionDown), Address);
        pair.AwaitServedBy(S2);
        Assert.DoesNotContain(Password, S1.Shell("ha-agent support-bundle /root/b.tar.gz; tar -xzOf /root/b.tar.gz; "
            + "journalctl; ha-agent events; ha-agent bgp"), StringComparison.Ordinal);

        bool HasRouteFrom(Server node) => far
            .Try("birdc", "-s", BgpRouter.SocketOf(pair.Lab, far), $"show route protocol {node.Host.Name}")
            .Output.Contains(Address, StringComparison.Ordinal);
    }

    [Fact]
    public void WithAWitness_OneNodeAnnouncesInAPartition_AndASwitchoverStillRefusesNoConnection()
    {
        using var router = BgpRouter.Start(pair.Lab, "bird");
        SetUp();
        using var witness = pair.AddWitness();
        pair.AwaitHealthy(S1);
        AssertNoneRefused(() => Follow("Test it"), Address);
        pair.AwaitHealthy(S1);

        AssertNoneRefused(() =>
        {
            var heal = pair.Lab.Switch.Disturb("udp dport 694 drop");
            pair.Await(() => Array.TrueForAll(pair.Both, static server =>
                Snapshot(server)!.Nodes.Any(static node => node.State == NodeState.Dead)));
            LabClock.Pause(TimeSpan.FromSeconds(5));
            Assert.Equal((true, false), (IsAnnouncedBy(S1), IsAnnouncedBy(S2)));
            heal();
            pair.AwaitHealthy(S1);
        }, Address);

        S1.Host.Die();
        pair.AwaitServedBy(S2);
    }

    [Fact]
    public async Task Dashboard_ShowsTheAddress_AndAStandbyWithoutASession()
    {
        using var router = BgpRouter.Start(pair.Lab, "bird");
        SetUp();
        await using var browser = await ClientBrowser.StartAsync(pair.Lab);
        var page = await browser.SignInAsync(S1, Address);
        await Expect(page.Locator("main")).ToContainTextAsync(Address);
        await ClientBrowser.PictureAsync(page, "routed-overview");

        S2.Run("systemctl", "stop", "bird");

        await Expect(page.Locator("main")).ToContainTextAsync("BIRD");
        await ClientBrowser.PictureAsync(page, "routed-no-session");
        await page.ClickAsync("nav.pages a[href=configuration]");
        await Expect(page.Locator("#open-witness")).ToBeVisibleAsync();
        await ClientBrowser.PictureAsync(page, "routed-configuration");
    }

    public void Dispose() => pair.Dispose();

    private static VerdictLevel HealthOf(Server server) =>
        VerdictRules.Of(Snapshot(server)!, DateTimeOffset.UtcNow).Level;

    private void Follow(string title) => pair.Follow(BgpRouter.Manual, title);

    private void SetUp()
    {
        foreach (var server in pair.Both) server.Run("systemctl", "enable", "--now", "--quiet", "bird");
        Follow("Set up a pair");
        pair.AwaitHealthy(S1);
    }

    private string Birdc(string command) =>
        pair.Lab.Gateway.Run("birdc", "-s", BgpRouter.SocketOf(pair.Lab, pair.Lab.Gateway), command);

    private bool IsAnnouncedBy(Server node) =>
        Birdc($"show route protocol {node.Host.Name}").Contains(Address, StringComparison.Ordinal);

    private string DaemonFiles() => S1.Host.Read("/etc/bird/bird.conf") + S2.Host.Read("/etc/frr/frr.conf")
        + S2.Host.Read("/etc/bird/bird.conf");

    private void AssertNoneRefused(Action change, params string[] addresses)
    {
        var clients = addresses.Select(address => new ConnectionAttempts(pair.Lab, address)).ToList();
        try
        {
            change();
            pair.Await(() => pair.Both.Select(Snapshot).OfType<ClusterSnapshot>().All(static cluster =>
                cluster.Transition is null && cluster.Groups.SelectMany(static group => group.Resources)
                    .SelectMany(static resource => resource.Nodes).All(static on => on.Drain is null)));
            var failures = clients.SelectMany(static client => client.Finish()).ToList();
            Assert.True(failures.Count == 0, $"{string.Join('\n', failures.Take(10))}\n{pair.Diagnostics()}");
        }
        finally
        {
            clients.ForEach(static client => client.Dispose());
        }
    }

    private void AwaitBothServedBy(Server server)
    {
        pair.AwaitServedBy(server);
        pair.AwaitServedBy(server, Address6);
    }

    private void FreezeUntilServedByPeer(Server owner, string unit)
    {
        owner.Run("systemctl", "kill", "--kill-whom=main", "--signal=STOP", unit);
        AwaitBothServedBy(pair.Other(owner));
        owner.Run("systemctl", "kill", "--kill-whom=main", "--signal=CONT", unit);
        pair.AwaitHealthy(pair.Other(owner));
    }
}
