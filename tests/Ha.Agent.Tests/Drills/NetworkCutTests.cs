using System.Net;
using System.Net.Sockets;
using Ha.Agent.Linux.Programs;
using Ha.Agent.Monitoring.Drills;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Drills;

/// <summary>The network cut of a drill, with the real nftables.</summary>
public sealed class NetworkCutTests
{
    [Theory]
    [InlineData("hook egress")]
    [InlineData("hook unknown")]
    public void Cut_DropsBothDirectionsUntilItEnds_WithAndWithoutTheEgressHook(string egress)
    {
        using var hosts = new HostPair();
        using var folder = new TemporaryFolder();
        using var one = hosts.One.Run(static () => new UdpClient(7000) { Client = { ReceiveTimeout = 60_000 } });
        using var two = hosts.Two.Run(static () => new UdpClient(7000) { Client = { ReceiveTimeout = 60_000 } });
        var marker = folder.File("cut");
        // With static neighbours no datagram waits for ARP and arrives after the cut.
        foreach (var (host, own, peer) in new[] { (hosts.One, 1, 2), (hosts.Two, 2, 1) })
        {
            host.Execute("ip", "link", "set", "eth0", "address", $"02:00:00:00:00:0{own}");
            host.Execute("ip", "neigh", "replace", $"10.77.0.{peer}", "lladdr", $"02:00:00:00:00:0{peer}",
                "dev", "eth0");
        }

        Assert.Null(hosts.One.Run(() => NetworkCut.Begin(TimeSpan.FromMinutes(10), marker,
            script => PacketFilter.Run(
                script.Replace("hook egress", egress, StringComparison.Ordinal), TimeSpan.FromMinutes(1)))));
        Send(one, 2, "during"u8);
        Send(two, 1, "during"u8);
        hosts.One.Run(() => NetworkCut.End(marker));
        Send(one, 2, "after"u8);
        Send(two, 1, "after"u8);

        IPEndPoint? sender = null;
        Assert.Equal("after"u8.ToArray(), one.Receive(ref sender));
        Assert.Equal("after"u8.ToArray(), two.Receive(ref sender));
        Assert.Empty(hosts.One.Execute("nft", "list", "tables"));
    }

    private static void Send(UdpClient from, int host, ReadOnlySpan<byte> text)
    {
        try
        {
            from.Send(text, new IPEndPoint(IPAddress.Parse($"10.77.0.{host}"), 7000));
        }
        catch (SocketException dropped)
            when (dropped.SocketErrorCode is SocketError.AccessDenied or SocketError.NoBufferSpaceAvailable)
        {
            // The kernel reports a drop on the way out to the sender.
        }
    }
}
