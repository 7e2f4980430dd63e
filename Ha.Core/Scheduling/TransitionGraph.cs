namespace Ha.Core.Scheduling;

public sealed record TransitionAction
{
    /// <summary>Its number in the graph, from 0.</summary>
    public required int Number { get; init; }

    /// <summary>The executing node; for fencing, the target.</summary>
    public required string Node { get; init; }

    /// <summary>Empty for fencing and for resources that are no longer configured.</summary>
    public required string Group { get; init; }

    /// <summary>Empty for fencing.</summary>
    public required string Resource { get; init; }

    public required OperationKind Kind { get; init; }

    /// <summary>Interval of a recurring monitor that is begun or ended, ms; 0 otherwise.</summary>
    public long IntervalMs { get; init; }

    /// <summary>
    /// Numbers of the actions that must have succeeded before; all smaller than its own. See also
    /// <see cref="AwaitsCompanionsOf"/>.
    /// </summary>
    public required ImmutableArray<int> After { get; init; }

    /// <summary>
    /// Numbers of the actions that must have begun before, but need not have ended: addresses of one group start and
    /// stop together. All are smaller than its own.
    /// </summary>
    public ImmutableArray<int> With { get; init; } = [];

    /// <summary>True if an earlier transition issued the action and only its result is awaited.</summary>
    public bool UnderWay { get; init; }

    /// <summary>For example <c>stop haproxy on s1</c>.</summary>
    public string Title => Kind switch
    {
        OperationKind.Probe => $"probe {Resource} on {Node}",
        OperationKind.Start => $"start {Resource} on {Node}",
        OperationKind.Stop => $"stop {Resource} on {Node}",
        OperationKind.Announce => $"announce {Resource} on {Node}",
        OperationKind.Monitor => $"monitor {Resource} on {Node}",
        OperationKind.Cancel => $"cancel monitor of {Resource} on {Node}",
        OperationKind.Fence => $"fence {Node}",
    };

    /// <summary>
    /// Whether waiting for a prerequisite includes all that goes <see cref="With"/> it, so that one edge stands for a
    /// run of addresses. The monitor or announcement of an address does not wait for the other addresses.
    /// </summary>
    public bool AwaitsCompanionsOf(TransitionAction prerequisite) =>
        Kind == OperationKind.Start || Resource != prerequisite.Resource;

    public bool IsSameAs(TransitionAction other) => Kind == other.Kind && IntervalMs == other.IntervalMs
        && Node == other.Node && Resource == other.Resource;
}

/// <summary>The actions that take the cluster from its current to its desired state.</summary>
/// <param name="Actions">In topological order.</param>
public sealed record TransitionGraph(ImmutableArray<TransitionAction> Actions)
{
    public bool IsEmpty => Actions.IsEmpty;

    /// <summary>Filters and renumbers the actions. Removing one also removes its dependents.</summary>
    public TransitionGraph Where(Func<TransitionAction, bool> isWanted)
    {
        var numbers = new Dictionary<int, int>();
        var actions = ImmutableArray.CreateBuilder<TransitionAction>();
        foreach (var action in Actions)
        {
            if (!isWanted(action) || !action.After.Concat(action.With).All(numbers.ContainsKey)) continue;
            numbers[action.Number] = actions.Count;
            actions.Add(action with
            {
                Number = actions.Count,
                After = [.. action.After.Select(number => numbers[number])],
                With = [.. action.With.Select(number => numbers[number])],
            });
        }

        return new TransitionGraph(actions.ToImmutable());
    }

    /// <summary>
    /// For each action, all that must have succeeded before it begins: its own prerequisites with their companions, and
    /// those of the actions that it goes with. The result can have n * n numbers, so it is for output only.
    /// </summary>
    public ImmutableArray<ImmutableSortedSet<int>> ExpandPrerequisites()
    {
        var all = ImmutableArray.CreateBuilder<ImmutableSortedSet<int>>(Actions.Length);
        var runs = new List<ImmutableSortedSet<int>>(Actions.Length);
        foreach (var action in Actions)
        {
            var awaited = action.After.Where(number => action.AwaitsCompanionsOf(Actions[number]));
            all.Add(Union(action.With.Select(number => all[number]).Concat(awaited.Select(number => runs[number])))
                .Union(action.After));
            runs.Add(Union(action.With.Select(number => runs[number])).Add(action.Number));
        }

        return all.MoveToImmutable();

        static ImmutableSortedSet<int> Union(IEnumerable<ImmutableSortedSet<int>> sets) =>
            sets.Aggregate(ImmutableSortedSet<int>.Empty, static (left, right) => left.Union(right));
    }

    /// <summary>One line an action, with its prerequisites, for operators and golden tests.</summary>
    public override string ToString()
    {
        var text = new StringBuilder();
        foreach (var action in Actions)
        {
            text.Append(action.Number).Append(": ").Append(action.Title);
            if (action.UnderWay) text.Append(" (in progress)");
            if (action.After.Length > 0) text.Append(" after ").AppendJoin(", ", action.After);
            if (action.With.Length > 0) text.Append(" with ").AppendJoin(", ", action.With);
            text.Append('\n');
        }

        return text.ToString();
    }
}
