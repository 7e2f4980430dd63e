using Ha.Agent.Addresses.Vips;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Resources;

/// <summary>The keeper reads the real kernel, and repairs or reports what differs.</summary>
public sealed class HostStateTests : KeeperOnAHost
{
    private const string Six = "fd77::100";

    [Theory]
    [InlineData(Address)]
    [InlineData(Six)]
    public void RenewalsOfALease_AndRoutesToOtherNetworks_CauseNoReading(string address)
    {
        Do(Vip(address, ("lease", "1")), OperationKind.Start);
        Wait.Until(() => Network?.Mtu == 1500, "the first reading");
        var states = new HashSet<object>(ReferenceEqualityComparer.Instance);

        for (var network = 0; network < 20; network++)
        {
            Run($"ip route add 10.99.{network}.0/24 via 10.77.0.2; sleep 0.1");
            states.Add(keeper.Host);
        }

        // The kernel announces the carrier of a new link up to a second late.
        Assert.InRange(states.Count, 1, 4);
    }

    [Fact]
    public void FirewallReloadWhileTheLinkIsLost_RestoresTheTable_WhichASavedFirewallCannotBringBack()
    {
        Do(Vip(Address), OperationKind.Start);
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");
        Wait.Until(() => Rules().Contains(Address, StringComparison.Ordinal), Rules);
        var saved = Rules();

        foreach (var damage in (string[])["flush ruleset", "flush table arp ha_return_4"])
        {
            hosts.One.Execute("nft", damage);
            Wait.Until(() => Rules() == saved, Rules);
        }

        hosts.Two.Execute("ip", "link", "set", "eth0", "up");
        Wait.Until(() => Rules().Length == 0, Rules);
        hosts.One.Execute("nft", saved + "\ntable arp mine { }");
        Wait.Until(() => hosts.One.Execute("nft", "list", "tables").Trim() == "table arp mine", Rules);
    }

    [Fact]
    public void TableOfTheForwardedServices_IsLeftToItsThread_UntilThatHasNoService()
    {
        var wakes = 0;
        keeper.Repairs.ForwardingDamaged = () => Interlocked.Increment(ref wakes);
        const string Table =
            "add table inet ha_forward; add chain inet ha_forward c; add rule inet ha_forward c accept";
        hosts.One.Execute("nft", Table);
        Wait.Until(() => keeper.Host.Tables!.GetValueOrDefault(KeptTables.Forwarded) > 0, "the reading");
        keeper.Tables.Keep(KeptTables.Forwarded, keeper.Host.Tables![KeptTables.Forwarded]);

        hosts.One.Execute("nft", "flush ruleset; " + Table);

        Wait.Until(() => Volatile.Read(ref wakes) == 1, "the thread is woken");
        Assert.False(keeper.Tables.IsInstalled(KeptTables.Forwarded));
        Assert.NotEmpty(Rules());
        keeper.Tables.Forget(KeptTables.Forwarded);
        Wait.Until(() => Rules().Length == 0, Rules);
    }

    [Fact]
    public void SysctlThatTheAgentHasSet_IsSetAgain()
    {
        const string Setting = "/proc/sys/net/ipv4/conf/eth0/promote_secondaries";
        Do(Vip(Address), OperationKind.Start);

        // The change of rp_filter has a notification, which spares the test the wait for the next reading.
        Run($"echo 0 >{Setting}; echo 2 >/proc/sys/net/ipv4/conf/eth0/rp_filter");

        Wait.Until(() => hosts.One.Execute("cat", Setting).Trim() == "1", "the repair");
    }

    [Theory]
    [InlineData(Six, "ip link set eth0 mtu 1200", "ip link set eth0 mtu 1500", nameof(WaitMessages.WaitForMtu))]
    [InlineData(Six, "echo 1 >ipv6/conf/eth0/disable_ipv6", "echo 0 >ipv6/conf/eth0/disable_ipv6",
        nameof(WaitMessages.WaitForSysctl))]
    [InlineData(Address, "echo 8 >ipv4/conf/all/arp_ignore; echo 2 >ipv4/conf/eth0/rp_filter",
        "echo 0 | tee ipv4/conf/all/arp_ignore ipv4/conf/eth0/rp_filter", nameof(WaitMessages.WaitForSysctl))]
    public void FaultThatCutsOffClients_IsAConditionAndNoFailure(string address, string make, string undo, string code)
    {
        var vip = Vip(address, ("lease", "60"));
        Do(vip, OperationKind.Start);
        Wait.Until(() => Network?.Mtu == 1500, "the first reading");

        Run($"cd /proc/sys/net; {make}");

        Wait.Until(() => WaitsFor()?.Description.Is(code) == true, () => $"{WaitsFor()}");
        Run($"cd /proc/sys/net; {undo}; ip addr replace fd77::1/64 dev eth0 nodad");
        Wait.Until(() => WaitsFor()!.IsNone && Has(address), () => $"{WaitsFor()}");
        Assert.Empty(posted.OfType<ResourceDisturbed>());
    }

