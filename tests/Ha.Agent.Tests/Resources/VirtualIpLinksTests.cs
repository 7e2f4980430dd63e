using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Resources;

/// <summary>What the interface of an address does to it.</summary>
public sealed class VirtualIpLinksTests : KeeperOnAHost
{
    [Fact]
    public void CarrierLost_IsWaitedFor_TheAddressStays_AndItsReturnIsAnnounced()
    {
        var vip = Vip(Address);
        Do(vip, OperationKind.Start);
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");

        Wait.Until(() => WaitsFor() == WaitMessages.WaitForCarrier("eth0"), "told");
        Assert.Equal(OperationResult.Succeeded(), Do(vip, OperationKind.Monitor));
        Assert.True(Has(Address));
        Wait.Until(() => Reports(EventKind.InterfaceLost).Any(), "the event");

        using var sniffer = hosts.Two.Run(() => new FrameSniffer());
        hosts.Two.Execute("ip", "link", "set", "eth0", "up");

        Assert.NotNull(sniffer.Next(IsAnnouncement, WaitTimeout));
        Wait.Until(() => WaitsFor() == WaitCondition.None, "taken back");
        Wait.Until(() => Reports(EventKind.InterfaceRecovered).Any(), "the event");
        Assert.Empty(posted.OfType<ResourceDisturbed>());
    }

    [Theory]
    [InlineData(Address, "10.77.0.2")]
    [InlineData("fd77::100", "fd77::2")]
    public void CarrierReturnsWhileAnotherNodeMayServe_OldConnectionsDoNotClaimTheAddress(string address, string client)
    {
        const string OtherNode = "02:00:00:00:00:02";
        returnDelay = TimeSpan.FromHours(1);
        var vip = Vip(address, ("arp_count", "1"));
        Do(vip, OperationKind.Start);
        Wait.Until(() => keeper.Managed[0].RouterUpdates == 0, "the last request from the address");
        hosts.Two.Run(static () => File.WriteAllText("/proc/sys/net/ipv6/conf/eth0/keep_addr_on_down", "1"));
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");
        Wait.Until(() => Rules().Contains(address, StringComparison.Ordinal), Rules);
        hosts.Two.Execute("ip", "link", "set", "eth0", "up");
        Wait.Until(() => WaitsFor() == WaitCondition.None && HostPair.IsReady(hosts.Two), "the link");
        hosts.Two.Execute("ip", "neigh", "replace", address, "lladdr", OtherNode, "nud", "stale", "dev", "eth0");

        using var connection = hosts.One.Run(() => new UdpClient(new IPEndPoint(IPAddress.Parse(address), 0)));
        using var receiver = hosts.Two.Run(() => new UdpClient(new IPEndPoint(IPAddress.Parse(client), 9)));
        Wait.Until(() => connection.Send([1], (IPEndPoint)receiver.Client.LocalEndPoint!) > 0 && receiver.Available > 0,
            "the packet");

        Assert.Contains(OtherNode, hosts.Two.Execute("ip", "neigh", "show", address), StringComparison.Ordinal);
        Do(vip, OperationKind.Stop);
        Wait.Until(() => Rules().Length == 0, Rules);
    }

    [Fact]
    public void ReturnIsAnnounced_NoRuleIsLeft()
    {
        Do(Vip(Address), OperationKind.Start);
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");
        Wait.Until(() => Rules().Contains(Address, StringComparison.Ordinal), Rules);

        hosts.Two.Execute("ip", "link", "set", "eth0", "up");

        Wait.Until(() => Rules().Length == 0, Rules);
        Assert.True(Has(Address));
    }

