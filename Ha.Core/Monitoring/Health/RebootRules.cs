using static Ha.Core.Catalog.RebootMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>What a node does about its reboot.</summary>
/// <param name="Until">The end of the standby, which identifies the reboot.</param>
/// <param name="ReturnReason">Why the node ends its standby; null if it reboots.</param>
public sealed record RebootStep(DateTimeOffset Until, Message? ReturnReason);

/// <summary>
/// A reboot is a standby with an end time. The coordinator grants it to one node at a time, and the end time
/// distinguishes it from an operator's standby.
/// </summary>
public static class RebootRules
{
    /// <summary>After this time the standby ends, whatever has become of the reboot.</summary>
    public static readonly TimeSpan TimeLimit = TimeSpan.FromHours(1);

    /// <summary>Turns the standby of a node into its reboot.</summary>
    public static OperatorCommand Request(OperatorCommand standby, DateTimeOffset now) =>
        standby with { ForReboot = true, Until = now + TimeLimit };

    /// <summary>Why a node may not begin a reboot now; null if it may.</summary>
    public static Message? FindObstacle(ClusterSnapshot cluster, string node)
    {
        if (cluster.Nodes.Length < 2) return RebootWithoutPeer();
        if (FindAbsence(cluster, cluster.Nodes) is { } absence) return absence;
        if (cluster.Transition is not null
            || cluster.Operations.Any(static other => IsPending(other) && other.Kind != CommandKind.SetServer)
            || cluster.Groups.Any(static group => group.State is GroupState.Moving or GroupState.Unknown))
            return RebootDuringChange();

        return Redundancy.Movable(cluster).Where(group => group.ActiveOn.Contains(node))
            .Select(group => FailoverCandidates.Of(cluster, group)
                .Select(peer => peer.Obstacle ?? AwaitedProbes(cluster, group, node, peer.Node)).ToList())
            .FirstOrDefault(static obstacles => !obstacles.Contains(null))?[0];
    }

    /// <summary>The next step of the snapshot's node; null if it has none now.</summary>
    /// <param name="attempted">The <see cref="RebootStep.Until"/> of the last reboot that the node has started.</param>
    public static RebootStep? Next(ClusterSnapshot cluster, DateTimeOffset? attempted)
    {
        var nodes = cluster.Nodes.ToLookup(static node => node.IsLocal);
        var own = cluster.Operations.Where(operation =>
            operation.Command is { ForReboot: true } command && command.Node == cluster.Node).ToList();
        if (cluster.View is null
            || nodes[true].FirstOrDefault() is not { State: NodeState.Online, StandbyUntil: { } until }
            || own.Exists(static operation => operation.Kind == CommandKind.Online && IsPending(operation)))
            return null;
        if (until == attempted) return new(until, RebootEnded());
        if (own.Find(operation => operation.Kind == CommandKind.Standby && operation.Command!.Until == until)
            is not { } drain) return null;

        var obstacle = drain.State == CommandState.Failed
            ? RebootDrainFailed(drain.Detail) : FindAbsence(cluster, nodes[false]);
        if (obstacle is not null) return new(until, RebootCanceled(obstacle));
        return drain.State == CommandState.Succeeded ? new(until, null) : null;
    }

    /// <summary>Whether a node is in standby for its reboot, from which it returns by itself.</summary>
    internal static bool IsUnderway(ClusterSnapshot cluster, NodeSnapshot node) =>
        node is { State: NodeState.Online, StandbyUntil: { } until } && cluster.Operations.Any(operation =>
            operation.Command is { ForReboot: true } command && command.Node == node.Name && command.Until == until);

    // A peer that has just returned shows no fault until its first probes have ended.
    private static Message? AwaitedProbes(ClusterSnapshot cluster, GroupSnapshot group, string node, string peer)
    {
        var by = cluster.ServiceProbes.Where(probe => probe.Group == group.Id).ToLookup(static probe => probe.From);
        var hasListeners = by[node].Any(probe => probe is { IsStandby: true, IsGenerated: true } && probe.On == peer)
            && cluster.Groups.Any(clone => group.Needs.Contains(clone.Id)
                && clone.Resources.Any(static resource => resource.Type == "builtin:haproxy"));
        return !by.Contains(node) || by[peer].Any(probe => probe.IsStandby || !hasListeners) ? null
            : RebootPeerUntested(peer);
    }

    private static Message? FindAbsence(ClusterSnapshot cluster, IEnumerable<NodeSnapshot> nodes) =>
        cluster.Maintenance ? RebootInMaintenance() : nodes
            .Select(static node => FailoverCandidates.Membership(node)?.Obstacle
                ?? (node.Product == NodeProduct.Heartbeat ? RebootBesideOtherProduct(node.Name) : null))
            .FirstOrDefault(static obstacle => obstacle is not null);

    private static bool IsPending(CommandSnapshot operation) =>
        operation.State is CommandState.Queued or CommandState.Running;
}
