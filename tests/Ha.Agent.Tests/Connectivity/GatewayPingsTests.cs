using System.Net;
using Ha.Agent.Monitoring.Connectivity;
using Ha.Core.Primitives;

namespace Ha.Agent.Tests.Connectivity;

/// <summary>When a gateway counts as lost, in virtual time.</summary>
public sealed class GatewayPingsTests
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(250);

    private readonly GatewayPings pings = new();
    private MonotonicTime now;

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public void NodeIsCutOff_LosesItsGatewayInTwoSeconds_UnlessThatWasSilentTwiceBefore(int misses, bool isLost)
    {
        Run(seconds: 10, hasPeers: true, replies: true);
        Run(seconds: 62 * misses, hasPeers: true, replies: false);

        Run(seconds: 2.25, hasPeers: false, replies: false);

        Assert.Equal(isLost, pings.LostSince is not null);
    }

    [Fact]
    public void GatewayThatRepliedToALoneNode_IsLostAfterSixSeconds()
    {
        Run(seconds: 5, hasPeers: false, replies: true);
        Run(seconds: 6, hasPeers: false, replies: false);
        Assert.Null(pings.LostSince);

        Run(seconds: 1, hasPeers: false, replies: false);

        Assert.NotNull(pings.LostSince);
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void LostGateway_IsPingedOnceASecond_UntilItOrAPeerReturns(bool hasPeers, bool replies)
    {
        Run(seconds: 10, hasPeers: true, replies: true);
        Run(seconds: 3, hasPeers: false, replies: false);
        Assert.Equal(20, Run(seconds: 20, hasPeers: false, replies: false));
        Assert.NotNull(pings.LostSince);

        Run(seconds: 1, hasPeers, replies);

        Assert.Null(pings.LostSince);
    }

    [Fact]
    public void GatewayThatNeverReplied_IsNotLost()
    {
        Run(seconds: 20, hasPeers: false, replies: false);

        Assert.Null(pings.LostSince);
    }

    [Fact]
    public void VirtualIp_IsRecognized()
    {
        var cluster = ExampleCluster.Pair();
        var vip = cluster.Groups[1].Resources[0].Vip!.Address;

        Assert.True(GatewayWatch.IsVirtualIp(cluster, IPAddress.Parse(vip)));
        Assert.False(GatewayWatch.IsVirtualIp(cluster, IPAddress.Loopback));
    }

    /// <summary>Returns the number of requests.</summary>
    private int Run(double seconds, bool hasPeers, bool replies)
    {
        var requests = 0;
        for (var end = now + TimeSpan.FromSeconds(seconds); now < end; now += Step)
        {
            pings.Advance(now, hasPeers);
            if (!pings.TakeRequest(now)) continue;
            requests++;
            if (replies) pings.Succeed(now, DateTimeOffset.UnixEpoch);
        }

        return requests;
    }
}
