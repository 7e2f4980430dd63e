using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>
/// Propagates required and unrunnable flags along orderings to a fixed point. It terminates because actions change only
/// from optional to required and, except for milestones, from runnable to unrunnable.
/// </summary>
internal sealed class OrderPropagation
{
    private readonly Queue<PlannedAction> queue = new();
    // A point of a group or clone costs as much as all its members, so it waits until they have settled.
    private readonly Queue<PlannedAction> points = new();
    private readonly HashSet<PlannedAction> withChangedParts = [];
    private readonly OrderUpdate update;
    private readonly ColocationBlocks blocks;

    private OrderPropagation()
    {
        update = new OrderUpdate(Changed);
        blocks = new ColocationBlocks(Forbid);
    }

    public static void Run(ActionSet actions)
    {
        var run = new OrderPropagation();
        foreach (var action in actions.All) run.blocks.Block(action);
        for (var i = actions.All.Count - 1; i >= 0; i--) run.Enqueue(actions.All[i]);
        while (run.queue.TryDequeue(out var action) || run.points.TryDequeue(out action))
        {
            action.IsQueued = false;
            if (run.withChangedParts.Remove(action)) run.EnqueueFollowers(action);
            run.Evaluate(action);
        }
    }

    private void Evaluate(PlannedAction then)
    {
        // This makes the beginning of a group required when the action of a member is.
        if (then is { IsEnd: false, Resource.Kind: ResourceKind.Group }) _ = ActionState.Of(then, node: null);
        var possible = 0;
        for (var i = then.Before.Count - 1; i >= 0; i--)
        {
            var ordering = then.Before[i];
            if (ordering.Effect == OrderEffect.None) continue;
            if (ordering.Has(OrderEffect.CancelsFirst) && !then.Optional) ordering.First.Optional = true;
            var first = Reached(ordering.First, then);
            if (first != ordering.First)
            {
                ActionSet.Order(first, then, ordering.Effect);
                ordering.Effect = OrderEffect.None;
                Enqueue(then);
                continue;
            }

            var state = IsOwnGroup(first, then, ordering) ? default : ActionState.Of(first, Place(then));
            if (ordering.Has(OrderEffect.OneOfSeveral) && state.Runnable) possible++;
            update.Apply(first, then, state, ordering);
        }

        if (then.Kind == ActionKind.Milestone && then.Runnable != possible >= then.Min)
        {
            then.Runnable = !then.Runnable;
            Changed(then);
        }
    }

    // The order between a group's beginning and its member does not depend on the state of all other members.
    private static bool IsOwnGroup(PlannedAction first, PlannedAction then, Ordering ordering) =>
        first.Resource is { Kind: ResourceKind.Group } group && then.Resource?.Parent == group
        && !ordering.Has(~(OrderEffect.Order | OrderEffect.ShowsFirst));

    private static NodeView? Place(PlannedAction action) =>
        action is { Kind: ActionKind.Start, IsEnd: false, Resource: { Kind: ResourceKind.Group } group }
            ? group.Place : action.Node;

    // Successors of a group or clone wait for its end, unless they are its own members.
    private static PlannedAction Reached(PlannedAction first, PlannedAction then)
    {
        if (first.IsEnd || first.Resource is not { Kind: not ResourceKind.Primitive } whole
            || then.Resource is not { } resource || resource == whole || resource.IsIn(whole)) return first;
        return ActionSet.Last(whole, first.Kind, end: true) ?? first;
    }

    private void Forbid(PlannedAction action)
    {
        action.Runnable = false;
        Changed(action);
    }

    private void Changed(PlannedAction action)
    {
        if (!action.Runnable) blocks.Block(action);
        Enqueue(action);
        EnqueueFollowers(action);
        // The points of enclosing groups and clones derive their state from their members.
        for (var whole = action.Resource?.Parent; whole is not null; whole = whole.Parent)
        {
            foreach (var point in whole.Actions)
            {
                if (point.Kind != action.Kind) continue;
                Enqueue(point);
                withChangedParts.Add(point);
            }
        }
    }

    private void EnqueueFollowers(PlannedAction action)
    {
        foreach (var ordering in action.After) Enqueue(ordering.Then);
    }

    private void Enqueue(PlannedAction action)
    {
        if (action.IsQueued) return;
        action.IsQueued = true;
        (action.Resource is { Kind: not ResourceKind.Primitive } ? points : queue).Enqueue(action);
    }
}
