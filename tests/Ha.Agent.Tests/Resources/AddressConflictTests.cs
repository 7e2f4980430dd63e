using System.Collections.Concurrent;
using System.Diagnostics;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Health;

namespace Ha.Agent.Tests.Resources;

/// <summary>A foreign host has the address, before a claim or after it.</summary>
public sealed class AddressConflictTests : IDisposable
{
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    private readonly HostPair hosts = new();
    private readonly RouteSocket routes;
    private readonly ArpAnnouncer announcer;
    private readonly VirtualIpKeeper keeper;
    private readonly VirtualIps addresses;
    private readonly ConcurrentQueue<ClusterInput> posted = new();
    private readonly string foreignMac;
    private long number;
    private volatile string? node;

    public AddressConflictTests()
    {
        (routes, announcer) = hosts.One.Run(() => (new RouteSocket(), new ArpAnnouncer()));
        keeper = hosts.One.Run(() => new VirtualIpKeeper(
            announcer, ["eth0"],
            KeeperParts.Callbacks(() => true, posted.Enqueue) with { Peers = new(Cluster) },
            prepareThread: static () => RealTime.ScheduleCallingThread(1)));
        addresses = KeeperParts.Addresses(new VirtualIpResource(routes, announcer), keeper);
        foreignMac = Text(LinkOfTwo().HardwareAddress.Span);
    }

    // The other host is a node only if the test names it.
    private ClusterSnapshot Cluster() => ExampleCluster.Snapshot() with
    {
        Nodes = node is { } name ? [KeeperParts.Peer(name, foreignMac) with { IsDeaf = name == "deaf" }] : [],
    };

    public void Dispose()
    {
        keeper.Dispose();
        announcer.Dispose();
        routes.Dispose();
        hosts.Dispose();
    }

    [Theory]
    [InlineData("10.77.0.100", 24)]
    [InlineData("fd77::100", 64)]
    public void ClaimThatCanWait_WaitsForTheForeignHolder_WhoIsNamed_AndCanBeMadeWhenThatHasGivenItUp(
        string address, int prefix)
    {
        hosts.Two.Execute("ip", "addr", "add", $"{address}/{prefix}", "dev", "eth0");
        Wait.Until(() => hosts.Two.Execute("ip", "addr", "show", "tentative").Length == 0, "usable there");

        var result = Start(address, urgent: false, out _);

        Assert.Equal(OperationOutcome.Failed, result.Outcome);
        Assert.Contains(address, result.Output, StringComparison.Ordinal);
        Assert.Contains(foreignMac, result.Output, StringComparison.Ordinal);
        Assert.DoesNotContain($" {address}/", Shown(), StringComparison.Ordinal);
        var condition = WaitMessages.WaitForAddressRelease(address, foreignMac, peer: null);
        Assert.Equal(condition, result.WaitsFor);
        Wait.Until(() => posted.OfType<ConditionSeen>().Any(seen => seen.WaitsFor == condition), "told");

        hosts.Two.Execute("ip", "addr", "del", $"{address}/{prefix}", "dev", "eth0");
        Wait.Until(() => posted.OfType<ConditionSeen>().Last().WaitsFor.IsNone, "taken back");
        Assert.Equal(OperationResult.Succeeded(), Start(address, urgent: false, out _));
    }

    [Fact]
    public void HolderIsANodeOfThisCluster_ItIsCalledByItsName_NotAForeignHost()
    {
        node = "s2";
        Assert.Equal(OperationResult.Succeeded(), Start("10.77.0.100", urgent: true, out _));

        hosts.Two.Execute("ip", "addr", "add", "10.77.0.100/24", "dev", "eth0");
        using var other = hosts.Two.Run(() => new ArpAnnouncer());
        other.AnnounceNow(LinkOfTwo(), System.Net.IPAddress.Parse("10.77.0.100"),
            new AnnouncementSchedule(30, TimeSpan.FromMilliseconds(20), TimeSpan.Zero));

        Wait.Until(() => posted.OfType<ShellReported>().Any(one => one.Kind == EventKind.AddressConflict), "heard");
        var message = posted.OfType<ShellReported>().First(one => one.Kind == EventKind.AddressConflict).Message;
        Assert.True(message.Is(nameof(VirtualIpMessages.VipConflictWithPeer)));
        Assert.Equal(("10.77.0.100", "s2", foreignMac),
            (message.Fact("address"), message.Fact("peer"), message.Fact("hardware")));
    }

