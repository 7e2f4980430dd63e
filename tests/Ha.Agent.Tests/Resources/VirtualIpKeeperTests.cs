using System.Net;
using System.Text.RegularExpressions;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;
using Ha.Core.Model.Safety;

namespace Ha.Agent.Tests.Resources;

/// <summary>Leases, adopted addresses, hygiene, and who has an address on the link.</summary>
public sealed class VirtualIpKeeperTests : KeeperOnAHost
{
    [Theory]
    [InlineData(Address)]
    [InlineData("fd77::100")]
    public void Lease_IsRenewedWhileTheNodeMayClaim_AndTheKernelEndsItOtherwise(string address)
    {
        var vip = Vip(address, ("lease", "1"));
        Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Start).Outcome);

        AssertStays(() => Has(address), TimeSpan.FromSeconds(2.5), "renewed");
        mayClaim = false;
        Wait.Until(() => !Has(address), "gone");

        // The host's own address of the same network, and the way there, are untouched.
        hosts.One.Execute("ping", "-c", "1", "-W", "30", address == Address ? "10.77.0.2" : "fd77::2");
    }

    [Fact]
    public void LeaseThatRanOutWhileTheAgentStoodStill_IsPutBack_Announced_AndReported()
    {
        Do(Vip(Address, ("lease", "1")), OperationKind.Start);
        mayClaim = false;
        Wait.Until(() => !Has(Address), "gone");
        Assert.Equal(OperationOutcome.Succeeded, Do(Vip(Address, ("lease", "1")), OperationKind.Monitor).Outcome);
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        mayClaim = true;

        Wait.Until(() => Has(Address), "back");
        Assert.NotNull(sniffer.Next(IsAnnouncement, WaitTimeout));
        Wait.Until(() => Reports(EventKind.AddressRestored).Any(), "reported");
        Assert.Empty(posted.OfType<ResourceDisturbed>());
    }

    [Fact]
    public void AddressOfAnEarlierGeneration_IsAdoptedByTheProbe_AndGoesOn()
    {
        hosts.One.Execute("ip", "addr", "add", $"{Address}/24", "dev", "eth0", "label", "eth0:0", "valid_lft", "2",
            "preferred_lft", "2");

        Assert.Equal(OperationOutcome.Succeeded, Do(Vip(Address, ("lease", "2")), OperationKind.Probe).Outcome);

        AssertStays(() => Has(Address), TimeSpan.FromSeconds(3), "adopted");
        Assert.Contains("dynamic eth0:0", Shown(), StringComparison.Ordinal);
    }

    [Fact]
    public void AddressGetsAnotherId_ItGoesOn_AndEndsForGoodUnderThat()
    {
        var before = Vip(Address, ("lease", "1"));
        Do(before, OperationKind.Start);
        var after = before with { Id = "address" };

        Assert.Equal(OperationOutcome.Succeeded, Do(after, OperationKind.Probe, formerId: before.Id).Outcome);
        AssertStays(() => Has(Address), TimeSpan.FromSeconds(1.5), "renewed under the new id");

        Do(after, OperationKind.Stop);
        AssertStays(() => !Has(Address), TimeSpan.FromSeconds(1), "nobody renews it under the former");
        Assert.Empty(posted);
    }

    [Theory]
    [InlineData(60, "valid_lft [56][0-9]sec")]
    [InlineData(1, "valid_lft [01]sec")]
    public void ExtendedLease_StaysLong_UntilTheUsualRenewalsResume(int holdSeconds, string expected)
    {
        Do(Vip(Address, ("lease", "1")), OperationKind.Start);

        keeper.ExtendLeases(TimeSpan.FromSeconds(68), TimeSpan.FromSeconds(holdSeconds));

        bool IsExpected() => Regex.IsMatch(Shown(), expected, RegexOptions.None, WaitTimeout);
        Wait.Until(IsExpected, Shown);
        AssertStays(IsExpected, TimeSpan.FromMilliseconds(300), "the lifetime");
    }

    [Fact]
    public void StallToleranceEnds_TheLeaseIsShortenedBeforeItsNextRenewal()
    {
        stallTolerance = new(TimeSpan.FromSeconds(999), StallObstacle.None);
        Do(Vip(Address, ("lease", "1")), OperationKind.Start);
        Wait.Until(() => Shown().Contains("valid_lft 9", StringComparison.Ordinal), Shown);

        stallTolerance = stallTolerance with { Obstacle = StallObstacle.Protection };

        Wait.Until(() => Shown().Contains("valid_lft 1sec", StringComparison.Ordinal), Shown, seconds: 60);
    }

    [Fact]
    public void LeaseOfZero_IsForEver()
    {
        Do(Vip(Address, ("lease", "0")), OperationKind.Start);

        Assert.Contains("valid_lft forever", Shown().Split(Address)[1], StringComparison.Ordinal);
    }

    [Fact]
    public void StopNeverLosesAgainstARenewal()
    {
        var vip = Vip(Address, ("lease", "1"));
        for (var i = 0; i < 20; i++)
        {
            Do(vip, OperationKind.Start);
            // A renewal is due after a quarter of the lease.
            Thread.Sleep(240 + (i % 20));
            Do(vip, OperationKind.Stop);
            Assert.False(Has(Address), $"round {i}");
        }

        AssertStays(() => !Has(Address), TimeSpan.FromSeconds(1), "gone for good");
        Assert.Empty(posted);
    }

    [Theory]
    [InlineData(Address)]
    [InlineData("fd77::100")]
    public void RemovedByANetworkDaemon_IsRestoredWithoutAFailure_UnlessThatRepeatsQuickly(string address)
    {
        // No renewal is due during the test: it would restore the address too, without counting the removal.
        var vip = Vip(address, ("lease", "60"));
        Do(vip, OperationKind.Start);

        for (var restarts = 0; restarts < 5; restarts++)
        {
            Remove(address);
            Wait.Until(() => Has(address), "restored");
            Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Monitor).Outcome);
        }

        Assert.Single(Reports(EventKind.AddressRestored));
        Assert.Empty(posted.OfType<ResourceDisturbed>());
        Remove(address);
        Wait.Until(() => posted.OfType<ResourceDisturbed>().Any(), "disturbed");
    }

    // What `nmcli connection up` does.
    [Fact]
    public void RemovedBeforeTheHostsOwnAddress_IsRestoredAndAnnounced_WithoutAFailure()
    {
        var vip = Vip(Address, ("lease", "60"), ("arp_count", "1"));
        Do(vip, OperationKind.Start);
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        Remove(Address);
        hosts.One.Execute("ip", "addr", "del", "10.77.0.1/24", "dev", "eth0");
        hosts.One.Execute("ip", "addr", "add", "10.77.0.1/24", "dev", "eth0");

        Assert.NotNull(sniffer.Next(IsAnnouncement, WaitTimeout));
        Wait.Until(() => Has(Address) && WaitsFor() is null or { IsNone: true }, "restored");
        Assert.Empty(posted.OfType<ResourceDisturbed>());
    }

    [Fact]
    public void LinkLocalAddressOnTwoInterfaces_EachIsStartedAndStoppedByItself()
    {
        hosts.One.Execute("ip", "link", "add", "eth1", "up", "type", "veth", "peer", "name", "other");
        hosts.One.Execute("ip", "link", "set", "other", "up");
        var (first, second) = (On("eth0"), On("eth1"));

        Assert.Equal(OperationOutcome.Succeeded, Do(first, OperationKind.Start).Outcome);
        Assert.Equal(OperationOutcome.NotRunning, Do(second, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(second, OperationKind.Start).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(first, OperationKind.Stop).Outcome);

        Assert.False(Has("fe80::1"));
        Assert.Contains(" fe80::1/64", hosts.One.Execute("ip", "addr", "show", "eth1"), StringComparison.Ordinal);
        Assert.Equal(OperationOutcome.Succeeded, Do(second, OperationKind.Monitor).Outcome);

        static ResourceDefinition On(string link) => Vip("fe80::1", ("interface", link)) with { Id = link };
    }

    [Theory]
    [InlineData(Address)]
    [InlineData("fd77::100")]
    public void RemovedByHandInMaintenance_IsNoticedAtOnce_AndTheMonitorSaysSo(string address)
    {
        keeper.Guard([]);
        var vip = Vip(address, ("lease", "2"));
        Do(vip, OperationKind.Start);
        Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Monitor).Outcome);

        Remove(address);

        Wait.Until(() => posted.OfType<ResourceDisturbed>().Any(), "disturbed");
        Assert.Equal(VirtualIpMessages.VipRemoved(address, "eth0"), Disturbed());
        Assert.Equal(OperationOutcome.NotRunning, Do(vip, OperationKind.Monitor).Outcome);
        AssertStays(() => !Has(address), TimeSpan.FromSeconds(1), "not put back behind the engine's back");
        Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Start).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Monitor).Outcome);
        AssertStays(() => Has(address), TimeSpan.FromSeconds(3), "renewed again");
    }

    [Theory]
    [InlineData(Address)]
    [InlineData("fd77::100")]
    public void AddedByAnotherProgram_IsReportedOnce_AndStays(string address)
    {
        Do(Vip(address), OperationKind.Probe);

        hosts.One.Execute("ip", "addr", "add", address == Address ? $"{address}/24" : $"{address}/64", "dev", "eth0");

        Wait.Until(() => Reports(EventKind.AddressStray).Any(), "reported");
        Assert.True(Has(address));
        Assert.True(Assert.Single(Reports(EventKind.AddressStray)).Message.Is(nameof(VirtualIpMessages.VipStrayFound)));
    }

    [Fact]
    public void AgentsAddressThatTheClusterDoesNotManage_IsLeftThere_UntilItDoes()
    {
        keeper.Guard([]);
        Do(Vip(Address), OperationKind.Probe);
        hosts.One.Run(static () =>
        {
            using var routes = new RouteSocket();
            routes.AddAddresses([new(routes.FindInterface("eth0")!.Index, IPAddress.Parse(Address), 24, null, null)]);
        });

        AssertStays(() => Has(Address), TimeSpan.FromSeconds(1), "left alone");
        Assert.Empty(Reports(EventKind.AddressStray));

        keeper.Guard([Address]);
        Wait.Until(() => Reports(EventKind.AddressStray).Any(), "reported");
        Assert.False(Has(Address));
    }

    [Theory]
    [InlineData(Address, 24)]
    [InlineData("fd77::100", 64)]
    public void AnotherHostHasIt_ItIsSeenWithThatHostsHardwareAddress_ThenOnesOwn(string address, int prefix)
    {
        hosts.Two.Execute("ip", "addr", "add", $"{address}/{prefix}", "dev", "eth0");
        Wait.Until(() => hosts.Two.Execute("ip", "addr", "show", "tentative").Length == 0, "usable there");
        Do(Vip(address), OperationKind.Probe);

        var seen = new AddressMapping(address, HardwareOf(hosts.Two), false);
        Wait.Until(() => mappings.Contains(seen), "asked and seen");
        hosts.Two.Execute("ip", "addr", "del", $"{address}/{prefix}", "dev", "eth0");
        Do(Vip(address), OperationKind.Start);
        Wait.Until(() => mappings.Contains(new AddressMapping(address, HardwareOf(hosts.One), true)), "held");
    }

    [Fact]
    public void NobodyHasIt_IsSeen_AndAnAnnouncementOfItAfterwards()
    {
        Do(Vip(Address), OperationKind.Probe);
        Wait.Until(() => mappings.Contains(new AddressMapping(Address, "", false)), "nobody answers");

        using var other = hosts.Two.Run(() => new ArpAnnouncer());
        other.AnnounceNow(LinkOf(hosts.Two), IPAddress.Parse(Address),
            new AnnouncementSchedule(1, TimeSpan.FromMilliseconds(20), TimeSpan.Zero));
        Wait.Until(() => mappings.Contains(new AddressMapping(Address, HardwareOf(hosts.Two), false)), "heard");
    }

    [Fact]
    public void NoLinkIsSharedWithOthers_NothingIsSeen()
    {
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");
        Do(Vip(Address), OperationKind.Probe);

        AssertStays(() => mappings.IsEmpty, TimeSpan.FromSeconds(2), "nothing is told");
    }

    private void Remove(string address) =>
        hosts.One.Execute("ip", "addr", "del", address == Address ? $"{address}/24" : $"{address}/64", "dev", "eth0");
}
