using Ha.Core.Engine.Executor;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Sends the actions of a transition to their nodes, and repeats each until that node's report shows its result.
/// </summary>
internal sealed class ActionDispatcher(EngineOptions options, EngineStep step, NodeTable nodes, LocalResourceSet local,
    ActiveTransition transition, CommandTracker commands, AddressHandover handover, ActionReceiver receiver)
{
    private readonly HashSet<string> everActive = new(StringComparer.Ordinal);

    public void Issue()
    {
        var ready = transition.Running.TakeReady();
        if (ready.IsEmpty) return;
        step.RequestReport();
        commands.NoteSteps(ready);
        foreach (var executor in ready.Select(ExecutorOf).Distinct().ToList()) Send(executor, ready);
    }

    /// <summary>
    /// Actions are idempotent. Local ones are repeated too, because a node rejects them during a release.
    /// </summary>
    public void Repeat()
    {
        if (step.At < transition.NextOrder) return;
        transition.NextOrder = MonotonicTime.Never;
        if (!nodes.IsCoordinator) return;
        if (transition.Recalled != 0) transition.SendRecall();
        if (transition.Current is null) return;
        ImmutableArray<TransitionAction> open =
            [.. transition.Current.Graph.Actions.Where(
                action => transition.Current.StateOf(action.Number) == StepState.Running)];
        foreach (var executor in open.Select(ExecutorOf).Distinct().ToList()) Send(executor, open);
    }

    /// <summary>Resources that have run somewhere: to start them again is urgent.</summary>
    public void NoteActive(ImmutableArray<ResourceReport> resources)
    {
        foreach (var resource in resources)
        {
            if (resource.State == ResourceState.Started) everActive.Add(resource.Id);
        }
    }

    /// <summary>Whether an action has succeeded, according to its node's report; null while that is open.</summary>
    public bool? FindResult(TransitionAction action, ResourceReport? report) =>
        report is null ? ResultOfUnknown(action, nodes.IndexOf(action.Node)) : ResultOf(action, report);

    /// <summary>A node never fences itself.</summary>
    private int ExecutorOf(TransitionAction action)
    {
        var node = nodes.IndexOf(action.Node);
        if (action.Kind != OperationKind.Fence) return node;
        if (node != nodes.LocalIndex) return nodes.LocalIndex;
        foreach (var member in nodes.AgreedView.Members)
        {
            if (member.Node != nodes.LocalIndex) return member.Node;
        }

        return nodes.LocalIndex;
    }

    private void Send(int index, ImmutableArray<TransitionAction> actions)
    {
        var order = new OrderMessage(nodes.AgreedView.Id.ToString(), transition.Running.Number,
            [.. actions.Where(action => ExecutorOf(action) == index && !action.UnderWay).Select(ToOrder)],
            local.Releases, local.Setbacks);
        if (order.Actions.IsEmpty) return;
        if (index == nodes.LocalIndex)
        {
            if (!receiver.Execute(order)) transition.NextOrder = step.At + options.RepeatPause;
            return;
        }

        transition.NextOrder = step.At + options.RepeatPause;
        var peer = nodes.Find(index)!;
        transition.SendOrder(peer,
            order with { Releases = peer.Report?.Releases ?? 0, Setbacks = peer.Report?.Setbacks ?? 0 });
    }

    private OrderedAction ToOrder(TransitionAction action)
    {
        var counterpart = handover.CounterpartOf(action, step.Now);
        return new(action.Number, action.Kind == OperationKind.Fence ? action.Node : action.Resource, action.Kind,
            IsUrgent(action), action.IntervalMs)
        {
            Counterpart = counterpart,
            IsUnplanned = counterpart is not null && action.Kind == OperationKind.Stop && !transition.IsRequested,
        };
    }

    // If no node has run the resource, there is time to probe for an address conflict.
    private bool IsUrgent(TransitionAction action) =>
        action.Kind != OperationKind.Start || everActive.Contains(action.Resource);

    private bool HasOrdersOf(int node, long number) => node == nodes.LocalIndex
        ? receiver.Newest == (nodes.AgreedView.Id, number)
        : nodes.Find(node)?.Report is { } report && report.View == nodes.AgreedView.Id.ToString()
            && report.NewestTransition >= number;

    // A node stops reporting a removed resource once it has stopped, so its absence means that the action has ended. A
    // restarted member's resources are unknown until its first report.
    private bool? ResultOfUnknown(TransitionAction action, int node)
    {
        if (node != nodes.LocalIndex && nodes.Find(node)?.Report is null) return null;
        if (action.UnderWay) return action.Kind != OperationKind.Start;
        return action.Kind is OperationKind.Stop or OperationKind.Cancel
            && HasOrdersOf(node, transition.Running.Number)
            ? true : null;
    }

    private bool? ResultOf(TransitionAction action, ResourceReport report)
    {
        if (!action.UnderWay)
        {
            var token = new ActionToken(nodes.AgreedView.Id, transition.Running.Number, action.Number).ToString();
            foreach (var ended in report.Ended)
            {
                if (ended.Token == token) return IsGood(action.Kind, ended.Outcome);
            }

            return null;
        }

        if (report.Busy == action.Kind) return null;
        return action.Kind switch
        {
            OperationKind.Start => report.State == ResourceState.Started,
            OperationKind.Stop => report.State == ResourceState.Stopped,
            OperationKind.Probe or OperationKind.Announce or OperationKind.Monitor or OperationKind.Cancel
                or OperationKind.Fence => true,
        };
    }

    // An address works without its announcement, and every result of a probe is valid.
    private static bool IsGood(OperationKind kind, OperationOutcome outcome) =>
        kind is OperationKind.Announce or OperationKind.Probe || !OperationText.IsFailure(kind, outcome);
}
