using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;
using Ha.Core.Policy.Model;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// The fencing component: protection against split-brain (docs/concepts/split-brain-protection.md). Quorum, or the
/// decision table for two nodes, gives this node the authority to run resources. Fence devices and watchdogs stop the
/// nodes that lack it.
/// </summary>
/// <remarks>
/// Owns the quorum, the arbiter's grant, the ping nodes and the fence devices. It calls the membership and reads the
/// executor's resources. Authority is dated by the sending of the message that proves it, so a delayed response never
/// extends it.
/// </remarks>
internal sealed class ClusterFencing
{
    private const int MaxFenceRecords = 8;

    // Passed in every step, which must not allocate.
    private static readonly Message NotRequired = FenceReasonMessages.FenceNotRequired();

    private readonly FenceDeviceStates devices = new();
    private readonly EngineOptions options;
    private readonly EngineStep step;
    private readonly RunningConfiguration running;
    private readonly EventLog events;
    private readonly ClusterMembership membership;
    private readonly Fencer fencer;
    private readonly NodeTable nodes;
    private readonly ArbiterGrants arbiter;
    private readonly PairDecision pair;
    private readonly Authority authority;
    private readonly StartGate gate;
    private readonly AutomaticFencing automatic;
    private readonly AuthorityStatus status;
    private readonly ReleasedAddresses released;

    public ClusterFencing(EngineOptions options, EngineStep step, RunningConfiguration running, EventLog events,
        LocalResourceSet local, ClusterMembership membership, Fencer fencer)
    {
        this.options = options;
        this.step = step;
        this.running = running;
        this.events = events;
        this.membership = membership;
        this.fencer = fencer;
        nodes = membership.Nodes;
        var work = membership.Workload;
        Quorum = new QuorumTracker(options, step, nodes, events, running, fencer);
        Connectivity = new Reachability(options, step, nodes, events, running, local, fencer, membership);
        Manual = new ManualFencing(step, nodes, running, fencer);
        arbiter = new ArbiterGrants(step, nodes, events, running, new GrantCession(options, step, nodes, events));
        var holdings = new Holdings(nodes, running, local);
        pair = new PairDecision(step, nodes, events, running, holdings, fencer, arbiter, Connectivity);
        authority = new Authority(options, step, nodes, running, local, Quorum, arbiter, pair);
        gate = new StartGate(options, step, nodes, running, membership, Quorum, Connectivity, authority);
        automatic = new AutomaticFencing(options, step, nodes, running, local, fencer, work, authority);
        status = new AuthorityStatus(nodes, running, Quorum, arbiter, fencer, membership.Network, membership.Served);
        released = new ReleasedAddresses(step, nodes, local);
    }

    public QuorumTracker Quorum { get; }

    public Reachability Connectivity { get; }

    public ManualFencing Manual { get; }

    public bool HasQuorum => Quorum.Current.HaveQuorum;

    public bool AuthorityCanExpire => authority.IsProven;

    public bool HasAuthorityExpired => authority.HasExpired;

    public bool MissesArbiter => running.Safety.HasArbiter && arbiter.IsSilent;

    public bool CedesGrant => arbiter.Cession.IsStored;

    /// <summary>What this configuration keeps and what it does not (docs/concepts/split-brain-protection.md).</summary>
    public string Promise =>
        SafetyGuarantee.Of(nodes.Names, running.Safety, running.Active.Model.Options.NoQuorumPolicy,
            options.Deadtime, Connectivity.HasPingNodes, fencer.Isolates)
            .WithStalls(running.Active.StallTolerance,
                LeaseRule.Overlap(running.Active.Groups, options.Deadtime, running.Active.StallTolerance))
            .WithEarlyTakeover(running.Active.EarlyTakeover is { Addresses.IsEmpty: false, Lease: null }).ToString();