    [Theory]
    [InlineData("10.77.0.100")]
    [InlineData("fd77::100")]
    public void ClaimThatCanWait_AsksThreeTimesWithoutClaiming_ThenTakesAFreeAddress(string address)
    {
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        var result = Start(address, urgent: false, out var took);

        Assert.Equal(OperationResult.Succeeded(), result);
        Assert.True(took.TotalMilliseconds >= 150, $"{took.TotalMilliseconds} ms");
        for (var i = 0; i < 3; i++) Assert.NotNull(sniffer.Next(IsProbe, WaitTimeout));
        Assert.Null(sniffer.Next(IsProbe, TimeSpan.FromMilliseconds(200)));
        Assert.Contains($" {address}/", Shown(), StringComparison.Ordinal);
    }

    [Fact]
    public void AddressThatIsHereAlready_IsNotAskedFor()
    {
        Start("10.77.0.100", urgent: true, out _);
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        Assert.Equal(OperationResult.Succeeded(), Start("10.77.0.100", urgent: false, out _));

        Assert.Null(sniffer.Next(IsProbe, TimeSpan.FromMilliseconds(500)));
    }

    [Fact]
    public void UrgentClaim_TakesTheAddressAtOnce_ThenReportsTheForeignHolder_AndAnswersItOnce()
    {
        hosts.Two.Execute("ip", "addr", "add", "10.77.0.100/24", "dev", "eth0");
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        Assert.Equal(OperationResult.Succeeded(), Start("10.77.0.100", urgent: true, out _, ("arp_count", "1")));
        using var foreign = hosts.Two.Run(() => new ArpAnnouncer());
        var rhythm = new AnnouncementSchedule(30, TimeSpan.FromMilliseconds(20), TimeSpan.Zero);
        foreign.AnnounceNow(LinkOfTwo(), System.Net.IPAddress.Parse("10.77.0.100"), rhythm);
        Wait.Until(() => posted.OfType<ShellReported>().Any(), "told");
        var report = posted.OfType<ShellReported>().First();
        Assert.Equal(EventKind.AddressConflict, report.Kind);
        Assert.Equal(foreignMac, report.Message.Fact("hardware"));
        // Its claim is one request and one reply; the answer to thirty foreign ones is one such pair more.
        for (var own = 0; own < 2; own++)
        {
            var next = sniffer.Next(frame => IsOwnClaim(frame) || IsProbe(frame), WaitTimeout);
            Assert.True(next is not null && IsOwnClaim(next), "it claims before it probes");
        }

        for (var own = 0; own < 2; own++) Assert.NotNull(sniffer.Next(IsOwnClaim, WaitTimeout));
        Assert.Null(sniffer.Next(IsOwnClaim, TimeSpan.FromMilliseconds(1500)));
        Assert.Single(posted.OfType<ShellReported>());
    }

    [Fact]
    public void DeafNodeClaimsTheAddressAgainAndAgain_TheHolderHasTheLastWordEachTime()
    {
        node = "deaf";
        Start("10.77.0.100", urgent: true, out _, ("arp_count", "1"), ("arp_refresh", "0"));
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());
        using var deaf = hosts.Two.Run(() => new ArpAnnouncer());
        Wait.Until(() => posted.OfType<AddressesMapped>().Any(), "the keeper listens");

