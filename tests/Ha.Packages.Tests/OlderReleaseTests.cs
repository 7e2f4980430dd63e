using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Ha.Lab;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;

namespace Ha.Packages.Tests;

/// <summary>Nodes of releases before the previous one are refused, and what they have stored still serves.</summary>
public sealed class OlderReleaseTests : PackageScenario
{
    private const string Shop = "https://shop.example.test/";

    [Fact]
    public void RollingUpgrade_ChangesNothing_AndAnUpgradeOfStoppedNodesKeepsTheServices()
    {
        SetUpRelease(Release.TooOld);
        S1.Shell("ha-agent service add site --listen 192.168.1.100:8001 --server 192.168.1.2:80 --wait");
        Eventually(() => S1.Placement().StartsWith("haproxy-clone: s1 s2 | vip: s", StringComparison.Ordinal),
            S1.StatusText);
        var (owner, standby) = S1.Placement().EndsWith("s1", StringComparison.Ordinal) ? (S1, S2) : (S2, S1);
        var released = standby.Run("ha-agent", "version");
        using (var probe = new Probe(Lab, TimeSpan.FromMilliseconds(20)))
        {
            var from = LabClock.Now;
            Assert.NotEqual(0, standby.Try("bash", "-c", "apt-get install -y /run/lab/packages/*.deb").ExitCode);
            Assert.Equal(released, standby.Run("ha-agent", "version"));
            Assert.Equal("active\n", standby.Run("systemctl", "is-active", "ha-agent"));

            // The package cannot ask a stopped agent for its peers, so the new agent refuses.
            standby.Run("systemctl", "stop", "ha-agent");
            standby.Install();
            standby.Try("systemctl", "start", "ha-agent");
            Eventually(() => standby.Run("systemctl", "show", "--value", "-p", "ExecMainStatus", "ha-agent")
                == "6\n", standby.Diagnostics);
            Assert.Empty(probe.Recording.Broken(from));
            Assert.Equal("", Lab.Vip.Ownership.Since(from));
        }

        owner.Run("systemctl", "stop", "ha-agent");
        owner.Install();
        Assert.All(Both, static server => server.Run("systemctl", "start", "ha-agent"));

        SiteResponse.WaitFor(Lab, "http://192.168.1.100:8001/", static response => response.Body == "hello");
        WaitUntilMigrated();
    }

    [Theory]
    [InlineData("0ed38202")]
    [InlineData("ec1721ea")]
    public void Backup_IsRestored_AndItsServicesServeWithTheirCertificateAndEarlierDefaults(string release)
    {
        Parallel.ForEach(Both, BootBlank);

        Parallel.ForEach(Both, server =>
            server.Run("ha-agent", "restore", $"/run/lab/releases/{release}/var/backups/cluster.tar.gz"));

        var certificate = $"{AppContext.BaseDirectory}/releases/{release}/etc/haproxy/ha-appliance/certs/shop.pem";
        using var stored = X509Certificate2.CreateFromPem(File.ReadAllText(certificate));
        var response = SiteResponse.WaitFor(Lab, Shop, static _ => true, "--insecure");
        Assert.Equal(("hello", stored.GetCertHashString(HashAlgorithmName.SHA256)),
            (response.Body, response.Fingerprint));
        WaitUntilMigrated();
        Assert.Equal("hello", SiteResponse.Get(Lab, Shop, "--insecure").Body);
        Assert.Equal("hello", SiteResponse.Get(Lab, "http://192.168.1.100:8001/").Body);
    }

    private void WaitUntilMigrated() => Assert.All(Both, static server => Eventually(() =>
        server.Try("ha-agent", "config", "show") is { ExitCode: 0, Output: var json }
        && (bool?)JsonNode.Parse(json)!["services"]![0]!["forwardHeaders"] == false
        && server.Try("test", "-e", "/etc/haproxy/ha-appliance/earlier-defaults").ExitCode != 0, server.Diagnostics));
}
