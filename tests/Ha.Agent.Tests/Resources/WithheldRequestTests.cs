using System.Net;
using Ha.Agent.Addresses.Vips;
using Ha.Agent.Linux.Netlink;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Resources;

/// <summary>A request that the ARP rate limit drops proves no silence.</summary>
public sealed class WithheldRequestTests : IDisposable
{
    private const int NoLimit = 1000;

    private readonly HostPair hosts = new();
    private readonly ArpBudget budget = new() { Limit = NoLimit };
    private readonly ManagedAddress vip = DuplicateDetectorTests.Held(100);
    private readonly ManagedAddresses addresses;
    private readonly KeeperCallbacks callbacks;
    private readonly RouteSocket routes;
    private readonly FrameSocket frames;
    private MonotonicTime now;

    public WithheldRequestTests()
    {
        var cluster = ExampleCluster.Snapshot();
        cluster = cluster with { Nodes = [cluster.Nodes[0], KeeperParts.Peer("s2", "02:00:00:00:00:03")] };
        callbacks = KeeperParts.Callbacks(static () => true, static _ => { }) with { Peers = new(() => cluster) };
        addresses = new() { All = [vip] };
        routes = hosts.One.Run(static () => new RouteSocket());
        frames = hosts.One.Run(() => new FrameSocket("a test", budget));
    }

    [Fact]
    public void Owner_CountsAsIsolated_OnlyAfterARequestThatWasSent()
    {
        hosts.One.Execute("ip", "route", "replace", "default", "via", "10.77.0.2");
        var link = routes.FindInterface("eth0")!;
        var probes = new NeighbourSearch(addresses.IsHostAddress, callbacks.Peers, routes, frames, ArpPriority.Probe);
        int? isolated = null;
        probes.Send([link], now);
        probes.Note(new(link.Index, IPAddress.Parse("10.77.0.2"), [2, 0, 0, 0, 0, 2], ClaimKind.Response)
        {
            IsReply = true,
        });

        Repeat(8, limit: 0, () => isolated = probes.Send([link], now));
        Assert.Null(isolated);

        Repeat(1, NoLimit, () => isolated = probes.Send([link], now));
        Repeat(8, limit: 0, () => isolated = probes.Send([link], now));
        Assert.Equal(link.Index, isolated);
    }

    [Fact]
    public void OtherHolder_IsForgotten_OnlyAfterRequestsThatWereSent()
    {
        using var announcer = hosts.One.Run(static () => new ArpAnnouncer());
        var owners = new OwnerDiscovery(addresses, callbacks, routes, frames, new(routes, announcer));
        (vip.Phase, vip.Foreign) = (AddressPhase.Absent, "02:00:00:00:00:03");

        Repeat(8, limit: 0, () => owners.FindHolder(vip, now));
        Repeat(3, NoLimit, () => owners.FindHolder(vip, now));
        Assert.NotNull(vip.Foreign);

        Repeat(1, NoLimit, () => owners.FindHolder(vip, now));
        Assert.Null(vip.Foreign);
    }

    public void Dispose()
    {
        frames.Dispose();
        routes.Dispose();
        hosts.Dispose();
    }

    private void Repeat(int times, int limit, Action request)
    {
        budget.Limit = limit;
        for (var round = 0; round < times; round++)
        {
            now += TimeSpan.FromMilliseconds(500);
            request();
        }
    }
}
