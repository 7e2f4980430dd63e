using System.Diagnostics;
using Ha.Core.Contracts;
using Ha.Core.Effects;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Lifecycle;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Reports;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Fencing;
using Ha.Core.Inputs;
using Ha.Core.Jitter;
using Ha.Core.LocalResources;
using Ha.Core.Time;

namespace Ha.Core.Engine;

/// <summary>
/// One node of the cluster as a pure, deterministic state machine: inputs in, effects out (docs/architecture.md).
/// The agent drives it with sockets and timers, the simulator with a virtual world.
/// </summary>
/// <remarks><see cref="Handle"/> gives an input to one part; <see cref="Settle"/> runs the others in order.</remarks>
public sealed class ClusterEngine
{
    private readonly EngineStep step = new();
    private readonly EventLog events;
    private readonly StatusBeat beat;
    private readonly AddressClaims claims;
    private readonly OwnResources own;
    private readonly ArbiterGrants arbiter;
    private readonly Reachability reach;
    private readonly NodeChecks checks;
    private readonly Pauses pauses;
    private readonly Authority authority;
    private readonly Coordinator coordinator;
    private readonly StepDown yielding;
    private readonly ServiceFiles files;
    private readonly FencingDriver fencing;
    private readonly ConfigurationReplication replication;
    private readonly ViewChanges membership;
    private readonly HeartbeatMoves moves;
    private readonly Commands commands;
    private readonly SideChannel side;
    private readonly ReportWriter reportWriter;
    private readonly NodeLifecycle life;
    private readonly PacketReceiver packets;
    private readonly EngineTimers timers;
    private readonly ClusterInvariants invariants;
    private readonly SnapshotReader snapshots;

