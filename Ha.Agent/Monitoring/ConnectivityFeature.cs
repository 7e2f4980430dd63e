using Ha.Agent.Addresses.Vips;
using Ha.Agent.Monitoring.Connectivity;
using Ha.Agent.Node.Features;
using Ha.Core.Contracts;

namespace Ha.Agent.Monitoring;

/// <summary>Reports which side of a partition is connected: by the ping nodes, and by the clients' traffic.</summary>
internal sealed class ConnectivityFeature : Feature
{
    private readonly PingNodes pings;
    private readonly ClientTrafficWatch traffic;

    public ConnectivityFeature(AgentContext agent, VirtualIpKeeper addresses)
    {
        var (settings, reports) = (agent.Settings, agent.Reports);
        pings = new(settings.PingNodes, settings.Keepalive, settings.Deadping, agent.Inputs.TryPost, reports.Warn);
        traffic = new(HeldDuringPartition, agent.Inputs.TryPost, reports.Warn);

        IEnumerable<(string Resource, IPAddress Address)> HeldDuringPartition() =>
            agent.Cluster is { } cluster && MayBePartitioned(cluster)
                ? addresses.Managed.Where(static vip => vip.Phase == AddressPhase.Held)
                    .Select(static vip => (vip.Resource, vip.Settings.Address))
                : [];
    }

    public override void Observe(ClusterSnapshot snapshot) => traffic.Observe(MayBePartitioned(snapshot));

    public override void Dispose()
    {
        pings.Dispose();
        traffic.Dispose();
    }

    private static bool MayBePartitioned(ClusterSnapshot cluster) =>
        cluster.Nodes.Any(static node => node.MayStillServe || node.State == NodeState.HalfConnected);
}
