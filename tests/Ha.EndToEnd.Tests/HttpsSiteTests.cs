using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary><c>service add --acme</c>, with the real lego and pebble.</summary>
public sealed class HttpsSiteTests(ITestOutputHelper output) : IDisposable
{
    private readonly LoadBalancerCluster cluster = new(ClusterScenario.Calm);

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void EachSite_IsOneCommand_AndOnlyTheFirstNamesTheAccount()
    {
        var (lab, authority) = (cluster.Lab, cluster.Authority);
        lab.S1.Write("/run/authority.pem", authority.DirectoryCa);

        lab.S1.Run("ha-agent", "service", "add", "shop", "--host", "shop.example.test", "--acme",
            "--server", WebServers.Address(1), "--email", AcmeAuthority.Email, "--accept-terms",
            "--acme-url", AcmeAuthority.DirectoryUrl, "--acme-ca", "/run/authority.pem");
        string[] blog =
            ["ha-agent", "service", "add", "blog", "--host", "blog.example.test", "--server", WebServers.Address(2)];
        lab.S2.Run([.. blog, "--acme", "--dry-run"]);
        output.WriteLine(lab.S2.Run([.. blog, "--acme"]));

        Assert.Equal(["web1", "web2"], ((string[])["shop", "blog"]).Select(name => SiteResponse
            .WaitFor(lab, $"https://{name}.example.test/", static _ => true, "--cacert", authority.RootFile).Body));
        Assert.Equal("https://blog.example.test/a", lab.Client.Run(
            "curl", "-s", "-w", "%{redirect_url}", "-H", "Host: blog.example.test", "192.168.1.100/a").Trim());
        Assert.Equal(1, authority.Accounts);
    }

    public void Dispose()
    {
        output.WriteLine(cluster.Describe());
        cluster.Dispose();
    }
}
