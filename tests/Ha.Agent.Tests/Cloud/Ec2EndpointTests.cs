using Ha.Agent.Addresses.Providers;

namespace Ha.Agent.Tests.Cloud;

public sealed class Ec2EndpointTests
{
    [Theory]
    [InlineData("eu-central-1", "amazonaws.com")]
    [InlineData("us-gov-west-1", "amazonaws.com")]
    [InlineData("cn-northwest-1", "amazonaws.com.cn")]
    [InlineData("eusc-de-east-1", "amazonaws.eu")]
    [InlineData("us-isob-east-1", "sc2s.sgov.gov")]
    public void Endpoint_IsInTheDomainOfTheRegionsPartition(string region, string domain) =>
        Assert.Equal($"https://ec2.{region}.{domain}", Ec2Api.EndpointOf(region));
}
