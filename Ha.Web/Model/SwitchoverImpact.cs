using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

/// <summary>The effect of a planned move on open connections, as far as a snapshot shows it.</summary>
public static class SwitchoverImpact
{
    /// <summary>One message for each of these groups that is running.</summary>
    public static IEnumerable<string> Describe(ClusterSnapshot cluster, IEnumerable<GroupSnapshot> groups) =>
        groups.Where(group => !group.ActiveOn.IsEmpty).Select(group => CanDrain(cluster, group)
            ? $"Open TCP connections to {GroupAppearance.Heading(group)} drain on {group.ActiveOn[0]} while their "
                + $"service runs there, up to {Timeout(group)}."
            : $"Open connections to {GroupAppearance.Heading(group)} are dropped. Clients can reconnect after the "
                + "move.");

    /// <summary>
    /// Whether the old node can keep serving the group's clients. A service in the group itself stops there, so only a
    /// group of virtual IPs drains. The agent makes the final decision, with facts that a snapshot lacks.
    /// </summary>
    public static bool CanDrain(ClusterSnapshot cluster, GroupSnapshot group) =>
        group is { ActiveOn: [var node], Resources.IsEmpty: false }
        && group.Resources.All(resource => resource.Vip is not null)
        && group.Resources.Any(resource => resource.Vip!.DrainSeconds != 0)
        && cluster.Nodes.All(member => member.Product is not (NodeProduct.Heartbeat or NodeProduct.Keepalived))
        && RunsNeededClones(cluster, group, node) && !HasFailedCheck(cluster, group, node);

    private static string Timeout(GroupSnapshot group) =>
        group.Resources.Max(resource => resource.Vip?.DrainSeconds) switch
        {
            null => "the drain timeout",
            int seconds when seconds % 60 == 0 => $"{seconds / 60} min",
            int seconds => $"{seconds} s",
        };

    private static bool RunsNeededClones(ClusterSnapshot cluster, GroupSnapshot group, string node) => cluster.Groups
        .Where(clone => group.Needs.Contains(clone.Id)).SelectMany(clone => clone.Resources)
        .All(resource => resource.Nodes.Any(on => on.Node == node && on.State == ResourceState.Started));

    private static bool HasFailedCheck(ClusterSnapshot cluster, GroupSnapshot group, string node) => cluster.Checks
        .Where(check => check.Group is { } id ? id == group.Id || group.Needs.Contains(id) : check.Attribute != null)
        .Any(check => check.Nodes.Any(on => on.Node == node && FailoverCandidates.IsUnhealthy(on.State)));
}
