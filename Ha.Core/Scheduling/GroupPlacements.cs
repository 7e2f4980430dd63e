using Ha.Core.Configuration;
using Ha.Core.Model;
using Ha.Core.Policy.History;
using Ha.Core.Policy.Plan;

namespace Ha.Core.Scheduling;

/// <summary>The placement of a group with its typed reason, which the wire format carries only as text.</summary>
internal readonly record struct GroupDecision(GroupPlacement Placement, Message Reason);

/// <summary>Where the groups belong by a plan.</summary>
public static class GroupPlacements
{
    /// <summary>Reads the groups' placements from a plan.</summary>
    public static ImmutableArray<GroupPlacement> Read(
        ActiveConfiguration configuration, ClusterState state, ClusterPlan plan) =>
        [.. Explain(configuration, state, plan).Select(static decision => decision.Placement)];

    /// <summary>Reads the groups' placements and their reasons from a plan.</summary>
    internal static ImmutableArray<GroupDecision> Explain(
        ActiveConfiguration configuration, ClusterState state, ClusterPlan plan)
    {
        var members = plan.Placements.ToLookup(one => GroupOf(configuration, one)?.Id);
        var ends = plan.EndState.ToLookup(static place => place.Resource, StringComparer.Ordinal);
        return
        [
            .. configuration.Groups.Select(group => Read(configuration, group, [.. members[group.Id]], state, ends)),
        ];
    }

    private static GroupDecision Read(ActiveConfiguration configuration, ResourceGroup group, List<Placement> members,
        ClusterState state, ILookup<string, ResourcePlace> endState)
    {
        var blocked = members.Find(one => one.Blocked);
        // The first member leads; one that cannot run while the first can is the more urgent news. A clone has a copy
        // for each node: one without a place is none, as long as others have theirs.
        var decisive = blocked ?? members.Find(one => (one.Node is null) != group.IsClone) ?? members.FirstOrDefault();
        var leading = group.Resources[0].Id;
        // It has its place, and still nothing of it runs when all is done: something keeps it from starting.
        var ends = endState[leading].FirstOrDefault()?.Nodes ?? [];
        if (ends.IsEmpty && blocked is null && decisive?.Node is not null)
            return Decision([], WhyNotNow(configuration, state));
        return Decision(
            [.. members.Where(one => one.Node is not null && (group.IsClone || IsNamed(one, leading)))
                .Select(one => one.Node!).Distinct()],
            decisive?.Describe() ?? PlacementMessages.PlacementNoResources());

        GroupDecision Decision(ImmutableArray<string> nodes, Message reason) =>
            new(new GroupPlacement(group.Id, nodes, blocked is not null, reason.Text), reason);
    }

    private static Message WhyNotNow(ActiveConfiguration configuration, ClusterState state)
    {
        if (!state.HaveQuorum)
        {
            var members = state.Nodes.Where(node => node.Presence == NodePresence.Member).Select(node => node.Name);
            return PlacementMessages.PlacementNoQuorum([.. members], state.Nodes.Length,
                configuration.Model.Options.NoQuorumPolicy.ToString().ToLowerInvariant());
        }

        var lost = state.Nodes.Where(node => node.Presence is NodePresence.Lost or NodePresence.NeverSeen)
            .Select(node => node.Name).ToList();
        return lost.Count > 0 && configuration.Model.Options.FencingEnabled
            ? PlacementMessages.PlacementAwaitsFencing(lost) : PlacementMessages.PlacementAwaitsDependency();
    }

    /// <summary>The group whose resource a placement is of: copies of a clone have a number behind its name.</summary>
    internal static ResourceGroup? GroupOf(ActiveConfiguration configuration, Placement placement) =>
        configuration.GroupOf(placement.Group) ?? configuration.GroupOf(HistoryReader.PlainName(placement.Group));

    private static bool IsNamed(Placement placement, string resource) =>
        placement.Group == resource || HistoryReader.PlainName(placement.Group) == resource;
}
