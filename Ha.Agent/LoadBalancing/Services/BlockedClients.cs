using Ha.Agent.Linux.Netlink;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// Aborts the connections of the clients that a new configuration blocks, because HAProxy's old worker would serve them
/// by the old rules. A configuration is adopted after its rollout, so the next connection meets the new ones. Belongs
/// to one thread.
/// </summary>
internal sealed class BlockedClients(ConfigurationDocument first, Action<string> warn)
{
    private ConfigurationDocument known = first;

    public void Poll(ConfigurationDocument present)
    {
        var earlier = known;
        known = present;
        if (ReferenceEquals(earlier, present) || !ServiceTopology.ServicesDiffer(earlier, present)) return;
        var blocks = new NewBlocks(new ServiceTopology(earlier).Services, new ServiceTopology(present).Services);
        var hosts = blocks.Ports.Select(static port => port.Host).Distinct()
            .ToDictionary(static host => ClientConnection.ReadAddress(IPAddress.Parse(host).GetAddressBytes()));
        if (hosts.Count == 0) return;
        try
        {
            using var table = new ConnectionTable();
            table.Abort(hosts.Keys.ToHashSet(), connection => blocks.Includes(
                    new(hosts[connection.Own], connection.OwnPort), ClientConnection.AddressOf(connection.Client)),
                ClientConnection.MaxPerNode);
        }
        catch (NetlinkException refused)
        {
            warn($"Blocked clients keep their open connections: {refused.Message}. Restart HAProxy to close them.");
        }
    }
}
