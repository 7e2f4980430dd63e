using Ha.Core.Contracts;
using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>A node can have a routed address, and reach it, while no router or provider sends clients there.</summary>
internal static class RoutedGroups
{
    public static IEnumerable<ResourceSnapshot> Addresses(GroupSnapshot group) =>
        group.Resources.Where(static resource => resource.Vip is { IsRouted: true });

    /// <summary>The condition of a group as its clients experience it.</summary>
    /// <param name="hasFailed">False during a planned move, in which the former owner serves until the route changes.
    /// </param>
    public static ServiceCondition Revise(ServiceCondition condition, GroupSnapshot group, bool hasFailed)
    {
        List<ResourceOnNode> holders = [.. Addresses(group).SelectMany(static address => address.Nodes)
            .Where(static on => on.State != ResourceState.Stopped || on.Drain is not null)];
        // Each address family has its own sessions.
        List<string> unrouted = [.. Addresses(group)
            .Where(address => address.Nodes.Any(on => on.Node == condition.Node && on.WaitsFor is not null))
            .Select(static address => address.Vip!.Address)];
        if (unrouted.Count > 0)
            condition = condition with { Node = null, Unavailable = [.. condition.Unavailable.Union(unrouted)] };
        return !hasFailed ? condition
            : condition with { Probes = condition.Probes.FindAll(one => !holders.Exists(on => on.Node == one.From)) };
    }
}
