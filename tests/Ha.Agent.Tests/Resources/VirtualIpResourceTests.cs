using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.Tests.Resources;

public sealed class VirtualIpResourceTests : IDisposable
{
    private static readonly VirtualIp Vip = new("10.77.0.100", 24, "eth0", "eth0:0", null);

    private readonly HostPair hosts = new();
    private readonly RouteSocket routes;
    private readonly ArpAnnouncer announcer;
    private readonly VirtualIpResource resource;

    public VirtualIpResourceTests()
    {
        (routes, announcer) = hosts.One.Run(() => (new RouteSocket(), new ArpAnnouncer()));
        resource = new VirtualIpResource(routes, announcer);
    }

    public void Dispose()
    {
        announcer.Dispose();
        routes.Dispose();
        hosts.Dispose();
    }

    [Fact]
    public void Start_PutsTheAddressOnItsLabel_AndTheNeighboursLearnOfIt()
    {
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        Assert.Equal(OperationResult.Succeeded(), Do(Vip, OperationKind.Start));

        Assert.Contains(
            "inet 10.77.0.100/24 brd 10.77.0.255 scope global secondary dynamic eth0:0", Addresses(),
            StringComparison.Ordinal);
        Assert.NotNull(sniffer.Next(
            frame => frame.Length >= 42 && frame[13] == 6 && frame[31] == 100, TimeSpan.FromSeconds(60)));
        hosts.Two.Execute("ping", "-c", "1", "-W", "30", "10.77.0.100");
    }

