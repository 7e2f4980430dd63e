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

    /// <summary>The member on which a resource has started; null if none.</summary>
    public static NodeSnapshot? OwnerOf(ClusterSnapshot cluster, string id) =>
        Find(cluster, resource => resource.Id == id, static on => on.State == ResourceState.Started);

    /// <summary>The peer that hands over the virtual IP of a cloud address; null if none.</summary>
    public static NodeSnapshot? PredecessorOf(ClusterSnapshot cluster, string address) =>
        Find(cluster, resource => resource.Vip?.Address == address, static on => on.Drain is not null);

    /// <summary>The peer to which an unconfirmed start gives the address back; or null.</summary>
    /// <param name="former">The node that ran the resource last, if that is known.</param>
    public static string? FindFallback(
        ClusterSnapshot cluster, ResourceDefinition resource, CloudAssignment state, string? former)
    {
        var holder = state is { Holder: null, Role: CloudRole.Claiming }
            ? cluster.Nodes.FirstOrDefault(node => node.Name == former) : NodeOf(cluster, resource, state.Holder);
        // A standby in progress is rolled back, unless it is forced.
        return holder is { IsLocal: false, State: NodeState.Online } && (holder.Mode == NodeMode.Active
            || cluster.Operations.Any(operation => operation.State == CommandState.Running
                && operation.Command is { Kind: CommandKind.Standby, Force: false } standby
                && standby.Node == holder.Name)) ? holder.Name : null;
    }

    /// <summary>Whether a peer ran the resource after this node, or may have done so out of its reach.</summary>
    public static bool MayHaveMoved(ClusterSnapshot cluster, string? former) =>
        former != cluster.Node || cluster.Nodes.Any(static node => MayServe(node) || NodeStates.IsFenced(node));

    /// <summary>Whether a node is out of reach, and may run the resource too.</summary>
    public static bool MayServe(NodeSnapshot? node) =>
        node is { State: NodeState.Dead or NodeState.HalfConnected or NodeState.Unknown or NodeState.Joining }
        && !NodeStates.IsFenced(node);

    private static NodeSnapshot? Find(
        ClusterSnapshot cluster, Func<ResourceSnapshot, bool> isResource, Func<ResourceOnNode, bool> hasState) =>
        cluster.Groups.SelectMany(static group => group.Resources).Where(isResource)
            .SelectMany(static resource => resource.Nodes).Where(hasState)
            .SelectMany(on => cluster.Nodes.Where(node => node.Name == on.Node))
            .FirstOrDefault(static node => node.State == NodeState.Online);

    private static bool RunsOnAnotherMember(ClusterSnapshot cluster, string id) => cluster.Groups
        .SelectMany(static group => group.Resources).Where(resource => resource.Id == id)
        .SelectMany(static resource => resource.Nodes)
        .Any(on => on.State is ResourceState.Started or ResourceState.Starting && on.Node != cluster.Node
            && cluster.View!.Members.Contains(on.Node));
}
