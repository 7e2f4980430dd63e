using System.Text.RegularExpressions;
using Ha.Lab;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.Probing;
using Ha.Lab.Watching;

namespace Ha.EndToEnd.Tests;

/// <summary>
/// The measuring instruments themselves: faults that happen when asked for, and watches that see them.
/// </summary>
public sealed class LabTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);
    private readonly Laboratory lab = new(new Dictionary<string, string>());

    public LabTests()
    {
        foreach (var node in lab.Nodes)
        {
            node.Boot();
            ClusterFiles.Install(node);
        }
    }

    public void Dispose() => lab.Dispose();

    [Fact]
    public void TwoOwnersForAMoment_AreSeen()
    {
        var from = LabClock.Now;
        AddAddress(lab.S1);
        AddAddress(lab.S2);
        RemoveAddress(lab.S1);
        LabClock.WaitUntil(() => lab.Vip.IsOnlyOn(lab.S2), Limit, () => lab.Vip.Ownership.Since(from));

        var overlap = Assert.Single(lab.Vip.Ownership.WithSeveralOwners(from, LabClock.Now));
        Assert.True(overlap.Milliseconds > 0);
    }

    [Fact]
    public void AddressMovedWithAGap_ProbeAndWatchMeasureTheSameOutage()
    {
        foreach (var node in lab.Nodes)
        {
            node.Run("/etc/ha.d/resource.d/haproxy", "start");
        }
        AddAddress(lab.S1);
        using var probe = new Probe(lab);
        probe.WaitUntilServedBy(lab.S1, Limit);

        var from = LabClock.Now;
        RemoveAddress(lab.S1);
        LabClock.Pause(TimeSpan.FromSeconds(1));
        AddAddress(lab.S2);
        lab.S2.Run("arping", "-c", "1", "-A", "-I", "eth0", "-w", "10", Laboratory.VirtualAddress);
        probe.WaitUntilServedBy(lab.S2, Limit);

        var seen = Assert.NotNull(probe.Recording.LongestOutage(from));
        var gap = Assert.Single(lab.Vip.Ownership.WithoutOwner(from, LabClock.Now));
        // Answers of the moment before the gap may be read in it.
        Assert.InRange(seen.Milliseconds, gap.Milliseconds / 2, double.MaxValue);
        Assert.Equal(["s1", "s2"], probe.Recording.ServedBy(seen.From));
    }

    [Fact]
    public void GratuitousArp_IsCaptured()
    {
        using var capture = PacketCapture.AtPortOf(lab.S1, frame => frame.IsGratuitousArp(Laboratory.VirtualAddress));
        AddAddress(lab.S1);
        lab.S1.Run("arping", "-c", "1", "-A", "-I", "eth0", "-w", "10", Laboratory.VirtualAddress);

        Assert.True(LabClock.Holds(() => capture.Frames.Count > 0, Limit), "no frame seen");
    }

    [Fact]
    public void LinkCut_StopsTrafficAndKeepsTheCarrier()
    {
        Assert.True(Reaches(lab.S1, lab.S2));

        lab.Switch.Cut(lab.S1);
        Assert.False(Reaches(lab.S1, lab.S2, seconds: 1));
        Assert.Equal("1", lab.S1.Run("cat", "/sys/class/net/eth0/carrier").Trim());

        lab.Switch.Heal();
        Assert.True(Reaches(lab.S1, lab.S2));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Partition_SeparatesOnlyTheTwoHosts_AndCanKeepDiscovery(bool keepsDiscovery)
    {
        using var arrived = PacketCapture.AtPortOf(lab.S2, static frame => !frame.UdpPayload(9999).IsEmpty);
        Assert.True(Reaches(lab.S1, lab.S2));

        var heal = lab.Switch.Partition(lab.S1, lab.S2, keepsDiscovery);
        lab.S1.SendDatagram(lab.S2.Address, 9999, "lost"u8);

        Assert.Equal(keepsDiscovery, Reaches(lab.S1, lab.S2, seconds: 1));
        Assert.All(lab.Nodes, node => Assert.Equal(0, node.Try("ping", "-c1", "-W5", lab.Client.Address).ExitCode));
        Assert.Empty(arrived.Frames);
        heal();
        Assert.True(Reaches(lab.S1, lab.S2));
    }

    [Fact]
    public void OneWayCut_PacketsLeaveButNothingComesBack()
    {
        using var arrived = PacketCapture.AtPortOf(lab.S2, frame => !frame.UdpPayload(9999).IsEmpty);
        Assert.True(Reaches(lab.S1, lab.S2));

        lab.Switch.CutReceiving(lab.S1);
        Assert.False(Reaches(lab.S1, lab.S2, seconds: 1));
        lab.S1.Run("socat", "-u", "OPEN:/etc/hostname", $"UDP-SENDTO:{lab.S2.Address}:9999");

        Assert.True(LabClock.Holds(() => arrived.Frames.Count > 0, Limit), "what s1 sends does not arrive");
    }

    [Fact]
    public void PacketLoss_LosesAboutAsManyAsAskedFor()
    {
        Assert.True(Reaches(lab.S1, lab.S2)); // so that no lost ARP packet holds up the rest
        lab.Switch.Lose(lab.S1, 20);

        var ping = lab.S1.Try("ping", "-q", "-c", "400", "-i", "0.002", "-W", "1", lab.S2.Address);
        var lost = 100 - Received(ping.Output) / 4;

        Assert.InRange(lost, 20, 55); // 20 % each way: 36 % of round trips
    }

    [Fact]
    public void NodeThatDied_BootsWithItsDiskAndWithoutItsMemory()
    {
        lab.S1.Write("/var/lib/kept", "disk");
        lab.S1.Write("/run/lost", "memory");
        AddAddress(lab.S1);

        lab.S1.Die();
        Assert.Empty(lab.Vip.Holders);
        lab.S1.Boot();

        Assert.Equal("disk", lab.S1.Read("/var/lib/kept"));
        Assert.Equal("", lab.S1.Read("/run/lost"));
        Assert.Equal("s1", lab.S1.Run("hostname").Trim());
        Assert.True(Reaches(lab.S2, lab.S1));
    }

    [Fact]
    public void Nodes_SeeOnlyTheirOwnProcessesAndFiles()
    {
        lab.S1.Run("/etc/ha.d/resource.d/haproxy", "start");

        Assert.NotEmpty(lab.S1.Processes("haproxy"));
        Assert.Empty(lab.S2.Processes("haproxy"));
        Assert.Equal(1, lab.S2.Try("pgrep", "haproxy").ExitCode);
        Assert.False(File.Exists("/run/haproxy-ha.pid"));
    }

    private static int Received(string ping) =>
        int.Parse(Regex.Match(ping, "(?<n>[0-9]+)( packets)? received", RegexOptions.ExplicitCapture, Limit)
            .Groups["n"].Value);

    private static bool Reaches(LabHost from, LabHost to, int seconds = 30) =>
        from.Try("ping", "-q", "-c", "1", "-W", seconds.ToString(), to.Address).ExitCode == 0;

    private static void AddAddress(LabHost node) =>
        node.Run("ip", "addr", "add", Laboratory.VirtualAddress + "/24", "dev", "eth0");

    private static void RemoveAddress(LabHost node) =>
        node.Run("ip", "addr", "del", Laboratory.VirtualAddress + "/24", "dev", "eth0");
}
