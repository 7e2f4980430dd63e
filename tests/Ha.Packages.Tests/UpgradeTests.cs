using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>A load balancer of the previous release is upgraded as docs/operating/upgrading.md says.</summary>
public sealed class UpgradeTests : PackageScenario
{
    private const string Site = "https://192.168.1.100/";
    private const string Password = "correct horse battery";

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void PreviousRelease_IsUpgradedWithoutAFailedRequest_AndKeepsItsServicesCertificatesAndUsers()
    {
        SetUpRelease(Release.Previous);
        S1.Shell($"""
            set -e
            ha-agent certificate add shop --self-signed --domain shop.example.test --wait
            ha-agent service add shop --listen 192.168.1.100:443 --certificate shop --server 192.168.1.2:80 --wait
            ha-agent service add admin --listen 192.168.1.100:443 --certificate shop --server 192.168.1.2:80 \
                --path /admin --allow 10.0.0.0/8 --wait
            ha-agent block 203.0.113.7 --reason scans
            ha-api user add anna --role operator --Api:RenewalSeconds=90 <<<'{Password}'
            """);
        var (released, fingerprint) = (Version(S1), SiteResponse.Get(Lab, Site, "--insecure").Fingerprint);
        using var probe = new Probe(Lab, TimeSpan.FromMilliseconds(20));
        var from = LabClock.Now;

        Upgrade(S2);
        Assert.NotEqual(released, Version(S2));
        AddService(S1, 8001);
        AddService(S2, 8002);
        S1.Run("ha-agent", "block", "203.0.113.8");
        S2.Run("ha-agent", "block", "203.0.113.9");
        Upgrade(S1);
        Assert.Equal(Version(S2), Version(S1));

        Assert.Empty(probe.Recording.Broken(from));
        Assert.True(Lab.Vip.Ownership.WithoutOwner(from, LabClock.Now) is [], Lab.Vip.Ownership.Since(from));
        WaitForDashboards();
        Assert.All(Both, AssertAnnaSignsIn);
        Assert.All(Both, static server =>
            Assert.Equal(3, (int?)JsonNode.Parse(server.Run("ha-agent", "blocks", "--json"))!["total"]));
        SiteResponse.WaitFor(Lab, Site, response => response.Fingerprint == fingerprint, "--insecure");
        Assert.Equal(403, SiteResponse.Get(Lab, $"{Site}admin", "--insecure").Status);
    }

    [Fact]
    public void BothNodesAreUpgradedDuringADrain_NoConnectionIsCut()
    {
        SetUpRelease(Release.Previous);
        WaitUntilSettled();
        using var clients = new ConnectedClients(Lab, count: 5);
        Eventually(() => clients.Answers > 0, () => clients.Problem);
        S1.Run("ha-agent", "switchover", "--to", "s2");

        Assert.All(Both, server =>
        {
            Upgrade(server);
            var responses = clients.Answers;
            Eventually(() => clients.Cut > 0 || clients.Answers > responses + 10, () => clients.Problem);
            Assert.Equal(0, clients.Cut);
        });
    }

    private static string Version(Server server) => server.Run("ha-agent", "version");

    private void Upgrade(Server server)
    {
        WaitUntilSettled();
        var generation = server.Snapshot()!.Generation;
        server.Install();
        Eventually(() => server.Snapshot()?.Generation > generation, server.StatusText);
        WaitUntilSettled();
    }

    private void WaitUntilSettled() => Eventually(() => Array.TrueForAll(Both, static server =>
        server.Placement().StartsWith("haproxy-clone: s1 s2 | vip: s", StringComparison.Ordinal)), S1.StatusText);

    // The change reaches the node of the other version: each HAProxy listens on the port.
    // It opens the server that has /admin protected, which needs confirmation.
    private void AddService(Server on, int port)
    {
        on.Shell($"ha-agent service add p{port} --listen 192.168.1.100:{port} --server 192.168.1.2:80 --wait --yes");
        Assert.Equal("hello", SiteResponse.Get(Lab, $"http://192.168.1.100:{port}/").Body);
        Assert.All(Both, server => Assert.NotEmpty(server.Run("ss", "-Hltn", $"sport = :{port}")));
    }

    private void AssertAnnaSignsIn(Server server) => Assert.NotNull(JsonNode.Parse(Lab.Client.Run("curl", "-skf",
        "--json", $$"""{"name":"anna","password":"{{Password}}"}""",
        $"https://{server.Host.Address}:8443/auth/v1/password"))!["token"]);
}
