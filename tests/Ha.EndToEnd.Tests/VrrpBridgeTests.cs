using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;

namespace Ha.EndToEnd.Tests;

/// <summary>The VRRP bridge against Debian's keepalived, and virtual MAC addresses.</summary>
public sealed class VrrpBridgeTests(ITestOutputHelper output) : KeepalivedScenario(output)
{
    private const string Password = "authentication {\n auth_type PASS\n auth_pass longer-than-eight\n}\n";
    private const string Unicast = "unicast_peer {\n 192.168.1.PEER\n}\n";
    private const string Version3 = "version 3\n advert_int 0.5\n";
    private const string Ipv6Address = "virtual_ipaddress {\n fe80::100/64\n fd00:5::100/64\n}";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void WithPassword_TheAddressMovesBothWays_AndAlwaysHasAnOwner()
    {
        var from = MoveBothWays(Password + OneAddress);

        Assert.Empty(Cluster.Lab.Vip.Ownership.WithoutOwner(from, LabClock.Now));
    }

    [Theory]
    [InlineData(Password + Unicast + OneAddress)]
    [InlineData(Version3 + Unicast + OneAddress)]
    [InlineData(Version3 + Ipv6Address)]
    [InlineData(Version3 + "unicast_src_ip fd00:5::OWN\n unicast_peer {\n fd00:5::PEER\n}\n" + Ipv6Address)]
    [InlineData(Version3 + "use_vmac\n" + OneAddress)]
    public void OtherVariants_MoveTheAddressBothWays(string settings)
    {
        MoveBothWays(settings);

        Assert.Empty(S1.Snapshot!.ServiceFindings);
    }

    [Fact]
    public void WithAnotherPassword_TheBridgeReportsIt_AndTakesNothing()
    {
        Prepare("HK", Password + OneAddress);
        S2.Node.Run("sed", "-i", "s/longer/other/", "/etc/s2.conf");
        Start(S2);
        WaitForOnlyOwner(S2);
        var from = LabClock.Now;

        Start(S1);
        WaitUntil(() => S1.Snapshot?.ServiceFindings is [{ Kind: ServiceFinding.VrrpFailed }], "no finding");
        Last(4);

        AssertNoChangeOfOwner(from);
    }

    [Fact]
    public void StandbyWithoutKeepalived_Fails_AndTheNodeKeepsServing()
    {
        Prepare("HK", Version3 + OneAddress);
        Start(S1);
        WaitForOnlyOwner(S1);

        Assert.Equal(1, S1.Cli("standby", "--wait").ExitCode);

        Assert.Equal(("s1", NodeMode.Active), (Owner, S1.View("s1")!.Mode));
        Assert.Equal(["BACKUP", "MASTER"], Notifications(S1).Select(static call => call.Split(' ')[4]));
    }

    [Theory]
    [InlineData(OneAddress, "192.168.1.100", "00:00:5e:00:01:33")]
    [InlineData(Ipv6Address, "fd00:5::100", "00:00:5e:00:02:33")]
    public void VirtualMac_FollowsTheAddress_ForAClientThatIgnoresAnnouncements(
        string addresses, string address, string mac)
    {
        Prepare("HH", Version3 + "use_vmac\n" + addresses);
        Start(S1);
        Start(S2);
        WaitForOnlyOwner(S1);
        WaitUntilJoined(S2);
        var client = Cluster.Lab.Client;
        Assert.Contains(mac, client.Run("ip", "neighbour", "show", address), StringComparison.Ordinal);
        client.Run("ip", "neighbour", "replace", address, "lladdr", mac, "dev", "eth0", "nud", "permanent");

        S1.Node.Write(FailureFile, "");
        WaitForOnlyOwner(S2);
        // The standby asks for the owner meanwhile, which must not draw the MAC address to its port.
        Last(3);
        Assert.Equal("s2", Owner);
        S2.Node.Die();
        S1.Node.Run("rm", FailureFile);

        Await(() => Owner == "s1", () => "no failover");
    }

