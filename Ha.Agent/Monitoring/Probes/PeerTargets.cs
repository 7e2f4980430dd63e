using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Exchanges the ports that nodes serve on their own addresses. A node's probes of itself bypass its firewall, so
/// another node has to test them. Belongs to one thread.
/// </summary>
/// <param name="post">Passes a message to the engine.</param>
internal sealed class PeerTargets(Func<ClusterInput, bool> post) : IDisposable
{
    private readonly SharedList<WildcardPort> announcements = new(PeerTopics.WildcardPorts,
        ServiceJson.Default.ImmutableArrayWildcardPort, static port => port.Node, post, ServicePorts.MaxPorts);

    private readonly LocalNetwork network = new();

    public void Dispose() => network.Dispose();

    /// <summary>Stores a peer's announcement. Ignores other topics.</summary>
    public void Receive(SideMessageReceived message) => announcements.Receive(message);

    /// <summary>Announces the ports that this node serves on any address.</summary>
    public void Announce(ClusterSnapshot cluster, IEnumerable<ProbeTarget> wildcards)
    {
        network.Invalidate();
        var virtualIps = cluster.Groups.SelectMany(static group => group.Resources)
            .Select(static resource => resource.Vip?.Address).ToHashSet();
        var ports = new List<WildcardPort>();
        foreach (var target in wildcards)
        {
            if (network.To(target.Address).Own?.ToString() is { } own && !virtualIps.Contains(own))
                ports.Add(new WildcardPort(cluster.Node, target.Address.ToString(), target.Port.Number, own));
        }

        announcements.Publish(cluster, ports);
    }

    /// <summary>One TCP target for each port of the service and each peer that has announced it.</summary>
    public IEnumerable<ProbeTarget> For(ClusterSnapshot cluster, IEnumerable<ProbeTarget> service)
    {
        var announced = announcements.All(cluster).Where(port => port.Node != cluster.Node)
            .ToLookup(static port => (port.Address, port.Port));
        foreach (var target in service)
        {
            foreach (var port in announced[(target.Address.ToString(), target.Port.Number)])
            {
                if (!IPAddress.TryParse(port.OwnAddress, out var address)) continue;
                yield return new ProbeTarget(target.Group, target.Resource, target.Address,
                    target.Port with { Protocol = ProbeProtocol.Tcp }, ProbeRoute.Peer)
                {
                    Peer = new PeerAddress(port.Node, address),
                };
            }
        }
    }
}
