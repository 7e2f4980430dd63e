using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>Applies one ordering to its two actions, and to the members of groups and clones.</summary>
/// <param name="changed">Called for each action that becomes required or unrunnable.</param>
internal sealed class OrderUpdate(Action<PlannedAction> changed)
{
    public void Apply(PlannedAction first, PlannedAction then, ActionState state, Ordering ordering)
    {
        if (then.Resource is not null)
        {
            foreach (var effect in (ReadOnlySpan<OrderEffect>)[OrderEffect.RequiresThen, OrderEffect.Restart])
            {
                if (ordering.Has(effect)) Update(then.Resource, first, then, state, effect);
            }
        }
        else if (ordering.Has(OrderEffect.RequiresThen) && !state.Optional)
        {
            Require(then);
        }

        if (ordering.Has(OrderEffect.NeedsFirstToStart)) ApplyProbeOrdering(first, then, state, ordering);
        if (ordering.Has(OrderEffect.NeedsFirst))
        {
            if (then.Resource is not null) Update(then.Resource, first, then, state, OrderEffect.NeedsFirst);
            else if (!state.Runnable) Forbid(then);
        }

        if (ordering.Has(OrderEffect.Asymmetrical) && then.Resource is not null)
            Update(then.Resource, first, then, state, OrderEffect.Asymmetrical);
        if (ordering.Has(OrderEffect.ShowsThen) && first.Runnable && (!state.Optional || first.UnderWay))
            Show(then, first.UnderWay);
        if (ordering.Has(OrderEffect.ShowsFirst) && !then.Optional) Show(first);
        // A blocked stop blocks every action that depends on it.
        if (ordering.Has(OrderEffect.RequiresThen | OrderEffect.WaitsForFirst | OrderEffect.Restart)
            && first is { Kind: ActionKind.Stop, IsEnd: false, Runnable: false }
            && first.Resource is { Managed: false, Blocked: true })
            Forbid(then);
    }

    private void ApplyProbeOrdering(PlannedAction first, PlannedAction then, ActionState state, Ordering ordering)
    {
        if (!state.Runnable && first.Resource!.RunningOn.Count > 0) ordering.Effect = OrderEffect.None;
        else if (then.Resource is not null) Update(then.Resource, first, then, state, OrderEffect.NeedsFirst);
    }

    private void Update(
        Instance resource, PlannedAction first, PlannedAction then, ActionState state, OrderEffect effect)
    {
        switch (resource.Kind)
        {
            case ResourceKind.Primitive:
                UpdateOne(first, then, state, effect);
                break;
            case ResourceKind.Group:
                UpdateOne(first, then, state, effect);
                // Members are primitives, which have no end point.
                if (then.IsEnd) break;
                foreach (var member in then.Resource!.Members)
                {
                    if (ActionSet.Last(member, then.Kind, then.Node, end: then.IsEnd) is { } own)
                        Update(member, first, own, state, effect);
                }

                break;
            case ResourceKind.Clone:
                if (Interleaves(first, then)) Interleave(first, then, effect);
                else UpdateInstances(first, then, state, effect);
                break;
        }
    }

    private void UpdateInstances(PlannedAction first, PlannedAction then, ActionState state, OrderEffect effect)
    {
        UpdateOne(first, then, state, effect);
        foreach (var copy in then.Resource!.Members)
        {
            if (ActionSet.Last(copy, then.Kind, then.Node, end: then.IsEnd) is { } own
                && ActionState.OfPart(own, then.Node).Runnable)
                Update(copy, first, own, state, effect);
        }
    }

    private static bool Interleaves(PlannedAction first, PlannedAction then)
    {
        if (first.Resource is not { Kind: ResourceKind.Clone } one
            || then.Resource is not { Kind: ResourceKind.Clone } other || one == other) return false;
        return then is { Kind: ActionKind.Stop, IsEnd: false } ? one.Clone!.Interleave : other.Clone!.Interleave;
    }

