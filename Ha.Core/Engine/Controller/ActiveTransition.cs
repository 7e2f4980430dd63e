using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// The coordinator's current transition, and the recall of an aborted one. An unconfirmed action may begin at any time,
/// so no transition begins before each affected node has confirmed the recall.
/// </summary>
internal sealed class ActiveTransition(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    EventLog events, LocalResourceSet local)
{
    private const int MaxReplaced = 4;

    // Starts that were ordered and recalled, of nodes that have not answered yet.
    private readonly HashSet<(int Node, string Resource)> recalledStarts = [];
    private ImmutableArray<GroupPlacement> firstDecision = [];
    private long orderedIn;

    /// <summary>
    /// Placement depends on what runs, so two plans can replace each other endlessly. The first placement then stays
    /// fixed until it is reached. Otherwise this is empty.
    /// </summary>
    public ImmutableArray<GroupPlacement> Settled => Replaced > MaxReplaced ? firstDecision : [];

    /// <summary>The number of consecutive aborted transitions.</summary>
    public int Replaced { get; private set; }

    public ImmutableArray<GroupPlacement> Placements { get; private set; } = [];

    public TransitionEngine? Current { get; private set; }

    /// <summary>The transition, for code that runs only during one.</summary>
    public TransitionEngine Running => Invariant.NotNull(Current);

    /// <summary>The cause of the last transition.</summary>
    public TransitionCause BegunBy { get; private set; } = TransitionCause.None;

    /// <summary>Whether an operator has caused it.</summary>
    public bool IsRequested { get; set; }

    /// <summary>Whether it is a repeated retry, which emits no events.</summary>
    public bool IsRoutine { get; set; }

    /// <summary>Number of the last transition or recall.</summary>
    public long Last { get; private set; }

    public long RecallNumber { get; private set; }

    /// <summary>The nodes that have not confirmed the recall, as bits.</summary>
    public ulong Recalled { get; private set; }

    /// <summary>The nodes whose confirmation the service guard does not wait for.</summary>
    public ulong NotAwaited { get; set; }

    public MonotonicTime NextOrder { get; set; } = MonotonicTime.Never;

    public bool HasSentOrder => orderedIn == step.Number;

    public TransitionEngine Begin(
        TransitionGraph graph, ImmutableArray<GroupPlacement> placements, Message why, int batchLimit)
    {
        Invariant.Holds(nodes.IsCoordinator && Current is null && !graph.IsEmpty);
        Last++;
        Placements = placements;
        if (Replaced == 0) firstDecision = placements;
        BegunBy = step.Plans.Cause;
        return Current =
            new TransitionEngine(Last, $"{nodes.AgreedView.Id}/{Last}", why.Text, graph, step.At, batchLimit);
    }

    public void Complete()
    {
        Invariant.Holds(Running.Finished && !Running.Failed);
        Replaced = 0;
        End();
    }

    public void Rest() => Replaced = 0;

    /// <summary>After a view change, nodes reject the old view's actions without a recall.</summary>
    public void Forget()
    {
        Replaced = 0;
        Recalled = 0;
        recalledStarts.Clear();
        NextOrder = MonotonicTime.Never;
    }

    /// <summary>Aborts the current transition, if there is one.</summary>
    public void Abort(Message why)
    {
        if (Current is null) return;
        Recall(Current);
        Current.Abort();
        Replaced++;
        if (!IsRoutine)
        {
            events.Emit(EventKind.TransitionAborted, EventSeverity.Info, "cluster",
                TransitionMessages.TransitionAborted(why), Current.Id);
        }

        End();
    }

    public void SendRecall()
    {
        NextOrder = step.At + options.RepeatPause;
        foreach (var peer in nodes.Peers)
        {
            if ((Recalled & NodeTable.Bit(peer.Index)) != 0 && nodes.IsMember(peer))
                SendOrder(peer,
                    new OrderMessage(nodes.View.Id.ToString(), RecallNumber, [], peer.Report?.Releases ?? 0));
        }
    }

    public bool RecallIsAnswered()
    {
        foreach (var peer in nodes.Peers)
        {
            if (IsRecalled(peer) && (NotAwaited & NodeTable.Bit(peer.Index)) == 0) return false;
        }

        ForgetAnswered();
        return true;
    }

    /// <summary>Whether a member has yet to confirm the recall.</summary>
    public bool IsRecalled(Peer peer) => (Recalled & NodeTable.Bit(peer.Index)) != 0 && nodes.IsMember(peer)
        && (peer.Report is not { } report || report.NewestTransition < RecallNumber);

    /// <summary>The resources that a node has been ordered to start, and may still begin with.</summary>
    public HashSet<string> MayStartOn(Peer peer) =>
    [
        .. recalledStarts.Where(one => one.Node == peer.Index && IsRecalled(peer)).Select(static one => one.Resource),
        .. (Current?.Graph.Actions ?? []).Where(action => action.Kind == OperationKind.Start && action.Node == peer.Name
            && Running.StateOf(action.Number) == StepState.Running).Select(static action => action.Resource),
    ];

    public void SendOrder(Peer to, OrderMessage order)
    {
        sender.Send(ClusterMessageTypes.Order, order, EngineJson.Default.OrderMessage, to);
        orderedIn = step.Number;
    }

    private void Recall(TransitionEngine ended)
    {
        if (nodes.View is null) return;
        ForgetAnswered();
        foreach (var action in ended.Graph.Actions)
        {
            if (ended.StateOf(action.Number) != StepState.Running || action.UnderWay
                || action.Kind == OperationKind.Fence) continue;
            var node = nodes.IndexOf(action.Node);
            if (node == nodes.LocalIndex) local.DropPendingOrders();
            else if (nodes.View.Contains(node))
            {
                Recalled |= NodeTable.Bit(node);
                if (action.Kind == OperationKind.Start) recalledStarts.Add((node, action.Resource));
            }
        }

        if (Recalled == 0) return;
        RecallNumber = ++Last;
        SendRecall();
    }

    private void ForgetAnswered()
    {
        if (Recalled == 0) return;
        foreach (var peer in nodes.Peers)
        {
            if (IsRecalled(peer)) continue;
            Recalled &= ~NodeTable.Bit(peer.Index);
            recalledStarts.RemoveWhere(one => one.Node == peer.Index);
        }
    }

    private void End()
    {
        Current = null;
        if (Recalled == 0) NextOrder = MonotonicTime.Never;
        step.RequestReport();
        step.RequestPlan();
        step.RequestSnapshot();
    }
}
