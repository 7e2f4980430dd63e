using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// The controller component. On the coordinator it waits for the reports of all members, has the scheduler place each
/// group, and runs the transition to that placement. On every member it passes the coordinator's actions to the
/// executor.
/// </summary>
/// <remarks>
/// Owns the intents, the placements, the current transition and the progress of commands. It calls the transport, the
/// executor, the membership and the fencing component. Only the coordinator of an agreed view runs a transition, and a
/// new one begins only when every member has confirmed that it drops the actions of the last.
/// </remarks>
internal sealed class ClusterController
{
    private const int MaxRounds = 8;

    private readonly EngineOptions options;
    private readonly EngineStep step;
    private readonly RunningConfiguration running;
    private readonly ClusterTransport transport;
    private readonly ClusterFencing fencing;
    private readonly NodeTable nodes;
    private readonly LocalStalls stalls;
    private readonly EventLog events;
    private readonly LocalResourceSet local;
    private readonly ServiceFiles files;
    private readonly IntentStore intents;
    private readonly HeartbeatMoves moves;
    private readonly PlanningPace pace;
    private readonly ActiveTransition transition;
    private readonly GroupStateReporter reporter;
    private readonly Scheduler scheduler;
    private readonly ServiceGuard guard;
    private readonly AddressHandover handover;
    private readonly ActionReceiver receiver;
    private readonly ActionDispatcher orders;
    private readonly TransitionDriver driver;
    private readonly FenceActions fenceActions;
    private readonly TransitionCauses causes;
    private readonly GroupSnapshots groups;
    private readonly EarlyTakeover early;

    public ClusterController(EngineOptions options, EngineStep step, RunningConfiguration running,
        ClusterTransport transport, ResourceExecutor executor, ClusterMembership membership, ClusterFencing fencing)
    {
        this.options = options;
        this.step = step;
        this.running = running;
        this.transport = transport;
        this.fencing = fencing;
        nodes = membership.Nodes;
        var work = membership.Workload;
        stalls = membership.Stalls;
        var sender = transport.Sender;
        events = transport.Events;
        local = executor.Resources;
        files = executor.Files;
        var reach = fencing.Connectivity;
        var manual = fencing.Manual;
        intents = new IntentStore(step, nodes, events, running, executor);
        Sharing = new HeartbeatSharing(options, step, nodes, sender, events, running, executor, intents);
        Cluster = new KnownCluster(step, nodes, running, membership, fencing, executor, Sharing);
        Commands = new CommandTracker(step, nodes, events, running, intents, Sharing, Cluster, manual);
        moves = new HeartbeatMoves(nodes, running, intents, Sharing, Commands);
        var moveGuard = new MoveGuard(options, step, running, intents, files, Cluster);
        Placement = new PlacementCommands(step, nodes, running, intents, Cluster, Commands, moves, moveGuard);
        pace = new PlanningPace(options, step, nodes, work);
        transition = new ActiveTransition(options, step, nodes, sender, events, local);
        reporter = new GroupStateReporter(options, step, events, running, Cluster);
        scheduler = new Scheduler(step, running, reach, Cluster, pace, transition, Commands, reporter);
        guard = new ServiceGuard(nodes, running, transition, Cluster);
        handover = new AddressHandover(options, running, Cluster, transition, Commands.Trials);
        Commands.Trials.IsEnabled = options.VerifiesMoves;
        Commands.AwaitsServers = options.ObservesServers;
        receiver = new ActionReceiver(step, nodes, running, local, membership, fencing);
        orders = new ActionDispatcher(options, step, nodes, local, transition, Commands, handover, receiver);
        driver = new TransitionDriver(step, events, running, transition, Cluster, Commands, orders, reporter);
        fenceActions = new FenceActions(step, nodes, running, fencing, transition, Commands, receiver);
        causes = new TransitionCauses(step, nodes, running);
        groups = new GroupSnapshots(nodes, running, membership, intents, files, Cluster, scheduler);
        early = new EarlyTakeover(options, step, running, events, local, membership, fencing, Cluster)
        {
            IsInTransition = () => IsInTransition,
        };
        Lease = new MajorityLease(options, step, running, sender, local, membership, fencing, early);
    }

    public MajorityLease Lease { get; }

    public KnownCluster Cluster { get; }

    public CommandTracker Commands { get; }

    public PlacementCommands Placement { get; }

    public HeartbeatSharing Sharing { get; }

    public bool IsInTransition => transition.Current is not null;

    /// <summary>Whether this step has sent actions to a peer.</summary>
    public bool HasSentActions => transition.HasSentOrder;

