using System.Net;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Resources;

public sealed class NeighbourProbesTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(0, "02:00:00:00:00:02")]
    [InlineData(1, "02:00:00:00:00:03")]
    public void Response_CountsOnlyIfItIsKnownNotToBeThePeers(int counted, params string[] ofPeer)
    {
        using var hosts = new HostPair();
        hosts.One.Execute("ip", "route", "replace", "default", "via", "10.77.0.2");
        using var routes = hosts.One.Run(static () => new RouteSocket());
        using var frames = hosts.One.Run(static () => new FrameSocket("a test"));
        var (cluster, link) = (ExampleCluster.Snapshot(), routes.FindInterface("eth0")!);
        List<ClusterInput> posted = [];
        var probes = new NeighbourProbes(new(), KeeperParts.Callbacks(static () => true, posted.Add) with
        {
            Peers = new(() => cluster with { Nodes = [cluster.Nodes[0], KeeperParts.Peer("s2", ofPeer)] }),
        }, routes, frames);

        probes.Send([link], default);
        probes.Note(new(link.Index, IPAddress.Parse("10.77.0.2"), [2, 0, 0, 0, 0, 2], ClaimKind.Response)
        {
            IsReply = true,
        });

        Assert.Equal(counted, posted.Count);
    }
}
