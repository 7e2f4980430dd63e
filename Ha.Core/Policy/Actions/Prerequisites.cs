using Ha.Core.Policy.Model;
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
        // A member that waits for another member inherits what the whole group waits for. Listing that for each member
        // would give n * n edges to a group that moves.
        var group = action.Resource?.Parent is { Kind: ResourceKind.Group } parent && WaitsForSibling(action)
            ? parent : null;
        foreach (var ordering in action.Before)
        {
            var first = ordering.First;
            if (!Sequence.Holds(ordering)) continue;
            if (numbers[first.Number] >= 0) found.Add(numbers[first.Number]);
            else if (group is null || first.Resource != group || first.Kind != action.Kind || first.IsEnd)
                found.UnionWith(known[first.Number]);
        }

        if (found.Count == 0) return known[action.Number] = [];
        var steps = new int[found.Count];
        found.CopyTo(steps);
        Array.Sort(steps);
        // Clear() takes time by the largest size that the set ever had.
        foreach (var step in steps) found.Remove(step);
        return known[action.Number] = [.. steps];
    }

    private static bool WaitsForSibling(PlannedAction action)
    {
        if (action.Kind is not (ActionKind.Start or ActionKind.Stop)) return false;
        foreach (var ordering in action.Before)
        {
            var first = ordering.First;
            if (first.Kind == action.Kind && first.Resource?.Parent == action.Resource!.Parent
                && Sequence.Holds(ordering)) return true;
        }

        return false;
    }
}
