using Ha.Core.Contracts;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Fencing;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Policy.Model;
using Ha.Core.Safety;

namespace Ha.Core.Engine.Liveness;

/// <summary>
/// Fencing, as far as the engine drives it: the policy says which node must be off before its resources are used, the
/// authority whether this node may do it, the <see cref="Fencer"/> how. What operators ask for is called from here too,
/// whoever coordinates.
/// </summary>
internal sealed class FencingDriver(EngineOptions options, EngineStep step, Departure departure, PeerTable peers,
    EventLog events, RunningConfiguration running, LocalResourceSet local, Fencer fencer, ViewAgreement views,
    TransitionWalk walk, QuorumWatch quorum, Authority authority, OrderedFencings orderedFencings, CommandBook book,
    Orders orders, PeerWatch watch, Workload work)
{
    private const int MaxFenceRecords = 8;

    /// <summary>Whether the devices of this node answer.</summary>
    public FenceDeviceStates Devices { get; } = new();

    /// <summary>Why this node cannot fence another for an operator; null when it can.</summary>
    public CommandRejection? RefuseOrder(OperatorCommand command)
    {
        var node = command.Node!;
        if (!running.FencingEnabled)
        {
            return new(RejectionCode.CannotBeFenced, "nodes are not fenced in this cluster: add a device for "
                + $"{node} at /fencing/devices of the cluster configuration");
        }

        if (node == options.LocalNode)
            return new(RejectionCode.CannotBeFenced, $"{node} was asked, and no node fences itself: ask another one");
        if (orderedFencings.Find(node) is not null)
            return new(RejectionCode.Busy, $"{node} is being fenced already: wait until that has ended");
        if (FenceTopology.Of(running.Safety, node).IsEmpty)
        {
            return new(RejectionCode.CannotBeFenced, $"no fence device has a plug for {node}: add it at "
                + "/fencing/devices of the cluster configuration");
        }

        return fencer.IsConfirmed(node, peers.Find(options.Nodes.IndexOf(node))!.Generation)
            ? new(RejectionCode.CannotBeFenced, $"{node} is confirmed to be off already, and has not been heard since")
            : null;
    }

    /// <summary>An operator has this node fence another.</summary>
    public void Begin(string operation, OperatorCommand command)
    {
        var peer = peers.Find(options.Nodes.IndexOf(command.Node!))!;
        orderedFencings.Begin(new OrderedFencing(operation, peer.Name, peer.Generation));
        fencer.Order(peer.Name, peer.Generation, command.Fence!.Value, command.Actor, step.Now, step.Effects);
        step.Decide();
        step.Report();
    }

    /// <summary>This node has asked its devices how they are.</summary>
    public void NoteDevices(FenceDevicesSeen seen)
    {
        fencer.SetIsolatingAgents(seen.IsolatingAgents);
        foreach (var one in Devices.Take(seen.Devices))
        {
            events.Emit(one.Answers ? EventKind.Fencing : EventKind.FencingFailed,
                one.Answers ? EventSeverity.Info : EventSeverity.Warning, one.Target, FenceDeviceStates.Describe(one));
        }

        step.Report();
        step.Show();
    }

    /// <summary>Devices that do not answer, for the operator.</summary>
    public IEnumerable<string> Warnings() => running.FencingEnabled
        ? KnownDevices().Where(one => !one.Answers).Select(FenceDeviceStates.Describe) : [];

    /// <summary>For the snapshot; null where nodes are not fenced.</summary>
    public FencingSnapshot? Read() => !running.FencingEnabled ? null
        : new(fencer.States, [.. KnownDevices()], [.. fencer.History.Reverse().Take(FencingSnapshot.MaxHistory)]);

    /// <summary>Another configuration holds.</summary>
    public void Configure() => fencer.Configure(
        running.Safety, running.Active.Model.Options.FencingAction == "off" ? FenceAction.Off : FenceAction.Reboot);

    /// <summary>Has done what must be done about nodes that are to be off.</summary>
    /// <returns>True when a member of the view is off: the others go on without it.</returns>
    public bool Drive()
    {
        if (!running.FencingEnabled) return false;
        foreach (var peer in peers)
        {
            if (orderedFencings.Find(peer.Name) is { } order)
            {
                DriveOrdered(order);
            }
            else if (IsToBeFenced(peer) && MayFence(peer))
            {
                fencer.Request(peer.Name, peer.Generation, ReasonFor(peer), DelayBefore(peer), step.Now, step.Effects);
            }
            else
            {
                fencer.CallOff(peer.Name, "nobody needs it to be off any more, or this node may not do it now");
            }
        }

        fencer.AdvanceTime(step.Now, step.Effects);
        return TakeResults();
    }

    /// <summary>A device has answered.</summary>
    public void Complete(FenceCompleted fenced) => fencer.Complete(fenced, step.Now, step.Effects);

    /// <summary>The last fencings, which each node tells the others.</summary>
    public ImmutableArray<FenceRecord> Recent() =>
        running.FencingEnabled ? [.. fencer.History.TakeLast(MaxFenceRecords)] : [];

    /// <summary>
    /// Both sides exchange what their protection counts on; one that does not hold with the other's values is refused.
    /// </summary>
    public void JudgeProtection(Peer peer, SafetyTimes? theirs)
    {
        if (running.Safety.Watchdog is null || theirs is null) return;
        var protection = SelfFencing.AgainstPeer(OwnTimes(), theirs, peer.Name);
        var refusedBefore = peer.Protection?.Refusal is not null;
        peer.Protection = protection;
        if (protection.Refusal is not { } refusal || refusedBefore) return;
        step.Show();
        events.Emit(EventKind.JoinRefused, EventSeverity.Critical, peer.Name, $"{peer.Name} may not join: {refusal}");
    }

    /// <summary>What the others count on for this node.</summary>
    public SafetyTimes OwnTimes() =>
        new(SelfFencing.TakeoverDelayOf(running.Safety, options.Deadtime), running.Safety.AuthorityValidity,
            options.HasWatchdog ? running.Safety.Watchdog : null);

    /// <summary>Why nobody can confirm now that a node is off; null when one can.</summary>
    public CommandRejection? RefuseConfirmation(OperatorCommand command)
    {
        if (!running.FencingEnabled)
        {
            return new(RejectionCode.WrongBelief, "nodes are not fenced in this cluster: "
                + "nothing waits for anybody to confirm that one is off");
        }

        return fencer.WhyNotAcknowledged(command.Node!, command.Generation!.Value) is { } why
            ? new(RejectionCode.WrongBelief, $"{why}; look again, and confirm only what you have seen") : null;
    }

    /// <summary>
    /// An operator confirms that a lost node is off (S14), in place of a device that cannot be asked. On the
    /// coordinator; the others learn it from the record in its report.
    /// </summary>
    public void Confirm(string id, OperatorCommand command)
    {
        if (fencer.Acknowledge(command.Node!, command.Generation!.Value, command.Actor, step.Now) is { } why)
            book.End(id, CommandState.Failed, why);
        step.Decide();
    }

    // Until the devices have confirmed it, or every level has failed once: then he may look, and ask again.
    private void DriveOrdered(OrderedFencing order)
    {
        if (fencer.IsConfirmed(order.Target, order.Generation))
        {
            orderedFencings.End(order);
            book.End(order.Operation, CommandState.Succeeded,
                $"{order.Target} is {fencer.ConfirmedState(order.Target)}: its fence devices have confirmed it");
        }
        else if (departure.IsLeaving || fencer.HasFailed(order.Target) || fencer.Request(order.Target, order.Generation,
            FenceReason.Operator, TimeSpan.Zero, step.Now, step.Effects)
                is not (FenceAnswer.Accepted or FenceAnswer.UnderWay))
        {
            orderedFencings.End(order);
            book.End(order.Operation, CommandState.Failed, departure.IsLeaving
                ? $"{options.LocalNode}, which was asked, is leaving the cluster: ask another node"
                : $"no fence device has switched {order.Target} off: {LastWordAbout(order.Target)}");
            fencer.CallOff(order.Target, "the attempt that an operator asked for has failed");
        }
    }

    private string LastWordAbout(string target) => fencer.History.LastOrDefault(one => one.Target == target) is { } last
        ? $"{last.Device}: {(last.Detail.Length > 0 ? last.Detail : last.Outcome.ToString())}" : "none was called";

    private IEnumerable<FenceDeviceState> KnownDevices() => peers
        .Where(peer => views.Has(peer) && peer.Report is not null)
        .SelectMany(peer => peer.Report!.FenceDevices).Concat(Devices.All)
        .OrderBy(one => options.Nodes.IndexOf(one.By));

    private bool IsToBeFenced(Peer peer)
    {
        if (views.Current is null) return false;
        if (orders.IsToFence(peer.Name)) return true;
        if (walk.Current is null || !views.IsCoordinator) return false;
        foreach (var action in walk.Current.Graph.Actions)
        {
            if (action.Kind == OperationKind.Fence && action.Node == peer.Name
                && walk.Current.StateOf(action.Number) is StepState.Pending or StepState.Running) return true;
        }

        return false;
    }

    // A silent node only with authority; a member whose stop failed by the word of its own view.
    private bool MayFence(Peer peer)
    {
        if (!quorum.Current.SeenFullView || departure.IsLeaving) return false;
        if (views.Has(peer)) return true;
        return peers.IsPair ? authority.Row is { MayFence: true }
            : quorum.Current.HaveQuorum || running.Active.Model.Options.NoQuorumPolicy == NoQuorumPolicy.Ignore;
    }

    private FenceReason ReasonFor(Peer peer) => views.Has(peer) ? FenceReason.StopFailed
        : peer.Generation == 0 ? FenceReason.NeverSeen : FenceReason.Silent;

    private TimeSpan DelayBefore(Peer peer)
    {
        if (views.Has(peer)) return TimeSpan.Zero;
        var spread = (peer.Deadtime - options.Deadtime).Duration() + (work.LongestDeadtime - options.Deadtime);
        var margin = FenceDelay.RaceMargin(fencer.LongestCall, spread, options.Keepalive);
        var peerHeld = (peer.Report ?? peer.Past.Report)?.Resources
            .Any(one => one.State == ResourceState.Started) == true;
        // With three nodes and more only the side with quorum shoots.
        if (!peers.IsPair) return TimeSpan.Zero;
        // Their files may list the two in another order each: then names decide.
        var isFirst = peer.NodeList.IsInOtherOrder
            ? string.CompareOrdinal(options.LocalNode, peer.Name) < 0 : peers.LocalIndex < peer.Index;
        return FenceDelay.Extra(local.AnyActive, peerHeld, isFirst, margin);
    }

    /// <returns>True when a node is newly confirmed to be off.</returns>
    private bool TakeNotes()
    {
        var fenced = false;
        while (fencer.TryTakeNote(out var note))
        {
            var kind = note.Kind switch
            {
                FenceNoteKind.Progress or FenceNoteKind.CalledOff => EventKind.Fencing,
                FenceNoteKind.Fenced => EventKind.NodeFenced,
                FenceNoteKind.Failure => EventKind.FencingFailed,
                FenceNoteKind.DeviceLied or FenceNoteKind.Quarantined or FenceNoteKind.Operator
                    or FenceNoteKind.AcknowledgementVoid => EventKind.FencingNeedsAttention,
            };
            fenced |= note.Kind == FenceNoteKind.Fenced;
            events.Emit(kind, note.Severity, note.Target, note.Sentence);
            step.Report();
            step.Decide();
        }

        return fenced;
    }

    // A member that is confirmed to be off is none any more, whatever became of the transition that asked for it: its
    // next life has nothing of what it was fenced for. Once for each confirmation: a life that is heard in spite of it
    // has a device that lied, and is judged by that.
    private bool TakeResults()
    {
        var newlyConfirmed = TakeNotes();
        var evicted = false;
        foreach (var peer in peers)
        {
            if (!fencer.IsConfirmed(peer.Name, peer.Generation)) continue;
            var awaited = CompleteStepOf(peer);
            if (!peer.IsAlive || !(newlyConfirmed || awaited)) continue;
            // It may have been a member to the end: the view goes on without it now, not after its deadtime.
            watch.DeclareDead(
                peer, $"was fenced: a device has confirmed that it is {fencer.ConfirmedState(peer.Name)}");
            evicted = true;
        }

        return evicted;
    }

    /// <returns>True when the transition waited for it.</returns>
    private bool CompleteStepOf(Peer peer)
    {
        if (walk.Current is not { } walked) return false;
        foreach (var action in walked.Graph.Actions)
        {
            if (action.Kind != OperationKind.Fence || action.Node != peer.Name
                || walked.StateOf(action.Number) != StepState.Running) continue;
            walked.Complete(action.Number, succeeded: true);
            fencer.TryConsume(peer.Name, peer.Generation);
            book.NoteStepEnd(action, succeeded: true, "");
            step.Decide();
            step.Report();
            return true;
        }

        return false;
    }
}
