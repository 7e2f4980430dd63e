using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Forwarding;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Probing;
using Ha.Lab.Reporting;

namespace Ha.Lab.Troubles;

/// <summary>A load-balanced service with servers of its own.</summary>
/// <param name="Servers">Their numbers in <see cref="WebServers"/>.</param>
internal sealed record Site(string Id, int Port, int[] Servers, ServerCheckType Check, ServiceMode Mode = default)
{
    internal string Host => $"{Id}.test";

    internal ServiceDefinition Definition => WebServers.Service(Id, Port) with
    {
        Mode = Mode, Hosts = Mode == ServiceMode.Http ? [Host] : [],
        Writes = Mode == ServiceMode.Tcp ? WritableServers.All : null,
        Servers = [.. Servers.Select(static number => new ServiceServer { Address = WebServers.Address(number) })],
        Check = Check == ServerCheckType.None ? new() { Type = Check } : new() { Type = Check, Interval = "1s" },
    };
}

/// <summary>The pair that setup builds, with its timers, several services, and one client for each.</summary>
internal sealed class SiteCluster : IDisposable
{
    internal static readonly IReadOnlyList<Site> Sites =
    [
        new("shop", 80, [1, 2], ServerCheckType.Http), new("blog", 80, [3], ServerCheckType.Tcp),
        new("api", 8080, [4], ServerCheckType.None), new("db", 5432, [5, 6], ServerCheckType.Tcp, ServiceMode.Tcp),
        new("broker", 5672, [8, 9], ServerCheckType.Tcp, ServiceMode.Forward),
    ];

    internal const int MaxConnections = 1000;

    private const int RequestTimeoutMs = 1000;
    private static readonly TimeSpan RequestInterval = TimeSpan.FromMilliseconds(100), Life = TimeSpan.FromHours(2);

    private readonly WebServers? servers;
    private readonly EchoServers? echo;
    private readonly List<ReportedClient> clients = [];

    internal SiteCluster(MachinePauses pauses)
    {
        Cluster = new ReferenceCluster(TimerProfile.Setup, haproxy: ReferenceHaproxy.Setup);
        try
        {
            servers = new WebServers(Lab);
            echo = EchoServers.In(Lab);
            Reports = new ClusterReports(Cluster);
            foreach (var node in Cluster.Nodes)
            {
                node.Node.Write(LoadBalancerClient.HaproxyFile,
                    $"{LoadBalancerCluster.GlobalSection}    stats socket {LoadBalancerCluster.StatsSocket}\n"
                    + $"    maxconn {MaxConnections}\n");
                node.KeepApi();
            }

            Reports.AwaitApis();
            foreach (var node in Cluster.Nodes) node.KeepAgent();
            foreach (var node in Lab.Nodes) new LoadBalancerClient(node).WaitUntilCurrent();
            foreach (var site in Sites) new LoadBalancerClient(Lab.S1).Put(site.Definition);
            new LoadBalancerClient(Lab.S1).Put(echo.Service());
            foreach (var site in Sites)
                clients.Add(new(
                    new Probe(Lab, RequestInterval, Life, RequestTimeoutMs, site.Port, site.Host), site.Id));
            Reporting = new ReportingRules(Reports, clients, pauses);
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    internal ReferenceCluster Cluster { get; }

    internal Laboratory Lab => Cluster.Lab;

    internal ClusterReports Reports { get; }

    internal ReportingRules Reporting { get; }

    internal IReadOnlyList<ReportedClient> Clients => clients;

    /// <summary>The node that holds the virtual IP.</summary>
    internal HaNode Active => Cluster.Nodes.FirstOrDefault(node => Lab.Vip.IsOnlyOn(node.Node)) ?? Cluster.S1;

    /// <summary>Opens mirrored TCP connections and UDP flows to servers that have no faults.</summary>
    internal EchoClients OpenMirrored()
    {
        var opened = EchoClients.Open(Lab.Client.Namespace, echo!.Service(), count: 5);
        LabClock.WaitUntil(() => EchoClients.AreMirrored(Lab), LoadBalancerClient.Timeout,
            static () => "the standby is not in sync");
        LabClock.Pause(TimeSpan.FromMilliseconds(20));
        return opened;
    }

    public void Dispose()
    {
        Reports?.Dispose();
        foreach (var client in clients) client.Probe.Dispose();
        servers?.Dispose();
        echo?.Dispose();
        Cluster.Dispose();
    }
}