    /// <summary>The engine of one life of a node. Nothing happens before the first <see cref="Step"/>.</summary>
    public ClusterEngine(EngineOptions options)
    {
        var peers = new PeerTable(options);
        var sender = new MessageSender(options, step, peers);
        events = new EventLog(options, step, peers, sender);
        var departure = new Departure(step);
        var running = new RunningConfiguration(options.Configuration);
        var work = new Workload(options, step, running);
        var local = new LocalResourceSet(running.Active.Groups);
        var reader = new MessageReader(events);
        ViewAgreement? views = null;
        var fencer = new Fencer(options.LocalNode, options.Generation, options.Nodes, name =>
        {
            var peer = peers.Find(options.Nodes.IndexOf(name))!;
            return new PeerLiveness(peer.Generation, peer.IsAlive, views!.Has(peer) && peer.State == NodeState.Online);
        });
        var joining = new Joining(options, step, peers, fencer, work);
        views = new ViewAgreement(options, step, peers, sender, reader, local, joining);
        var quorum = new QuorumWatch(options, step, peers, events, running, fencer, views);
        var hearing = new ReceptionMonitor();
        beat = new StatusBeat(options, step, peers, sender, hearing, views, work);
        var intents = new IntentStore(options, step, events, running, local, views);
        claims = new AddressClaims(options, step, peers, events, local);
        var pace = new PlanningPace(options, step, peers, work, views);
        var walk = new TransitionWalk(options, step, peers, sender, events, local, views);
        own = new OwnResources(options, step, events, local, intents, claims, pace, walk);
        var identity = new NodeIdentity(options, step, peers, sender, events, local, joining, views, beat, own);
        arbiter = new ArbiterGrants(options, step, peers, events, running, views);
        reach = new Reachability(options, step, peers, events, running, local, fencer, hearing, joining, views,
            arbiter, work);
        checks = new NodeChecks(options, step, departure, events, running, local);
        pauses = new Pauses(options, step, peers, events, local, fencer, hearing, joining, views, reach, checks, work);
        authority = new Authority(options, step, departure, peers, events, running, local, fencer, joining, views,
            quorum, arbiter, reach, own);
        var sharing = new HeartbeatSharing(options, step, peers, sender, events, running, local, views, intents,
            claims);
        files = new ServiceFiles(options, step, peers, events, running, local, views);
        var cluster = new KnownCluster(options, step, departure, peers, running, local, fencer, joining, views, intents,
            reach, checks, sharing, quorum, files);
        var orderedFencings = new OrderedFencings();
        var handover = new AddressHandover(options, running, cluster, walk);
        var book = new CommandTracker(step, peers, events, running, views, intents, sharing, cluster, orderedFencings);
        var orders = new Orders(options, step, departure, peers, reader, running, local, views, walk, pauses, authority,
            book, handover);
        var lost = new Retransmission(options, step, sender, events, views);
        var links = new LinkWatch(options, step, peers, events, joining, work);
        var oneWay = new OneWayPeers(options, step, peers, events, running, local, work);
        var watch = new PeerWatch(options, step, peers, sender, events, fencer, hearing, joining, views, reach, arbiter,
            beat, lost, links, identity, pauses, orders, oneWay, work);
        var guard = new ServiceGuard();
        var reporter = new GroupStateReporter(options, step, events, running, cluster);
        var driver = new TransitionDriver(options, step, peers, events, running, local, views, intents, walk, cluster,
            book, orders, guard, reporter);
        coordinator = new Coordinator(options, step, peers, running, local, views, intents, reach, sharing, pace, walk,
            pauses, authority, cluster, book, guard, reporter, driver, handover);
        yielding = new StepDown(options, step, peers, events, running, local, hearing, views, sharing, own, pauses,
            authority, coordinator);
        var keys = new KeyChange(options, step, peers, events);
        fencing = new FencingDriver(options, step, departure, peers, events, running, local, fencer, views, walk,
            quorum, authority, orderedFencings, book, orders, watch, work);
        var documents = new DocumentExchange(options, step, peers, sender, reader, views);
        var conflicts = new ConfigurationConflicts(options, step, peers, sender, events, views, cluster);
        var directives = new DirectiveComparison(options, step, peers, events, views, cluster, conflicts);
        var choice = new ContentChoice(options, step, peers, sender, running, local, views, cluster);
        replication = new ConfigurationReplication(options, step, peers, events, reader, running, local, views,
            intents, checks, quorum, cluster, book, fencing, documents, conflicts, directives, choice);
        var reports = new ReportReader(options, step, events, reader, fencer, views, intents, reach, checks, claims,
            lost, walk, cluster, orderedFencings, book, orders, watch, fencing, replication, running);
        membership = new ViewChanges(options, step, departure, peers, events, local, views, quorum, identity, orders,
            watch, coordinator, yielding, replication, reports);
        var refusals = new RefusedCommands(options, step, events);
        var drift = new DriftGuard(options, step, running, intents, files, cluster);
        moves = new HeartbeatMoves(options, peers, running, intents, sharing, book);
        var submissions = new Submissions(options, step, peers, running, views, book, replication, documents,
            conflicts);
        commands = new Commands(options, step, departure, peers, sender, events, reader, running, views, intents,
            refusals, drift, sharing, moves, quorum, cluster, book, fencing, replication, submissions);
        side = new SideChannel(step, peers, sender, reader);
        var series = new ReportSeries(step, peers, sender, work);
        reportWriter = new ReportWriter(options, step, departure, peers, series, events, running, local, views, intents,
            arbiter, reach, checks, claims, files, beat, walk, quorum, book, orders, fencing, coordinator, replication,
            choice);
        life = new NodeLifecycle(options, step, departure, peers, sender, events, running, local, joining, views,
            intents, arbiter, checks, beat, sharing, walk, own, cluster, fencing, conflicts);
        var strangers = new UnknownSenders(options, step, events);
        var nodeLists = new NodeLists(options, step, peers, sender, views);
        packets = new PacketReceiver(options, step, peers, sender, events, reader, keys, hearing, strangers, identity,
            links, watch, lost, nodeLists, sharing, orders, reports, membership, replication, commands, side, work);
        timers = new EngineTimers(step, departure, peers, local, fencer, joining, views, intents, arbiter, checks,
            claims, beat, lost, nodeLists, sharing, walk, authority, orders, watch, coordinator, replication,
            submissions, reportWriter, commands);
        invariants = new ClusterInvariants(options, peers, local, views, walk);
        var warnings = new ConfigurationWarnings(options, peers, keys, intents, files, conflicts, directives,
            replication);
        snapshots = new SnapshotReader(options, step, departure, peers, running, local, fencer, joining, views, intents,
            arbiter, reach, checks, files, beat, walk, identity, cluster, book, links, fencing, coordinator, warnings);
    }

    /// <summary>How punctual the others' heartbeats come in. May be read on any thread.</summary>
    public HeartbeatGaps Gaps => snapshots.Gaps;

    /// <summary>Whether the others have been told to expect a pause of this node.</summary>
    public bool IsExcused => pauses.AreExcused;

    /// <summary>When <see cref="TimeAdvanced"/> is due at the latest.</summary>
    public MonotonicTime NextDeadline => step.NextDeadline;