    // Instances of interleaved clones wait only for the instance on their own node.
    private void Interleave(PlannedAction first, PlannedAction then, OrderEffect effect)
    {
        var stops = first is { Kind: ActionKind.Stop, IsEnd: true };
        foreach (var copy in then.Resource!.Members)
        {
            var partner = Partner(copy, first.Resource!, stops);
            if (partner is null)
            {
                // An instance without a partner cannot run.
                if (!stops && effect is OrderEffect.NeedsFirst or OrderEffect.RequiresThen) Unassign(copy);
                continue;
            }

            // Use a group's end point: its beginning would be replaced by the end repeatedly.
            if (ActionSet.Last(partner, first.Kind, end: partner.Kind != ResourceKind.Primitive) is not { } before
                || ActionSet.Last(copy, then.Kind) is not { } after) continue;
            if (ActionSet.Order(before, after, effect) is not null) changed(after);
            Update(copy, before, after, ActionState.OfPart(before, null), effect);
        }
    }

    private static Instance? Partner(Instance copy, Instance clone, bool current)
    {
        if (Location(copy, current) is not { } place) return null;
        return clone.Members.Find(instance =>
            !instance.Primitives.Any(part => part.Blocked) && Location(instance, current) == place);
    }

    private static NodeView? Location(Instance copy, bool current)
    {
        if (!current) return copy.Location;
        NodeView? only = null;
        foreach (var node in copy.Primitives.SelectMany(instance => instance.RunningOn))
        {
            if (only is not null && only != node) return null;
            only = node;
        }

        return only;
    }

    private void Unassign(Instance copy)
    {
        foreach (var primitive in copy.Primitives)
        {
            if (primitive.Target is null && primitive.NextRole == Role.Stopped) continue;
            (primitive.Target, primitive.NextRole) = (null, Role.Stopped);
            primitive.StoppedBecause = PlacementKind.NoPartnerInstance;
            foreach (var action in primitive.Actions)
            {
                if (action.Kind == ActionKind.Stop) Require(action);
                else if (action.Kind is ActionKind.Start or ActionKind.Monitor or ActionKind.Cancel) Forbid(action);
            }
        }
    }

    private void UpdateOne(PlannedAction first, PlannedAction then, ActionState state, OrderEffect effect)
    {
        switch (effect)
        {
            case OrderEffect.Asymmetrical:
                Asymmetrical(first, then);
                break;
            case OrderEffect.NeedsFirst:
                if (!state.Runnable) Forbid(then);
                break;
            case OrderEffect.RequiresThen:
                if (!state.Optional) Require(then);
                break;
            case OrderEffect.Restart:
                Restart(first, then);
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(effect), effect, "Expected a single active effect.");
        }
    }

    // A resource that is already running does not wait.
    private void Asymmetrical(PlannedAction first, PlannedAction then)
    {
        var runs = then is { Kind: ActionKind.Start, Optional: true, Resource.RunningOn: [var only] }
            && only == then.Node;
        if (runs || first.Runnable) return;
        Require(then);
        Forbid(then);
    }

    private void Restart(PlannedAction stop, PlannedAction then)
    {
        var cannot = !then.Runnable && then.Resource!.Managed && stop.Resource == then.Resource;
        if (then.Optional && !cannot) return;
        if (stop.Runnable || !then.Optional) Require(stop);
        if (!stop.Optional && !stop.Runnable) Forbid(then);
    }

    private void Require(PlannedAction action)
    {
        if (!action.Optional) return;
        action.Optional = false;
        changed(action);
    }

    private void Forbid(PlannedAction action)
    {
        if (!action.Runnable) return;
        action.Runnable = false;
        changed(action);
    }

    private void Show(PlannedAction action, bool underWay = false)
    {
        if (!action.IsPoint || (action.Shown && (action.UnderWay || !underWay))) return;
        action.Shown = true;
        action.UnderWay |= underWay;
        changed(action);
    }
}
