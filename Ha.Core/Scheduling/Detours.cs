using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>Keeps virtual IPs off some nodes for a moment, unless no other node is left.</summary>
/// <param name="Bans">The constraints that exclude those nodes.</param>
/// <param name="Skipped">Order constraints that would make the virtual IPs wait for a restart.</param>
internal sealed record Detour(
    string Group, ImmutableArray<LocationConstraint> Bans, ImmutableArray<OrderConstraint> Skipped);

/// <summary>
/// Moves virtual IPs to another node with the same HAProxy while a failed warm HAProxy restarts in place. A restart
/// takes 0.1 s, or seconds with many certificates, but a move only milliseconds. Only virtual IPs that take no other
/// resource along move; they fail back as after any takeover.
/// </summary>
internal static class Detours
{
    public static ImmutableArray<Detour> Find(ActiveConfiguration configuration, ClusterState state)
    {
        if (state.Intents.Maintenance) return [];
        var detours = ImmutableArray<Detour>.Empty;
        foreach (var clone in configuration.Groups)
        {
            if (clone.FindWarmHaproxy() is not { } haproxy) continue;
            // A node that has loaded different files would serve differently, so a short wait is better.
            if (!haproxy.Restarts || !haproxy.IsManaged || state.Drifting.Contains(haproxy.Id)) continue;
            var members = state.Nodes.Where(static node => node.Presence == NodePresence.Member)
                .Select(static node => node.Name).ToLookup(node => Serves(state.Find(node, haproxy.Id)));
            if (!members[true].Any() || !members[false].Any(node => HasFailed(state.Find(node, haproxy.Id))
                && !configuration.NodesInMaintenance.Contains(node))) continue;
            foreach (var group in FailureBans.FollowersOf(configuration, clone).Distinct())
            {
                if (!MovesAlone(configuration, group)) continue;
                var hasArrived = members[true].Any(node => Serves(state.Find(node, group.Resources[0].Id)));
                detours = detours.Add(new Detour(group.Id,
                    [.. members[false].Select(node => Ban(group, haproxy, node))],
                    hasArrived ? [] : [.. OrdersBetween(configuration, clone, group)]));
            }
        }

        return detours;
    }

    public static bool HasFailed(ResourceReport? report) =>
        report is not null && report.Failures.Any(static failure => !failure.IsCondition);

    private static bool Serves(ResourceReport? report) => report is { State: ResourceState.Started };

    // A group of only virtual IPs that depends only on clones, and that the restart does not stop anyway.
    public static bool MovesAlone(ActiveConfiguration configuration, ResourceGroup group)
    {
        bool IsOwn(string id) => configuration.GroupNamed(id) == group;
        bool IsClone(string id) => configuration.GroupNamed(id) is { IsClone: true };
        return group.Resources.All(static resource => resource.IsVip)
            && configuration.Model.Colocations.All(tie =>
                !IsOwn(tie.Primary) && (!IsOwn(tie.Dependent) || IsClone(tie.Primary)))
            && configuration.Model.Orders.All(order =>
                !order.First.Any(IsOwn) && (!IsOwn(order.Then) || order.Kind == OrderKind.Optional));
    }

    private static IEnumerable<OrderConstraint> OrdersBetween(
        ActiveConfiguration configuration, ResourceGroup first, ResourceGroup then) =>
        configuration.Model.Orders.Where(order => configuration.GroupNamed(order.Then) == then
            && order.First.All(id => configuration.GroupNamed(id) == first));

    public static LocationConstraint Ban(ResourceGroup group, ResourceDefinition haproxy, string node) => new()
    {
        Id = $"detour-{group.Id}", Resource = group.Id, Node = node, Score = -Score.Infinity,
        Why = new NodeReason(NodeReasonKind.ServiceRestarting, haproxy.Id),
    };
}
