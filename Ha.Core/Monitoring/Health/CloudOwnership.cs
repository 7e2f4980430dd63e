using Ha.Core.Configuration;

namespace Ha.Core.Monitoring.Health;

/// <summary>
/// When a node on which a cloud address has started may assign it. At the provider the last write wins, so two
/// partitioned owners that both reclaimed it would take it from each other for ever.
/// </summary>
public static class CloudOwnership
{
    /// <summary>The node with an id of the provider; null for any other instance.</summary>
    public static NodeSnapshot? NodeOf(ClusterSnapshot cluster, ResourceDefinition resource, string? instance) =>
        instance is null ? null
        : cluster.Nodes.FirstOrDefault(node => CloudParameters.InstanceOf(resource.Parameters, node.Name) == instance);

    public static bool MayAssign(ClusterSnapshot cluster, ActiveConfiguration active, ResourceDefinition resource,
        CloudRole role, string holder)
    {
        if (cluster.View is not { } view || RunsOnAnotherMember(cluster, resource.Id)) return false;
        if (role != CloudRole.Owner) return role == CloudRole.Claiming;
        if (cluster.Maintenance || !resource.IsManaged || active.NodesInMaintenance.Contains(cluster.Node))
            return false;
        return !MayServe(NodeOf(cluster, resource, holder)) || active.Safety.IsProtected
            || (cluster.Nodes.Length > 2 && view.HasQuorum);
    }

    /// <summary>Whether a node is out of reach, and may run the resource too.</summary>
    public static bool MayServe(NodeSnapshot? node) =>
        node is { State: NodeState.Dead or NodeState.HalfConnected or NodeState.Unknown or NodeState.Joining }
        && !NodeStates.IsFenced(node);

    private static bool RunsOnAnotherMember(ClusterSnapshot cluster, string id) => cluster.Groups
        .SelectMany(static group => group.Resources).Where(resource => resource.Id == id)
        .SelectMany(static resource => resource.Nodes)
        .Any(on => on.State is ResourceState.Started or ResourceState.Starting && on.Node != cluster.Node
            && cluster.View!.Members.Contains(on.Node));
}
