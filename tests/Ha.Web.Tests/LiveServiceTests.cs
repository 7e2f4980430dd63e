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
}
