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
public sealed partial class ClusterEngine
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
}
