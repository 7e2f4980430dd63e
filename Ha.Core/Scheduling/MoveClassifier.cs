using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>Classifies a transition as a failover, switchover or failback.</summary>
/// <remarks>
/// The previous node of a group comes from the nodes' reports and not from the plan: after a node failure or an aborted
/// transition the plan contains only the start, and the coordinator may be new.
/// </remarks>
internal static class MoveClassifier
{
    /// <summary>The kind of move; none if the plan starts no group on another node than its previous one.</summary>
    public static MoveKind Classify(
        ActiveConfiguration configuration, ClusterState state, TransitionGraph graph, TransitionCause cause)
    {
        var move = KindOf(cause);
        return move != MoveKind.None && graph.Actions.Any(action => action.Kind == OperationKind.Start
            && configuration.GroupOf(action.Resource) is { IsClone: false }
            && ChangesNodes(configuration, state, action, cause)) ? move : MoveKind.None;
    }

    public static MoveKind KindOf(TransitionCause cause) => cause.Kind switch
    {
        CauseKind.NodeDead or CauseKind.NodeOneWay or CauseKind.ResourcesReleased or CauseKind.ConnectivityLost
            or CauseKind.ResourceFailed or CauseKind.ConditionMissing or CauseKind.CheckFailed
            or CauseKind.RetryDue => MoveKind.Failover,
        CauseKind.Command or CauseKind.NodeStopping or CauseKind.ConfigurationChanged
            or CauseKind.EarlyTakeover => MoveKind.Switchover,
        CauseKind.NodeJoined or CauseKind.ConnectivityRestored or CauseKind.ResourceRecovered or CauseKind.ConditionMet
            or CauseKind.CheckRecovered or CauseKind.NodeOnline => MoveKind.Failback,
        // The end of a standby returns a node; the end of maintenance mode has no subject.
        CauseKind.IntentExpired => cause.Subject.Length > 0 ? MoveKind.Failback : MoveKind.Switchover,
        CauseKind.None or CauseKind.ClusterStarted or CauseKind.HeartbeatPeer or CauseKind.Replanned => MoveKind.None,
    };

    private static bool ChangesNodes(
        ActiveConfiguration configuration, ClusterState state, TransitionAction start, TransitionCause cause)
    {
        var (onTarget, elsewhere) = (long.MaxValue, long.MaxValue);
        foreach (var node in state.Nodes)
        {
            var age = MayHaveRunUnreported(node, cause) ? 0
                : LastActiveMs(node, configuration.ReportOf(start.Resource, node.Resources));
            if (node.Name == start.Node) onTarget = age;
            else elsewhere = Math.Min(elsewhere, age);
        }

        return elsewhere < onTarget;
    }

    // A peer that runs Heartbeat sends no reports, so any group may have run there until it failed or left.
    private static bool MayHaveRunUnreported(NodeSituation node, TransitionCause cause) =>
        node.Resources.IsEmpty && node.Name == cause.Subject && (cause.Kind, node.Presence)
            is (CauseKind.NodeDead, NodePresence.Lost) or (CauseKind.NodeStopping, NodePresence.Off);

    // How long ago a resource was last known to be active on a node.
    private static long LastActiveMs(NodeSituation node, ResourceReport? report)
    {
        if (report is null or { State: ResourceState.Unknown }) return long.MaxValue;
        if (report.State != ResourceState.Stopped) return node.Presence == NodePresence.Member ? -1 : node.ReportAgeMs;
        return report.History.LastOrDefault(static operation => operation.Kind == OperationKind.Stop) is { } stop
            ? stop.AgeMs + node.ReportAgeMs : long.MaxValue;
    }
}
