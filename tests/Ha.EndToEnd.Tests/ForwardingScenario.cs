using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;
using Ha.Lab.Clusters;
using Ha.Lab.Forwarding;
using Ha.Lab.Hosts;
using Ha.Lab.LoadBalancing;
using Ha.Lab.Topologies;

namespace Ha.EndToEnd.Tests;

/// <summary>A cluster as setup builds it, with echo servers for a forwarded service.</summary>
public abstract class ForwardingScenario(ITestOutputHelper output) : ClusterScenario(output)
{
    private readonly List<IDisposable> parts = [];

    protected Laboratory Lab => Cluster.Lab;

    protected ServiceDefinition Service { get; private set; } = new() { Id = "" };

    protected string[] Servers { get; private set; } = [];

    protected HaNode Active => Cluster.Nodes.First(node => node.Node.IsRunning
        && node.Snapshot?.Groups.Single(static group => group.Id == "vip").ActiveOn is [var on]
        && on == node.Node.Name);

    protected HaNode Standby => Active == S1 ? S2 : S1;

    protected ServiceHealth Health => ServiceStates.Of(S2.Snapshot!)[0];

    public override void Dispose()
    {
        parts.ForEach(static part => part.Dispose());
        base.Dispose();
        GC.SuppressFinalize(this);
    }

    /// <summary>Starts the cluster, without adding <see cref="Service"/>.</summary>
    /// <param name="prepare">Changes each node before its agent starts.</param>
    protected void Start(string topology = "plain", int nodes = 2, ReferenceHaproxy haproxy = ReferenceHaproxy.Setup,
        Action<LabNode>? prepare = null)
    {
        Build(TimerProfile.Setup, nodes, haproxy, Topology.Named(topology));
        var servers = EchoServers.In(Lab);
        parts.Add(servers);
        (Servers, Service) = (servers.Addresses, servers.Service(Lab.Topology.VirtualAddress));
        foreach (var node in Cluster.Nodes)
        {
            node.Node.Write(LoadBalancerClient.HaproxyFile,
                $"{LoadBalancerCluster.GlobalSection}    stats socket {LoadBalancerCluster.StatsSocket}\n");
            prepare?.Invoke(node.Node);
            node.KeepAgent();
        }

        foreach (var node in Lab.Nodes) new LoadBalancerClient(node).WaitUntilCurrent(nodes);
    }

    protected void Put(ServiceDefinition service)
    {
        new LoadBalancerClient(Lab.S1).Put(Service = service);
        if (service.Mirror != false) AwaitSync();
    }

    protected void Await(Func<bool> condition, string otherwise) => Assert.True(
        Ha.Lab.LabClock.Holds(condition, TimeSpan.FromSeconds(60), TimeSpan.FromMilliseconds(100)),
        $"{otherwise}\n{Cluster.Nodes.First(static node => node.Node.IsRunning).Cli("status").Output}");

    protected void AwaitSync() => Await(() => EchoClients.AreMirrored(Lab), "the standby is not in sync");

    protected void AwaitFinding(HaNode node, string? kind) => Await(() =>
        node.Snapshot!.ServiceFindings.FirstOrDefault(found => found.Node == node.Node.Name)?.Kind == kind,
        $"the finding is not {kind}");

    /// <summary>Waits until new clients reach exactly the servers with these indexes.</summary>
    protected void AwaitServers(params int[] expected) => Await(() =>
    {
        using var clients = EchoClients.Open(Lab.Client.Namespace, Service, 6,
            Service.Protocol == ForwardedProtocol.Udp ? Conversation.Datagrams : Conversation.Idle);
        return clients.Servers.SequenceEqual(expected.Select(index => Servers[index]))
            && (expected is [] || clients.All.All(static client => client.Problem is null));
    }, $"new clients do not reach the servers {string.Join(", ", expected)}");

    private protected EchoClients Open(int count = 10, LabHost? from = null, params Conversation[] kinds)
    {
        var clients = EchoClients.Open((from ?? Lab.Client).Namespace, Service, count, kinds);
        parts.Add(clients);
        Assert.Empty(clients.DescribeLost());
        return clients;
    }

    /// <summary>Lets the servers with these indexes reject everything, and all others nothing.</summary>
    protected void Fail(params int[] servers) => Lab.Gateway.LoadFirewall(
        "table ip faults { chain input { type filter hook input priority 0;\n"
        + string.Concat(servers.Select(index => $"ip daddr {Servers[index].Split(':')[0]} reject\n")) + "}; }\n");

    protected void Reboot(HaNode node)
    {
        if (node.Node.IsRunning) node.Node.Die();
        node.Node.Boot();
        node.KeepAgent();
        AwaitSync();
    }

    protected void SwitchOver() => Standby.Node.Run("ha-agent", "takeover", "--wait");

    protected void RestartAgent(HaNode node)
    {
        var generation = node.Snapshot!.Generation;
        ControlClient.Request(node.Node, new(ControlMethod.PrepareRestart));
        node.Node.Kill(HaNode.AgentProcess);
        Await(() => node.Snapshot?.Generation > generation, "the agent does not return");
        AwaitSync();
    }

    protected static int Entries(HaNode node) => node.Node.Run("cat", "/proc/net/nf_conntrack").Split('\n')
        .Count(static line => line.Contains("ESTABLISHED", StringComparison.Ordinal)
            && !line.Contains("mark=0 ", StringComparison.Ordinal));
}
