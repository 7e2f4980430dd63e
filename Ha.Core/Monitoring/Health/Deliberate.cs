namespace Ha.Core.Monitoring.Health;

/// <summary>Recognizes a service that an operator wants stopped, or has taken out of the cluster's control.</summary>
internal static class Deliberate
{
    public static bool IsStopped(ClusterSnapshot cluster, GroupSnapshot group) => cluster.Maintenance
        || Redundancy.WithClones(cluster, group).Any(static part => part.IsDisabled)
        || cluster.Nodes.All(static node =>
            node is { Mode: NodeMode.Standby } or { State: NodeState.Leaving or NodeState.Left });

    /// <summary>Whether a stopped agent may have left the group running, so that only probes show its state.</summary>
    public static bool MayRunUnmanaged(ClusterSnapshot cluster, GroupSnapshot group) =>
        cluster.Maintenance || group is { State: GroupState.Stopped, LeftOn: not null };
}
