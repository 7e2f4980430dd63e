using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>The flags of an action; those of a group or clone derive from its members.</summary>
internal readonly record struct ActionState(bool Optional, bool Runnable)
{
    /// <summary>
    /// The state for an ordering: a clone's actions on other nodes are ignored, except that it is runnable if it is on
    /// any node.
    /// </summary>
    public static ActionState Of(PlannedAction action, NodeView? node)
    {
        if (action.Resource is not { Kind: not ResourceKind.Primitive } whole)
            return new ActionState(action.Optional, action.Runnable);
        var everywhere = OfParts(action, whole, null);
        if (whole.Kind != ResourceKind.Clone || node is null) return everywhere;
        var here = OfParts(action, whole, node);
        return here with { Runnable = here.Runnable || everywhere.Runnable };
    }

    public static ActionState OfPart(PlannedAction action, NodeView? node) =>
        action.Resource is { Kind: not ResourceKind.Primitive } whole
            ? OfParts(action, whole, node) : new ActionState(action.Optional, action.Runnable);

    private static ActionState OfParts(PlannedAction action, Instance whole, NodeView? node) =>
        whole.Kind == ResourceKind.Group ? OfMembers(action, whole, node) : OfInstances(action, whole, node);

    // A group's action is required if any member's is; its end is runnable only if every member's is.
    private static ActionState OfMembers(PlannedAction action, Instance group, NodeView? node)
    {
        var state = new ActionState(true, true);
        foreach (var member in group.Members)
        {
            if (ActionSet.Last(member, action.Kind, node) is { } own)
            {
                if (!own.Optional)
                {
                    state = state with { Optional = false };
                    action.Optional = false;
                }

                if (action.IsEnd && !own.Runnable)
                {
                    state = state with { Runnable = false };
                    action.Runnable = false;
                }
            }
            else if (action.Kind != ActionKind.Stop)
            {
                state = state with { Runnable = false };
            }
        }

        return state;
    }

    // A clone's action is required if any instance's is, and runnable if any instance's is.
    private static ActionState OfInstances(PlannedAction action, Instance clone, NodeView? node)
    {
        var optional = true;
        var runnable = false;
        foreach (var copy in clone.Members)
        {
            var isGroup = copy.Kind == ResourceKind.Group;
            var own = ActionSet.Last(copy, action.Kind, isGroup ? null : node, end: isGroup && action.IsEnd);
            if (own is null) continue;
            var state = OfPart(own, node);
            if (optional && !state.Optional) action.Optional = optional = false;
            runnable |= state.Runnable;
        }

        if (!runnable && node is null) action.Runnable = false;
        return new ActionState(optional, runnable);
    }
}
