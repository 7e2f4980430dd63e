using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>Bans a group from a node because another node has a better network.</summary>
public sealed record ConnectivityBan(string Group, string Node, NodeReason Why)
{
    public LocationConstraint ToConstraint() => new()
    {
        Id = $"connectivity-{Group}", Resource = Group, Node = Node, Score = -Score.Infinity, Why = Why,
    };
}

/// <summary>
/// Bans nodes with worse connectivity, like Heartbeat's ipfail. A group moves only if its node has definitely lost a
/// ping node that another definitely reaches, and both are stable. It moves back only once the original node has fully
/// recovered.
/// </summary>
internal static class ConnectivityBans
{
    public static ImmutableArray<ConnectivityBan> Find(ActiveConfiguration configuration, ClusterState state)
    {
        var nodes = Compared(state);
        if (nodes.Length < 2) return [];
        var bans = ImmutableArray.CreateBuilder<ConnectivityBan>();
        var reasons = new Dictionary<(string Node, string Other), NodeReason>();
        foreach (var group in configuration.Groups)
        {
            if (group.IsClone) continue;
            foreach (var node in nodes)
            {
                foreach (var other in nodes)
                {
                    if (other == node || other.Leaving || state.Intents.Standby.Contains(other.Name)
                        || !IsWorse(configuration, node, other, group, nodes)) continue;
                    if (!reasons.TryGetValue((node.Name, other.Name), out var reason))
                        reasons[(node.Name, other.Name)] = reason = Compare(node, other);
                    bans.Add(new ConnectivityBan(group.Id, node.Name, reason));
                    break;
                }
            }
        }

        return bans.ToImmutable();
    }

    public static bool HasLostPingNodes(ClusterState state, NodeSituation node)
    {
        var nodes = Compared(state);
        return nodes.Contains(node) && nodes.Any(other => IsBehind(node, other, nodes));
    }

    private static NodeReason Compare(NodeSituation node, NodeSituation other)
    {
        return new NodeReason(NodeReasonKind.FewerPingNodes, other.Name)
        {
            Evidence = NodeReasonMessages.PlacementPingCounts(Reached(node), Total(node), Reached(other), Total(other)),
        };

        static int Reached(NodeSituation from) => from.Connectivity!.Nodes
            .Count(static ping => ping.State is PingState.Answers or PingState.Late or PingState.Returning);

        static int Total(NodeSituation from) =>
            from.Connectivity!.Nodes.Count(static ping => ping.State is not (PingState.Own or PingState.Unknown));
    }

    private static ImmutableArray<NodeSituation> Compared(ClusterState state) =>
        [.. state.Nodes.Where(static node => node is { Presence: NodePresence.Member, Connectivity.Moves: true })];

    private static bool IsBehind(NodeSituation node, NodeSituation other, ImmutableArray<NodeSituation> nodes) =>
        Count(node, other, nodes, static state => state == PingState.Dead)
            > Count(other, node, nodes, static state => state != PingState.Answers);

    private static bool IsWorse(ActiveConfiguration configuration,
        NodeSituation node, NodeSituation other, ResourceGroup group, ImmutableArray<NodeSituation> nodes)
    {
        if (Runs(configuration, node, group))
            return node.IsConnectivitySteady && other.IsConnectivitySteady && IsBehind(node, other, nodes);

        // A node that does not run the group can wait until its connectivity is certain.
        return Runs(configuration, other, group)
            ? Count(node, other, nodes, static state => state != PingState.Answers)
                > Count(other, node, nodes, static state => state == PingState.Dead)
            : Count(node, other, nodes, static state => state is PingState.Dead or PingState.Returning)
                > Count(other, node, nodes, static state => state != PingState.Answers);
    }

    // An address of the cluster itself says nothing about the network, nor does a name that one of the two cannot
    // resolve.
    private static int Count(NodeSituation node, NodeSituation other, ImmutableArray<NodeSituation> nodes,
        Func<PingState, bool> isMissing)
    {
        var count = 0;
        foreach (var one in node.Connectivity!.Nodes)
        {
            if (one.State == PingState.Unknown || !isMissing(one.State)
                || StateOf(other, one.Name) == PingState.Unknown
                || nodes.Any(any => StateOf(any, one.Name) == PingState.Own)) continue;
            count++;
        }

        return count;
    }

    private static PingState? StateOf(NodeSituation node, string name)
    {
        foreach (var one in node.Connectivity!.Nodes)
        {
            if (one.Name == name) return one.State;
        }

        return null;
    }

    private static bool Runs(ActiveConfiguration configuration, NodeSituation node, ResourceGroup group) =>
        group.Resources.Any(resource => configuration.ReportOf(resource.Id, node.Resources)?.State
            is ResourceState.Started or ResourceState.Starting);
}
