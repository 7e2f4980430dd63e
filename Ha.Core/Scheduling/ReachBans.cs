using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>
/// Keeps groups of virtual IPs off the nodes that clients cannot reach, while they can reach another
/// (docs/internals/partition-handling.md#ownership-of-addresses).
/// </summary>
/// <remarks>
/// Only a difference between the nodes counts, because a firewall may admit the clients and not the peers. One node's
/// success outweighs another's failure.
/// </remarks>
internal sealed class ReachBans(ActiveConfiguration configuration, ClusterState state)
{
    private readonly List<NodeSituation> members =
        [.. state.Nodes.Where(static node => node.Presence == NodePresence.Member)];

    private readonly ILookup<(string Resource, string Node), (string Observer, NodeSighting Seen)> sightings = state
        .Nodes.Where(static node => node.Presence == NodePresence.Member)
        .SelectMany(static node => (node.Sightings ?? []).Select(seen => (Observer: node.Name, Seen: seen)))
        .ToLookup(static one => (one.Seen.Resource, one.Seen.Node));

    public static ImmutableArray<ConnectivityBan> Find(ActiveConfiguration configuration, ClusterState state)
    {
        if (state.Nodes.All(static node => node.Sightings is null)) return [];
        var bans = new ReachBans(configuration, state);
        return [.. configuration.ObservedAddresses.SelectMany(bans.Of).DistinctBy(static ban => (ban.Group, ban.Node))];
    }

    /// <summary>Whether the service's ports are closed on a node, and open on another.</summary>
    public bool IsClosed(string address, string node) => HostOf(address, node) == Sight.Failed
        && members.Exists(other => HostOf(address, other.Name) == Sight.Served);

    private static Sight Best(IEnumerable<Sight> sights) => sights.Aggregate(Sight.Blind, static (best, sight) =>
        best == Sight.Served || sight == Sight.Blind ? best : sight);

    private IEnumerable<ConnectivityBan> Of(string address)
    {
        var group = configuration.GroupOf(address)!.Id;
        if (!members.Exists(node => IsOpen(address, node))) yield break;
        var isFailing = members.Exists(node => Fails(address, node));
        foreach (var node in members)
        {
            // An operator can force a move to a node that only the peers cannot reach.
            var isBanned = Fails(address, node) || (!Holds(address, node) && (isFailing ? !IsOpen(address, node)
                : IsClosed(address, node.Name) && state.Intents.Pins.GetValueOrDefault(group) != node.Name));
            if (isBanned)
                yield return new(group, node.Name, new NodeReason(NodeReasonKind.ClosedToClients, Text(address)));
        }
    }

    private string Text(string address) => configuration.Find(address)!.Vip!.Address;

    private bool Holds(string address, NodeSituation node) =>
        configuration.ReportOf(address, node.Resources) is { } report
        && (report.State is ResourceState.Started or ResourceState.Starting || report.Phase().IsClaim());

    private bool IsOpen(string address, NodeSituation node) =>
        HostOf(address, node.Name) == Sight.Served && !Fails(address, node);

    // The node's own responses show that clients still reach it. Without ARP, only those do that know it already.
    private bool Fails(string address, NodeSituation node)
    {
        var seen = sightings[(address, node.Name)].ToLookup(one => one.Observer == node.Name, static one => one.Seen);
        return Best(seen[false].Select(static one => one.Address)) == Sight.Failed
            && (seen[false].Any(static one => one.IsUnresolved) || !Holds(address, node)
                || !seen[true].Any(static one => one.Address == Sight.Served));
    }

    private Sight HostOf(string address, string node) =>
        Best(sightings[(address, node)].Select(static one => one.Seen.Host));
}
