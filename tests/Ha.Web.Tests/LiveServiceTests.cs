using Ha.Web.Model;
using static Ha.Web.Tests.SampleLoadBalancer;

namespace Ha.Web.Tests;

public sealed class LiveServiceTests
{
    [Theory]
    [InlineData("s1", 2, Tone.Warning)]
    [InlineData("s1", 1, Tone.Bad)]
    [InlineData("s3", 2, Tone.Unknown)]
    public void State_ComesFromTheHolderOfTheVirtualIpAndNotFromTheStandby(string reporter, int servers, Tone expected)
    {
        ServiceStatus[] services = [Status(Service("shop", 80, servers))];

        var live = LiveService.Of(services, SampleHaproxy.Cluster(SampleCluster.Then),
            [On("s2", services), On(reporter, services, down: "10.0.0.11:80")]);

        Assert.Equal(expected, Assert.Single(live).Appearance.Tone);
    }

    [Fact]
    public void ServerOfAPathRuleIsDown_ItIsCounted()
    {
        ServiceStatus[] services =
        [
            Status(Service("shop", 80, 1) with
            {
                PathRules = [new() { Path = "/api", Servers = [new() { Address = "10.0.0.20:80" }] }],
            }),
        ];

        var live = Assert.Single(
            LiveService.Of(services, SampleHaproxy.Cluster(SampleCluster.Then), [On("s1", services)]));

        Assert.Equal((1, 2), (live.ServersUp, live.ServerCount));
    }

    [Fact]
    public void PortOfOneServiceRefusesConnections_OnlyThatServiceIsDown_AlthoughItsServersAreUp()
    {
        ServiceStatus[] services = [Status(Service("shop", 80, 2)), Status(Service("blog", 81, 2))];
        ServiceProbe works = new("s2", "192.168.1.100", "s1", "192.168.1.100", 81, null) { IsGenerated = true };
        var cluster = SampleTopology.Cluster(SampleCluster.Then) with
        {
            Services = [SampleTopology.Summary("shop", 80), SampleTopology.Summary("blog", 81)],
            ServiceProbes = [works, works with { Port = 80, Problem = "connection refused" }],
        };

        var live = LiveService.Of(services, cluster, [On("s1", services)]);

        Assert.Equal([(Tone.Bad, 2), (Tone.Good, 2)], live.Select(static one => (one.Appearance.Tone, one.ServersUp)));
    }
}
