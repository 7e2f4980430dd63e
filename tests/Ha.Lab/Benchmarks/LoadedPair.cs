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

    private WebServers? servers;

    private LoadedPair(InstalledSoftware software)
    {
        (Software, Contestant) = (software, new(software, TimerProfile.Setup));
        servers = new(Lab);
        Software.FailBack(Lab);
    }

    public static (string Name, string Url)[] Protocols { get; } =
        [("HTTP", $"http://{Vip}/item/7"), ("HTTPS", $"https://{Vip}/item/7"), ("TCP", $"http://{Vip}:81/item/7")];

    public InstalledSoftware Software { get; }

    public Contestant Contestant { get; }

    public Laboratory Lab => Contestant.Lab;

    public Server S1 => Software.On(Lab.S1);

    public LoadBalancerClient Client => new(Lab.S1);

    private static string CrowdServer => $"{WebServers.Host(1)}:{CrowdPort}";

    public static LoadedPair OfProduct()
    {
        var pair = new LoadedPair(new InstalledHaAppliance { HaproxyFile = File.ReadAllText(HaproxyFile) });
        pair.AddCertificates(["site"]);
        pair.Configure(WebServers.Service("http", 80),
            WebServers.Service("https", 443) with { Certificates = ["site"] },
            WebServers.Service("tcp", 81) with { Mode = ServiceMode.Tcp });
        pair.Software.FailBack(pair.Lab);
        return pair;
    }

    /// <param name="folders">What its nodes see below /run/lab; null: the usual ones.</param>
    public static LoadedPair OfKeepalived(IReadOnlyDictionary<string, string>? folders = null)
    {
        var pair = new LoadedPair(new InstalledKeepalived { Folders = folders ?? Server.Folders });
        var lines = $"server a {WebServers.Address(1)} check\n server b {WebServers.Address(2)} check";
        foreach (var node in pair.Lab.Nodes.Select(pair.Software.On))
        {
            node.Shell("openssl req -x509 -newkey ec -pkeyopt group:P-256 -nodes -subj /CN=site -keyout - "
                + $"-addext subjectAltName=DNS:{HostName("site")} >/etc/haproxy/site.pem");
            node.Host.Write(HaproxyFile, File.ReadAllText(HaproxyFile) + $"""
                listen web
                 bind :80
                 bind :443 ssl crt /etc/haproxy/site.pem alpn h2,http/1.1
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

    public static string HostName(string certificate) => certificate + ".example.test";

    /// <summary>An HTTPS service with a host name for each certificate.</summary>
    public static ServiceDefinition Site(int number, int servers, params string[] certificates) =>
        WebServers.Service($"site{number}", 443, servers) with
        {
            Hosts = [.. certificates.Select(HostName)], Certificates = [.. certificates],
            // Both nodes and the servers share this machine, which the default would give thousands of checks a second.
            Check = new() { Type = ServerCheckType.Tcp, Interval = "30s" },
        };

    public void AddCertificates(IEnumerable<string> names)
    {
        var certificates = names.Select(static name => new NamedCertificate(
            name, new CertificateSettings { Source = CertificateSource.SelfSigned, Names = [HostName(name)] }));
        foreach (var batch in certificates.Chunk(CertificateRequestMessage.MaxBatch))
        {
            Client.Complete(
                Client.Start(new CertificateRequestMessage { Action = CertificateAction.Add, Batch = [.. batch] }));
        }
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
        Contestant.Dispose();
    }
}