    [Fact]
    public void Ipv6VirtualMac_StaysWithTheAgent_AlthoughTheMacvlanOfAKeepalivedBackupAnswersArp()
    {
        Prepare("HK", Version3 + "use_vmac\n" + Ipv6Address);
        Start(S1);
        WaitForOnlyOwner(S1);
        Start(S2);
        WaitUntilJoined(S2);
        Last(2);
        using var probe = StartProbe();
        var from = LabClock.Now;

        for (var round = 0; round < 4; round++)
        {
            // The agent's heartbeats make the kernel ask for the peer again.
            S1.Node.Run("ip", "neighbour", "flush", "to", S2.Node.Address);
            Last(1.5);
        }

        // A request from another host draws the MAC address away until the next advertisement, as with keepalived.
        Assert.InRange(probe.Recording.Failures(from), 0, 4);
        Cluster.Lab.Client.Try("arping", "-c", "1", "-I", "eth0", S2.Node.Address);
        Await(() => Owner == "s1", () => "the MAC address does not return");
    }

    [Theory]
    [InlineData(OneAddress)]
    [InlineData(Ipv6Address)]
    public void VirtualMac_ServesEveryRequestAfterASwitchoverHasEnded(string addresses)
    {
        Prepare("HH", Version3 + "use_vmac\n" + addresses);
        Start(S1);
        Start(S2);
        WaitForOnlyOwner(S1);
        WaitUntil(() => S1.Snapshot is { View.Members.Length: 2, Transition: null }, "no cluster");
        Last(3);
        using var probe = StartProbe();

        foreach (var node in new[] { S2, S1, S2, S1 })
        {
            var began = LabClock.Now;
            Assert.Equal(0, S1.Cli("switchover", "--to", node.Node.Name).ExitCode);
            var from = LabClock.Now;
            Last(3);
            OutageOf(probe, began);
            Assert.Equal((0, node.Node.Name), (probe.Recording.Failures(from), probe.LastNode));
        }
    }

    [Theory]
    [InlineData("HK")]
    [InlineData("KH")]
    public void AgentThatFindsAMaster_DoesNotWaitForInitdead(string pair)
    {
        Prepare(pair, Version3 + OneAddress);
        var agent = pair == "HK" ? S1 : S2;
        ClusterFiles.Set(agent.Node, "initdead", "600");
        Start(PeerOf(agent));
        WaitForOnlyOwner(PeerOf(agent));
        Start(agent);
        WaitUntilJoined(agent);
        WaitForOnlyOwner(S1);

        S1.Node.Write(FailureFile, "");

        WaitForOnlyOwner(S2);
    }

    // A lost packet is sent again after a second.
    private Probe StartProbe() => new(Cluster.Lab, TimeSpan.FromMilliseconds(10), timeoutMs: 900, address: Address);

    private void OutageOf(Probe probe, long from) =>
        Print($"longest gap: {probe.Recording.LongestOutage(from)?.Milliseconds:0} ms");

    /// <returns>When keepalived was first the owner.</returns>
    private long MoveBothWays(string settings)
    {
        Prepare("HK", settings);
        Start(S2);
        WaitForOnlyOwner(S2);
        var from = LabClock.Now;
        Start(S1);
        WaitForOnlyOwner(S1);
        WaitUntil(() => S1.View("s2") is { Product: NodeProduct.Keepalived, State: NodeState.Unknown }, "no backup");
        Assert.Equal([Message.CodeOf(nameof(VrrpMessages.HealthVrrpBridge))],
            VerdictRules.Of(S1.Snapshot!, DateTimeOffset.UtcNow).Problems.Select(static problem => problem.Code));

        var standby = S1.Cli("standby", "--wait");
        Assert.True(standby.ExitCode == 0, standby.Error + Cluster.Transcript);
        WaitForOnlyOwner(S2);
        Assert.Equal(["s2"], S1.Snapshot!.Groups[0].ActiveOn.ToArray());
        S1.Cli("online", "--wait");
        WaitForOnlyOwner(S1);
        Assert.DoesNotContain(S1.Events, static logged => logged.Severity >= EventSeverity.Error);
        return from;
    }
}
