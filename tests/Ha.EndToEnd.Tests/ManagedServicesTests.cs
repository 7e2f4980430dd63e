using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary>What services and certificates keep when a node fails.</summary>
public sealed class ManagedServicesTests(ITestOutputHelper output) : IDisposable
{
    private readonly LoadBalancerCluster cluster = new(ClusterScenario.Calm);

    private Laboratory Lab => cluster.Lab;

    [Fact]
    public void SourcePersistence_AndANewVirtualIp_SurviveAFailover()
    {
        const string NewVirtualIp = "http://192.168.1.101/";
        string[] clients = ["192.168.1.31", "192.168.1.32", "192.168.1.33"];
        string ServerOf(string client, string node) => SiteResponse.WaitFor(Lab,
            $"http://{Laboratory.VirtualAddress}/", response => response.Node == node, "--interface", client).Body;

        var from = LabClock.Now;
        Lab.S1.Run("ha-agent", "service", "add", "blog", "--listen", "192.168.1.101:80",
            "--server", WebServers.Address(4), "--wait");
        Assert.Equal("web4", SiteResponse.WaitFor(Lab, NewVirtualIp, static _ => true).Body);
        Assert.Equal("", Lab.Vip.Ownership.Since(from));

        foreach (var client in clients) Lab.Client.Run("ip", "addr", "add", client + "/24", "dev", "eth0");
        cluster.S2.Put(WebServers.Service("shop", 80, WebServers.Count) with
        {
            Persistence = SessionPersistence.Source,
        });
        var servers = clients.ToDictionary(static client => client, client => ServerOf(client, "s1"));
        Assert.Distinct(servers.Values);

        var table = cluster.S2.Services.Single(static status => status.Service.Id == "shop").Backend;
        string TableOfS2() => Lab.S2.Run(
            "sh", "-c", $"echo show table {table} | socat -t 10 - UNIX-CONNECT:{LoadBalancerCluster.StatsSocket}");
        LabClock.WaitUntil(() => clients.All(TableOfS2().Contains), LoadBalancerClient.Timeout, TableOfS2);
        Lab.S1.Die();

        // In the original order, round robin alone could choose the same servers.
        Assert.All(clients.OrderDescending(), client => Assert.Equal(servers[client], ServerOf(client, "s2")));
        Assert.Equal("web4", SiteResponse.WaitFor(Lab, NewVirtualIp, static response => response.Node == "s2").Body);
    }

    [Fact]
    public void Renewal_ThatLosesTheCoordinator_IsCompletedByTheOtherNode_WithTheSameAccount()
    {
        const string Name = "shop.example.test";
        var authority = cluster.Authority;
        void WaitUntilServed(string fingerprint, LabNode by) => SiteResponse.WaitFor(Lab, $"https://{Name}/",
            response => (response.Fingerprint, response.Node) == (fingerprint, by.Name),
            "--cacert", authority.RootFile);
        cluster.S2.AddCertificate("shop", authority.Order(Name));
        cluster.S2.Put(WebServers.Service("shop", 443) with { Certificates = ["shop"], RedirectToHttps = true });
        var first = cluster.S2.WaitUntilIssued("shop");
        WaitUntilServed(first, Lab.S1);

        var coordinator = cluster.Cluster.Nodes.Single(node => node.Node.Name == node.Snapshot?.View?.Coordinator);
        var survivor = Lab.Other(coordinator.Node);
        var client = new LoadBalancerClient(survivor);
        // The coordinator cannot reach the authority, so its order is still in progress when it fails.
        var unblock = Lab.Switch.Disturb($"iifname \"{coordinator.Node.Port}\" tcp dport {AcmeAuthority.Port} drop");
        survivor.Run("ha-agent", "certificate", "renew", "shop", "--no-wait");
        LabClock.WaitUntil(() => coordinator.Node.Processes("lego").Count > 0, LoadBalancerClient.Timeout,
            () => $"the coordinator did not order: {client.Certificate("shop")}");
        Assert.Empty(survivor.Processes("lego"));
        coordinator.Node.Die();
        unblock();

        var second = client.WaitUntilIssued("shop", replaced: first);
        WaitUntilServed(second, survivor);
        Assert.Equal(1, authority.Accounts);

        coordinator.Node.Boot();
        coordinator.StartAgent();
        cluster.WaitUntilStable();
        Assert.Empty(InstalledFiles.Check(coordinator.Node, client.Set()!));
        WaitUntilServed(second, Lab.S1);
    }

    public void Dispose()
    {
        output.WriteLine(cluster.Describe());
        cluster.Dispose();
    }
}
