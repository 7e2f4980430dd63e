using Ha.Agent.Addresses.Vips;
using Ha.Agent.Monitoring.Connectivity;
using Ha.Agent.Monitoring.Probes;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Monitoring;

/// <summary>Reports which side of a partition is connected: by ping nodes, gateway and client traffic.
/// Lets the peers probe this node's firewall.</summary>
internal sealed class ConnectivityFeature : Feature
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);

    private readonly AgentContext agent;
    private readonly PingNodes pings;
    private readonly ClientTrafficWatch traffic;
    private readonly GatewayWatch gateway = new();
    private readonly LargePacketWatch largePackets = new();
    private readonly VirtualIpKeeper keeper;
    private readonly ProbeFilter filter;
    private readonly OnDemandThread thread;
    private volatile GatewayLoss? gatewayLoss;
    private Uplink uplink;

    public ConnectivityFeature(AgentContext agent, VirtualIpKeeper addresses)
    {
        var (settings, reports) = (agent.Settings, agent.Reports);
        pings = new(settings.PingNodes, settings.Keepalive, settings.Deadping, agent.Inputs.TryPost, reports.Warn);
        traffic = new(HeldDuringPartition, agent.Inputs.TryPost, reports.Warn);
        (this.agent, keeper, filter) = (agent, addresses, new(addresses.Tables));
        thread = new("connectivity", Poll, reports.Warn);

        IEnumerable<(string Resource, IPAddress Address)> HeldDuringPartition() =>
            agent.Cluster is { } cluster && MayBePartitioned(cluster)
                ? addresses.Managed.Where(static vip => vip.Phase == AddressPhase.Held)
                    .Select(static vip => (vip.Resource, vip.Settings.Address))
                : [];
    }

    public override void Start() => thread.Wake();

    public override ClusterSnapshot Complete(ClusterSnapshot snapshot) => snapshot with { GatewayLoss = gatewayLoss };

    public override void Observe(ClusterSnapshot snapshot) => traffic.Observe(MayBePartitioned(snapshot));

    public override IEnumerable<ServiceFinding> FindProblems() => largePackets.Finding is { } lost ? [lost] : [];

    public override void Dispose()
    {
        pings.Dispose();
        traffic.Dispose();
        thread.Dispose();
        filter.Dispose();
        gateway.Dispose();
        largePackets.Dispose();
    }

    private TimeSpan Poll()
    {
        if (agent.Cluster is { } cluster && gateway.Step(cluster) is var loss && loss != gatewayLoss)
        {
            gatewayLoss = loss;
            agent.Publication.Renew();
        }

        if (gateway.Uplink is var state && state != uplink && agent.Inputs.TryPost(new GatewayChanged(state)))
            uplink = state;
        if (agent.Cluster is { } current) largePackets.Step(current, gateway.Gateway);
        filter.Follow(keeper.Host, keeper.Managed);
        return LoopClocks.UntilPoll(PollInterval);
    }

    private static bool MayBePartitioned(ClusterSnapshot cluster) =>
        cluster.Nodes.Any(static node => node.MayStillServe || node.State == NodeState.HalfConnected);
}
