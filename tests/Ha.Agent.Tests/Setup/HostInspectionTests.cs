using Ha.Agent.Commands.Setup;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.Tests.Hosts;

namespace Ha.Agent.Tests.Setup;

public sealed class HostInspectionTests
{
    [Theory]
    [InlineData("frontend web\n bind *:80\n", 0)]
    [InlineData("frontend web\n bind 192.0.2.100:80 transparent\n", 0)]
    [InlineData("frontend web\n bind 192.0.2.202:443\n", 1)]
    [InlineData("frontend main\n bind *:5000\nbackend static\n server      static 127.0.0.1:4331 check\n", 1)]
    public void Setup_WarnsOfASampleSite_AndOfFrontendsBesideTheVirtualIp(string text, int warnings)
    {
        using var folder = new TemporaryFolder();
        File.WriteAllText(folder.File("haproxy.cfg"), text);

        Assert.Equal(warnings, HostInspection.Warnings(new(folder.File("haproxy.cfg"), []), ["192.0.2.100"]).Count());
    }

    [Theory]
    [InlineData("HAProxy version 2.4.24-0ubuntu0.22.04.1 2023/10/31 - https://haproxy.org/", "2.4.24")]
    [InlineData("HA-Proxy version 1.8.27-493ce0b 2020/11/06", "1.8.27")]
    [InlineData("HAProxy version 2.6.12-1+deb12u1 2023/12/16 - https://haproxy.org/", null)]
    [InlineData("", null)]
    public void HaproxyBefore26_IsTooOldForServices(string output, string? version) =>
        Assert.Equal(version, HaproxyVersion.FindTooOld(output)?.ToString());
}
