using Ha.Core.Contracts;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Heartbeat;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Membership;
using Ha.Core.Messages;
using Ha.Core.Time;
using Ha.Core.Transitions;

namespace Ha.Core.Engine.Decisions;

/// <summary>
/// Orders of the coordinator: this node obeys that of its view, and nobody older (S7). When it coordinates itself it
/// gives them, and repeats them until a report shows the outcome.
/// </summary>
internal sealed class Orders(EngineOptions options, EngineStep step, Departure departure, PeerTable peers,
    MessageReader reader, RunningConfiguration running, LocalResourceSet local, ViewAgreement views,
    TransitionWalk walk, Pauses pauses, Authority authority, CommandTracker book, AddressHandover handover)
{
    private readonly SortedSet<string> fencings = new(StringComparer.Ordinal);
    private readonly HashSet<string> everActive = new(StringComparer.Ordinal);

    /// <summary>The newest transition whose orders were obeyed here.</summary>
    public (ViewId View, long Transition) Newest { get; private set; }

    /// <summary>The coordinator has ordered something.</summary>
    public void Receive(Peer from, in HeartbeatMessage message)
    {
        // It waited in the socket while this node stood still, and what it is based on may be long over. A coordinator
        // that still means it says it again.
        if (step.IsStalled) return;
        if (views.Current is null || from.Index != views.Current.Coordinator || !views.Has(from)) return;
        if (reader.TryRead(message, EngineJson.Default.OrderMessage, from, out var order)) Obey(order);
    }

    /// <summary>Orders what is ready. On the coordinator.</summary>
    public void Issue()
    {
        var ready = walk.Current!.TakeReady();
        if (ready.IsEmpty) return;
        step.Report();
        book.NoteSteps(ready);
        foreach (var executor in ready.Select(ExecutorOf).Distinct().ToList()) Send(executor, ready);
    }

    /// <summary>
    /// Orders are repeated until the report of the node shows the outcome; obeying twice does nothing. So are this
    /// node's own that it did not take: while it gives something up it obeys nobody, not even itself.
    /// </summary>
    public void Repeat()
    {
        if (step.At < walk.NextOrder) return;
        walk.NextOrder = MonotonicTime.Never;
        if (!views.IsCoordinator) return;
        if (walk.Recalled != 0) walk.SendRecall();
        if (walk.Current is null) return;
        ImmutableArray<TransitionAction> open =
            [.. walk.Current.Graph.Actions.Where(action => walk.Current.StateOf(action.Number) == StepState.Running)];
        foreach (var executor in open.Select(ExecutorOf).Distinct().ToList()) Send(executor, open);
    }

    /// <summary>Whether a node has the orders of a transition.</summary>
    public bool HasOrdersOf(int node, long number) => node == peers.LocalIndex
        ? Newest == (views.Current!.Id, number)
        : peers.Find(node)?.Report is { } report && report.View == views.Current!.Id.ToString()
            && report.NewestTransition >= number;

    /// <summary>Resources that have run somewhere: to start them again is urgent.</summary>
    public void NoteActive(ImmutableArray<ResourceReport> resources)
    {
        foreach (var resource in resources)
        {
            if (resource.State == ResourceState.Started) everActive.Add(resource.Id);
        }
    }

    /// <summary>Whether the coordinator has ordered this node to fence another.</summary>
    public bool IsToFence(string node) => fencings.Contains(node);

    /// <summary>A node has begun a new life, which has nothing to be fenced for.</summary>
    public void ForgetFencing(string node) => fencings.Remove(node);

    /// <summary>Another view: its coordinator orders anew.</summary>
    public void ForgetFencing() => fencings.Clear();

    /// <summary>Who carries out an action: nobody fences himself.</summary>
    private int ExecutorOf(TransitionAction action)
    {
        var node = options.Nodes.IndexOf(action.Node);
        if (action.Kind != OperationKind.Fence) return node;
        if (node != peers.LocalIndex) return peers.LocalIndex;
        foreach (var member in views.Current!.Members)
        {
            if (member.Node != peers.LocalIndex) return member.Node;
        }

        return peers.LocalIndex;
    }

    /// <returns>False when it is to be ordered again, if it is still meant.</returns>
    private bool Obey(OrderMessage order)
    {
        if (views.Current is null || order.View != views.Current.Id.ToString() || local.Releasing) return false;
        // Ordered by what ran here before this node gave it up: a service would start without its address.
        if (order.Releases != local.Releases) return false;
        if (Newest.View == views.Current.Id && order.Transition < Newest.Transition) return false;
        if (Newest != (views.Current.Id, order.Transition))
        {
            Newest = (views.Current.Id, order.Transition);
            fencings.Clear();
            local.DropPendingOrders();
            local.Changed = true;
        }

        var taken = true;
        foreach (var action in order.Actions)
        {
            if (action.Kind == OperationKind.Fence)
            {
                if (action.Resource != options.LocalNode) fencings.Add(action.Resource);
                continue;
            }

            if (local.Find(action.Resource) is not { } resource) continue;
            if (action.Kind == OperationKind.Start
                && !(MayBeginStart(action.Resource, order.Setbacks)
                    && LocalResourceSet.MayStart(resource, step.At)))
            {
                taken = false;
                continue;
            }

            var token = new ActionToken(views.Current.Id, order.Transition, action.Number).ToString();
            var pending = new PendingOrder(action.Kind, action.IntervalMs, token, action.Urgent)
            {
                Counterpart = action.Counterpart,
            };
            taken &= local.Execute(resource, pending, step.At, step.Effects);
        }

        return taken;
    }

    // Whatever the coordinator says. The order may have been on its way when this node said that it leaves, or that
    // what the resource needs has failed; without authority nothing is started; nor by what was ordered before others
    // may have gone on without this node.
    private bool MayBeginStart(string resource, long knownSetbacks) =>
        !departure.IsLeaving && knownSetbacks == local.Setbacks
        && !(authority.IsProven && authority.ProvenUntil() <= step.At)
        && !RunsAtOneWayPeer(resource)
        && pauses.FindUnheard() is null;

    private void Send(int index, ImmutableArray<TransitionAction> actions)
    {
        var order = new OrderMessage(views.Current!.Id.ToString(), walk.Current!.Number,
            [.. actions.Where(action => ExecutorOf(action) == index && !action.UnderWay)
                .Select(action => new OrderedAction(
                    action.Number, action.Kind == OperationKind.Fence ? action.Node : action.Resource, action.Kind,
                    IsUrgent(action), action.IntervalMs) { Counterpart = handover.CounterpartOf(action, step.Now) })],
            local.Releases, local.Setbacks);
        if (order.Actions.IsEmpty) return;
        if (index == peers.LocalIndex)
        {
            if (!Obey(order)) walk.NextOrder = step.At + views.RepeatPause;
            return;
        }

        walk.NextOrder = step.At + views.RepeatPause;
        var peer = peers.Find(index)!;
        walk.SendOrder(peer,
            order with { Releases = peer.Report?.Releases ?? 0, Setbacks = peer.Report?.Setbacks ?? 0 });
    }

    // Nobody was known to run it: there is time to ask whether a stranger holds its address.
    private bool IsUrgent(TransitionAction action) =>
        action.Kind != OperationKind.Start || everActive.Contains(action.Resource);

    // It would be given up at once, and ordered again by whoever does not hear that peer, without end.
    private bool RunsAtOneWayPeer(string resource)
    {
        if (!running.BelongsToOne(resource)) return false;
        foreach (var peer in peers)
        {
            if (peer is not { State: NodeState.HalfConnected, IsDeaf: false, Report: { } report }) continue;
            if (report.View == views.Id.ToString() || report.View == ViewId.None.ToString()) continue;
            if (report.Runs(resource)) return true;
        }

        return false;
    }
}
