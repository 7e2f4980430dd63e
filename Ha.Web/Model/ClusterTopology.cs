namespace Ha.Web.Model;

/// <summary>The cluster as the overview draws it: groups, nodes and services, and the wires between them.</summary>
public sealed class ClusterTopology
{
    /// <summary>Further services are summarized, so that the topology fits a laptop screen.</summary>
    public const int MaxServices = 5;

    /// <summary>With more groups, their cards are collapsed and have no wires to standby nodes.</summary>
    public const int MaxExpandedGroups = 2;

    public const string MoreAnchor = "more";

    private readonly ClusterSnapshot cluster;

    public ClusterTopology(ClusterSnapshot cluster, ClusterVerdict health, List<TopologyService> services)
    {
        this.cluster = cluster;
        var needed = cluster.Groups.Where(HasVirtualIp).SelectMany(static group => group.Needs).ToHashSet();
        Groups =
        [
            .. cluster.Groups.Select(group => new GroupStatus(cluster, health, group))
                .Where(status => HasVirtualIp(status.Group) || !needed.Contains(status.Group.Id) || NeedsCard(status))
                .OrderBy(static status => status.Appearance.Tone != Tone.Bad)
                .ThenBy(static status => !HasVirtualIp(status.Group)),
        ];
        AllServices = services;
        if (services.Count <= MaxServices)
        {
            (Services, MoreServices) = (services, []);
            return;
        }

        var ranked = services.OrderBy(static service => Rank(service.Appearance.Tone)).ToList();
        (Services, MoreServices) = (ranked[..(MaxServices - 1)], ranked[(MaxServices - 1)..]);
    }

    /// <summary>The groups that have a card: failed ones, then virtual IPs, then the rest.</summary>
    public List<GroupStatus> Groups { get; }

    public List<TopologyService> AllServices { get; }

    /// <summary>The services that have a row. If not all fit, those with problems come first.</summary>
    public List<TopologyService> Services { get; }

    public List<TopologyService> MoreServices { get; }

    public static bool HasVirtualIp(GroupSnapshot group) =>
        group.Resources.Any(static resource => resource.Vip is not null);

    public static string Anchor(GroupSnapshot group) => $"group:{group.Id}";

    public static string Anchor(NodeSnapshot node) => $"node:{node.Name}";

    public static string Anchor(TopologyService service) => service.Subject?.Id ?? $"resource:{service.Resource}";

    /// <summary>Whether clients arrive at a node.</summary>
    public bool IsServing(NodeSnapshot node) =>
        Groups.Exists(status => HasVirtualIp(status.Group) && Holds(status, node));

    /// <summary>All wires, with those that carry traffic last, so that they are drawn on top.</summary>
    public IEnumerable<TopologyWire> Wires() => cluster.Nodes
        .SelectMany(node => Groups.Select(status => WireTo(node, status)).Concat(WiresFrom(node)))
        .OfType<TopologyWire>().OrderBy(static wire => wire.Kind);

    // A clone behind a virtual IP appears on its nodes, unless the operator has to act on it.
    private static bool NeedsCard(GroupStatus status) =>
        status.Group.State is GroupState.Failed or GroupState.Blocked or GroupState.Conflict or GroupState.Partial
        || status.Candidates.Any(static candidate => candidate.Action == VerdictAction.TryAgain);

    private static int Rank(Tone tone) =>
        tone switch { Tone.Bad => 0, Tone.Warning => 1, Tone.Unknown or Tone.Busy => 2, _ => 3 };

    private static bool Holds(GroupStatus status, NodeSnapshot node) => status.Group.ActiveOn.Contains(node.Name)
        || status.Duplicates.Any(duplicate => duplicate.Node == node.Name || duplicate.OtherNode == node.Name);

    private TopologyWire? WireTo(NodeSnapshot node, GroupStatus status)
    {
        var (from, to) = (Anchor(status.Group), Anchor(node));
        if (status.Group.State == GroupState.Moving && status.Group.PlacedOn == node.Name)
            return new(from, to, WireKind.Moving, GroupAppearance.Of(GroupState.Moving).ToneClass);
        if (Holds(status, node)) return new(from, to, WireKind.Active, status.On(node).ToneClass);
        return Groups.Count > MaxExpandedGroups ? null : new(from, to, WireKind.Standby, status.On(node).ToneClass);
    }

    private IEnumerable<TopologyWire> WiresFrom(NodeSnapshot node) => Services
        .Select(service => (To: Anchor(service), Service: service))
        .Concat(MoreServices.Select(static service => (To: MoreAnchor, Service: service)))
        .Where(target => target.Service.Nodes.Contains(node.Name)).DistinctBy(static target => target.To)
        .Select(target => new TopologyWire(
            Anchor(node), target.To, WireKind.Active, target.Service.Appearance.ToneClass));
}

/// <summary>A line between two cards of the topology, which are identified by their anchors.</summary>
public sealed record TopologyWire(string From, string To, WireKind Kind, string ToneClass);

/// <summary>Each kind has its own line style.</summary>
public enum WireKind
{
    /// <summary>The node does not run the group.</summary>
    Standby,

    /// <summary>The group is starting on the node.</summary>
    Moving,

    /// <summary>Traffic takes this path.</summary>
    Active,
}
