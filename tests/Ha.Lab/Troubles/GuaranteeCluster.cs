using System.Net;
using System.Text.Json.Nodes;
using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Routed;

namespace Ha.Lab.Troubles;

/// <summary>A cluster as setup configures it, with one service and a short <c>drain</c>.</summary>
internal sealed class GuaranteeCluster : IDisposable
{
    internal const int DrainSeconds = 5;

    private readonly Stack<IDisposable> parts = new();
    private readonly ReferenceCluster? linked;
    private readonly RoutedPair? routed;

    internal GuaranteeCluster(GuaranteePlan plan, bool takesOverEarly)
    {
        Service = new(IPAddress.Parse(plan.IsRouted ? RoutedPair.Address : Laboratory.VirtualAddress),
            plan.Service switch { ServiceShape.Http => 8000, ServiceShape.Https => 443, _ => 5432 });
        try
        {
            if (plan.IsRouted) routed = StartRouted(plan.Cluster);
            else linked = StartLinked(plan.Cluster == ClusterShape.Three ? 3 : 2);
            Own(new WebServers(Lab));
            foreach (var node in Lab.Nodes) new LoadBalancerClient(node).WaitUntilCurrent(Lab.Nodes.Count);
            if (!plan.IsRouted) ShortenDrain();
            AddService(plan.Service);
            if (plan.Cluster == ClusterShape.Pair && !takesOverEarly) Run(Lab.S1, "early-takeover", "off", "--wait");
            if (plan.Cluster != ClusterShape.Witness) return;
            Witness = Own(new LabWitness(Lab));
            Witness.AddTo(arguments => Lab.S1.Start(["ha-agent", .. arguments]));
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    internal Laboratory Lab => linked?.Lab ?? routed!.Lab;

    internal IPEndPoint Service { get; }

    internal LabWitness? Witness { get; }

    internal string Transcript => linked?.Transcript ?? routed!.Diagnostics();

    /// <summary>The address from which a node connects to the servers.</summary>
    internal string SourceOf(LabNode node) => routed is null ? node.Address : $"10.{node.Name[^1]}.0.2";

    internal string Run(LabNode node, params string[] arguments) =>
        ServerOf(node)?.Run(["ha-agent", .. arguments]) ?? node.Run(["ha-agent", .. arguments]);

    internal void SignalAgent(LabNode node, int signal)
    {
        foreach (var agent in ServerOf(node)?.Processes(HaNode.AgentProcess) ?? node.Processes(HaNode.AgentProcess))
            LabNode.Signal(agent, signal);
    }

    internal void Boot(LabNode node)
    {
        if (ServerOf(node) is { } server)
        {
            routed!.Boot(server);
            return;
        }

        node.Boot();
        linked!.Nodes.Single(one => one.Node == node).KeepAgent();
    }

    /// <summary>Waits until all nodes are idle members that could serve, and know the service's port.</summary>
    internal void AwaitReady() => LabClock.WaitUntil(() =>
    {
        LabClock.Pause(TimeSpan.FromMilliseconds(200));
        return Lab.Nodes.Select(ControlClient.Snapshot).All(cluster => cluster is { Transition: null, View: { } view }
            && view.Members.Length == Lab.Nodes.Count && cluster.Arbiter is null or { Holder: not null }
            && cluster.Groups.All(static group => group.State == GroupState.Active
                && group.Resources.SelectMany(static part => part.Nodes).All(static on => on.WaitsFor is null))
            && cluster.Checks.SelectMany(static check => check.Nodes).All(static on => on.State == CheckState.Healthy)
            && cluster.ServiceProbes.Any(probe => probe is { IsStandby: false, Problem: null }
                && probe.Port == Service.Port));
    }, LoadBalancerClient.Timeout, static () => "the cluster has not become ready");

    public void Dispose()
    {
        while (parts.TryPop(out var part)) part.Dispose();
    }

    private T Own<T>(T part) where T : IDisposable
    {
        parts.Push(part);
        return part;
    }

    private Server? ServerOf(LabNode node) => routed?.Both.Single(server => server.Host == node);

    private ReferenceCluster StartLinked(int nodes)
    {
        var cluster = Own(new ReferenceCluster(TimerProfile.Setup, nodes, ReferenceHaproxy.Setup));
        foreach (var node in cluster.Nodes)
        {
            node.Node.Write(LoadBalancerClient.HaproxyFile,
                $"{LoadBalancerCluster.GlobalSection}    stats socket {LoadBalancerCluster.StatsSocket}\n");
            node.KeepAgent();
        }

        return cluster;
    }

    private RoutedPair StartRouted(ClusterShape shape)
    {
        var (pair, isBgp) = (Own(new RoutedPair()), shape == ClusterShape.Bgp);
        Own<IDisposable>(isBgp ? BgpRouter.Start(pair.Lab, "bird") : CloudNetwork.StartHetzner(pair));
        pair.Follow(isBgp ? BgpRouter.Manual : CloudNetwork.Manual, "Set up a pair");
        return pair;
    }

    private void ShortenDrain()
    {
        var document = JsonNode.Parse(Run(Lab.S1, "config", "show"))!;
        document["resources"]!.AsArray().Single(static one => (string?)one!["id"] == "vip")!["parameters"]!["drain"] =
            $"{DrainSeconds}";
        Lab.S1.Write("/run/new.json", document.ToJsonString());
        Run(Lab.S1, "config", "set", "/run/new.json", "--wait");
    }

    private void AddService(ServiceShape shape)
    {
        if (shape == ServiceShape.Https)
            Run(Lab.S1, "certificate", "add", "site", "--self-signed", "--domain", "site.test", "--wait");
        string[] options = shape switch
        {
            ServiceShape.Http => [],
            ServiceShape.Https => ["--certificate", "site"],
            ServiceShape.Tcp => ["--mode", "tcp", "--writes", "all"],
            ServiceShape.Database => ["--template", "database", "--writes", "all"],
        };
        Run(Lab.S1, ["service", "add", "site", "--listen", $"{Service}", "--server", WebServers.Address(1), "--server",
            WebServers.Address(2), .. options, "--wait"]);
    }
}