    [Theory]
    [InlineData("ip link set eth0 mtu 1300")]
    [InlineData("ip addr del 10.77.0.1/24 dev eth0")]
    [InlineData("ip link add br0 up type bridge; ip addr add 10.77.0.1/24 dev br0; ip addr del 10.77.0.1/24 dev eth0; "
        + "ip link set eth0 master br0; ip route replace 10.77.0.0/24 dev br0")]
    public void ChangeThatClientsDoNotNotice_IsNoCondition(string change)
    {
        Do(Vip(Address, ("lease", "60")), OperationKind.Start);

        Run(change);

        hosts.Two.Execute("ping", "-c", "1", "-W", "30", Address);
        AssertStays(() => WaitsFor() is null, TimeSpan.FromMilliseconds(300), "no condition");
    }

    [Theory]
    [InlineData("10.77.0.1", "", "")]
    [InlineData("10.77.0.1", "eth0", "24")]
    [InlineData("fd77::1", "", "")]
    public void OwnAddressAsAVirtualIp_IsNeitherAdoptedNorRemoved(string address, string link, string prefix)
    {
        var vip = Vip(address, ("interface", link), ("prefix", prefix));
        keeper.Guard([address]);

        Assert.Equal(OperationOutcome.NotRunning, Do(vip, OperationKind.Probe).Outcome);
        Assert.Equal(WaitMessages.WaitForOtherAddress(address), Do(vip, OperationKind.Start).WaitsFor);
        Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Stop).Outcome);

        AssertStays(() => Has(address), TimeSpan.FromMilliseconds(600), "the host keeps its address");
        Assert.Equal(WaitMessages.WaitForOtherAddress(address), WaitsFor());
        Assert.DoesNotContain("dynamic", Shown(), StringComparison.Ordinal);
    }

    [Fact]
    public void VirtualIpThatIsTheOnlyAddress_IsKnownToTheNextAgentByItsMark()
    {
        var vip = Vip(Address, ("lease", "60"));
        Do(vip, OperationKind.Start);
        Run("ip addr del 10.77.0.1/24 dev eth0");
        var unknown = vip with { Id = "next" };

        Assert.Equal(OperationOutcome.Succeeded, Do(unknown, OperationKind.Probe, formerId: vip.Id).Outcome);
        Do(unknown, OperationKind.Stop);

        Assert.False(Has(Address));
    }

    [Theory]
    [InlineData("default via 10.77.0.2", "10.77.0.1")]
    [InlineData("128.0.0.0/1 via 10.77.0.2", "10.77.0.1")]
    [InlineData("default via 10.77.0.2 table 7", Address)]
    [InlineData("default via fd77::2", "fd77::1")]
    public void WayToRemoteClients_IsReported_AndItsLossToo(string route, string source)
    {
        Do(Vip(Address), OperationKind.Start);

        Run($"ip rule add from {Address} table 7; ip route add {route}");
        Wait.Until(() => Network?.DefaultRouteSources is [var only] && only == source, "the route");
        Run($"ip route del {route}; ip route add blackhole default");
        Wait.Until(() => Network?.DefaultRouteSources is [], "its loss");
    }

    [Fact]
    public void GatewayIsReplaced_TheRouteCountsOnlyOnceTheNewOneAnswers()
    {
        Do(Vip(Address), OperationKind.Start);
        Run("ip route add default via 10.77.0.2");
        Wait.Until(() => Network?.DefaultRouteSources is [_], "the route");

        Run("ip route replace default via 10.77.0.77");
        Wait.Until(() => Network?.DefaultRouteSources is [], "its loss");

        hosts.Two.Execute("ip", "addr", "add", "10.77.0.78/24", "dev", "eth0");
        Run("ip route replace default via 10.77.0.78");
        Wait.Until(() => Network?.DefaultRouteSources is [_], "its return");
    }

    [Fact]
    public void FirstGatewayDoesNotAnswer_TheRouteCountsOnlyOnceItDoes_AlsoAfterTheKernelHasGivenUp()
    {
        Do(Vip(Address), OperationKind.Start);
        Run("ip route add default via 10.77.0.77");
        Wait.Until(() => Network?.DefaultRouteSources is [_], "the route");
        Wait.Until(() => Network?.DefaultRouteSources is [], "its loss");

        Run("ip neighbour replace 10.77.0.77 dev eth0 nud failed");
        hosts.Two.Execute("ip", "addr", "add", "10.77.0.77/24", "dev", "eth0");
        Wait.Until(() => Network?.DefaultRouteSources is [_], "its return");
    }

    [Fact]
    public void DefaultRouteThatAReleaseDrops_ReturnsWithAnAddress_AndYieldsToTheOriginal()
    {
        const string Original = "ip route add default via 10.77.0.2";
        var vip = Vip(Address, ("lease", "60"));
        Do(vip, OperationKind.Start);
        Run($"{Original}; ip addr del 10.77.0.1/24 dev eth0");
        Wait.Until(() => Network?.DefaultRouteSources is [Address], "the route of the virtual IP");
        Do(vip, OperationKind.Stop);
        Wait.Until(() => keeper.Host.Routes.IsEmpty, "the kernel drops the route");

        Run("ip addr add 10.77.0.1/24 dev eth0");

        Wait.Until(() => Routes().Contains("via 10.77.0.2", StringComparison.Ordinal), Routes);
        Run(Original);
        Wait.Until(() => Routes() == "default via 10.77.0.2 dev eth0", Routes);

        string Routes() => hosts.One.Execute("ip", "route", "show", "default").Trim();
    }

    private void Run(string script) => hosts.One.Execute("sh", "-ec", script);

    private string Rules() => hosts.One.Execute("nft", "list", "ruleset").Trim();
}
