using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Drills;

/// <summary>The roles in a drill.</summary>
/// <param name="Group">The group whose availability is measured.</param>
/// <param name="On">The active node, which the drill disrupts.</param>
/// <param name="From">The failover candidate, which leads the drill and connects as a client.</param>
/// <param name="Groups">The groups on <paramref name="On"/>, which must return there afterwards.</param>
public sealed record DrillRoles(string Group, string Address, string On, string From, ImmutableArray<string> Groups);

/// <summary>Whether a drill may begin, and when it is over. Pure.</summary>
public static class DrillRules
{
    /// <returns>Null, with a rejection, if the drill may not begin.</returns>
    public static DrillRoles? Find(ClusterSnapshot cluster, DrillRequest request, out CommandRejection? refusal)
    {
        refusal = Unready(cluster, request);
        if (refusal is not null) return null;
        var group = Wanted(cluster, request.Group);
        if (group is null || AddressOf(group) is not { } address)
        {
            refusal = new(RejectionCode.UnknownGroup, request.Group is { } name
                ? $"there is no group {name} with a virtual IP, which a drill needs to probe the service"
                : "no group has a virtual IP, which a drill needs to probe the service");
            return null;
        }

        if (group is not { State: GroupState.Active, ActiveOn: [var on] })
        {
            refusal = new(RejectionCode.NotReady,
                $"group {group.Id} is not active on exactly one node; retry when it is healthy");
            return null;
        }

        if (request.Kind is DrillKind.KillAgent or DrillKind.Cut && Standstill.Without(cluster, on) is { } problem)
        {
            refusal = new(RejectionCode.NoOtherNode, problem.Text);
            return null;
        }

        var there = cluster.Groups.Where(one => one.ActiveOn.SequenceEqual([on])).ToList();
        // A drill that disrupts the whole node affects all its services.
        var concerned = request.Kind is DrillKind.KillAgent or DrillKind.Cut ? there.Where(IsForClients) : [group];
        foreach (var one in concerned)
        {
            var others = FailoverCandidates.Of(cluster, one);
            if (others.Any(static other => other.Against is null)) continue;
            refusal = new(RejectionCode.NoOtherNode, $"no other node can take over group {one.Id}: "
                + string.Join("; ", others.Select(static other => other.Against)));
            return null;
        }

        var ready = FailoverCandidates.Of(cluster, group).Where(other => other.Against is null
            && cluster.Nodes.Any(node => node.Name == other.Node && node.Product == NodeProduct.HaAppliance)).ToList();
        if (ready.Count == 0)
        {
            refusal = new(RejectionCode.NoOtherNode,
                $"no failover candidate of group {group.Id} runs HaAppliance, so no node can measure the drill");
            return null;
        }

        var from = ready.Find(other => other.Node == cluster.Node) ?? ready[0];
        return new(group.Id, address, on, from.Node, [.. there.Select(static one => one.Id)]);
    }

    /// <summary>
    /// Whether the cluster has recovered: the group is active on one node, and each node of the drill runs it or could
    /// take it over.
    /// </summary>
    public static bool IsOver(ClusterSnapshot cluster, DrillRoles parts) =>
        cluster is { View: not null, Transition: null }
        && cluster.Groups.FirstOrDefault(other => other.Id == parts.Group) is
            { State: GroupState.Active, ActiveOn.Length: 1 } group
        && FailoverCandidates.Of(cluster, group).All(
            candidate => candidate.Against is null || (candidate.Node != parts.On && candidate.Node != parts.From))
        // A check that has only begun to fail is no obstacle to a failover, but refuses the switchover back.
        && !cluster.Checks.Any(check => check.Group == group.Id
            && check.Nodes.Any(on => on.Node == parts.On && on.State == CheckState.Failing));

    private static CommandRejection? Unready(ClusterSnapshot cluster, DrillRequest request)
    {
        if (cluster.View is null) return new(RejectionCode.NotReady, $"{cluster.Node} has not joined the cluster yet");
        if (cluster.Maintenance)
            return new(RejectionCode.NotReady, "the cluster is in maintenance mode, which disables failover");
        if (cluster.Transition is { } transition)
            return new(RejectionCode.NotReady, $"retry after the current transition has finished: {transition.Why}");
        return request.Force != true && cluster.Fencing is not null
            && request.Kind is DrillKind.KillAgent or DrillKind.Cut
            ? new(RejectionCode.CannotBeFenced,
                "the node would be fenced during the drill; use --force or \"force\": true to run it anyway")
            : null;
    }

    private static GroupSnapshot? Wanted(ClusterSnapshot cluster, string? name) => name is null
        ? cluster.Groups.FirstOrDefault(IsForClients) : cluster.Groups.FirstOrDefault(group => group.Id == name);

    private static bool IsForClients(GroupSnapshot group) => AddressOf(group) is not null;

    private static string? AddressOf(GroupSnapshot group) =>
        group.Resources.Select(static resource => resource.Vip?.Address).FirstOrDefault(static one => one is not null);
}