    public MonotonicTime NextDeadline => MonotonicTime.Min(transition.NextOrder, step.Plans.NextDeadline,
        intents.NextDeadline, early.NextDeadline, Lease.NextDeadline,
        Sharing.Agreement?.NextDeadline ?? MonotonicTime.Never);

    public void AdvanceTime()
    {
        orders.Repeat();
        if (step.At < step.Plans.NextDeadline) return;
        step.Plans.Reschedule(MonotonicTime.Never);
        step.RequestPlan();
    }

    public void TakeOverEarly(Peer silent) => early.Begin(silent);

    public void ExpireIntents() => intents.EndTimed();

    public void BeginView(ViewChange change)
    {
        causes.Note(change);
        local.DropPendingOrders();
        receiver.ForgetFencing();
        EndView();
        intents.BeginView();
        step.RequestPlan();
        local.ProbeBlockedNow(step.At);
        // The coordinator's report of this view may have overtaken its commit.
        FollowCoordinator();
    }

    public void EndView()
    {
        transition.Abort(TransitionMessages.TransitionMembershipChanged());
        if (!nodes.IsCoordinator) guard.End();
        scheduler.Clear();
        Commands.Trials.Clear();
        transition.Forget();
        step.Plans.Reschedule(MonotonicTime.Never);
        pace.Forget();
    }

    /// <summary>Plans if anything has changed, and issues the actions that are ready.</summary>
    /// <returns>True if a member was fenced, so that the view must change.</returns>
    public bool Advance()
    {
        Lease.Advance();
        early.Settle();
        if (step.Plans.IsDue) files.DetectDrift();
        Coordinate();
        return fenceActions.Advance();
    }

    public void ResumeAfterFencing()
    {
        fencing.Quorum.StartAloneWhenTheOtherIsOff();
        Coordinate();
        if (!nodes.IsCoordinator) reporter.Retries.Clear();
    }

    public void Note(VrrpElected elected) => Cluster.Vrrp.Note(elected);

    public void ShareWithHeartbeat() => moves.Advance();

    public void ReceiveActions(Peer from, in HeartbeatMessage message)
    {
        if (transport.TryRead(message, EngineJson.Default.OrderMessage, from, out var order))
            receiver.Receive(from, order);
    }

    /// <summary>A fence action applies only to the generation for which it was planned.</summary>
    public void NoteRestart(Peer peer) => receiver.ForgetFencing(peer.Name);

    /// <summary>A virtual IP of this node has begun or ceased to wait, usually for its link.</summary>
    public void NoteLink(bool isBack) => pace.NoteLink(isBack);

    public void NoteActive(ImmutableArray<ResourceReport> resources) => orders.NoteActive(resources);

    /// <summary>Compares a peer's new report with the one that it is about to replace.</summary>
    public void Compare(Peer peer, NodeReport report)
    {
        causes.Note(peer, report);
        early.Compare(peer, report);
    }

    public void NoteReport(NodeReport? before, NodeReport report)
    {
        // A node that has released its resources rejects all earlier actions.
        if (report.Releases > before?.Releases) transition.Abort(step.Plans.Cause.Description);
        orders.NoteActive(report.Resources);
        if (nodes.IsCoordinator && intents.AreGathered && report.Operations is [_, ..]) Commands.TakeOver();
    }

    /// <summary>Adopts the intents and commands in the coordinator's report of this view.</summary>
    public void FollowCoordinator()
    {
        if (nodes.CoordinatorReport is not { } report || report.View != nodes.ViewId.ToString()) return;
        // A coordinator that has just returned has outdated intents until it has gathered them for its first plan.
        var isOutdated = report.Intents.Version < intents.Current.Version && report.Placements is []
            && !running.Active.Groups.IsEmpty;
        if (report.Intents.Version != intents.Current.Version && !isOutdated) intents.Adopt(report.Intents);
        if (report.Operations is { } known) Commands.Follow(known);
    }

    /// <summary>Reports that this node may not keep its resources, and stops them.</summary>
    /// <param name="everything">Includes the resources that need no authority.</param>
    public void Release(Message why, bool everything = false)
    {
        var node = nodes.LocalName;
        events.Emit(EventKind.AuthorityLost, EventSeverity.Error, node, local.AnyToGiveUp
            ? ResourceMessages.ResourcesReleasing(node, why) : ResourceMessages.ResourcesNoneToRelease(node, why));
        fencing.NoteRelease();
        StopAll(ResourceMessages.ResourcesReleasingReason(node, why),
            everything ? null : running.Active.NeedsAuthority);
    }

    /// <summary>Stops all resources on this node, and discards all pending actions.</summary>
    public void StopAll(Message why, Func<ResourceDefinition, bool>? only = null)
    {
        local.ReleaseAll(step.Effects, only);
        step.RequestReport();
        transition.Abort(why);
    }