    public MonotonicTime NextDeadline =>
        MonotonicTime.Min(authority.NextDeadline, gate.NextDeadline, arbiter.NextDeadline, fencer.NextDeadline);

    /// <summary>The fencer is built first, because the membership excludes the nodes that it has confirmed.</summary>
    public static Fencer CreateFencer(EngineOptions options, NodeTable nodes) =>
        new(options.LocalNode, options.Generation, options.Nodes, name =>
        {
            var peer = nodes.Get(name);
            return new(peer.Generation, peer.IsAlive, nodes.IsMember(peer) && peer.State == NodeState.Online);
        });

    public void Start() => ConfigureFencer();

    public void Configure()
    {
        Quorum.Configure();
        ConfigureFencer();
        foreach (var peer in nodes.Peers)
        {
            if (peer.Report is { } report && running.Matches(report)) CheckProtection(peer, report.Safety);
        }
    }

    public Handled Handle(FencingInput input) => input switch
    {
        FenceCompleted fenced => Handled.By(Complete, fenced),
        FenceDevicesSeen seen => Handled.By(NoteDevices, seen),
        ArbiterResponded response => Handled.By(arbiter.Receive, response),
        CessionStored => Handled.By(arbiter.Cession.NoteStored),
        GatewayChanged gateway => Handled.By(Note, gateway),
        PingCompleted ping => Handled.By(Connectivity.Receive, ping),
        ClientTrafficSeen traffic => Handled.By(Note, traffic),
    };

    public void DiscountStall(TimeSpan gap)
    {
        fencer.DiscountStall(gap);
        Connectivity.DiscountStall(gap);
    }

    public void NoteHeartbeat(Peer peer, in HeartbeatMessage message)
    {
        // A peer ran when the heartbeat that it echoes was sent. Without an echo, only the transit time is deducted.
        var isHeartbeat = peer.Product == NodeProduct.Heartbeat;
        fencer.NoteHeartbeat(peer.Name, peer.Generation,
            isHeartbeat || peer.State == NodeState.HalfConnected ? step.At - Fencer.InFlight : peer.Echo.SentAt);
        if (!isHeartbeat && message.TryGet(ClusterFields.Echo, out var echo))
            Connectivity.DetectPartitions(peer, echo);
    }

    public void NoteReport(Peer peer, NodeReport report)
    {
        if (running.Matches(report)) CheckProtection(peer, report.Safety);
        foreach (var record in report.Fencings) fencer.Learn(record, step.Now);
    }

    /// <summary>This node or its peer has left, so the arbiter's grant must change hands soon.</summary>
    public void NoteDeparture() => arbiter.QuerySoon();

    public void NoteLeave(Peer peer, in HeartbeatMessage message)
    {
        arbiter.Cession.NoteLeave(peer, arbiter.IsDecisive && message.TryGet(ClusterFields.CedesGrant, out _));
        NoteDeparture();
    }

    /// <returns>Whether this node, which runs nothing, may send its leave message.</returns>
    public bool PrepareLeave() => arbiter.PrepareLeave();

    public void BeginView()
    {
        if (nodes.AgreedView.Members.Length > 1) arbiter.NoteRejoin();
    }

    /// <summary>This node is about to release its resources.</summary>
    public void NoteRelease()
    {
        if (authority.IsProven || !nodes.IsPair) released.NoteLoss();
    }

    public CommandRejection? RefuseStandby(OperatorCommand command) => status.RefuseStandby(command);

    public CommandRejection? Refuse(Command.StartAlone command) => status.Refuse(command);

    public void StartAlone(Command.StartAlone command)
    {
        Quorum.StartAlone(command);
        membership.Network.Trust();
        arbiter.Cession.StartAlone(arbiter.IsDecisive && arbiter.IsSilent);
    }

    public NodeSituation Describe(NodeSituation node, int index, MonotonicTime at) =>
        Connectivity.Describe(node, index, at) with
        {
            ReleasedAddresses = nodes.Find(index) is { } peer ? peer.Report?.ReleasedAddresses : released.All,
            CannotGetGrant = status.CannotGetGrant(index),
        };

