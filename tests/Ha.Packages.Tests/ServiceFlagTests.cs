using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>The routing flags and the rolling deployment, as an operator types them.</summary>
public sealed class ServiceFlagTests : PackageScenario
{
    private const string Vip = Laboratory.VirtualAddress;

    [Fact]
    public void RedirectAndPathFlags_ReachTheClient_AndARollingDeploymentFailsNoRequest()
    {
        BootCluster();
        using var servers = new WebServers(Lab);
        S1.Shell($"ha-agent service add old --listen {Vip}:8081 --redirect-to https://new.test --wait");
        Assert.Equal("308 https://new.test/a?b=c", Redirect($"http://{Vip}:8081/a?b=c"));

        // The redirect shows the path that its server has received.
        S1.Shell($"ha-agent service add api --listen {Vip}:8082 --server {Vip}:8081 --wait");
        S2.Shell("ha-agent service set api --path /api --strip-path --add-path /v2 --wait");
        Assert.Equal("308 https://new.test/v2/users", Redirect($"http://{Vip}:8082/api/users"));
        Eventually(() => S2.Try("ha-agent", "service", "log", "api").Output
            .Contains("/api/users", StringComparison.Ordinal), S2.Diagnostics);

        string[] shop = [WebServers.Address(1), WebServers.Address(2)];
        S1.Shell($"ha-agent service add shop --listen {Vip}:8083 --server {shop[0]} --server {shop[1]} --wait");
        using var probe = new Probe(Lab, TimeSpan.FromMilliseconds(25), Soon, 10_000, 8083);
        foreach (var (server, other) in shop.Zip(["web2", "web1"]))
        {
            S2.Run("ha-agent", "service", "drain", "shop", server, "--wait");
            Assert.Equal(other + other, Lab.Client.Run("curl", "-s", $"http://{Vip}:8083/", $"http://{Vip}:8083/"));
            S2.Run("ha-agent", "service", "enable", "shop", server, "--wait");
        }

        Assert.NotEqual(0, probe.Count);
        Assert.Equal(0, probe.Recording.Failures(0));

        S1.Shell($"ha-agent service add admin --listen {Vip}:8084 --server {shop[0]} --server {shop[1]} --wait");
        Assert.Contains("admin", S2.Try("ha-agent", "service", "drain", "shop", shop[0], "--wait").Error);
        S2.Run("ha-agent", "service", "drain", "shop", shop[0], "--all-services", "--wait");
        Assert.Equal("web2web2", Lab.Client.Run("curl", "-s", $"http://{Vip}:8084/", $"http://{Vip}:8084/"));

        S2.Run("ha-agent", "service", "enable", "shop", shop[0], "--wait");
        Assert.Equal(4, S2.Try("ha-agent", "service", "drain", "shop", shop[1], "--all-services", "--wait").ExitCode);
        Assert.Contains("web2", Lab.Client.Run("curl", "-s", $"http://{Vip}:8083/", $"http://{Vip}:8083/"));
    }

    private string Redirect(string url) =>
        Lab.Client.Run("curl", "-s", "-o", "/dev/null", "-w", "%{http_code} %{redirect_url}", url);
}
