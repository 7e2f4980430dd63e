using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Netlink;

public sealed class UnresolvedNeighboursTests : IDisposable
{
    private readonly HostPair hosts = new();
    private readonly RouteSocket routes;
    private readonly FrameSocket frames;
    private readonly UnresolvedNeighbours awaited;
    private MonotonicTime now = new(1_000_000_000);

    public UnresolvedNeighboursTests()
    {
        (routes, frames) = hosts.One.Run(() => (new RouteSocket(), new FrameSocket("a test")));
        awaited = new UnresolvedNeighbours(routes, frames);
    }

    public void Dispose()
    {
        frames.Dispose();
        routes.Dispose();
        hosts.Dispose();
    }

    [Theory]
    [InlineData("10.77.0.2")]
    [InlineData("fd77::2")]
    public void LinkWorksAgain_AHostThatTheKernelLooksForIsKnownAtOnce(string neighbour)
    {
        // The kernel has asked while the link was dark, and does not ask again by itself while the test runs.
        foreach (var family in new[] { "ipv4", "ipv6" })
            hosts.One.Run(() => File.WriteAllText($"/proc/sys/net/{family}/neigh/eth0/retrans_time_ms", "300000"));
        hosts.One.Execute("ip", "neigh", "replace", neighbour, "dev", "eth0", "nud", "incomplete");
        Receive(carrier: false);
        awaited.Advance(now);
        Assert.Equal(MonotonicTime.Never, awaited.Next);

        Receive(carrier: true);
        awaited.Advance(awaited.Next);

        Wait.Until(() => hosts.One.Execute("ip", "neigh", "show", "to", neighbour)
            .Contains("lladdr", StringComparison.Ordinal), "the neighbour is known");
    }

    [Fact]
    public void LinkThatGoesOnWorking_IsAskedAFewTimesOnly()
    {
        Receive(carrier: true);
        var times = 0;
        while (awaited.Next != MonotonicTime.Never)
        {
            now = awaited.Next;
            awaited.Advance(now);
            Receive(carrier: true);
            times++;
        }

        Assert.Equal(4, times);
    }

    private void Receive(bool carrier)
    {
        var link = routes.FindInterface("eth0")! with { HasCarrier = carrier };
        awaited.OnLinkChanged(link, now);
    }
}
