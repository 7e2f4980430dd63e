using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>
/// Delays the stop of a moving resource until its dependencies run on the new node. A virtual IP thus moves only after
/// HAProxy has started there, and stays if that start fails.
/// </summary>
internal sealed class ReadyFirst
{
    private readonly List<TransitionAction> actions;

    // For each group and node, the starts outside the group that its first start there waits for.
    private readonly Dictionary<(string Group, string Node), List<int>> groupNeeds = [];
    private readonly int[] seenIn;
    private readonly Queue<int> open = new();
    private int search;

    private ReadyFirst(List<TransitionAction> actions) => (this.actions, seenIn) = (actions, new int[actions.Count]);

    /// <summary>Adds those dependencies and renumbers the actions.</summary>
    /// <param name="actions">In topological order.</param>
    /// <param name="state">Only the stops of healthy resources are delayed.</param>
    public static ImmutableArray<TransitionAction> Apply(
        List<TransitionAction> actions, ActiveConfiguration configuration, ClusterState state)
    {
        var graph = new ReadyFirst(actions);
        var stopsByNeed = new SortedDictionary<int, List<int>>();
        foreach (var (number, start) in graph.FindMoves())
        {
            var stop = actions[number];
            if (configuration.ReportOf(stop.Resource, state, stop.Node) is not { State: ResourceState.Started })
                continue;
            foreach (var need in graph.Needs(start).Union(graph.groupNeeds[(start.Group, start.Node)]))
            {
                if (!stopsByNeed.TryGetValue(need, out var stops)) stopsByNeed.Add(need, stops = []);
                stops.Add(number);
            }
        }

        var changed = false;
        foreach (var (need, stops) in stopsByNeed) changed |= graph.Postpone(stops, need);
        return changed ? graph.Renumber() : [.. actions];
    }

    // Each stop that has not begun, with the start on another node that waits for it.
    private SortedDictionary<int, TransitionAction> FindMoves()
    {
        var moves = new SortedDictionary<int, TransitionAction>();
        foreach (var start in actions.Where(static action => action.Kind == OperationKind.Start))
        {
            if (!groupNeeds.ContainsKey((start.Group, start.Node)))
                groupNeeds.Add((start.Group, start.Node), [.. Needs(start)]);
            if (start.UnderWay) continue;
            foreach (var number in start.After)
            {
                if (actions[number] is { Kind: OperationKind.Stop, UnderWay: false } stop
                    && stop.Resource == start.Resource && stop.Node != start.Node) moves.TryAdd(number, start);
            }
        }

        return moves;
    }

    // Starts in the same group are excluded, because they wait for all its stops. Another group's last start represents
    // its prerequisites.
    private IEnumerable<int> Needs(TransitionAction start)
    {
        var needs = start.After.Where(number => actions[number] is { Kind: OperationKind.Start } first
            && first.Node == start.Node && first.Group != start.Group).ToList();
        return needs.Count < 2 ? needs : needs.Except(needs.SelectMany(need =>
            actions[need].After.Where(before => actions[before].Group == actions[need].Group)));
    }

    // Makes stops wait for a start, except those that the start itself waits for.
    private bool Postpone(List<int> stops, int need)
    {
        var waiting = stops.ToHashSet();
        RemovePrerequisites(waiting, need);
        foreach (var number in waiting)
        {
            var stop = actions[number];
            if (!stop.After.Any(waiting.Contains)) actions[number] = stop with { After = stop.After.Add(need) };
        }

        return waiting.Count > 0;
    }

    // Breadth first: in a chain that moves as a whole, the stop is two edges away.
    private void RemovePrerequisites(HashSet<int> candidates, int number)
    {
        search++;
        open.Clear();
        open.Enqueue(number);
        while (candidates.Count > 0 && open.TryDequeue(out var next))
        {
            foreach (var before in actions[next].After)
            {
                if (seenIn[before] == search) continue;
                seenIn[before] = search;
                candidates.Remove(before);
                open.Enqueue(before);
            }
        }
    }

    // A stable topological sort, so unaffected actions keep their order.
    private ImmutableArray<TransitionAction> Renumber()
    {
        var followers = actions.SelectMany(static action => action.After, static (action, first) => (action, first))
            .ToLookup(static edge => edge.first, static edge => edge.action.Number);
        var waits = actions.Select(static action => action.After.Length).ToArray();
        var ready = new PriorityQueue<int, int>(actions.Where(static action => action.After.IsEmpty)
            .Select(static action => (action.Number, action.Number)));
        var numbers = new int[actions.Count];
        var ordered = ImmutableArray.CreateBuilder<TransitionAction>(actions.Count);
        while (ready.TryDequeue(out var next, out _))
        {
            numbers[next] = ordered.Count;
            ordered.Add(actions[next] with
            {
                Number = ordered.Count,
                After = [.. actions[next].After.Select(before => numbers[before]).Distinct().Order()],
            });
            foreach (var follower in followers[next])
            {
                if (--waits[follower] == 0) ready.Enqueue(follower, follower);
            }
        }

        return ordered.Count == actions.Count ? ordered.MoveToImmutable()
            : throw new InvalidOperationException("The actions have a cyclic dependency.");
    }
}
