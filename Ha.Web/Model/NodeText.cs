using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

/// <summary>The descriptions shown beside a node's state.</summary>
public static class NodeText
{
    /// <summary>The node's resources and its readiness for failover.</summary>
    public static string Role(ClusterSnapshot cluster, NodeSnapshot node)
    {
        if (node.State != NodeState.Online
            && cluster.Duplicates.FirstOrDefault(duplicate => duplicate.OtherNode == node.Name) is { } conflict)
        {
            return $"Out of contact, but still responds for {conflict.Address}, as {conflict.Node} does";
        }

        var names = string.Join(
            "; ", cluster.Groups.Where(group => group.ActiveOn.Contains(node.Name)).Select(GroupAppearance.Names));
        if (cluster.Maintenance)
            return names.Length > 0 ? $"Last seen running {names}" : "No failover during maintenance";
        var obstacle = CandidatesOf(cluster, node).FirstOrDefault(candidate => candidate.Against is not null)?.Against;
        return (names, obstacle) switch
        {
            ("", null) => "Ready for failover",
            ("", _) => $"Not ready for failover: {obstacle}",
            (_, null) => $"Running {names}",
            _ => $"Running {names}. Not ready for failover: {obstacle}",
        };
    }

    /// <summary>The clients still draining on a node, over all virtual IPs; null if there are none.</summary>
    public static ClientDrain? ClientsLeft(ClusterSnapshot cluster, NodeSnapshot node)
    {
        var left = cluster.Groups.SelectMany(group => group.Resources).SelectMany(resource => resource.Nodes)
            .Where(on => on.Node == node.Name).Select(on => on.Drain).OfType<ClientDrain>()
            .Where(drain => drain.Connections > 0).ToList();
        return left.Count == 0 ? null
            : left.MaxBy(drain => drain.Until)! with { Connections = left.Sum(drain => drain.Connections) };
    }

    /// <summary>The node's readiness for each group that it does not run.</summary>
    public static IEnumerable<FailoverCandidate> CandidatesOf(ClusterSnapshot cluster, NodeSnapshot node) =>
        cluster.Groups.SelectMany(group => FailoverCandidates.Of(cluster, group))
            .Where(candidate => candidate.Node == node.Name);

    /// <summary>The command that put the node in standby; null if it is not in standby or that is unknown.</summary>
    public static CommandSnapshot? StandbyOf(ClusterSnapshot cluster, NodeSnapshot node) =>
        node.Mode != NodeMode.Standby ? null : cluster.Operations.FirstOrDefault(command =>
            command is { Kind: CommandKind.Standby, State: CommandState.Succeeded }
                && command.Command?.Node == node.Name);

    /// <summary>
    /// Snapshots are pushed on changes, not per heartbeat, so the time is useful only once heartbeats stop.
    /// </summary>
    public static string LastSeen(NodeSnapshot node, Moment now) => (node, node.LastHeardAt) switch
    {
        ({ State: NodeState.Online }, _) when node.Links.Any(link => link.State == LinkState.Up) => "on time",
        (_, { } at) => now.Ago(at),
        (_, null) => "never",
    };
}
