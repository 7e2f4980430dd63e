using System.Text.Json;
using Ha.Core.Contracts;
using Ha.Lab;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.EndToEnd.Tests;

/// <summary>Changes on both sides of a partition, as clients see them after it has healed.</summary>
public sealed class MergeTests(ITestOutputHelper output) : IDisposable
{
    private const string Vip = Laboratory.VirtualAddress;

    private readonly LoadBalancerCluster cluster = new(ClusterScenario.Calm);

    private Laboratory Lab => cluster.Lab;

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void ServicesAndCertificatesOfBothSides_AreAllServed_AndOnlyTheSameServiceNeedsAnOperator()
    {
        static CertificateSettings Signed(string name) =>
            new() { Source = CertificateSource.SelfSigned, Names = [$"{name}.test"] };
        cluster.S1.AddCertificate("shop", Signed("shop"));
        cluster.S1.AddCertificate("spare", Signed("spare"));
        cluster.S1.Put(WebServers.Service("shop", 443) with { Certificates = ["shop"] });
        cluster.S1.Put(WebServers.Service("web", 80, servers: 1));
        var renewed = "";

        Partitioned(cluster, () =>
        {
            renewed = cluster.S2.Renew("shop");
            Lab.S1.Run("ha-agent", "certificate", "remove", "spare", "--wait");
            cluster.S1.AddCertificate("a", Signed("a"));
            cluster.S1.Put(WebServers.Service("x", 8001) with { Certificates = ["a"] });
            cluster.S2.AddCertificate("b", Signed("b"));
            cluster.S2.Put(WebServers.Service("y", 8002) with { Certificates = ["b"] });
            cluster.S2.Put(WebServers.Service("z", 8003) with { Certificates = ["spare"] });
        });

        foreach (var port in (int[])[8001, 8002, 8003]) WaitFor($"https://{Vip}:{port}/", static _ => true);
        WaitFor($"https://{Vip}/", response => response.Fingerprint == renewed);
        WaitUntilNoConflict();
        var common = cluster.Cluster.Nodes[0].Snapshot!.ConfigurationVersion!;

        Partitioned(cluster, () =>
        {
            var web = WebServers.Service("web", 80);
            cluster.S1.Put(web with { Servers = [new() { Address = WebServers.Address(3) }] });
            cluster.S2.Put(web with { Servers = [new() { Address = WebServers.Address(4) }] });
            cluster.S1.Put(WebServers.Service("left", 81));
            cluster.S2.Put(WebServers.Service("right", 82));
            // The newer configuration is not that of the node which keeps the virtual IP.
            cluster.S2.Put(WebServers.Service("right", 82, servers: 1));
        });

        LabClock.WaitUntil(
            () => RemedyTests.Find(Status(), "config resolve") is not null, LoadBalancerClient.Timeout, Status);
        var conflict = Assert.Single(JsonSerializer.Deserialize(
            Lab.S1.Run("ha-agent", "config", "conflicts", "--json"), HaJson.Default.ImmutableArrayObjectConflict));
        var remedy = RemedyTests.Find(Status(), $"config resolve {conflict.Node}");
        var (served, unused) = conflict.InUse == "s1" ? ("web3", "web4") : ("web4", "web3");
        foreach (var port in (int[])[81, 82]) WaitFor($"http://{Vip}:{port}/", static _ => true);
        var conflicts = Lab.S2.Run("sh", "-c", RemedyTests.Find(Status(), "config conflicts")!);
        output.WriteLine(Status() + conflicts);
        Assert.All(["services/web", WebServers.Address(3), WebServers.Address(4)],
            word => Assert.Contains(word, conflicts));
        WaitFor($"http://{Vip}/", response => response.Body == served);
        Assert.Equal(4, Lab.S2.Try("ha-agent", "service", "set", "web", "--balance", "random").ExitCode);
        Assert.NotEqual(0, Lab.S2.Try("ha-agent", "config", "rollback", common, "--wait").ExitCode);

        // None of these ends the conflict.
        var merged = cluster.Cluster.Nodes[0].Snapshot!.ConfigurationVersion!;
        Lab.S2.Run("ha-agent", "service", "set", "shop", "--balance", "random", "--wait");
        Lab.S2.Run("ha-agent", "config", "rollback", merged, "--wait");
        Lab.S1.Run("sh", "-c", "ha-agent config show > /root/same.json && ha-agent config set /root/same.json --wait");

        Lab.S1.Run("sh", "-c", remedy!);

        WaitFor($"http://{Vip}/", response => response.Body == unused);
        foreach (var port in (int[])[81, 82]) WaitFor($"http://{Vip}:{port}/", static _ => true);
        WaitUntilNoConflict();
    }