    /// <summary>Grows when <see cref="Snapshot"/> would show something new. Compare it after each step.</summary>
    public long SnapshotVersion => step.SnapshotVersion;

    /// <summary>The cluster as this node sees it now.</summary>
    public ClusterSnapshot Snapshot(ClusterTime now) => snapshots.Read(now);

    /// <summary>What decisions are made from, as this node knows it: complete only on the coordinator.</summary>
    public ClusterState State(ClusterTime at) => snapshots.State(at);

    /// <summary>Handles one input. The only place where state changes.</summary>
    /// <param name="now">The driver's clocks; monotonic time never goes back.</param>
    /// <param name="input">What happened.</param>
    /// <param name="effects">Receives what the driver must do, in order. Cleared by the driver, not here.</param>
    /// <exception cref="InvariantBrokenException">An invariant does not hold: this node must not go on.</exception>
    public void Step(ClusterTime now, ClusterInput input, EffectList effects)
    {
        if (life.HasBegun && now.Monotonic < step.At)
            throw new InvariantBrokenException($"the monotonic clock went back from {step.At} to {now.Monotonic}");
        step.Begin(now, effects);
        if (life.IsOver) return;
        if (!life.HasBegun) life.Begin();
        Handle(input);
        if (!step.IsStalled) Settle();
        if (!life.IsOver) beat.SendWhenOverdue();
        invariants.Check();
        step.End(life.IsOver ? MonotonicTime.Never : timers.FindNext());
    }

    private void Handle(ClusterInput input)
    {
        switch (input)
        {
            case PacketReceived packet:
                packets.Receive(packet);
                break;
            case TimeAdvanced:
                if (!step.IsStalled) timers.Advance();
                break;
            case OperationCompleted done:
                own.Complete(done);
                break;
            case OperationsCompleted several:
                foreach (var one in several.Results) own.Complete(one);
                break;
            case CheckCompleted looked:
                checks.Complete(looked);
                break;
            case PingHeard heard:
                reach.Hear(heard);
                break;
            case FenceCompleted fenced:
                fencing.Complete(fenced);
                break;
            case FenceDevicesSeen seen:
                fencing.NoteDevices(seen);
                break;
            case ArbiterAnswered answer:
                arbiter.Hear(answer);
                break;
            case PauseExpected pause:
                pauses.Expect(pause);
                break;
            case LoopStalled stall:
                pauses.Forgive(stall.Gap);
                break;
            case StallDrained:
                authority.JudgePause(pauses.End());
                beat.Send();
                break;
            case MediumChanged medium:
                reach.ChangeMedium(medium);
                break;
            case OperatorCommanded commanded:
                commands.Answer(commanded);
                break;
            case DocumentRead read:
                commands.Take(read);
                break;
            case ShutdownRequested:
                life.Stop();
                break;
            case LoadSampled load:
                beat.TakeLoad(load);
                break;
            case ResourceDisturbed disturbed:
                own.LookAt(disturbed);
                break;
            case ConditionSeen condition:
                own.NoteCondition(condition);
                break;
            case ServiceConfigurationSeen seen:
                files.Note(seen);
                break;
            case FileSetsInstalled installed:
                files.Note(installed);
                break;
            case ClientsDraining seen:
                own.NoteDrain(seen);
                break;
            case AddressesMapped seen:
                claims.Note(seen);
                break;
            case ClientTrafficSeen seen:
                reach.Split.Note(seen);
                break;
            case SendSideMessage told:
                side.Tell(told);
                break;
            case ShellReported report:
                yielding.HearConflict(report);
                events.Emit(report.Kind, report.Severity, report.Subject, report.Message, data: report.Data);
                break;
            default:
                throw new UnreachableException($"unknown input type {input.GetType().Name}");
        }
    }

    // What follows from any change: membership first, then decisions, then what peers must be told.
    private void Settle()
    {
        membership.Agree();
        moves.Advance();
        yielding.YieldToOneWayPeer();
        authority.Judge();
        arbiter.AskWhenDue(authority.WantsGrant);
        replication.Agree();
        if (step.DecisionDue) files.JudgeDrift();
        coordinator.Coordinate();
        membership.GoOnWithoutFenced(isMemberOff: fencing.Drive());
        if (step.DecisionDue) coordinator.Coordinate();
        coordinator.Rest();
        authority.RenewWhileAllowed();
        own.JudgeClaims();
        own.TellConditions();
        life.AdvanceStop();
        if (!life.IsOver) reportWriter.SendWhatChanged();
    }
}
