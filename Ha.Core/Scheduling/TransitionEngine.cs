namespace Ha.Core.Scheduling;

/// <summary>
/// Executes one transition graph: dispatches actions whose prerequisites have succeeded, accepts reordered and
/// duplicate results, and cancels the dependents of a failure. It never blocks or retries: recovery is up to the policy
/// engine.
/// </summary>
/// <param name="number">Number of the transition within its view.</param>
/// <param name="id">For display.</param>
/// <param name="why">Its summary and cause, for output.</param>
/// <param name="batchLimit">The maximum number of concurrent actions.</param>
public sealed class TransitionEngine(
    long number, string id, string why, TransitionGraph graph, MonotonicTime begun, int batchLimit)
{
    /// <summary>
    /// Limits concurrent group moves. Hundreds at once would all be down until the last had started, so the rest keep
    /// running while they wait.
    /// </summary>
    private const int MaxMoves = 4;

    private readonly StepState[] states = new StepState[graph.Actions.Length];

    // The combined outcome of each action and its companions: pending, succeeded or failed.
    private readonly StepState[] runs = new StepState[graph.Actions.Length];
    private readonly HashSet<string> moving = FindMoving(graph);
    private readonly int[] groupOf = NumberGroups(graph);
    private readonly ActionSnapshot[] shown = [.. graph.Actions.Select(static action =>
        new ActionSnapshot(action.Node, action.Resource, action.Kind, StepState.Pending))];

    public long Number { get; } = number;

    public string Id { get; } = id;

    public string Why { get; } = why;

    public TransitionGraph Graph { get; } = graph;

    public MonotonicTime Begun { get; } = begun;

    public StepState StateOf(int action) => states[action];

    public bool Failed => states.Contains(StepState.Failed);

    public bool Finished => !states.Any(state => state is StepState.Pending or StepState.Running);

    /// <summary>
    /// Returns each ready action once, in order. Actions already in progress are exempt from the limit.
    /// </summary>
    public ImmutableArray<TransitionAction> TakeReady()
    {
        var ready = ImmutableArray.CreateBuilder<TransitionAction>();
        var running = states.Count(state => state == StepState.Running);
        if (moving.Count <= MaxMoves)
        {
            foreach (var action in Graph.Actions) Take(action, ready, ref running);
            return ready.ToImmutable();
        }

        // Groups that have begun to move come first.
        var touched = new bool[states.Length];
        for (var i = 0; i < states.Length; i++) touched[groupOf[i]] |= states[i] != StepState.Pending;
        var away = new HashSet<string>(StringComparer.Ordinal);
        foreach (var action in Graph.Actions)
        {
            if (!touched[groupOf[action.Number]]) continue;
            Take(action, ready, ref running);
            if (states[action.Number] is StepState.Pending or StepState.Running && moving.Contains(action.Group))
                away.Add(action.Group);
        }

        foreach (var action in Graph.Actions)
        {
            if (touched[groupOf[action.Number]]) continue;
            var isNext = !moving.Contains(action.Group) || away.Contains(action.Group) || away.Count < MaxMoves
                // The moving groups may be waiting for one that has not begun.
                || running == 0;
            if (isNext && Take(action, ready, ref running) && moving.Contains(action.Group)) away.Add(action.Group);
        }

        return ready.ToImmutable();
    }

    /// <summary>Records a result. Late and duplicate results are ignored.</summary>
    /// <returns>True when it changed anything.</returns>
    public bool Complete(int action, bool succeeded)
    {
        if (action < 0 || action >= states.Length || states[action] != StepState.Running) return false;
        states[action] = succeeded ? StepState.Succeeded : StepState.Failed;
        for (var later = action; later < states.Length; later++)
        {
            if (!succeeded) CancelIfBlocked(Graph.Actions[later]);
            runs[later] = OutcomeOfRun(Graph.Actions[later]);
        }

        return true;
    }

    /// <summary>
    /// Whether the remaining actions match a fresh plan; if not, a new transition is needed. A kept address is
    /// announced once, however long the other nodes take to release it.
    /// </summary>
    public bool StillFits(TransitionGraph planned)
    {
        var wanted = planned.Actions.Select(KeyOf).ToHashSet();
        var here = new HashSet<(OperationKind, string, string, long)>(Graph.Actions.Length);
        foreach (var action in Graph.Actions)
        {
            var (state, key) = (states[action.Number], KeyOf(action));
            var isAnnounced = action.Kind == OperationKind.Announce;
            if (state == StepState.Pending && !isAnnounced && !wanted.Contains(key)) return false;
            if (state is StepState.Pending or StepState.Running || (isAnnounced && state == StepState.Succeeded))
                here.Add(key);
        }

        return wanted.IsSubsetOf(here);
    }

    private bool Take(TransitionAction action, ImmutableArray<TransitionAction>.Builder ready, ref int running)
    {
        if (states[action.Number] != StepState.Pending || (running >= batchLimit && !action.UnderWay)) return false;
        foreach (var before in action.After)
        {
            if (OutcomeFor(action, before) != StepState.Succeeded) return false;
        }

        foreach (var companion in action.With)
        {
            if (states[companion] is StepState.Pending or StepState.Cancelled) return false;
        }

        states[action.Number] = StepState.Running;
        running++;
        ready.Add(action);
        return true;
    }

    // For each action the number of the first one of its group.
    private static int[] NumberGroups(TransitionGraph graph)
    {
        var first = new Dictionary<string, int>(StringComparer.Ordinal);
        return [.. graph.Actions.Select(
            action => first.TryAdd(action.Group, action.Number) ? action.Number : first[action.Group])];
    }

    // Groups that run on one node and are started on another one.
    private static HashSet<string> FindMoving(TransitionGraph graph)
    {
        var stops = graph.Actions.Where(static action => action.Kind == OperationKind.Stop)
            .ToLookup(static action => action.Resource, StringComparer.Ordinal);
        return graph.Actions.Where(action => action.Kind == OperationKind.Start
            && stops[action.Resource].Any(stop => stop.Node != action.Node))
            .Select(static action => action.Group).ToHashSet(StringComparer.Ordinal);
    }

    private static (OperationKind Kind, string Node, string Resource, long IntervalMs) KeyOf(TransitionAction action) =>
        (action.Kind, action.Node, action.Resource, action.IntervalMs);

    /// <summary>Cancels the actions that have not started.</summary>
    public void Abort()
    {
        for (var i = 0; i < states.Length; i++)
        {
            if (states[i] == StepState.Pending) states[i] = StepState.Cancelled;
        }
    }

    public TransitionSnapshot Snapshot()
    {
        for (var i = 0; i < shown.Length; i++)
        {
            if (shown[i].State != states[i]) shown[i] = shown[i] with { State = states[i] };
        }

        return new(Id, Why, [.. shown]);
    }

    private StepState OutcomeFor(TransitionAction action, int prerequisite) =>
        action.AwaitsCompanionsOf(Graph.Actions[prerequisite]) ? runs[prerequisite] : states[prerequisite];

    private StepState OutcomeOfRun(TransitionAction action)
    {
        if (states[action.Number] is StepState.Failed or StepState.Cancelled) return StepState.Failed;
        var outcome = states[action.Number] == StepState.Succeeded ? StepState.Succeeded : StepState.Pending;
        foreach (var companion in action.With)
        {
            if (runs[companion] == StepState.Failed) return StepState.Failed;
            if (runs[companion] == StepState.Pending) outcome = StepState.Pending;
        }

        return outcome;
    }

    // Prerequisites have smaller numbers, so one pass reaches everything that depends on a failure.
    private void CancelIfBlocked(TransitionAction action)
    {
        if (states[action.Number] == StepState.Pending
            && (action.After.Any(one => OutcomeFor(action, one) is StepState.Failed or StepState.Cancelled)
                || action.With.Any(companion => states[companion] == StepState.Cancelled)))
        {
            states[action.Number] = StepState.Cancelled;
        }
    }
}
