using Ha.Core.Configuration;
using Ha.Core.Model;
using Ha.Core.Policy.Model;

namespace Ha.Core.Scheduling;

/// <summary>Addresses that keep away from nodes whose HAProxy does not serve, while one is started again.</summary>
/// <param name="Group">Id of their group.</param>
/// <param name="Bans">Those nodes, as the policy engine knows it.</param>
/// <param name="Skipped">Orders that would have them wait for that start although they go elsewhere.</param>
internal sealed record Detour(
    string Group, ImmutableArray<LocationConstraint> Bans, ImmutableArray<OrderConstraint> Skipped);

/// <summary>
/// A warm HAProxy that has failed is started again in place. That takes a tenth of a second, with many certificates
/// seconds, and an address moves in milliseconds: so clients are sent to a node where the same HAProxy runs. Only
/// addresses go that nothing else moves with; afterwards they return as after any takeover.
/// </summary>
internal static class Detours
{
    /// <summary>Finds all.</summary>
    public static ImmutableArray<Detour> Find(ActiveConfiguration configuration, ClusterState state)
    {
        if (state.Intents.Maintenance) return [];
        var detours = ImmutableArray<Detour>.Empty;
        foreach (var clone in configuration.Groups)
        {
            if (clone.FindWarmHaproxy() is not { } haproxy) continue;
            // Whoever has loaded other files would serve something else: a short wait is the lesser evil.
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

    /// <summary>Whether a node remembers a failure of a resource.</summary>
    public static bool HasFailed(ResourceReport? report) =>
        report is not null && report.Failures.Any(static failure => !failure.IsCondition);

    private static bool Serves(ResourceReport? report) => report is { State: ResourceState.Started };

    // Addresses alone, which follow nothing but what runs everywhere, and which no restart takes down anyway.
    private static bool MovesAlone(ActiveConfiguration configuration, ResourceGroup group)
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

    private static LocationConstraint Ban(ResourceGroup group, ResourceDefinition haproxy, string node) => new()
    {
        Id = $"detour-{group.Id}", Resource = group.Id, Node = node, Score = -Score.Infinity,
        Why = new NodeReason(NodeReasonKind.ServiceRestarting, haproxy.Id),
    };
}
