using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>
/// Finds the steps that each action waits for. An action that is no step (a point, an implied stop) is replaced by its
/// own prerequisites. Call <see cref="Of"/> for every action, in the order of the sequence.
/// </summary>
/// <param name="numbers">The step number of each action; negative for an action that is no step.</param>
internal sealed class Prerequisites(int[] numbers)
{
    private readonly ImmutableArray<int>[] known = new ImmutableArray<int>[numbers.Length];
    private readonly HashSet<int> found = [];

    /// <summary>The numbers of the steps that an action waits for, ascending.</summary>
    public ImmutableArray<int> Of(PlannedAction action)
    {
        var inherited = FindInheritedBeginning(action);
        foreach (var ordering in action.Before)
        {
            var first = ordering.First;
            if (!Sequence.Applies(ordering)) continue;
            if (numbers[first.Number] >= 0) found.Add(numbers[first.Number]);
            else if (inherited is null || !IsBeginning(first, inherited, action.Kind))
                found.AddRange(known[first.Number]);
        }

        if (action.IsEnd) RemoveImplied(action);
        if (found.Count == 0) return known[action.Number] = [];
        var steps = new int[found.Count];
        found.CopyTo(steps);
        Array.Sort(steps);
        // The cost of Clear() grows with the largest size that the set ever had.
        foreach (var step in steps) found.Remove(step);
        return known[action.Number] = [.. steps];
    }

    // The last member stands for those that it waits for, or each follower of a group would get an edge to each.
    private void RemoveImplied(PlannedAction end)
    {
        foreach (var ordering in end.Before)
        {
            if (numbers[ordering.First.Number] < 0 || !Sequence.Applies(ordering)) continue;
            foreach (var step in known[ordering.First.Number]) found.Remove(step);
        }
    }

    // The group or clone whose beginning the action already waits for through a member. Listing those prerequisites
    // again would give n * n edges to a group that moves, or to the groups that follow a clone.
    private static Instance? FindInheritedBeginning(PlannedAction action)
    {
        if (action is not { Kind: ActionKind.Start or ActionKind.Stop, Resource: { } resource }) return null;
        var whole = action.IsEnd ? resource : resource.Parent is { Kind: ResourceKind.Group } group ? group : null;
        if (whole is null) return null;
        foreach (var ordering in action.Before)
        {
            var member = ordering.First;
            if (member.Kind == action.Kind && member.Resource?.Parent == whole && Sequence.Applies(ordering)
                && (!action.IsEnd || FollowsBeginning(member, whole))) return whole;
        }

        return null;
    }

    // The end of a cloned group follows the beginning of the clone through its own beginning.
    private static bool FollowsBeginning(PlannedAction action, Instance whole)
    {
        foreach (var ordering in action.Before)
        {
            var first = ordering.First;
            if (!Sequence.Applies(ordering)) continue;
            if (IsBeginning(first, whole, action.Kind)) return true;
            if (action.IsEnd && IsBeginning(first, action.Resource!, action.Kind) && FollowsBeginning(first, whole))
                return true;
        }

        return false;
    }

    private static bool IsBeginning(PlannedAction action, Instance whole, ActionKind kind) =>
        action.Resource == whole && action.Kind == kind && !action.IsEnd;
}
