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

    /// <summary>Null while no node reports a failure.</summary>
    public static ReachBans? Of(ActiveConfiguration configuration, ClusterState state) =>
        state.Nodes.All(static node => node.Sightings is null) ? null : new(configuration, state);

    /// <summary>The nodes that no client reaches.</summary>
    public ImmutableArray<ConnectivityBan> FindUnreached() => Ban(IsUnreached);

    /// <summary>The nodes that close ports which the owner admits. Any fault of the owner outweighs that.</summary>
    public ImmutableArray<ConnectivityBan> FindPartlyClosed() =>
        Ban((address, node) => !IsChosen(address, node) && !FindLostPorts(address, node).IsEmpty);

    /// <summary>Why clients would not reach a virtual IP on a node; null if nothing shows that.</summary>
    public UnreachableNode? Describe(string address, string name)
    {
        if (members.Find(member => member.Name == name) is not { } node) return null;
        if (IsClosed(address, node) || (Fails(address, node) && IsUnreached(address, node)))
            return new(name, Text(address), ClosedPortsOf(address, node));
        return FindLostPorts(address, node) is [_, ..] lost ? new(name, Text(address), lost) : null;
    }

    private static Sight Best(IEnumerable<Sight> sights) => sights.Aggregate(Sight.Blind, static (best, sight) =>
        best == Sight.Served || sight == Sight.Blind ? best : sight);

    private ImmutableArray<ConnectivityBan> Ban(Func<string, NodeSituation, bool> isBanned) =>
    [
        .. (from address in configuration.ObservedAddresses
            from node in members
            where isBanned(address, node)
            select new ConnectivityBan(configuration.GroupOf(address)!.Id, node.Name,
                new NodeReason(NodeReasonKind.ClosedToClients, Text(address))))
            .DistinctBy(static ban => (ban.Group, ban.Node)),
    ];

    private bool IsUnreached(string address, NodeSituation node) => members.Exists(other => IsOpen(address, other))
        && (Fails(address, node) || (members.Exists(other => Fails(address, other))
            ? !Holds(address, node) && !IsOpen(address, node) : IsClosed(address, node) && !IsChosen(address, node)));

    // An operator can force a move to a node that only the peers cannot reach.
    private bool IsChosen(string address, NodeSituation node) =>
        state.Intents.Pins.GetValueOrDefault(configuration.GroupOf(address)!.Id) == node.Name;

    // The service's ports are closed on this standby, and open on another node.
    private bool IsClosed(string address, NodeSituation node) => HostOf(address, node.Name) == Sight.Failed
        && !Holds(address, node) && members.Exists(other => HostOf(address, other.Name) == Sight.Served);

    private ImmutableArray<int> FindLostPorts(string address, NodeSituation node) =>
        HostOf(address, node.Name) != Sight.Served || Holds(address, node) ? []
            : ClosedPortsOf(address, node).RemoveAll(port => !members.Exists(owner => Holds(address, owner)
                && sightings[(address, owner.Name)].Any(one =>
                    one.Seen is { Host: Sight.Served, ClosedPorts: { } closed } && !closed.Contains(port))));

    private ImmutableArray<int> ClosedPortsOf(string address, NodeSituation node) => sightings[(address, node.Name)]
        .Select(static one => one.Seen.ClosedPorts).OfType<ImmutableArray<int>>().DefaultIfEmpty([])
        .Aggregate(static (all, closed) => all.RemoveAll(port => !closed.Contains(port)));

    private string Text(string address) => configuration.Find(address)!.Vip!.Address;

    private bool Holds(string address, NodeSituation node) =>
        configuration.ReportOf(address, node.Resources) is { } report
        && (report.State is ResourceState.Started or ResourceState.Starting || report.Phase().IsClaim());

    private bool IsOpen(string address, NodeSituation node) =>
        HostOf(address, node.Name) == Sight.Served && !Fails(address, node);

    // The node's own responses show that clients still reach it. Without ARP, only those do that know it already.
    // The first report of a failure asks the other members for theirs, and any of those may refute it.
    private bool Fails(string address, NodeSituation node)
    {
        var seen = sightings[(address, node.Name)].ToLookup(one => one.Observer == node.Name, static one => one.Seen);
        if (Best(seen[false].Select(static one => one.Address)) != Sight.Failed) return false;
        return !Holds(address, node) || (members.TrueForAll(static member => member.Sightings is not null)
            && (seen[false].Any(static one => one.IsUnresolved)
                || !seen[true].Any(static one => one.Address == Sight.Served)));
    }

    private Sight HostOf(string address, string node) =>
        Best(sightings[(address, node)].Select(static one => one.Seen.Host));
}