    [Theory]
    [InlineData(Address)]
    [InlineData("fd77::100")]
    public void CarrierLostWhereTheAddressOnlyCouldBe_IsReportedToo_AndRefusesAStart(string address)
    {
        var vip = Vip(address);
        Do(vip, OperationKind.Probe);
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");

        Wait.Until(() => WaitsFor() == WaitMessages.WaitForCarrier("eth0"), "told");
        Assert.Equal(WaitMessages.WaitForCarrier("eth0"), Do(vip, OperationKind.Start).WaitsFor);
        Assert.False(Has(address));

        hosts.Two.Execute("ip", "link", "set", "eth0", "up");
        Wait.Until(() => WaitsFor() == WaitCondition.None, "taken back");
        Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Start).Outcome);
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("eth0", "24")]
    public void NetworkRestarted_TheAddressIsPutBackWhenTheInterfaceWorks_BehindTheHostsOwn(string link, string prefix)
    {
        var vip = Vip(Address, ("interface", link), ("prefix", prefix));
        Do(vip, OperationKind.Start);

        hosts.One.Execute("ip", "addr", "flush", "dev", "eth0");
        Wait.Until(() => WaitsFor() is { IsNone: false }, "waits for its network");
        hosts.One.Execute("ip", "link", "set", "eth0", "down");
        Wait.Until(() => WaitsFor() == WaitMessages.WaitForInterfaceUp("eth0"), "waits for its interface");
        Assert.Equal(WaitsFor(), Do(vip, OperationKind.Monitor).WaitsFor);
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());
        hosts.One.Execute("ip", "addr", "add", "10.77.0.1/24", "dev", "eth0");
        hosts.One.Execute("ip", "link", "set", "eth0", "up");

        Assert.NotNull(sniffer.Next(IsAnnouncement, WaitTimeout));
        Wait.Until(() => WaitsFor() == WaitCondition.None, "taken back");
        Assert.Contains("secondary", Shown().Split(Address)[1].Split('\n')[0], StringComparison.Ordinal);
        Assert.Empty(posted.OfType<ResourceDisturbed>());
        Assert.Equal(OperationResult.Succeeded(), Do(vip, OperationKind.Monitor));
    }

    [Fact]
    public void OwnAddressSetAgain_IsWhatTheHostSpeaksAsAgain()
    {
        string[] both = [Address, "10.77.0.101"];
        foreach (var address in both) Do(Vip(address), OperationKind.Start);

        hosts.One.Execute("ip", "addr", "del", "10.77.0.1/24", "dev", "eth0");
        hosts.One.Execute("ip", "addr", "add", "10.77.0.1/24", "dev", "eth0");

        bool IsSecondary(string address) =>
            Shown().Split($" {address}/")[^1].Split('\n')[0].Contains("secondary", StringComparison.Ordinal);
        Wait.Until(
            () => both.All(address => Has(address) && IsSecondary(address)) && !IsSecondary("10.77.0.1"), "in order");
        Assert.Contains("src 10.77.0.1 ", hosts.One.Execute("ip", "route", "get", "10.77.0.2"),
            StringComparison.Ordinal);
        foreach (var address in both)
            Assert.Equal(OperationResult.Succeeded(), Do(Vip(address), OperationKind.Monitor));
        Assert.Empty(posted.OfType<ResourceDisturbed>());
    }

    [Theory]
    [InlineData("fd77::100", "", "fd77::2", "fd77::1")]
    [InlineData("fd77::100", "0", "fd77::2", "fd77::1")]
    [InlineData("10.77.0.100", "", "10.77.0.2", "10.77.0.1")]
    public void VirtualAddress_IsNeverWhatTheHostSpeaksAs(string address, string lease, string peer, string own)
    {
        Do(lease.Length == 0 ? Vip(address) : Vip(address, ("lease", lease)), OperationKind.Start);

        Assert.Contains($"src {own} ", hosts.One.Execute("ip", "route", "get", peer), StringComparison.Ordinal);
        // It answers all the same.
        hosts.Two.Execute("ping", "-c", "1", "-W", "30", address);
    }

    [Fact]
    public void VirtualAddressWithANarrowerNetworkThanTheHosts_IsNotWhatTheHostSpeaksAs()
    {
        hosts.One.Execute("ip", "addr", "del", "10.77.0.1/24", "dev", "eth0");
        hosts.One.Execute("ip", "addr", "add", "10.77.0.1/16", "dev", "eth0");

        Do(Vip(Address, ("prefix", "24"), ("interface", "eth0")), OperationKind.Start);

        Assert.Contains("src 10.77.0.1 ", hosts.One.Execute("ip", "route", "get", "10.77.0.2"),
            StringComparison.Ordinal);
        hosts.Two.Execute("ping", "-c", "1", "-W", "30", Address);
    }

    [Fact]
    public void InterfaceSwitchedOff_TakesAnAddressOfVersionSix_WhichIsPutBack()
    {
        Do(Vip("fd77::100"), OperationKind.Start);

        hosts.One.Execute("ip", "link", "set", "eth0", "down");
        Wait.Until(() => WaitsFor() == WaitMessages.WaitForInterfaceUp("eth0") && !Has("fd77::100"),
            "gone and waited for");
        hosts.One.Execute("ip", "addr", "add", "fd77::1/64", "dev", "eth0", "nodad");
        hosts.One.Execute("ip", "link", "set", "eth0", "up");

        Wait.Until(() => Has("fd77::100"), "put back");
        Assert.Empty(posted.OfType<ResourceDisturbed>());
    }

    [Fact]
    public void InterfaceThatIsNotThereYet_IsWaitedFor()
    {
        var vip = Vip("10.78.0.100", ("interface", "eth1"), ("prefix", "24"));
        Do(vip, OperationKind.Probe);
        Assert.Equal(WaitMessages.WaitForInterface("eth1"), Do(vip, OperationKind.Start).WaitsFor);
        Wait.Until(() => WaitsFor() == WaitMessages.WaitForInterface("eth1"), "told");

        hosts.One.Execute("ip", "link", "add", "eth1", "type", "veth", "peer", "name", "other");
        hosts.One.Execute("ip", "link", "set", "other", "up");
        hosts.One.Execute("ip", "link", "set", "eth1", "up");

        Wait.Until(() => WaitsFor() == WaitCondition.None, "taken back");
        Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Start).Outcome);
    }

    [Fact]
    public void InterfaceThatJoinsABridge_IsWaitedForUntilItLeaves()
    {
        Do(Vip(Address), OperationKind.Start);
        hosts.One.Execute("ip", "link", "add", "br0", "type", "bridge");
        hosts.One.Execute("ip", "link", "set", "eth0", "master", "br0");
        Wait.Until(() => WaitsFor() == WaitMessages.WaitForPortRelease("eth0"), "the condition");
        hosts.One.Execute("ip", "link", "set", "eth0", "nomaster");

        Wait.Until(() => Reports(EventKind.InterfaceRecovered).Any() && WaitsFor()!.IsNone, "the recovery");
        Assert.Equal(Message.CodeOf(nameof(InterfaceMessages.InterfaceIsPort)),
            Assert.Single(Reports(EventKind.InterfaceLost)).Message.Code);
        Assert.DoesNotContain(posted, static input => input is ResourceDisturbed);
        Assert.True(Has(Address));
    }

    [Fact]
    public void ShortLossOfCarrier_IsNoTroubleWithinItsDebounce()
    {
        var vip = Vip(Address, ("carrier_debounce", "1000"));
        Do(vip, OperationKind.Start);

        // A busy machine may take longer than the debounce to bring the carrier back: that was no short loss.
        for (var tries = 1; LoseCarrierForAMoment() >= TimeSpan.FromSeconds(1); tries++)
        {
            Assert.True(tries < 10, "ten times the carrier was not back within a second: the machine is too busy");
            Thread.Sleep(InterfaceWatch.Calm + TimeSpan.FromSeconds(1));
            posted.Clear();
        }

        AssertStays(() => WaitsFor() is null, TimeSpan.FromSeconds(2), "nothing is told");
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");
        Wait.Until(() => WaitsFor() == WaitMessages.WaitForCarrier("eth0"), "a long loss is reported");
    }

    /// <summary>No longer than this it was lost.</summary>
    private string Rules() => hosts.One.Execute("nft", "list", "ruleset").Trim();

    private TimeSpan LoseCarrierForAMoment()
    {
        var begin = Stopwatch.GetTimestamp();
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");
        Wait.Until(() => Reports(EventKind.InterfaceLost).Any(), "seen");
        hosts.Two.Execute("ip", "link", "set", "eth0", "up");
        Wait.Until(() => Reports(EventKind.InterfaceRecovered).Any(), "seen");
        return Stopwatch.GetElapsedTime(begin);
    }

    [Fact]
    public void UnrelatedInterface_DoesNotMatter()
    {
        Do(Vip(Address), OperationKind.Start);
        hosts.One.Execute("ip", "link", "add", "other", "type", "veth", "peer", "name", "other2");
        hosts.One.Execute("ip", "link", "set", "other", "up");
        hosts.One.Execute("ip", "addr", "add", "10.99.0.1/24", "dev", "other");
        hosts.One.Execute("ip", "link", "del", "other");

        AssertStays(() => posted.IsEmpty, TimeSpan.FromMilliseconds(300), "nothing is said");
    }

    [Fact]
    public void InterfaceThatFlaps_IsReportedAFewTimesOnly()
    {
        Do(Vip(Address), OperationKind.Start);
        // The kernel itself tells of carriers once a second at most when it is in a hurry.
        for (var i = 0; i < 60 && !Reports(EventKind.InterfaceFlapping).Any(); i++)
        {
            hosts.Two.Execute("ip", "link", "set", "eth0", i % 2 == 0 ? "down" : "up");
            Thread.Sleep(300);
        }

        for (var i = 0; i < 6; i++)
        {
            hosts.Two.Execute("ip", "link", "set", "eth0", i % 2 == 0 ? "down" : "up");
            Thread.Sleep(300);
        }

        Assert.Single(Reports(EventKind.InterfaceFlapping));
        Assert.InRange(Reports(EventKind.InterfaceLost).Count() + Reports(EventKind.InterfaceRecovered).Count(), 1, 4);
    }

    [Fact]
    public void NewAddressOfTheHost_IsReported()
    {
        hosts.One.Execute("ip", "addr", "add", "10.88.0.1/24", "dev", "eth0");

        Wait.Until(() => Reports(EventKind.NetworkChanged).Any(), "told");
        Assert.Equal(InterfaceMessages.InterfaceAddressChanged("10.88.0.1", 24, "eth0", isAdded: true, Message.None),
            Reports(EventKind.NetworkChanged).First().Message);
    }
}
