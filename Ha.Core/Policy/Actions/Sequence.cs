using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>Sorts the required actions into an executable order, deterministically.</summary>
internal sealed class Sequence
{
    private readonly List<PlannedAction> listed = [];
    private readonly int[] position;
    private readonly int[] waits;
    private readonly List<int>[] followers;

    private Sequence(ActionSet actions)
    {
        position = new int[actions.All.Count];
        Array.Fill(position, -1);
        foreach (var action in actions.All)
        {
            if (action.Kind == ActionKind.Milestone) List(action);
        }

        foreach (var resource in actions.Cluster.Resources) List(resource);
        foreach (var action in actions.All)
        {
            if (action.Resource is null && action.Kind != ActionKind.Milestone) List(action);
        }

        waits = new int[listed.Count];
        followers = new List<int>[listed.Count];
        for (var i = 0; i < listed.Count; i++) Wait(i);
    }

    /// <summary>All actions to execute, including points, each after its prerequisites.</summary>
    public static List<PlannedAction> Of(ActionSet actions)
    {
        var run = new Sequence(actions);
        var sequence = run.InRounds();
        if (sequence.Count < run.listed.Count && run.FindCycle(sequence) is { } stuck)
            actions.Cluster.Remarks.Add($"ordering constraints form a cycle at {stuck}; the action is skipped");
        return sequence;
    }

    /// <summary>Whether one action waits for another that is in the plan.</summary>
    public static bool Applies(Ordering ordering)
    {
        if (ordering.Effect == OrderEffect.None || !ordering.First.IsWanted) return false;
        return !ordering.Has(OrderEffect.Apart) || ordering.First.Node == ordering.Then.Node;
    }

    private void List(Instance resource)
    {
        for (var i = resource.Actions.Count - 1; i >= 0; i--) List(resource.Actions[i]);
        foreach (var part in resource.Members) List(part);
    }

    private void List(PlannedAction action)
    {
        if (!action.IsWanted) return;
        position[action.Number] = listed.Count;
        listed.Add(action);
    }

    private void Wait(int index)
    {
        foreach (var ordering in listed[index].Before)
        {
            if (Applies(ordering))
            {
                (followers[position[ordering.First.Number]] ??= []).Add(index);
                waits[index]++;
            }
            else if (IsUnsatisfiable(ordering))
            {
                waits[index]++;
            }
        }
    }

    // A prerequisite that is unrunnable or not allowed never completes.
    private static bool IsUnsatisfiable(Ordering ordering)
    {
        var first = ordering.First;
        if (ordering.Effect == OrderEffect.None || first.IsWanted || (first.Optional && !first.Shown)) return false;
        if (ordering.Has(OrderEffect.Apart) && first.Node != ordering.Then.Node) return false;
        return first.Runnable || (ordering.IsStrong && !ordering.Has(OrderEffect.OneOfSeveral));
    }

    // Each round takes the ready actions, resource by resource.
    private List<PlannedAction> InRounds()
    {
        var sequence = new List<PlannedAction>(listed.Count);
        var round = new PriorityQueue<int, int>();
        var next = new PriorityQueue<int, int>();
        for (var i = 0; i < listed.Count; i++)
        {
            if (waits[i] == 0) round.Enqueue(i, i);
        }

        while (round.Count > 0 || next.Count > 0)
        {
            if (round.Count == 0) (round, next) = (next, round);
            var index = round.Dequeue();
            sequence.Add(listed[index]);
            foreach (var follower in followers[index] ?? [])
            {
                if (--waits[follower] == 0) (follower > index ? round : next).Enqueue(follower, follower);
            }
        }

        return sequence;
    }

    // The remaining actions are either blocked or part of a cycle.
    private PlannedAction? FindCycle(List<PlannedAction> sequence)
    {
        var done = new bool[listed.Count];
        foreach (var action in sequence) done[position[action.Number]] = true;
        var deadEnds = new Stack<int>();
        for (var i = 0; i < listed.Count; i++)
        {
            if (!done[i] && listed[i].Before.Exists(IsUnsatisfiable)) deadEnds.Push(i);
        }

        while (deadEnds.TryPop(out var index))
        {
            if (done[index]) continue;
            done[index] = true;
            foreach (var follower in followers[index] ?? []) deadEnds.Push(follower);
        }

        var stuck = Array.IndexOf(done, false);
        return stuck < 0 ? null : listed[stuck];
    }
}
