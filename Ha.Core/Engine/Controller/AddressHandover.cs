using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Plans connection draining. The stop and the start of a moving address each name the other node, and a node that is
/// being emptied stops its services only after its last client.
/// </summary>
internal sealed class AddressHandover(EngineOptions options, RunningConfiguration running, KnownCluster cluster,
    ActiveTransition transition, MoveTrials trials)
{
    private (TransitionGraph? Graph, ILookup<(OperationKind, string), string>? Nodes) index;

    /// <summary>For a stop, the new owner; for a start, the node that drains. Null without a drain.</summary>
    public string? CounterpartOf(TransitionAction action, ClusterTime now)
    {
        if (action.Kind is not (OperationKind.Stop or OperationKind.Start)
            || !IsAddress(action.Resource)) return null;
        var isStop = action.Kind == OperationKind.Stop;
        var opposite = isStop ? OperationKind.Start : OperationKind.Stop;
        var graph = transition.Running.Graph;
        if (!ReferenceEquals(index.Graph, graph))
            index = (graph, graph.Actions.ToLookup(static candidate => (candidate.Kind, candidate.Resource),
                static candidate => candidate.Node));
        var other = index.Nodes![(opposite, action.Resource)].FirstOrDefault(node => node != action.Node);
        if (isStop) return other is not null && MayDrain(action, cluster.State(now)) ? other : null;
        if (other is not null && Drains(other, action.Resource)) return other;
        // It has moved on since: packets go from one to the next.
        return options.Nodes.FirstOrDefault(node => node != action.Node && Drains(node, action.Resource));
    }

    /// <summary>Defers the stops of services on a node that is being emptied, while addresses move or drain.</summary>
    public TransitionGraph WithoutWhatServes(TransitionGraph planned)
    {
        var isMoving = planned.Actions.Any(action =>
            action.Kind is OperationKind.Stop or OperationKind.Start && IsAddress(action.Resource));
        var (later, needed) = (new HashSet<int>(), new HashSet<int>());
        // A stop on which another action depends is part of a restart, and is not deferred.
        foreach (var action in planned.Actions.Reverse())
        {
            if (action is { Kind: OperationKind.Stop, UnderWay: false } && !needed.Contains(action.Number)
                && !IsAddress(action.Resource) && !cluster.MayRunOn(options.Nodes.IndexOf(action.Node))
                && (isMoving || trials.IsStillNeeded(action.Node))
                && !IsSecondCopy(action))
                later.Add(action.Number);
            else
                needed.AddRange(action.After.Concat(action.With));
        }

        return later.Count == 0 ? planned : planned.Where(action => !later.Contains(action.Number));
    }

    private bool MayDrain(TransitionAction stop, ClusterState state)
    {
        var node = state.Nodes.First(situation => situation.Name == stop.Node);
        var group = running.Active.GroupOf(stop.Resource)!;
        return !ConnectivityBans.HasLostPingNodes(state, node)
            && DrainObstacle.Find(running.Active, group, state, node) is null;
    }

    private bool IsAddress(string resource) => running.Active.Find(resource) is { IsVip: true };

    // After a split-brain, a surplus instance stops without waiting for clients.
    private bool IsSecondCopy(TransitionAction stop) =>
        running.Active.GroupOf(stop.Resource) is not { IsClone: true }
        && options.Nodes.Any(node => node != stop.Node && cluster.MayBeActiveOn(node, stop.Resource));

    private bool Drains(string node, string resource) =>
        cluster.ReportOf(options.Nodes.IndexOf(node), resource)?.Drain is not null;
}
