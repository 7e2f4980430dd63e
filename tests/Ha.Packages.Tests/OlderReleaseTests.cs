using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Nodes;
using Ha.Lab.LoadBalancing;

namespace Ha.Packages.Tests;

/// <summary>What each release has stored (tests/releases) opens on the installed package.</summary>
public sealed class OlderReleaseTests : PackageScenario
{
    private const string Shop = "https://shop.example.test/";

    // The files are those of s1. Its peer and its witness are absent, so it may serve nothing.
    [Theory]
    [InlineData("046c8d14")]
    [InlineData("db4ea691")]
    [InlineData("0ed38202")]
    [InlineData("ec1721ea")]
    [InlineData("d9006713")]
    [InlineData("ea04d9aa")]
    public void StoppedNode_StartsAfterTheUpgrade_WithItsConfigurationAndItsApi(string release)
    {
        BootBlank(S1);
        S1.Shell($"""
            set -e
            cp -r --no-preserve=mode /run/lab/releases/{release}/{"{etc,var}"} /
            chmod -R go-rwx /etc/ha.d/authkeys /var/lib/ha-api /var/lib/ha-web
            find /etc -name api-token -exec chown root:ha {"{}"} + -exec chmod 640 {"{}"} +
            chown -R ha-api:ha /var/lib/ha-api
            chown -R ha-web: /var/lib/ha-web
            """);
        var stored = JsonNode.Parse(S1.Host.Read("/var/lib/ha-appliance/cluster.json"));

        S1.Run("systemctl", "start", "ha-agent", "ha-api");

        var active = JsonNode.Parse(S1.Run("ha-agent", "config", "show", "--secrets"));
        Assert.All((string[])["resources", "services"],
            section => Assert.Equal(Ids(stored![section]), Ids(active![section])));
        Eventually(() => S1.Try("ha-agent", "token", "list").ExitCode == 0, S1.Diagnostics);

        static IEnumerable<string?> Ids(JsonNode? items) => items?.AsArray().Select(one => (string?)one!["id"]) ?? [];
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
        // The services of that version would get today's defaults.
        Assert.Equal(4, S2.Try("ha-agent", "config", "rollback", "2.0", "--wait").ExitCode);
    }

    private void WaitUntilMigrated() => Assert.All(Both, static server => Eventually(() =>
        server.Try("ha-agent", "config", "show") is { ExitCode: 0, Output: var json }
        && (bool?)JsonNode.Parse(json)!["services"]![0]!["forwardHeaders"] == false
        && server.Try("test", "-e", "/etc/haproxy/ha-appliance/earlier-defaults").ExitCode != 0, server.Diagnostics));
}