    [Fact]
    public void StartTwice_StopTwice_AndProbeBetween_AnswerAsTheyShould()
    {
        Assert.Equal(OperationOutcome.NotRunning, Do(Vip, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(Vip, OperationKind.Start).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(Vip, OperationKind.Start).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(Vip, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(Vip, OperationKind.Announce).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(Vip, OperationKind.Stop).Outcome);
        Assert.DoesNotContain("10.77.0.100", Addresses(), StringComparison.Ordinal);
        Assert.Equal(OperationOutcome.Succeeded, Do(Vip, OperationKind.Stop).Outcome);
        Assert.Equal(OperationOutcome.NotRunning, Do(Vip, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Failed, Do(Vip, OperationKind.Announce).Outcome);
    }

    [Fact]
    public void SeveralTogether_EachHasItsOwnEnd()
    {
        ManagedAddress[] vips =
        [
            Manage(Vip), Manage(Vip with { Address = "10.77.0.101", Label = null }),
            Manage(Vip with { Address = "10.77.0.102", Interface = "eth77", Label = null }),
            Manage(new VirtualIp("fd77::100", 64, "eth0", null, null)),
        ];
        hosts.One.Execute("ip", "addr", "add", "10.77.0.101/24", "dev", "eth0");
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        var started = hosts.One.Run(() => resource.Run(vips, OperationKind.Start));

        Assert.Equal([OperationOutcome.Succeeded, OperationOutcome.Succeeded, OperationOutcome.Failed,
            OperationOutcome.Succeeded], started.Select(static one => one.Outcome));
        Assert.Contains("eth77", started[2].Output, StringComparison.Ordinal);
        Assert.Equal([AddressPhase.Held, AddressPhase.Held, AddressPhase.Unknown, AddressPhase.Held],
            vips.Select(static vip => vip.Phase));
        foreach (var last in new byte[] { 100, 101 })
        {
            Assert.NotNull(sniffer.Next(frame => frame.Length >= 42 && frame[13] == 6 && frame[31] == last,
                TimeSpan.FromSeconds(60)));
        }

        var stopped = hosts.One.Run(() => resource.Run(vips, OperationKind.Stop));

        Assert.All(stopped, static one => Assert.Equal(OperationOutcome.Succeeded, one.Outcome));
        Assert.DoesNotContain("10.77.0.10", Addresses(), StringComparison.Ordinal);
        Assert.DoesNotContain("fd77::100", Addresses(), StringComparison.Ordinal);
    }

    [Fact]
    public void AfterStop_NothingIsAnnounced()
    {
        Do(Vip, OperationKind.Start);
        Do(Vip, OperationKind.Stop);

        using var sniffer = hosts.Two.Run(() => new FrameSniffer());
        bool Announces(byte[] frame) => frame.Length >= 42 && frame[13] == 6 && frame[31] == 100;
        while (sniffer.Next(Announces, TimeSpan.FromMilliseconds(100)) is not null)
        {
            // What left before the stop may still be under way; the announcer's own pace is slower than this.
        }

        Assert.Null(sniffer.Next(Announces, TimeSpan.FromMilliseconds(600)));
    }

    [Theory]
    [InlineData("10.77.0.100", "inet 10.77.0.100/24 brd 10.77.0.255")]
    [InlineData("fd77::100", "inet6 fd77::100/64")]
    public void WithoutPrefixAndInterface_TheCoveringNetworkDecides(string address, string shown)
    {
        var bare = new VirtualIp(address, null, null, null, null);

        Assert.Equal(OperationOutcome.Succeeded, Do(bare, OperationKind.Start).Outcome);
        Assert.Contains(shown, Addresses(), StringComparison.Ordinal);
        Assert.Equal(OperationOutcome.Succeeded, Do(bare, OperationKind.Stop).Outcome);
        Assert.DoesNotContain(address + "/", Addresses(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("192.0.2.1", null, null, "192.0.2.1 is not in any subnet", false)]
    [InlineData("192.0.2.1", 24, "eth77", "Interface eth77 for 192.0.2.1 does not exist", true)]
    [InlineData("10.77.0.100", null, "lo", "eth0, not of lo", false)]
    public void WhatCannotBeClaimed_SaysWhy_AndWaitsForWhatMayCome(
        string address, int? prefix, string? link, string error, bool waitsForInterface)
    {
        var result = Do(new VirtualIp(address, prefix, link, null, null), OperationKind.Start);

        Assert.Equal(OperationOutcome.Failed, result.Outcome);
        Assert.Contains(error, result.Output, StringComparison.Ordinal);
        Assert.Equal(waitsForInterface ? WaitMessages.WaitForInterface(link!) : WaitCondition.None, result.WaitsFor);
    }

    [Fact]
    public void NetworkThatMayComeWithAnInterfaceThatIsNotSetUp_IsWaitedFor()
    {
        hosts.One.Execute("ip", "link", "add", "eth1", "type", "veth", "peer", "name", "other");

        var result = Do(new VirtualIp("192.0.2.1", null, null, null, null), OperationKind.Start);

        Assert.Equal(WaitMessages.WaitForSubnet("192.0.2.1"), result.WaitsFor);
    }

    [Fact]
    public void InterfaceSwitchedOff_RefusesTheStart()
    {
        hosts.One.Execute("ip", "link", "set", "eth0", "down");

        var result = Do(Vip, OperationKind.Start);

        Assert.Equal(OperationOutcome.Failed, result.Outcome);
        Assert.Contains("interface eth0 is down", result.Output, StringComparison.Ordinal);
        Assert.Equal(WaitMessages.WaitForInterfaceUp("eth0"), result.WaitsFor);
        Assert.DoesNotContain("10.77.0.100", Addresses(), StringComparison.Ordinal);
    }

    [Fact]
    public void WithoutCarrier_TheStartWaitsForIt()
    {
        hosts.Two.Execute("ip", "link", "set", "eth0", "down");

        var result = Do(Vip, OperationKind.Start);

        Assert.Equal(WaitMessages.WaitForCarrier("eth0"), result.WaitsFor);
        Assert.Contains("no carrier", result.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("10.77.0.100", Addresses(), StringComparison.Ordinal);
    }

    [Fact]
    public void AddressThatTheKernelRefusesToUse_IsClaimedAgain()
    {
        hosts.One.Run(() => File.WriteAllText("/proc/sys/net/ipv6/conf/eth0/accept_dad", "1"));
        hosts.Two.Execute("ip", "addr", "add", "fd77::100/64", "dev", "eth0", "nodad");
        hosts.One.Execute("ip", "addr", "add", "fd77::100/64", "dev", "eth0");
        Wait.Until(() => Addresses().Contains("dadfailed", StringComparison.Ordinal), "refused");
        hosts.Two.Execute("ip", "addr", "del", "fd77::100/64", "dev", "eth0");
        var vip = new VirtualIp("fd77::100", 64, "eth0", null, null);

        Assert.Equal(OperationOutcome.NotRunning, Do(vip, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(vip, OperationKind.Start).Outcome);

        Assert.DoesNotContain("dadfailed", Addresses(), StringComparison.Ordinal);
    }

    [Fact]
    public void GivingBackTheFirstAddressOfANetwork_LeavesTheOthers()
    {
        var first = new VirtualIp("10.90.0.1", 24, "eth0", null, null);
        var second = new VirtualIp("10.90.0.2", 24, "eth0", null, null);
        Do(first, OperationKind.Start);
        Do(second, OperationKind.Start);

        Do(first, OperationKind.Stop);

        Assert.Equal(OperationOutcome.NotRunning, Do(first, OperationKind.Probe).Outcome);
        Assert.Equal(OperationOutcome.Succeeded, Do(second, OperationKind.Probe).Outcome);
    }

    private static ManagedAddress Manage(VirtualIp vip)
    {
        var definition = new ResourceDefinition { Id = vip.Address, Class = "builtin", Type = "vip", Vip = vip };
        return new ManagedAddress(vip.Address, VirtualIpSettings.Read(definition, out _)!);
    }

    private OperationResult Do(VirtualIp vip, OperationKind kind) =>
        hosts.One.Run(() => resource.Run(Manage(vip), kind));

    private string Addresses() => hosts.One.Execute("ip", "addr", "show", "eth0");
}