        for (var claim = 0; claim < 6; claim++)
        {
            deaf.AnnounceNow(LinkOfTwo(), System.Net.IPAddress.Parse("10.77.0.100"), new(1, default, default));
            for (var frame = 0; frame < 2; frame++)
                Assert.True(sniffer.Next(IsOwnClaim, WaitTimeout) is not null, $"claim {claim} is not answered");
        }
    }

    [Theory]
    [InlineData("10.77.0.100", 24)]
    [InlineData("fd77::100", 64)]
    public void SilentForeignHolder_IsListedWhileItResponds_WithoutAnEventOrAnAnnouncement(string address, int prefix)
    {
        Start(address, urgent: true, out _, ("arp_count", "1"), ("arp_refresh", "0"), ("lease", "0"));
        string[] strictFilter = ["rp_filter", "arp_filter", "arp_ignore"];
        foreach (var name in strictFilter)
            hosts.Two.Run(() => File.WriteAllText($"/proc/sys/net/ipv4/conf/all/{name}", "1"));
        hosts.Two.Execute("ip", "addr", "add", $"{address}/{prefix}", "dev", "eth0");
        Wait.Until(() => HostPair.IsReady(hosts.Two), "the address is usable");
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        keeper.Duplicates.RequestSweep();

        Wait.Until(() => !keeper.Duplicates.Found.IsEmpty, "the conflict is listed");
        var conflict = Assert.Single(keeper.Duplicates.Found);
        Assert.Equal((address, foreignMac, null), (conflict.Address, conflict.Hardware, conflict.OtherNode));
        Assert.Null(sniffer.Next(UpdatesAllCaches, TimeSpan.FromMilliseconds(100)));
        hosts.Two.Execute("ip", "addr", "del", $"{address}/{prefix}", "dev", "eth0");
        Wait.Until(() => keeper.Duplicates.Found.IsEmpty, "the conflict has ended");
        Assert.DoesNotContain(posted.OfType<ShellReported>(), report => report.Kind == EventKind.AddressConflict);
    }

    // Gratuitous ARP, or a neighbour advertisement to a multicast address, from either host.
    private static bool UpdatesAllCaches(byte[] frame) => (frame[0] & 1) == 1 && frame.Length >= 42
        && (frame[13] == 6 ? frame[31] == 100 && frame[41] == 100 : frame.Length > 54 && frame[54] == 136);

    private bool IsOwnClaim(byte[] frame) => frame.Length >= 42 && frame[12] == 8 && frame[13] == 6 && frame[31] == 100
        && frame[41] == 100 && Text(frame.AsSpan(6, 6)) != foreignMac;

    private static bool IsProbe(byte[] frame) => frame.Length >= 42
        && ((frame[12] == 8 && frame[13] == 6 && frame[21] == 1 && frame.AsSpan(28, 4).IndexOfAnyExcept((byte)0) < 0)
            || (frame[12] == 0x86 && frame[13] == 0xDD && frame[54] == 135
                && frame.AsSpan(22, 16).IndexOfAnyExcept((byte)0) < 0));

    private static string Text(ReadOnlySpan<byte> mac) =>
        Convert.ToHexStringLower(mac) is var hex ? string.Join(':', hex.Chunk(2).Select(pair => new string(pair))) : "";

    private NetworkInterface LinkOfTwo() => hosts.Two.Run(() =>
    {
        using var tables = new RouteSocket();
        return tables.FindInterface("eth0")!;
    });

    private OperationResult Start(
        string address, bool urgent, out TimeSpan took, params (string Name, string Value)[] parameters)
    {
        var vip = VirtualIpSettingsTests.Resource([("address", address), .. parameters]);
        OperationResult? end = null;
        var start = Stopwatch.GetTimestamp();
        hosts.One.Run(() => addresses.Run(
            [new RunOperation(++number, vip, OperationKind.Start, WaitTimeout, urgent)], (_, result) => end = result));
        Wait.Until(() => end is not null, "the end of the start");
        took = Stopwatch.GetElapsedTime(start);
        return end!.Value;
    }

    private string Shown() => hosts.One.Execute("ip", "addr", "show", "eth0");
}
