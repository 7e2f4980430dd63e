using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Model;
using Ha.Core.Monitoring.Health;
using Ha.Core.Tests.ClusterConfiguration;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Health;

/// <summary>Real engines with a default service check, and probe results that follow from a test's faults.</summary>
internal sealed class ProbedCluster
{
    private const string Address = "192.168.1.100";

    private readonly List<string> holders = ["s1"];
    private readonly bool isCold;
    private readonly string group;

    public ProbedCluster(bool isCold = false, bool failback = false, params string[] names)
    {
        this.isCold = isCold;
        Cluster = new ScenarioCluster(names: names) { Keepalive = TimeSpan.FromMilliseconds(500) };
        var example = Documents.Good(
            File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "examples", isCold ? "cold.json" : "warm.json")));
        group = isCold ? example.Groups[0].Id : HaproxyCluster.Address;
        var document = example with
        {
            Version = new ConfigurationVersion(2, 0),
            Options = (example.Options ?? new()) with { Failback = failback },
            Checks = [new() { Id = "service", Type = CheckKind.Service, Effect = new() { Group = group } }],
        };
        foreach (var name in Cluster.Names)
        {
            Cluster[name].History = ConfigurationHistory.Empty.Adopt(document, "setup", Cluster.Clock.Wall, "");
            Start(name);
        }

        Cluster.RunUntil(() => Cluster["s1"].Runs(HaproxyCluster.Address), HaproxyCluster.Long);
        Run(5);
    }

    public ScenarioCluster Cluster { get; }

    /// <summary>The nodes that have held the virtual IP, in order.</summary>
    public string Holders => string.Join(' ', holders);

    /// <summary>The ports in each node's files.</summary>
    public Func<string, int[]> Ports { get; set; } = _ => [80, 443];

    /// <summary>Ports that fail on a node in any role.</summary>
    public HashSet<(string Node, int Port)> Broken { get; } = [];

    /// <summary>Whether a probe from the first node to the virtual IP on the second fails for another reason.</summary>
    public Func<string, string, bool> FailsThroughVirtualIp { get; set; } = (_, _) => false;

    /// <summary>Nodes whose firewall has begun to reject port 80 for other hosts.</summary>
    public HashSet<string> Firewalled { get; } = [];

    /// <summary>Whether the active node probes the standbys. Not so if they listen only on the virtual IP.</summary>
    public bool ProbesFromOutside { get; set; } = true;

    /// <summary>Backends, each with one server, that are down on a node. Only the active node reports them empty.
    /// </summary>
    public HashSet<(string Node, string Backend)> Down { get; } = [];

    /// <summary>Changes the snapshot that the checks read.</summary>
    public Func<ClusterSnapshot, ClusterSnapshot> Distort { get; set; } = snapshot => snapshot;

    public int FailedChecks => Cluster.Names.Sum(name => Cluster[name].Events.Count(static raised =>
        raised.Kind is EventKind.CheckFailed or EventKind.CheckFlapping or EventKind.CheckOverruled));

    public CheckState StateOn(string node) =>
        Cluster[node].Snapshot.Checks[0].Nodes.Single(there => there.Node == node).State;

    /// <summary>Starts an agent, which remembers nothing.</summary>
    public void Start(string node)
    {
        var comparison = new ServiceComparison();
        Cluster[node].Trouble = _ =>
            comparison.FindFault(Distort(Observe(Cluster[node].Snapshot)), group, Cluster.Now)?.Text;
        Cluster[node].IsTroubleConclusive = () => comparison.IsConclusive;
        Cluster[node].TroubleSparesConnections = () => comparison.SparesConnections;
        Cluster[node].Start();
    }

    public void Run(int seconds)
    {
        for (var step = 0; step < seconds * 10; step++)
        {
            Cluster.Run(TimeSpan.FromMilliseconds(100));
            if (Holder is { } holder && holder != holders[^1]) holders.Add(holder);
        }
    }

    private string? Holder => Cluster.HoldersOf(HaproxyCluster.Address).FirstOrDefault();

    private ClusterSnapshot Observe(ClusterSnapshot snapshot)
    {
        var running = Down.Where(down => Cluster[down.Node].Runs(HaproxyCluster.Haproxy)).ToList();
        return snapshot with
        {
            ServiceProbes = [.. Cluster.Names.SelectMany(from => Ports(from).SelectMany(port => Probes(from, port)))],
            DownServers = [.. running.Select(static down =>
                new DownServer(down.Node, HaproxyCluster.Haproxy, down.Backend, "server"))],
            EmptyBackends = [.. running.Where(down => down.Node == Holder)
                .Select(static down => new EmptyBackend(down.Node, HaproxyCluster.Haproxy, down.Backend))],
        };
    }

    private IEnumerable<ServiceProbe> Probes(string from, int port)
    {
        if (Holder is not { } holder) yield break;
        var fails = Broken.Contains((holder, port)) || !Ports(holder).Contains(port)
            || FailsThroughVirtualIp(from, holder) || (from != holder && IsFirewalled(holder));
        yield return new(from, group, holder, Address, port, fails ? "refused" : null);
        if (from == holder || isCold) yield break;
        yield return new(from, group, from, Address, port, Broken.Contains((from, port)) ? "refused" : null)
        {
            IsStandby = true,
        };
        if (!ProbesFromOutside) yield break;
        yield return new(holder, group, from, Address, port,
            Broken.Contains((from, port)) || IsFirewalled(from) ? "refused" : null)
        {
            IsStandby = true,
        };

        bool IsFirewalled(string node) => port == 80 && Firewalled.Contains(node);
    }
}
