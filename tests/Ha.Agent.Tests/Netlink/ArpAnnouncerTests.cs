using System.Buffers.Binary;
using System.Net;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Netlink;

public sealed class ArpAnnouncerTests : IDisposable
{
    private static readonly IPAddress Vip = IPAddress.Parse("10.77.0.100");
    private static readonly IPAddress Vip6 = IPAddress.Parse("fd77::100");
    private static readonly AnnouncementSchedule Rhythm = new(6, TimeSpan.FromMilliseconds(200), TimeSpan.Zero);
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(60);

    private readonly HostPair hosts = new();
    private readonly ArpAnnouncer announcer;
    private readonly NetworkInterface eth0;

    public ArpAnnouncerTests()
    {
        announcer = hosts.One.Run(() => new ArpAnnouncer());
        eth0 = hosts.One.Run(() =>
        {
            using var routes = new RouteSocket();
            return routes.FindInterface("eth0")!;
        });
    }

    public void Dispose()
    {
        announcer.Dispose();
        hosts.Dispose();
    }

    [Fact]
    public void Announcement_ReachesThePeerAsRequestAndAsReply()
    {
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        Assert.Equal(0, announcer.AnnounceNow(eth0, Vip, Rhythm));

        foreach (var operation in new[] { 1, 2 })
        {
            var frame = sniffer.Next(IsArp, WaitTimeout);
            Assert.NotNull(frame);
            Assert.Equal(operation, BinaryPrimitives.ReadUInt16BigEndian(frame.AsSpan(20)));
            Assert.Equal("FFFFFFFFFFFF", Convert.ToHexString(frame, 0, 6));
            Assert.Equal(eth0.HardwareAddress.ToArray(), frame[22..28]);
            Assert.Equal(Vip.GetAddressBytes(), frame[28..32]);
            Assert.Equal(Vip.GetAddressBytes(), frame[38..42]);
        }
    }

    [Fact]
    public void FirstFrame_IsWithThePeerAtOnce()
    {
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        // The first repeat is due after the test has given up.
        announcer.AnnounceNow(eth0, Vip, new AnnouncementSchedule(6, 2 * WaitTimeout, TimeSpan.Zero));

        Assert.NotNull(sniffer.Next(IsArp, WaitTimeout));
    }

    [Fact]
    public void Announcement_IsRepeatedAFewTimes_ThenEnds()
    {
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());
        announcer.AnnounceNow(eth0, Vip, Rhythm);

        for (var i = 0; i < 2 * Rhythm.Count; i++) Assert.NotNull(sniffer.Next(IsArp, WaitTimeout));

        Assert.Null(sniffer.Next(IsArp, 2 * Rhythm.Interval));
    }

    [Fact]
    public void AfterTheRepeats_ItIsRefreshedAsOftenAsWanted()
    {
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());
        var rhythm = new AnnouncementSchedule(1, TimeSpan.FromMilliseconds(10), TimeSpan.FromMilliseconds(50));

        announcer.AnnounceNow(eth0, Vip, rhythm);

        for (var i = 0; i < 8; i++) Assert.NotNull(sniffer.Next(IsArp, WaitTimeout));
    }

    [Fact]
    public void WithoutAuthority_NothingIsRepeated()
    {
        using var silenced = hosts.One.Run(() => new ArpAnnouncer(() => false));
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        silenced.AnnounceNow(eth0, Vip, Rhythm);

        Assert.NotNull(sniffer.Next(IsArp, WaitTimeout));
        Assert.NotNull(sniffer.Next(IsArp, WaitTimeout));
        Assert.Null(sniffer.Next(IsArp, 3 * Rhythm.Interval));
    }

    [Fact]
    public void AfterCancel_NoFrameLeaves()
    {
        announcer.AnnounceNow(eth0, Vip, Rhythm with { Count = 60 });
        announcer.Cancel(Vip);

        using var sniffer = hosts.Two.Run(() => new FrameSniffer());
        while (sniffer.Next(IsArp, Rhythm.Interval / 2) is not null)
        {
            // What left before may still be under way.
        }

        Assert.Null(sniffer.Next(IsArp, 3 * Rhythm.Interval));
    }

    [Theory]
    [InlineData("10.77.0.100")]
    [InlineData("fd77::100")]
    public void Announcement_MovesTheAddressInTheNeighboursTable(string text)
    {
        var address = IPAddress.Parse(text);
        hosts.Two.Execute("ip", "neigh", "replace", text, "lladdr", "02:00:00:00:00:99", "dev", "eth0", "nud", "stale");

        announcer.AnnounceNow(eth0, address, Rhythm);

        var mac = string.Join(':', eth0.HardwareAddress.ToArray().Select(part => part.ToString("x2")));
        Wait.Until(
            () => hosts.Two.Execute("ip", "neigh", "show", "to", text).Contains(mac, StringComparison.Ordinal),
            $"{text} at {mac}");
    }

    [Fact]
    public void HostThatForwards_SaysThatItIsARouter()
    {
        hosts.One.Run(() => File.WriteAllText("/proc/sys/net/ipv6/conf/eth0/forwarding", "1"));
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        hosts.One.Run(() => announcer.AnnounceNow(eth0, Vip6, Rhythm));

        var frame = sniffer.Next(candidate => candidate.Length >= 86 && candidate[54] == 136, WaitTimeout);
        Assert.Equal(0x80 | 0x20, frame![58]);
    }

    [Fact]
    public void NeighbourAdvertisement_OverridesToAllNodes_WithHopLimit255()
    {
        using var sniffer = hosts.Two.Run(() => new FrameSniffer());

        announcer.AnnounceNow(eth0, Vip6, Rhythm);

        var frame = sniffer.Next(candidate => candidate.Length >= 86 && candidate[54] == 136, WaitTimeout);
        Assert.NotNull(frame);
        Assert.Equal(255, frame[21]);
        Assert.Equal(IPAddress.Parse("ff02::1").GetAddressBytes(), frame[38..54]);
        Assert.Equal(0x20, frame[58]);
        Assert.Equal(Vip6.GetAddressBytes(), frame[62..78]);
    }

    [Fact]
    public void LoopbackHasNoNeighborToNotify()
    {
        var lo = hosts.One.Run(() =>
        {
            using var routes = new RouteSocket();
            return routes.FindInterface("lo")!;
        });

        Assert.Equal(0, announcer.AnnounceNow(lo, Vip, Rhythm));
    }

    private static bool IsArp(byte[] frame) => frame.Length >= 42
        && BinaryPrimitives.ReadUInt16BigEndian(frame.AsSpan(12)) == NeighbourFrames.ArpProtocol
        && frame.AsSpan(28, 4).SequenceEqual(frame.AsSpan(38, 4));
}
