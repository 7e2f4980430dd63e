using System.Text.Json;
using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;

namespace Ha.Lab.Benchmarks;

/// <summary>An installed pair with Debian's haproxy.cfg that serves HTTP, HTTPS and TCP.</summary>
internal sealed class LoadedPair : IDisposable
{
    public const string Vip = Laboratory.VirtualAddress;
    public const int CrowdPort = 7000;

    private const string HaproxyFile = LoadBalancerClient.HaproxyFile;

    private readonly Contestant contestant;
    private WebServers? servers;

    private LoadedPair(InstalledSoftware software)
    {
        (Software, contestant) = (software, new(software, TimerProfile.Setup));
        servers = new(Lab);
        Software.FailBack(Lab);
    }

    public static (string Name, string Url)[] Protocols { get; } =
        [("HTTP", $"http://{Vip}/item/7"), ("HTTPS", $"https://{Vip}/item/7"), ("TCP", $"http://{Vip}:81/item/7")];

    public InstalledSoftware Software { get; }

    public Laboratory Lab => contestant.Lab;

    public Server S1 => Software.On(Lab.S1);

    public LoadBalancerClient Client => new(Lab.S1);

    private static string CrowdServer => $"{WebServers.Host(1)}:{CrowdPort}";

    public static LoadedPair OfProduct()
    {
        var pair = new LoadedPair(new InstalledHaAppliance { HaproxyFile = File.ReadAllText(HaproxyFile) });
        ScaleBenchmark.AddCertificates(pair.Client, ["site"]);
        pair.Configure(WebServers.Service("http", 80),
            WebServers.Service("https", 443) with { Certificates = ["site"] },
            WebServers.Service("tcp", 81) with { Mode = ServiceMode.Tcp });
        pair.Software.FailBack(pair.Lab);
        return pair;
    }

    public static LoadedPair OfKeepalived()
    {
        var pair = new LoadedPair(new InstalledKeepalived());
        var lines = $"server a {WebServers.Address(1)} check\n server b {WebServers.Address(2)} check";
        foreach (var node in pair.Lab.Nodes.Select(pair.Software.On))
        {
            node.Shell("openssl req -x509 -newkey ec -pkeyopt group:P-256 -nodes -subj /CN=site -keyout - "
                + ">/etc/haproxy/site.pem");
            node.Host.Write(HaproxyFile, File.ReadAllText(HaproxyFile) + $"""
                listen web
                 bind :80
                 bind :443 ssl crt /etc/haproxy/site.pem
                 {lines}
                listen tcp
                 mode tcp
                 option tcplog
                 bind :81
                 {lines}
                listen crowd
                 mode tcp
                 option tcplog
                 timeout tunnel 1h
                 bind :{CrowdPort}
                 server a {CrowdServer}

                """);
            node.Run("systemctl", "restart", "haproxy");
        }

        return pair;
    }

    public void AddCrowdService() => Client.Put(WebServers.Service("crowd", CrowdPort) with
    {
        Mode = ServiceMode.Tcp, Servers = [new() { Address = CrowdServer }],
    });

    /// <summary>Replaces all services.</summary>
    public void Configure(params IEnumerable<ServiceDefinition> services)
    {
        var document = JsonNode.Parse(S1.Run("ha-agent", "config", "show"))!;
        document["services"] = new JsonArray([.. services.Select(
            static service => JsonSerializer.SerializeToNode(service, HaJson.Default.ServiceDefinition))]);
        Lab.S1.Write("/etc/services.json", document.ToJsonString());
        S1.Run("ha-agent", "config", "set", "/etc/services.json", "--wait");
    }

    /// <summary>Boots s1 after a power loss, and makes it the active node.</summary>
    public void Recover()
    {
        S1.Boot();
        Software.FailBack(Lab);
    }

    public ProcessCost CostOf(params string[] programs) => ProcessCost.Of([.. programs.SelectMany(S1.Processes)]);

    public void StopServers() => Interlocked.Exchange(ref servers, null)?.Dispose();

    public void Dispose()
    {
        StopServers();
        contestant.Dispose();
    }
}
