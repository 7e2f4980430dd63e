using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Lab.Routed;
using Xunit.Abstractions;
using static Ha.Lab.Routed.RoutedPair;

namespace Ha.Packages.Tests;

/// <summary>Follows docs/operating/routed-addresses.md, with the router configurations of that page.</summary>
public sealed class RoutedAddressTests(ITestOutputHelper output) : IDisposable
{
    private readonly RoutedPair pair = new() { Log = output.WriteLine };

    private Server S1 => pair.S1;

    private Server S2 => pair.S2;

    [Theory]
    [InlineData("bird")]
    [InlineData("frr")]
    public void Manual_GivesAPairThatRefusesNoConnectionInASwitchover_AndFollowsItsSessions(string daemon)
    {
        using var router = BgpRouter.Start(pair.Lab, daemon);
        foreach (var server in pair.Both) server.Run("systemctl", "enable", "--now", "--quiet", "bird");
        Follow("Set up a pair");
        pair.AwaitHealthy(S1);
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
        Follow("Add an address, or IPv6");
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

    public void Dispose() => pair.Dispose();

    private static VerdictLevel HealthOf(Server server) =>
        VerdictRules.Of(Snapshot(server)!, DateTimeOffset.UtcNow).Level;

    private void Follow(string title) => pair.Follow(BgpRouter.Manual, title);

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
