using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>
/// The reason why a node can no longer serve the clients of a virtual IP correctly. Such a node does not drain: a reset
/// client reconnects to the new owner, while a drained one would get errors for minutes.
/// </summary>
/// <param name="Id">The health check or the resource.</param>
/// <param name="IsCheck">True for a check that fails, false for a resource that does not run.</param>
public sealed record DrainObstacle(string Id, bool IsCheck)
{
    /// <summary>Finds the first obstacle on one node; null if it may drain.</summary>
    /// <param name="checkState">The state of a health check on that node; null if its fault spares connections.</param>
    /// <param name="runsElsewhere">Whether a resource is started on another node.</param>
    public static DrainObstacle? Find(ActiveConfiguration configuration, ResourceGroup group,
        Func<string, ResourceState?> resourceState, Func<string, CheckState?> checkState,
        Func<string, bool> runsElsewhere)
    {
        var needed = Needed(configuration, group);
        // A location rule can make any attribute the reason for the move.
        var failing = configuration.Checks.FirstOrDefault(check =>
            (check.Group is null ? check.Attribute is not null : needed.Exists(other => other.Id == check.Group))
            && checkState(check.Id) is { } state && CheckReport.VerdictOf(state) == CheckVerdict.Unhealthy);
        if (failing is not null) return new DrainObstacle(failing.Id, IsCheck: true);
        // A proxy may pass its clients to a service that follows the address. While that service runs nowhere, a reset
        // would gain them nothing.
        var moved = Colocated(configuration, group, static colocation => colocation.Primary,
            static colocation => colocation.Dependent)
            .SelectMany(static other => other.Resources).Where(resource => runsElsewhere(resource.Id));
        // A service that is stopping closes its connections itself, and needs the address for that.
        var missing = needed.SelectMany(static other => other.Resources).Concat(moved).FirstOrDefault(resource =>
            resource is { IsVip: false, IsCloudAddress: false }
            && resourceState(resource.Id) is not (ResourceState.Started or ResourceState.Stopping));
        return missing is null ? null : new DrainObstacle(missing.Id, IsCheck: false);
    }

    /// <summary>The same from the reports of the nodes.</summary>
    internal static DrainObstacle? Find(
        ActiveConfiguration configuration, ResourceGroup group, ClusterState state, NodeSituation node) => Find(
        configuration, group, resource => configuration.ReportOf(resource, node.Resources)?.State,
        check => node.Checks.FirstOrDefault(report => report.Id == check && !report.SparesConnections)?.State,
        resource => state.Nodes.Any(other => other.Name != node.Name && other.Presence == NodePresence.Member
            && configuration.ReportOf(resource, other.Resources)?.State == ResourceState.Started));

    /// <summary>A group, followed by all groups that must run on the same node for it to run.</summary>
    internal static List<ResourceGroup> Needed(ActiveConfiguration configuration, ResourceGroup group) =>
        Colocated(configuration, group, static colocation => colocation.Dependent,
            static colocation => colocation.Primary);

    // The group itself, and all that mandatory colocations lead to in one direction, directly or not.
    private static List<ResourceGroup> Colocated(ActiveConfiguration configuration, ResourceGroup group,
        Func<ColocationConstraint, string> from, Func<ColocationConstraint, string> to)
    {
        var next = configuration.Model.Colocations
            .Where(static colocation => colocation is { Score: >= Score.Infinity, NodeAttribute: "#uname" })
            .ToLookup(colocation => configuration.GroupNamed(from(colocation))?.Id,
                colocation => configuration.GroupNamed(to(colocation)), StringComparer.Ordinal);
        List<ResourceGroup> found = [group];
        HashSet<string> seen = [group.Id];
        for (var i = 0; i < found.Count; i++)
            found.AddRange(next[found[i].Id].OfType<ResourceGroup>().Where(other => seen.Add(other.Id)));
        return found;
    }
}
