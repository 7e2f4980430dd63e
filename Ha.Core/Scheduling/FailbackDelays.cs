using Ha.Core.Configuration;
using Ha.Core.Policy.Plan;

namespace Ha.Core.Scheduling;

/// <summary>A planned move of a running group that no operator has ordered.</summary>
public sealed record Preemption(ResourceGroup Group, string Owner, string Target)
{
    public bool IsForbidden => Group.NonPreempting.Contains(Target);

    public TimeSpan Delay => Group.NodeFailbackDelays.Where(own => own.Node == Target).Select(static own => own.Delay)
        .FirstOrDefault(Group.FailbackDelay ?? default);

    /// <summary>The moves of the groups that limit preemption.</summary>
    internal static IEnumerable<Preemption> In(ClusterPlan plan, ActiveConfiguration configuration, ClusterState state)
    {
        if (!configuration.Groups.Any(IsLimited)) yield break;
        foreach (var (group, placement) in configuration.Groups.Zip(GroupPlacements.Read(configuration, state, plan)))
        {
            if (IsLimited(group) && placement.Node is { } target && OwnerOf(group, configuration, state) is { } owner
                && owner != target && state.Intents.Pins.GetValueOrDefault(group.Id) != target
                && state.Settled.All(settled => settled.Group != group.Id)) yield return new(group, owner, target);
        }
    }

    private static bool IsLimited(ResourceGroup group) => !group.IsClone
        && group is not { FailbackDelay: null, NodeFailbackDelays.IsEmpty: true, NonPreempting.IsEmpty: true };

    // A group that has begun to start counts, or it would be preempted halfway.
    private static string? OwnerOf(ResourceGroup group, ActiveConfiguration configuration, ClusterState state) =>
        state.Nodes.Where(node => node.Presence == NodePresence.Member
                && configuration.ReportOf(group.Resources[0].Id, node.Resources)?.State
                    is ResourceState.Started or ResourceState.Starting)
            .ToList() is [var only] ? only.Name
            : SplitOwners.Find(configuration, state).FirstOrDefault(choice => choice.Resource == group.Id)?.Node;
}

/// <summary>
/// Withholds a preemption until every plan has wanted it for the group's <c>failbackDelay</c>. A change of the
/// membership begins the wait again.
/// </summary>
public sealed class FailbackDelays
{
    private Dictionary<(string Group, string Target), MonotonicTime> dueAt = [];

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public void Clear() => dueAt.Clear();

    public TransitionPlan Plan(ActiveConfiguration configuration, ClusterState state, MonotonicTime now)
    {
        var earlier = dueAt;
        (dueAt, NextDeadline) = ([], MonotonicTime.Never);
        return TransitionPlanner.Plan(configuration, state, move =>
        {
            var key = (move.Group.Id, move.Target);
            var due = dueAt[key] = earlier.GetValueOrDefault(key, now + move.Delay);
            if (now < due) NextDeadline = MonotonicTime.Min(NextDeadline, due);
            return now < due;
        });
    }
}
