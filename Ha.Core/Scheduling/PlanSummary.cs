using Ha.Core.Configuration;
using static Ha.Core.Catalog.TransitionMessages;

namespace Ha.Core.Scheduling;

/// <summary>Summarizes a transition for its event: one clause for each group that changes.</summary>
internal static class PlanSummary
{
    private const int MaxListedActions = 4;

    public static IReadOnlyList<Message> Of(ActiveConfiguration configuration,
        ImmutableArray<GroupPlacement> placements, TransitionPlan plan, TransitionCause cause)
    {
        var actions = plan.Graph.Actions;
        var changes = actions.Where(Changes).ToLookup(static action => action.Group, StringComparer.Ordinal);
        var explained = ExplainedBy(cause, plan);
        List<Message> clauses =
        [
            .. from placement in placements
               where changes.Contains(placement.Group)
               join configured in configuration.Groups on placement.Group equals configured.Id
               select Clause(configured, placement, [.. changes[placement.Group]], explained),
        ];
        if (clauses.Count > 0) return clauses;
        return
        [
            TransitionRunsActions(actions.Length, [.. actions.Take(MaxListedActions).Select(action => action.Title)]),
        ];
    }

    /// <summary>Whether an action affects which node serves.</summary>
    public static bool Changes(TransitionAction action) =>
        action.Kind is OperationKind.Start or OperationKind.Stop or OperationKind.Announce;

    // The resources whose reason would only repeat the cause: its node is absent, and one other node exists.
    private static HashSet<string> ExplainedBy(TransitionCause cause, TransitionPlan plan) =>
        cause.Kind is not (CauseKind.NodeDead or CauseKind.NodeStopping) ? [] :
        [
            .. from placement in plan.Plan.Placements
               where placement.Kind == PlacementKind.OnlyEligibleNode
                   && placement.Excluded.All(other => other.Node == cause.Subject && other.Obstacle is not null)
               select placement.Group,
        ];

    private static Message Clause(
        ResourceGroup group, GroupPlacement placement, List<TransitionAction> changes, HashSet<string> explained)
    {
        var (started, stopped) = (Nodes(changes, OperationKind.Start), Nodes(changes, OperationKind.Stop));
        string[] left = [.. stopped.Except(started, StringComparer.Ordinal)];
        string[] kept = [.. placement.Nodes.Except(stopped, StringComparer.Ordinal)];
        var subject = Subject(group, changes);
        var change = (started.Length > 0, stopped.Length > 0) switch
        {
            (true, false) => TransitionStarts(subject, started),
            (true, true) when left.Length == 0 => TransitionRestarts(subject, started),
            (true, true) => TransitionMoves(subject, left, started),
            (false, true) => kept.Length > 0 ? TransitionKeeps(subject, left, kept) : TransitionStops(subject, left),
            (false, false) => TransitionAnnounces(subject, Nodes(changes, OperationKind.Announce)),
        };
        // A restart chooses no node, and the reason of a clone is that of its first instance, which may run elsewhere.
        if (started.Length > 0 && (group.IsClone || started.ToHashSet().SetEquals(stopped))) return change;
        return started.Length > 0 && placement is { Node: not null, Blocked: false, NextTryOn: null }
            && explained.Contains(group.Resources[0].Id)
            ? TransitionChangeToOnlyNode(change) : TransitionChangeWithReason(change, placement.Reason);
    }

    // If only some resources of a group change, they are named instead of the group.
    private static string[] Subject(ResourceGroup group, List<TransitionAction> changes)
    {
        string[] changed = [.. group.Resources.Select(static resource => resource.Id)
            .Intersect(changes.Select(static action => action.Resource), StringComparer.Ordinal)];
        return changed.Length == group.Resources.Length || changed.Length == 0 ? [group.Id] : changed;
    }

    private static string[] Nodes(List<TransitionAction> changes, OperationKind kind) =>
        [.. changes.Where(action => action.Kind == kind).Select(action => action.Node).Distinct()];
}