    /// <returns>Why this node must release its resources; null if it may keep them.</returns>
    public Message? EvaluateAuthority()
    {
        gate.AdvanceTime();
        Connectivity.ClassifyLosses(arbiter.ShowsPeerRunning);
        Quorum.Evaluate();
        arbiter.Cession.RevokeWhenRejoined();
        if (Quorum.IsMissing) released.NoteLoss();
        else released.ForgetRunning();
        if (nodes.IsPair && nodes.View is not null)
            pair.Evaluate(nodes.Peers[0], Quorum.Current.SeenFullView, membership.Network.PossiblyServing is not null);
        return authority.FindLoss();
    }

    /// <returns>Why this node must release its resources; null if it may keep them.</returns>
    public Message? EvaluateStall(TimeSpan length) => authority.FindLossInStall(length);

    public void PollArbiter() => arbiter.QueryWhenDue(
        authority.WantsGrant, nodes is { View: null, LacksAddress: false } && authority.Holdings.IsServing,
        Connectivity.Uplink);

    public void RenewAuthority() => authority.RenewWhileAllowed();

    /// <summary>From when the other nodes may start what this one runs, unless they hear from it again.</summary>
    public MonotonicTime FindReplaceableAt() =>
        authority.IsProven ? authority.ProvenUntil(forgivesStalls: false) : Quorum.FindOutvotedAt(membership);

    public void ExtendForLease(MonotonicTime until) => authority.ExtendForLease(until);

    public string? WhyNothingMayStart() =>
        gate.WhyNothingMayStart(pair.Row, MonotonicTime.Max(arbiter.BackSince, Quorum.LackedAt));

    /// <summary>Fences a peer for as long as the plan requires it and this node is allowed to.</summary>
    public void Fence(Peer peer, bool isRequired)
    {
        if (isRequired && MayFence(peer)) automatic.Request(peer);
        else fencer.CallOff(peer.Name, NotRequired);
    }

    public bool IsFenced(Peer peer) => fencer.IsConfirmed(peer.Name, peer.Generation);

    /// <summary>A transition has relied on the confirmation.</summary>
    public void ConsumeConfirmation(Peer peer) => fencer.TryConsume(peer.Name, peer.Generation);

    public void Evict(Peer peer)
    {
        Invariant.Holds(IsFenced(peer));
        membership.RemoveFenced(peer, FenceReasonMessages.FenceEvidence(fencer.IsOnlyIsolated(peer.Name)));
    }

    /// <returns>True when a node is newly confirmed to be off.</returns>
    public bool CallDevices()
    {
        fencer.AdvanceTime(step.Now, step.Effects);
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
            step.RequestReport();
            step.RequestPlan();
        }

