using Ha.Core.Contracts;
using Ha.Lab.Clusters;
using Ha.Lab.Probing;
using Ha.Lab.Watching;

namespace Ha.Lab.Troubles;

/// <summary>The rules for connections that are open during a fault. Each method returns the violations.</summary>
internal static class ConnectionRules
{
    /// <summary>Time for the agent to notice that its rules are gone, and to restore them or end the drain.</summary>
    private static readonly TimeSpan RepairTimeout = TimeSpan.FromSeconds(5);

    /// <summary>Only the owner responds to address resolution, also during a drain.</summary>
    internal static IReadOnlyList<string> CheckResponders(ReferenceCluster cluster)
    {
        var count = 0;
        return LabClock.Holds(() => (count = AddressResponders.Of(cluster.Lab).Count) == 1, RepairTimeout)
            ? [] : [$"{count} nodes respond to address resolution for the virtual IP"];
    }

    /// <summary>Every connection has finished or was ended. A switchover causes no error response, and a drain cuts
    /// no connection without a warning.</summary>
    internal static IEnumerable<string> CheckEnds(
        Trouble trouble, OpenConnections connections, ReferenceCluster cluster, DateTimeOffset since)
    {
        var states = connections.All.Select(connection => connection.State).ToHashSet();
        if (states.Contains(ConnectionState.Open)) yield return $"connections are hanging: {connections}";
        if (trouble.MustKeepConnections && !states.SetEquals([ConnectionState.Finished]))
            yield return $"connections were cut: {connections}";
        if (!trouble.Kind.FollowsSwitchover) yield break;
        if (states.Contains(ConnectionState.ErrorResponse))
            yield return $"open connections got an error response after the switchover: {connections}";
        if (trouble.Service == Service.Warm && states.Overlaps([ConnectionState.Reset, ConnectionState.Closed])
            && !cluster.Nodes.Any(node => node.Events.Any(logged => logged.At >= since && IsCutWarning(logged))))
            yield return $"the drain dropped connections without a warning event: {connections}";
    }

    private static bool IsCutWarning(ClusterEvent logged) =>
        logged is { Kind: EventKind.ClientsDrained, Severity: not EventSeverity.Info };
}
