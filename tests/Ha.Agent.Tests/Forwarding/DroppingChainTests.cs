using Ha.Agent.Linux.Netlink;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Tests.Forwarding;

public sealed class DroppingChainTests
{
    [Theory]
    [InlineData("policy drop;", true)]
    [InlineData("ct state established accept; counter reject;", true)]
    [InlineData("counter drop;", true)]
    [InlineData("counter accept;", false)]
    [InlineData("ct state invalid drop;", false)]
    [InlineData("ct status dnat accept; reject;", false)]
    [InlineData("ct mark & 0xff000000 == 0x4a000000 accept; reject;", false)]
    public void ForwardChain_IsFound_IfItDropsWhatItDoesNotKnow(string rules, bool isFound)
    {
        using var host = new TestHost();
        host.Execute("nft", $"table inet own {{ chain passing {{ type filter hook forward priority 0; {rules} }}; }}");
        using var listing = host.Run(static () => new RuleListing());

        Assert.Equal(isFound, listing.FindDroppingChain(RuleListing.Inet, FlowMark.Prefix) is not null);
    }
}