    public NodeReport AddTo(NodeReport report) => early.AddTo(report, Lease.Obstacle) with
    {
        NewestTransition = receiver.Newest.View == nodes.ViewId ? receiver.Newest.Transition : 0,
        Placements = nodes.IsCoordinator ? scheduler.Placements : null,
        Operations = Commands.Report(),
        Transition = transition.Current?.Snapshot(),
    };

    public ClusterSnapshot AddTo(ClusterSnapshot snapshot, ClusterTime now) => Cluster.Vrrp.AddTo(snapshot) with
    {
        Groups = groups.Read(now),
        EarlyTakeover = early.Read(Lease.Obstacle) with { Closed = Lease.Closed },
        Operations = [.. Commands.All.Take(ClusterSnapshot.MaxOperations)],
        Transition = nodes.IsCoordinator ? transition.Current?.Snapshot() : nodes.CoordinatorReport?.Transition,
        Maintenance = intents.Current.Maintenance,
        MaintenanceUntil = intents.Current.MaintenanceUntil,
    };

    public void CheckInvariants() => Invariant.Holds(transition.Current is null || nodes.IsCoordinator);

    private void Coordinate()
    {
        // A finished step can make the next one possible at once; each round issues orders or ends something.
        for (var round = 0; step.Plans.IsDue && round < MaxRounds; round++)
        {
            step.Plans.Take();
            if (!nodes.IsCoordinator) return;
            var open = guard.FindOpen();
            if (open.IsEmpty) guard.End();
            var hasAllReports = nodes.HaveAllReports();
            if (hasAllReports && !intents.AreGathered)
            {
                intents.Gather();
                Commands.TakeOver();
            }

            if (hasAllReports && WhyNothingIsDecided() is { } reason)
            {
                scheduler.Hold(reason);
                if (open.IsEmpty) return;
            }

            if (!open.IsEmpty)
            {
                KeepRunning(open);
                return;
            }

            if ((pace.MayContinue() && driver.Continue()) || pace.IsPlannedLater()) return;
            intents.DropObsoletePins(Cluster.MayRunOn);
            intents.DropObsoleteServers();
            var state = Situation();
            if (scheduler.Decide(state) is not { } decided) continue;
            var plan = decided with { Graph = handover.WithoutWhatServes(decided.Graph) };
            driver.Run(plan, scheduler.Placements, state, guard.Without);
            pace.Trust(driver.IsPlain);
            // A command that is still running either reaches its node, or is rolled back.
            if (!Commands.All.Exists(static command =>
                command is { State: CommandState.Running, Kind: not CommandKind.SetServer }))
                intents.DropOverriddenPins(scheduler.Placements);
        }
    }

    private ClusterState Situation() => Cluster.State(step.Now) with { Settled = transition.Settled };

    private string? WhyNothingIsDecided() =>
        Cluster.FindUndecided() is { } undecided ? Cluster.WhyUndecided(undecided).Text
        : stalls.FindUnconfirmed() is { } silent ? stalls.WhyUnconfirmed(silent)
        : fencing.WhyNothingMayStart() ?? Lease.WhyNothingMayStart();

    // While the state of some nodes is unknown, only the services on the others are kept running.
    private void KeepRunning(ImmutableArray<OpenNode> open)
    {
        step.Plans.Post(PlanRequest.Invalidate);
        if (!guard.IsDue(step.At, options.Keepalive, out var dueAt))
        {
            step.RequestPlanBy(dueAt);
            return;
        }

        if (stalls.FindUnconfirmed() is not null || fencing.WhyNothingMayStart() is not null
            || pace.IsPlannedLater()) return;
        guard.NotePauses(stalls.LongPauses);
        var state = guard.Narrow(Situation(), running.Active, open);
        var decided = scheduler.Plan(state);
        var plan = decided with { Graph = guard.Filter(decided.Graph) };
        step.RequestPlanBy(step.At + ServiceGuard.CommandTimeout);
        if (guard.IsLong(step.At)) Commands.EndWhatCannotBeDone(scheduler.Placements);
        if (plan.Graph.IsEmpty && (transition.Current is null || !ReferenceEquals(transition.Current, guard.Walking)))
            return;
        scheduler.Update(state, decided, guard.Keeps);
        transition.NotAwaited =
            open.Aggregate(0UL, (bits, node) => bits | NodeTable.Bit(nodes.IndexOf(node.Name)));
        driver.Run(plan, scheduler.Placements, state, guard.Without);
        transition.NotAwaited = 0;
        guard.Walking = transition.Current;
    }
}
