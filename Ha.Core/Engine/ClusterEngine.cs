using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Controller;
using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;
using Ha.Core.Monitoring.Jitter;

namespace Ha.Core.Engine;

/// <summary>
/// One node of the cluster as a pure, deterministic state machine: inputs in, effects out (docs/internals/engine.md).
/// The agent drives it with sockets and timers, and the simulator with a virtual world.
/// </summary>
/// <remarks>
/// A component calls only those that are built before it. Results for later ones are return values, which this class
/// passes on.
/// </remarks>
public sealed class ClusterEngine
{
    private readonly EngineOptions options;
    private readonly EngineStep step = new();

    private readonly ClusterTransport transport;
    private readonly ResourceExecutor executor;
    private readonly ClusterMembership membership;
    private readonly ClusterFencing fencing;
    private readonly ClusterController controller;
    private readonly ConfigurationStore configuration;

    // The workflows that span several components.
    private readonly CommandRouter commands;
    private readonly ReportExchange reports;
    private readonly StepDown stepDown;
    private readonly ClientRecall recall;
    private readonly NodeLifecycle lifecycle;

    /// <summary>The engine of one generation of a node. Nothing happens before the first <see cref="Step"/>.</summary>
    public ClusterEngine(EngineOptions options)
    {
        this.options = options;
        var nodes = new NodeTable(options);
        var running = new RunningConfiguration(options.Configuration);
        var work = new Workload(options, step, running);
        var fencer = ClusterFencing.CreateFencer(options, nodes);

        transport = new(options, step, nodes, work);
        executor = new(options, step, nodes, transport.Events, running);
        membership = new(options, step, nodes, running, work, transport, executor,
            isFenced: peer => fencer.IsConfirmed(peer.Name, peer.Generation));
        fencing = new(options, step, running, transport.Events, executor.Resources, membership, fencer);
        controller = new(options, step, running, transport, executor, membership, fencing);
        configuration = new(options, step, nodes, running, transport, executor, fencing, controller.Commands);

        commands = new(options, step, nodes, transport, fencing, controller, configuration);
        reports = new(step, nodes, transport, executor, membership, fencing, controller, configuration);
        stepDown = new(options, step, running, transport, executor, membership, fencing, controller);
        recall = new(step, transport.Events, executor.Resources, membership, fencing);
        lifecycle = new(options, step, transport, executor, membership, fencing, controller, configuration);
    }

    /// <summary>The delays of the peers' heartbeats. May be read on any thread.</summary>
    public HeartbeatGaps Gaps => transport.Links.Gaps;

    /// <summary>Whether this node has announced a longer deadtime, so that it may pause.</summary>
    public bool IsExcused => membership.Workload.IsExcused;

    /// <summary>When <see cref="TimeAdvanced"/> is due at the latest.</summary>
    public MonotonicTime NextDeadline { get; private set; }

    /// <summary>Grows when <see cref="Snapshot"/> would show something new. Compare it after each step.</summary>
    public long SnapshotVersion => step.SnapshotVersion;

    /// <summary>The input of the planner. It is complete only on the coordinator.</summary>
    public ClusterState State(ClusterTime at) => controller.Cluster.State(at);

    /// <summary>The cluster as this node sees it.</summary>
    public ClusterSnapshot Snapshot(ClusterTime now)
    {
        var snapshot = new ClusterSnapshot
        {
            Version = step.SnapshotVersion,
            Node = options.LocalNode,
            Generation = options.Generation,
            Cluster = options.ClusterName,
            TakenAt = now.Wall,
            Promise = fencing.Promise,
            Nodes = [],
            Groups = [],
            Operations = [],
            Warnings = [],
        };
        snapshot = configuration.AddTo(membership.AddTo(executor.AddTo(snapshot)));
        return controller.AddTo(fencing.AddTo(snapshot, now), now);
    }