        return fenced;
    }

    public NodeReport AddTo(NodeReport report) => report with
    {
        Connectivity = Connectivity.Report(step.At),
        HasMetAll = running.Safety.WaitForAll && Quorum.Current.SeenFullView,
        Safety = running.Safety.Watchdog is null ? null : OwnTimes(),
        Fencings = running.FencingEnabled ? [.. fencer.History.TakeLast(MaxFenceRecords)] : [],
        FenceDevices = devices.All,
        ArbiterProblem = arbiter.Problem,
        SupportsCession = arbiter.IsDecisive,
        OverridesQuorum = Quorum.Overrides,
        ReleasedAddresses = released.All,
    };

    public ClusterSnapshot AddTo(ClusterSnapshot snapshot, ClusterTime now) => snapshot with
    {
        View = snapshot.View is { } view ? view with { HasQuorum = HasQuorum, Authority = status.Read() } : null,
        Nodes = [.. snapshot.Nodes.Select((node, index) =>
            node with { Loss = LossOf(index), IsCutOff = node.IsLocal && membership.Network.IsCutOff })],
        Warnings = [.. snapshot.Warnings, .. Warnings(), .. arbiter.Warnings()],
        Fencing = Read(),
        Arbiter = arbiter.Read(),
        UnusedWitness = running.Safety.HasArbiter ? null : running.Safety.Witness,
        PingNodes = Connectivity.ReadPingNodes(now.Monotonic),
    };

    private NodeLoss LossOf(int node) => nodes.Find(node) is { } peer ? Connectivity.LossOf(peer)
        : Connectivity.IsIsolated ? NodeLoss.Isolated : NodeLoss.None;

    private void ConfigureFencer() => fencer.Configure(
        running.Safety, running.Active.Model.Options.FencingAction == "off" ? FenceAction.Off : FenceAction.Reboot);

    // Fencing a silent node requires authority; fencing a member whose stop has failed does not.
    private bool MayFence(Peer peer)
    {
        if (!Quorum.Current.SeenFullView || nodes.IsLeaving) return false;
        if (nodes.IsMember(peer)) return true;
        return nodes.IsPair ? pair.Row is { MayFence: true }
            : Quorum.Current.HaveQuorum || running.Active.Model.Options.NoQuorumPolicy == NoQuorumPolicy.Ignore;
    }

    /// <summary>Rejects a peer whose self-fencing settings are unsafe together with those of this node.</summary>
    private void CheckProtection(Peer peer, SafetyTimes? theirs)
    {
        if (running.Safety.Watchdog is null || theirs is null) return;
        var protection = SelfFencing.AgainstPeer(OwnTimes(), theirs, peer.Name);
        var refusedBefore = peer.Protection?.Refusal is not null;
        peer.Protection = protection;
        if (protection.Refusal is not { } refusal || refusedBefore) return;
        step.RequestSnapshot();
        events.Emit(EventKind.JoinRefused, EventSeverity.Critical, peer.Name,
            AuthorityMessages.AuthorityPeerRejected(peer.Name, refusal));
    }

    private SafetyTimes OwnTimes() =>
        new(SelfFencing.TakeoverDelayOf(running.Safety, options.Deadtime), running.Safety.AuthorityValidity,
            options.HasWatchdog ? running.Safety.Watchdog : null);

    private void Complete(FenceCompleted fenced) => fencer.Complete(fenced, step.Now, step.Effects);

    private void Note(GatewayChanged gateway) => Connectivity.Gateway = gateway.State;

    // A node that cannot send still receives its clients' packets.
    private void Note(ClientTrafficSeen traffic)
    {
        if (!membership.Network.IsCutOff) Connectivity.Split.Note(traffic);
    }

    private void NoteDevices(FenceDevicesSeen seen)
    {
        fencer.SetIsolatingAgents(seen.IsolatingAgents);
        foreach (var one in devices.Take(seen.Devices))
        {
            events.Emit(one.Answers ? EventKind.Fencing : EventKind.FencingFailed,
                one.Answers ? EventSeverity.Info : EventSeverity.Warning, one.Target, FenceDeviceStates.Describe(one));
        }

        step.RequestReport();
        step.RequestSnapshot();
    }

    private IEnumerable<string> Warnings() => running.FencingEnabled
        ? KnownDevices().Where(device => !device.Answers).Select(device => FenceDeviceStates.Describe(device).Text)
        : [];

    private FencingSnapshot? Read() => !running.FencingEnabled ? null
        : new(fencer.States, [.. KnownDevices()], [.. fencer.History.Reverse().Take(FencingSnapshot.MaxHistory)]);

    private IEnumerable<FenceDeviceState> KnownDevices() => nodes.Peers
        .Where(peer => nodes.IsMember(peer) && peer.Report is not null)
        .SelectMany(peer => peer.Report!.FenceDevices).Concat(devices.All)
        .OrderBy(device => nodes.IndexOf(device.By));
}
