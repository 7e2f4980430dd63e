using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// The transition that the coordinator walks, and the recall of one that was given up: what was ordered and has not
/// been heard of may begin at any moment, so nothing is planned before every node that was ordered something has said
/// that it will not.
/// </summary>
internal sealed class ActiveTransition(EngineOptions options, EngineStep step, NodeTable nodes, MessageSender sender,
    EventLog events, LocalResourceSet local)
{
    /// <summary>How many plans may replace each other before one is walked to its end.</summary>
    private const int MaxReplaced = 4;

    // Starts that were ordered and recalled, of nodes that have not answered yet.
    private readonly HashSet<(int Node, string Resource)> recalledStarts = [];
    private ImmutableArray<GroupPlacement> firstDecision = [];
    private long orderedIn;

    /// <summary>
    /// Where groups belong depends on what runs, and so on how far a plan has come: two plans may replace each other
    /// without end. What was decided first holds then until it is reached; otherwise this is empty.
    /// </summary>
    public ImmutableArray<GroupPlacement> Settled => Replaced > MaxReplaced ? firstDecision : [];

    /// <summary>How many plans have replaced each other before one was walked to its end.</summary>
    public int Replaced { get; private set; }

    /// <summary>Where groups belong by the present plan.</summary>
    public ImmutableArray<GroupPlacement> Placements { get; private set; } = [];

    /// <summary>The transition that is walked; null when none is.</summary>
    public TransitionEngine? Current { get; private set; }

    /// <summary>The transition, for code that runs only during one.</summary>
    public TransitionEngine Running => Invariant.NotNull(Current);

    /// <summary>The cause of the last transition.</summary>
    public TransitionCause BegunBy { get; private set; } = TransitionCause.None;

    /// <summary>Whether it is a repeated retry, which emits no events.</summary>
    public bool IsRoutine { get; set; }

    /// <summary>Number of the last transition or recall.</summary>
    public long Last { get; private set; }

    /// <summary>Number of the last recall.</summary>
    public long RecallNumber { get; private set; }

    /// <summary>Nodes that have not answered it.</summary>
    public ulong Recalled { get; private set; }

    /// <summary>
    /// Nodes that need not answer before what runs is kept running; before anything else is decided they must.
    /// </summary>
    public ulong NotAwaited { get; set; }

    /// <summary>When orders are sent again.</summary>
    public MonotonicTime NextOrder { get; set; } = MonotonicTime.Never;

    /// <summary>Whether this step has ordered something elsewhere.</summary>
    public bool HasSentOrder => orderedIn == step.Number;

    /// <summary>Begins to walk a plan.</summary>
    /// <param name="graph">The plan.</param>
    /// <param name="placements">Where groups belong by it.</param>
    /// <param name="why">Its summary and cause.</param>
    /// <param name="batchLimit">How many actions may be under way.</param>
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

    /// <summary>The present plan has been walked to its end.</summary>
    public void Complete()
    {
        Invariant.Holds(Running.Finished && !Running.Failed);
        Replaced = 0;
        End();
    }

    /// <summary>A plan had nothing to do: that is an end, too.</summary>
    public void Rest() => Replaced = 0;

    /// <summary>Another view: who was ordered something in the old one obeys it no more.</summary>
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

    /// <summary>Tells nodes that what they were ordered is void.</summary>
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

    /// <summary>Whether all have said that they will begin nothing more.</summary>
    public bool RecallIsAnswered()
    {
        foreach (var peer in nodes.Peers)
        {
            if (IsRecalled(peer) && (NotAwaited & NodeTable.Bit(peer.Index)) == 0) return false;
        }

        ForgetAnswered();
        return true;
    }

    /// <summary>Whether a node has not yet said that it will begin nothing more of what was ordered before.</summary>
    public bool IsRecalled(Peer peer) => (Recalled & NodeTable.Bit(peer.Index)) != 0 && nodes.IsMember(peer)
        && (peer.Report is not { } report || report.NewestTransition < RecallNumber);

    /// <summary>The resources that a node has been ordered to start, and may still begin with.</summary>
    public HashSet<string> MayStartOn(Peer peer) =>
    [
        .. recalledStarts.Where(one => one.Node == peer.Index && IsRecalled(peer)).Select(static one => one.Resource),
        .. (Current?.Graph.Actions ?? []).Where(action => action.Kind == OperationKind.Start && action.Node == peer.Name
            && Running.StateOf(action.Number) == StepState.Running).Select(static action => action.Resource),
    ];

    /// <summary>Sends orders to a node.</summary>
    public void SendOrder(Peer to, OrderMessage order)
    {
        sender.Send(ClusterMessageTypes.Order, order, EngineJson.Default.OrderMessage, to);
        orderedIn = step.Number;
    }

    // What was ordered and has not been heard of may begin at any moment: nothing is planned before every node that was
    // ordered something has said that it will not.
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
