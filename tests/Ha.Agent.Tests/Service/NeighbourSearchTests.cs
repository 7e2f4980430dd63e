using System.Net;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Resources;

namespace Ha.Agent.Tests.Service;

public sealed class NeighbourSearchTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(false, "02:00:00:00:00:02")]
    [InlineData(true, "02:00:00:00:00:03")]
    public void Response_CountsOnlyIfItIsKnownNotToBeThePeers(bool counts, params string[] ofPeer)
    {
        using var hosts = new HostPair();
        hosts.One.Execute("ip", "route", "replace", "default", "via", "10.77.0.2");
        using var routes = hosts.One.Run(static () => new RouteSocket());
        using var frames = hosts.One.Run(static () => new FrameSocket("a test"));
        var (cluster, link) = (ExampleCluster.Snapshot(), routes.FindInterface("eth0")!);
        var probes = new NeighbourSearch(static _ => true,
            new(() => cluster with { Nodes = [cluster.Nodes[0], KeeperParts.Peer("s2", ofPeer)] }), routes, frames,
            ArpPriority.Probe);

        probes.Send([link], default);
        var reply = new NeighbourClaim(link.Index, IPAddress.Parse("10.77.0.2"), [2, 0, 0, 0, 0, 2], ClaimKind.Response)
        {
            IsReply = true,
        };

        Assert.Equal(counts, probes.Note(reply));
    }
}
