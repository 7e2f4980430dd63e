using Ha.Core.Configuration;
using Ha.Core.Model.Safety;
using Ha.Core.Policy.History;
using Ha.Core.Policy.Plan;

namespace Ha.Core.Scheduling;

/// <summary>The placement of a group with its typed reason, which the wire format carries only as text.</summary>
internal readonly record struct GroupDecision(GroupPlacement Placement, Message Reason);

public static class GroupPlacements
{
    public static ImmutableArray<GroupPlacement> Read(
        ActiveConfiguration configuration, ClusterState state, ClusterPlan plan) =>
        [.. Explain(configuration, state, plan).Select(static decision => decision.Placement)];

    internal static ImmutableArray<GroupDecision> Explain(
        ActiveConfiguration configuration, ClusterState state, ClusterPlan plan)
    {
        var members = plan.Placements.ToLookup(placement => GroupOf(configuration, placement)?.Id);
        var ends = plan.EndState.ToLookup(static place => place.Resource, StringComparer.Ordinal);
        return
        [
            .. configuration.Groups.Select(group => Read(configuration, group, [.. members[group.Id]], state, ends)),
        ];
    }

    private static GroupDecision Read(ActiveConfiguration configuration, ResourceGroup group, List<Placement> members,
        ClusterState state, ILookup<string, ResourcePlace> endState)
    {
        var blocked = members.Find(placement => placement.Blocked);
        // The first member decides, unless another cannot run, which matters more. For a clone, an unplaced instance is
        // irrelevant as long as others are placed.
        var decisive = blocked
            ?? members.Find(placement => (placement.Node is null) != group.IsClone) ?? members.FirstOrDefault();
        var leading = group.Resources[0].Id;
        // A group that is placed but not running in the end state is blocked from starting.
        var ends = endState[leading].FirstOrDefault()?.Nodes ?? [];
        if (ends.IsEmpty && blocked is null && decisive?.Node is not null)
            return Decision([], WhyNotNow(configuration, state));
        // What a stopped agent has left running is not moving there, and no node monitors it.
        var departed = state.Nodes.Where(static node => node is { Presence: NodePresence.Lost, Leaving: true })
            .Select(static node => node.Name).ToList();
        if (!group.IsClone && decisive?.Node is { } keeper && departed.Contains(keeper))
            return Decision([], PlacementMessages.PlacementLeftInMaintenance(keeper));
        return Decision(
            [.. members.Where(placement => placement.Node is not null && (group.IsClone || IsNamed(placement, leading)))
                .Select(placement => placement.Node!).Except(departed)],
            decisive?.Describe() ?? PlacementMessages.PlacementNoResources());

        GroupDecision Decision(ImmutableArray<string> nodes, Message reason) =>
            new(new GroupPlacement(group.Id, nodes, blocked is not null, reason.Text), reason);
    }

    internal static bool LacksGrant(ActiveConfiguration configuration, ClusterState state) =>
        configuration.Protection == ProtectionMode.Arbiter
        && state.Nodes.Where(node => node.Presence == NodePresence.Member).ToList() is [{ CannotGetGrant: true }];

    private static Message WhyNotNow(ActiveConfiguration configuration, ClusterState state)
    {
        if (LacksGrant(configuration, state)) return AuthorityMessages.AuthorityNoGrant();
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

    /// <summary>Clone instances have a number after the resource's name.</summary>
    internal static ResourceGroup? GroupOf(ActiveConfiguration configuration, Placement placement) =>
        configuration.GroupOf(placement.Group) ?? configuration.GroupOf(HistoryReader.PlainName(placement.Group));

    private static bool IsNamed(Placement placement, string resource) =>
        placement.Group == resource || HistoryReader.PlainName(placement.Group) == resource;
}