    /// <summary>Handles one input. The only place where state changes.</summary>
    /// <param name="now">The driver's clocks; monotonic time never goes back.</param>
    /// <param name="effects">Receives what the driver must do, in order. The driver clears it.</param>
    /// <exception cref="InvariantBrokenException">This node must not continue.</exception>
    public void Step(ClusterTime now, ClusterInput input, EffectList effects)
    {
        step.Begin(now, input, effects);
        if (lifecycle.IsOver) return;
        if (step.Number == 1) lifecycle.Begin();
        Handle(input);
        // After a stall, the queued heartbeats must be read before any peer's silence counts.
        if (!step.IsStalled) Settle();
        if (!lifecycle.IsOver) membership.SendUrgentHeartbeat();
        controller.CheckInvariants();
        executor.CheckInvariants();
        NextDeadline = lifecycle.IsOver ? MonotonicTime.Never : FindNextDeadline();
    }

    private void Settle()
    {
        // 1. Which nodes are members, and which of them clients reach.
        stepDown.YieldToDuplicate();
        AgreeOnView();
        membership.ObserveClients();
        controller.ShareWithHeartbeat();
        stepDown.YieldToOneWayPeer();

        // 2. Whether this node may run resources, and with which configuration.
        if (fencing.EvaluateAuthority() is { } loss) controller.Release(loss);
        fencing.PollArbiter();
        configuration.Agree();

        // 3. Where the groups belong. A fenced member leaves the view, and the failover continues in the same step.
        if (controller.Advance()) AgreeOnView();
        controller.ResumeAfterFencing();
        if (configuration.Changes.UndoIfHarmful() && controller.Advance()) AgreeOnView();

        // 4. What the driver and the peers must learn.
        fencing.RenewAuthority();
        recall.Advance();
        if (executor.Settle()) controller.NoteLink(isBack: true);
        lifecycle.YieldToOlderPeer();
        lifecycle.AdvanceStop();
        if (!lifecycle.IsOver) reports.SendWhatChanged();
    }

    private void AgreeOnView()
    {
        if (lifecycle.HasLeft || transport.Identity.IsRefused) return;
        stepDown.LeaveViewWhenEvicted();
        if (membership.Agree() is { } change) BeginView(change);
    }

    private void BeginView(ViewChange change)
    {
        fencing.BeginView();
        controller.BeginView(change);
        configuration.BeginView();
    }

    private void AdvanceTime()
    {
        if (membership.AdvanceTime() is { } silent) controller.TakeOverEarly(silent);
        transport.AdvanceTime();
        transport.Identity.Copies.ForgetSilent();
        executor.AdvanceTime();
        membership.RepeatMessages();
        controller.AdvanceTime();
        commands.RepeatForwarded();
        configuration.AdvanceTime();
        controller.ExpireIntents();
    }

    private MonotonicTime FindNextDeadline()
    {
        var report = step.IsStalled ? MonotonicTime.Never : reports.NextDeadline;
        if (report <= step.At) return step.At;
        return MonotonicTime.Min(
            transport.NextDeadline, executor.NextDeadline, membership.NextDeadline, fencing.NextDeadline,
            controller.NextDeadline, configuration.NextDeadline, commands.NextDeadline, lifecycle.NextDeadline, report);
    }