    [Fact]
    [Trait(Category.Name, Category.Extended)]
    public void RedirectsThatLoopOnlyTogether_AreAConflict_AndTheSiteStaysUp()
    {
        cluster.S1.Put(WebServers.Service("left", 81));
        cluster.S1.Put(WebServers.Service("right", 82));

        Partitioned(cluster, () =>
        {
            cluster.S1.Put(new ServiceDefinition { Id = "left", Listen = [$"{Vip}:81"], RedirectTo = Url(82) });
            cluster.S2.Put(new ServiceDefinition { Id = "right", Listen = [$"{Vip}:82"], RedirectTo = Url(81) });
        });

        LabClock.WaitUntil(
            () => RemedyTests.Find(Status(), "config resolve") is not null, LoadBalancerClient.Timeout, Status);
        var conflict = Assert.Single(JsonSerializer.Deserialize(
            Lab.S1.Run("ha-agent", "config", "conflicts", "--json"), HaJson.Default.ImmutableArrayObjectConflict));
        var loop = Lab.S1.Try(LoadBalancerClient.Timeout, "ha-agent", "config", "resolve", conflict.Node, "--wait");
        output.WriteLine(loop.Output);
        Assert.NotEqual(0, loop.ExitCode);
        Lab.S1.Run("ha-agent", "config", "resolve", conflict.InUse, "--wait");
        WaitUntilNoConflict();
        WaitFor(Url(conflict.InUse == "s1" ? 82 : 81), static _ => true);

        static string Url(int port) => $"http://{Vip}:{port}";
    }

    [Fact]
    public async Task TwentyServersThatAreAddedAtOnce_AreAllAdded()
    {
        cluster.S1.Put(WebServers.Service("web", 80, servers: 1));

        var results = await Task.WhenAll(Enumerable.Range(0, 20).Select(number => Task.Factory.StartNew(
            () => Lab.Nodes[number % 2].Try(LoadBalancerClient.Timeout,
                "ha-agent", "service", "add-server", "web", $"192.168.1.11:{9000 + number}", "--force", "--no-wait"),
            CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));

        Assert.All(results, static result => Assert.True(result.ExitCode == 0, result.Output));
        LabClock.WaitUntil(
            () => cluster.S1.Services[0].Service.Servers.Length == 21, LoadBalancerClient.Timeout, Status);
    }

    public void Dispose()
    {
        output.WriteLine($"{cluster.Describe()}\n{Lab.S1.Try("ha-agent", "config", "history").Output}"
            + Lab.S1.Try("ha-agent", "files", "history").Output);
        cluster.Dispose();
    }

    internal static void Partitioned(LoadBalancerCluster cluster, Action changes)
    {
        void WaitForViews(int members) => LabClock.WaitUntil(() => cluster.Cluster.Nodes
            .All(node => node.Snapshot?.View?.Members.Length == members), LoadBalancerClient.Timeout, cluster.Describe);
        cluster.Lab.Switch.Cut(cluster.Lab.S2);
        WaitForViews(1);
        changes();
        cluster.Lab.Switch.Heal();
        WaitForViews(2);
    }

    private string Status() => Lab.S1.Try("ha-agent", "status").Output;

    private void WaitFor(string url, Func<SiteResponse, bool> fits) =>
        SiteResponse.WaitFor(Lab, url, response => response.Status == 200 && fits(response), "--insecure");

    private void WaitUntilNoConflict()
    {
        cluster.WaitUntilStable();
        LabClock.WaitUntil(() => cluster.Cluster.Nodes[0].Snapshot is
            { HasConfigurationConflict: false, ServiceFindings.IsEmpty: true }, LoadBalancerClient.Timeout, Status);
    }
}
