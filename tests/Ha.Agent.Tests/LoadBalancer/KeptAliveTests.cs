using Ha.Agent.LoadBalancing.Haproxy;

namespace Ha.Agent.Tests.LoadBalancer;

public sealed class KeptAliveTests
{
    private const string Option = "\toption idle-close-on-response";

    [Theory]
    [InlineData("ha.10.0.0.1:80", "listen stats", true, true)]
    [InlineData("web", "frontend web", false, true)]
    [InlineData("web", $"frontend web;{Option}", true, true)]
    [InlineData("web", $"defaults;{Option};frontend web", true, true)]
    [InlineData("web", $"defaults;{Option};defaults;frontend web", false, true)]
    [InlineData("web", $"frontend other;{Option};frontend web", false, true)]
    [InlineData("ha.10.0.0.1:80", "global;  hard-stop-after 30s", false, false)]
    public void Drain_ReloadsEarly_OnlyIfThatFailsNoRequest(string frontend, string lines, bool early, bool late)
    {
        Assert.Equal(early, KeptAliveConnections.MayReload([frontend], lines.Split(';'), mayCloseIdle: false));
        Assert.Equal(late, KeptAliveConnections.MayReload([frontend], lines.Split(';'), mayCloseIdle: true));
        Assert.False(KeptAliveConnections.MayReload([], lines.Split(';'), mayCloseIdle: true));
    }
}