    private void Handle(ClusterInput input)
    {
        switch (input)
        {
            case PacketReceived packet:
                Receive(packet);
                if (transport.Identity.Address.IsReached) membership.NoteOwnAddress();
                break;
            case OwnAddressFound:
                membership.NoteOwnAddress();
                break;
            case TimeAdvanced:
                if (!step.IsStalled) AdvanceTime();
                break;
            case LoadSampled load:
                transport.Sender.SetLoad(load.LoadAverage.Span);
                break;
            case SendSideMessage side:
                transport.Send(side);
                break;
            case MediumChanged medium:
                membership.ChangeMedium(medium);
                break;
            case ProbeAnswered response:
                membership.Note(response);
                break;
            case AddressServed served:
                membership.Served.Note(served);
                break;
            case RequestsFailed failed:
                membership.Served.Note(failed);
                break;
            case SightingsChanged seen:
                membership.Sightings.Note(seen);
                break;
            case ProbeWithheld:
                membership.NoteWithheldProbe();
                break;
            case StallExpected pause:
                membership.Stalls.Expect(pause);
                if (pause == StallExpected.Restart) controller.Lease.ExpectRestart();
                break;
            case WitnessVoted vote:
                controller.Lease.Note(vote);
                break;
            case GateChanged gate:
                controller.Lease.Note(gate);
                break;
            case LoopStalled stall:
                membership.Note(stall);
                fencing.Handle(stall);
                executor.Handle(stall);
                recall.Note(stall);
                break;
            case StallDrained:
                if (fencing.EvaluateStall(membership.Stalls.End()) is { } loss) controller.Release(loss);
                membership.SendHeartbeat();
                break;
            case FenceCompleted or FenceDevicesSeen or ArbiterResponded or PingCompleted or ClientTrafficSeen
                or GatewayChanged or CessionStored:
                fencing.Handle(input);
                break;
            case OperatorCommanded commanded:
                commands.Respond(commanded);
                break;
            case DocumentRead read:
                if (configuration.Take(read) is { } ready)
                    commands.Begin(ready.OperationId, ready.Command, ready.RequestedAt);
                break;
            case ConfigurationTried tried:
                configuration.Changes.Take(tried);
                break;
            case VrrpElected elected:
                membership.Note(elected);
                controller.Note(elected);
                break;
            case MoveVerified verified:
                controller.Commands.Note(verified);
                break;
            case ServerChangeObserved observed:
                controller.Placement.Servers.Note(observed);
                break;
            case ShutdownRequested shutdown:
                lifecycle.Stop(shutdown.HostStaysUp);
                break;
            case ShellReported report:
                stepDown.NoteConflict(report);
                recall.Note(report);
                transport.Events.Emit(report.Kind, report.Severity, report.Subject, report.Message, data: report.Data);
                break;
            case ConditionSeen condition:
                if (executor.NoteCondition(condition)) controller.NoteLink(isBack: condition.WaitsFor.IsNone);
                break;
            default:
                executor.Handle(input);
                break;
        }
    }

    private void Receive(PacketReceived packet)
    {
        if (transport.Receive(packet, out var message) is not { Peer: var peer } arrival) return;
        if (arrival.Generation != peer.Generation)
        {
            membership.BeginGeneration(arrival, message);
            controller.NoteRestart(peer);
        }

        if (message.Type.SequenceEqual(MessageTypes.Lease))
        {
            controller.Lease.Receive(peer, message);
            return;
        }

        if (!transport.TryDeliver(arrival, ref message)) return;
        var type = message.Type;
        if (type.SequenceEqual(MessageTypes.Status))
        {
            if (membership.ReceiveHeartbeat(arrival, message)) fencing.NoteHeartbeat(peer, message);
        }
        else if (type.SequenceEqual(MessageTypes.ShutdownDone))
        {
            if (membership.ReceiveLeave(peer)) fencing.NoteLeave(peer, message);
        }
        else if (type.SequenceEqual(ClusterMessageTypes.View))
        {
            if (membership.ReceiveView(peer, message) is { } change) BeginView(change);
        }
        else if (type.SequenceEqual(ClusterMessageTypes.ViewAck))
        {
            if (membership.ReceiveAcknowledgement(peer, message) is not { } change) return;
            BeginView(change);
            membership.Commit();
        }
        else if (type.SequenceEqual(ClusterMessageTypes.Report)) reports.Receive(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ReportChanges)) reports.ReceiveChanges(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.Order)) controller.ReceiveActions(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.Command)) commands.Receive(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ConfigurationChunk)) configuration.ReceiveChunk(peer, message);
        else if (type.SequenceEqual(ClusterMessageTypes.ConfigurationRequest))
            configuration.ReceiveRequest(peer, message);
        else controller.Sharing.Receive(peer, message);
    }
}
