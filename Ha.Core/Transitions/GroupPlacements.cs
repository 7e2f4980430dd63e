using Ha.Core.ClusterConfiguration;
using Ha.Core.Contracts;
using Ha.Core.Policy.History;
using Ha.Core.Policy.Plan;
using Ha.Core.Resources;

namespace Ha.Core.Transitions;

/// <summary>Where the groups belong by a plan.</summary>
public static class GroupPlacements
{
    /// <summary>Reads the groups' placements from a plan.</summary>
    public static ImmutableArray<GroupPlacement> Read(
        ActiveConfiguration configuration, ClusterState state, ClusterPlan plan)
    {
        var members = plan.Placements.ToLookup(one => GroupOf(configuration, one)?.Id);
        var ends = plan.EndState.ToLookup(static place => place.Resource, StringComparer.Ordinal);
        return
        [
            .. configuration.Groups.Select(group => Read(configuration, group, [.. members[group.Id]], state, ends)),
        ];
    }

    private static GroupPlacement Read(ActiveConfiguration configuration, ResourceGroup group, List<Placement> members,
        ClusterState state, ILookup<string, ResourcePlace> endState)
    {
        var blocked = members.Find(one => one.Blocked);
        // The first member leads; one that cannot run while the first can is the more urgent news. A clone has a copy
        // for each node: one without a place is none, as long as others have theirs.
        var telling = blocked ?? members.Find(one => (one.Node is null) != group.IsClone) ?? members.FirstOrDefault();
        var leading = group.Resources[0].Id;
        // It has its place, and still nothing of it runs when all is done: something keeps it from starting.
        var ends = endState[leading].FirstOrDefault()?.Nodes ?? [];
        if (ends.IsEmpty && blocked is null && telling?.Node is not null)
            return new GroupPlacement(group.Id, [], Blocked: false, WhyNotNow(configuration, state));
        return new GroupPlacement(group.Id,
            [.. members.Where(one => one.Node is not null && (group.IsClone || IsNamed(one, leading)))
                .Select(one => one.Node!).Distinct()],
            blocked is not null, telling?.Reason ?? "nothing of it is configured");
    }

    private static string WhyNotNow(ActiveConfiguration configuration, ClusterState state)
    {
        if (!state.HaveQuorum)
        {
            var members = state.Nodes.Where(node => node.Presence == NodePresence.Member).Select(node => node.Name);
            return $"there is no quorum: only {string.Join(", ", members)} of {state.Nodes.Length} nodes is here, and "
                + $"no-quorum-policy is {configuration.Model.Options.NoQuorumPolicy.ToString().ToLowerInvariant()}";
        }

        var lost = state.Nodes.Where(node => node.Presence is NodePresence.Lost or NodePresence.NeverSeen)
            .Select(node => node.Name).ToList();
        return lost.Count > 0 && configuration.Model.Options.FencingEnabled
            ? $"it waits until {string.Join(", ", lost)} is certainly off" : "what it comes after does not run";
    }

    /// <summary>The group whose resource a placement is of: copies of a clone have a number behind its name.</summary>
    internal static ResourceGroup? GroupOf(ActiveConfiguration configuration, Placement placement) =>
        configuration.GroupOf(placement.Group) ?? configuration.GroupOf(HistoryReader.PlainName(placement.Group));

    private static bool IsNamed(Placement placement, string resource) =>
        placement.Group == resource || HistoryReader.PlainName(placement.Group) == resource;
}
