using Ha.Core.Catalog;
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
/// Connects fencing to the engine: the policy decides which node must be fenced, the authority whether this node may do
/// it, and the <see cref="Fencer"/> how. Manual fencing runs here too, on any node.
/// </summary>
internal sealed class FencingDriver(EngineOptions options, EngineStep step, Departure departure, PeerTable peers,
    EventLog events, RunningConfiguration running, LocalResourceSet local, Fencer fencer, ViewAgreement views,
    TransitionWalk walk, QuorumWatch quorum, Authority authority, OrderedFencings orderedFencings, CommandTracker book,
    Orders orders, PeerWatch watch, Workload work)
{
    private const int MaxFenceRecords = 8;

    // Passed in every step, which must not allocate.
    private static readonly Message NotRequired = FenceReasonMessages.FenceNotRequired();

    /// <summary>Whether the devices of this node answer.</summary>
    public FenceDeviceStates Devices { get; } = new();

    /// <summary>Why this node cannot fence another for an operator; null when it can.</summary>
    public CommandRejection? RefuseOrder(OperatorCommand command)
    {
        var node = command.Node!;
        if (!running.FencingEnabled)
        {
            return new(RejectionCode.CannotBeFenced, "fencing is not configured: add a device for "
                + $"{node} at /fencing/devices in the cluster configuration");
        }

        if (node == options.LocalNode)
            return new(RejectionCode.CannotBeFenced, $"{node} cannot fence itself: send the command to another node");
        if (orderedFencings.Find(node) is not null)
            return new(RejectionCode.Busy, $"{node} is already being fenced: wait for the result");
        if (FenceTopology.Of(running.Safety, node).IsEmpty)
        {
            return new(RejectionCode.CannotBeFenced, $"no fence device has a plug for {node}: add it at "
                + "/fencing/devices in the cluster configuration");
        }

        return fencer.IsConfirmed(node, peers.Find(options.Nodes.IndexOf(node))!.Generation)
            ? new(RejectionCode.CannotBeFenced, $"{node} is already fenced or confirmed off, and has not returned")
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
        ? KnownDevices().Where(one => !one.Answers).Select(one => FenceDeviceStates.Describe(one).Text) : [];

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
                fencer.CallOff(peer.Name, NotRequired);
            }
        }

        fencer.AdvanceTime(step.Now, step.Effects);
        return TakeResults();
    }

    /// <summary>A device has answered.</summary>
    public void Complete(FenceCompleted fenced) => fencer.Complete(fenced, step.Now, step.Effects);

    /// <summary>The latest fencing records, for this node's report.</summary>
    public ImmutableArray<FenceRecord> Recent() =>
        running.FencingEnabled ? [.. fencer.History.TakeLast(MaxFenceRecords)] : [];

    /// <summary>Rejects a peer whose self-fencing settings are unsafe together with those of this node.</summary>
    public void JudgeProtection(Peer peer, SafetyTimes? theirs)
    {
        if (running.Safety.Watchdog is null || theirs is null) return;
        var protection = SelfFencing.AgainstPeer(OwnTimes(), theirs, peer.Name);
        var refusedBefore = peer.Protection?.Refusal is not null;
        peer.Protection = protection;
        if (protection.Refusal is not { } refusal || refusedBefore) return;
        step.Show();
        events.Emit(EventKind.JoinRefused, EventSeverity.Critical, peer.Name,
            AuthorityMessages.AuthorityPeerRejected(peer.Name, refusal));
    }

    /// <summary>What the others count on for this node.</summary>
    public SafetyTimes OwnTimes() =>
        new(SelfFencing.TakeoverDelayOf(running.Safety, options.Deadtime), running.Safety.AuthorityValidity,
            options.HasWatchdog ? running.Safety.Watchdog : null);

    /// <summary>Why a manual confirmation is rejected; null when it is accepted.</summary>
    public CommandRejection? RefuseConfirmation(OperatorCommand command)
    {
        if (!running.FencingEnabled)
        {
            return new(RejectionCode.WrongBelief,
                "fencing is not configured, so no failover waits for a confirmation");
        }

        return fencer.WhyNotAcknowledged(command.Node!, command.Generation!.Value) is { } why
            ? new(RejectionCode.WrongBelief, $"{why}; check the node again before you confirm") : null;
    }

    /// <summary>Records a manual confirmation (S14) on the coordinator, whose report passes it on.</summary>
    public void Confirm(string id, OperatorCommand command)
    {
        if (fencer.Acknowledge(command.Node!, command.Generation!.Value, command.Actor, step.Now) is { } why)
            book.End(id, CommandState.Failed, why);
        step.Decide();
    }

    // Ends when the devices confirm or every level has failed once; the operator can then repeat the command.
    private void DriveOrdered(OrderedFencing order)
    {
        if (fencer.IsConfirmed(order.Target, order.Generation))
        {
            orderedFencings.End(order);
            book.End(order.Operation, CommandState.Succeeded, fencer.IsOnlyIsolated(order.Target)
                ? $"{order.Target} is isolated by its fence devices and may still be running"
                : $"{order.Target} is off, confirmed by its fence devices");
        }
        else if (departure.IsLeaving || fencer.HasFailed(order.Target) || fencer.Request(order.Target, order.Generation,
            FenceReason.Operator, TimeSpan.Zero, step.Now, step.Effects)
                is not (FenceAnswer.Accepted or FenceAnswer.UnderWay))
        {
            orderedFencings.End(order);
            book.End(order.Operation, CommandState.Failed, departure.IsLeaving
                ? $"{options.LocalNode} is leaving the cluster: send the command to another node"
                : $"fencing of {order.Target} failed on all devices: {LastResultOf(order.Target)}");
            fencer.CallOff(order.Target, FenceReasonMessages.FenceManualAttemptFailed());
        }
    }

    private string LastResultOf(string target) => fencer.History.LastOrDefault(one => one.Target == target) is { } last
        ? $"{last.Device}: {(last.Detail.Length > 0 ? last.Detail : last.Outcome.ToString())}" : "no device was called";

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
        // With three or more nodes only the partition with quorum fences.
        if (views.Has(peer) || !peers.IsPair) return TimeSpan.Zero;
        var spread = (peer.Deadtime - options.Deadtime).Duration() + (work.LongestDeadtime - options.Deadtime);
        var margin = FenceDelay.RaceMargin(fencer.LongestCall, spread, options.Keepalive);
        var (report, safety) = (peer.Report ?? peer.Past.Report, running.Safety);
        var peerHeld = report?.Resources.Any(one => one.State == ResourceState.Started) == true;
        var isFirst = peer.NodeList.IsInOtherOrder // names decide if the two ha.cf files disagree
            ? string.CompareOrdinal(options.LocalNode, peer.Name) < 0 : peers.LocalIndex < peer.Index;
        // A version before encryption keeps the order of ha.cf, and no peer fences the holder of the grant.
        var yields = isFirst && !peer.Heard.CannotDecrypt && WarmStandby.Applies(running, local, report);
        var wait = FenceDelay.Extra(local.AnyActive, peerHeld, isFirst, margin);
        if (!yields || authority.HoldsGrant) return StandbyDelay.Outwait(safety, options.LocalNode, peer.Name, wait);
        var peerCall = StandbyDelay.LongestCall(safety, report!.Fencings);
        if (peerCall > fencer.LongestCall) margin = FenceDelay.RaceMargin(peerCall, spread, options.Keepalive);
        return StandbyDelay.Extra(safety, options.LocalNode, peer.Name, margin);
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
            events.Emit(kind, note.Severity, note.Target, note.Message);
            step.Report();
            step.Decide();
        }

        return fenced;
    }

    // A fenced member leaves the view, even if the transition that requested the fencing was aborted. This happens once
    // per confirmation: later heartbeats of that generation are handled as a false success.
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
            watch.DeclareDead(peer, FenceReasonMessages.FenceEvidence(fencer.IsOnlyIsolated(peer.Name)));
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
