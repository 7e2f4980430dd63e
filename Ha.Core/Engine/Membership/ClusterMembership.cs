using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// The membership component: sends heartbeats, detects failed peers, and agrees with the others on a view. The first
/// ready node proposes the view and becomes its coordinator; the view takes effect when all members have acknowledged
/// it.
/// </summary>
/// <remarks>
/// Owns the <see cref="NodeTable"/>, calls the transport, and reads the executor's resources. A node installs only a
/// view that it has acknowledged, and never counts its own stall as a peer's silence (S12 of
/// docs/internals/simulation-testing.md).
/// </remarks>
internal sealed class ClusterMembership
{
    private readonly EngineStep step;
    private readonly ClusterTransport transport;
    private readonly EventLog events;
    private readonly ReceptionMonitor reception;
    private readonly JoinRules joining;
    private readonly ViewAgreement views;
    private readonly HeartbeatSender heartbeats;
    private readonly OneWayPeers oneWay;
    private readonly StalledPeer stalled;
    private readonly FailureDetector detector;
    private readonly StatusReader statuses;
    private readonly NodeSnapshots nodeSnapshots;

    public ClusterMembership(EngineOptions options, EngineStep step, NodeTable nodes, RunningConfiguration running,
        Workload work, ClusterTransport transport, ResourceExecutor executor, Func<Peer, bool> isFenced)
    {
        this.step = step;
        this.transport = transport;
        Nodes = nodes;
        Workload = work;
        var sender = transport.Sender;
        events = transport.Events;
        reception = transport.Reception;
        var local = executor.Resources;
        joining = new JoinRules(options, step, nodes, running, work, isFenced);
        views = new ViewAgreement(options, step, nodes, sender, local, joining);
        heartbeats = new HeartbeatSender(options, step, nodes, sender, reception, views, work);
        var margin = new PauseMargin(options, nodes, running, local);
        oneWay = new OneWayPeers(options, step, nodes, events, running, local, work, margin);
        var prober = new HostProber(step, running);
        stalled = new StalledPeer(options, step, running, events, prober, margin);
        Network = new OwnNetwork(step, nodes, running, events, work, prober);
        SilentOwner = new SilentOwner(step, nodes, prober);
        Sightings = new Sightings(options, step, nodes, running, executor);
        Served = new ServedAddresses(options, step, nodes, running, local, work, stalled, Sightings);
        detector = new FailureDetector(options, step, nodes, transport, running, heartbeats, oneWay, stalled);
        statuses = new StatusReader(options, step, nodes, transport, views);
        Stalls = new LocalStalls(options, step, nodes, events, local, reception, work);
        nodeSnapshots = new NodeSnapshots(options, nodes, transport, executor, joining, heartbeats, stalled, isFenced);
    }

    public NodeTable Nodes { get; }

    public Workload Workload { get; }

    public LocalStalls Stalls { get; }

    public SilentOwner SilentOwner { get; }

    public OwnNetwork Network { get; }

    public Sightings Sightings { get; }

    public ServedAddresses Served { get; }

    public MonotonicTime ViewInstalledAt => views.InstalledAt;

    /// <summary>Whether no medium of this node works.</summary>
    public bool IsDisconnected => reception.IsDisconnected;

    public MonotonicTime NextDeadline
    {
        get
        {
            var next = MonotonicTime.Min(heartbeats.NextDeadline, views.NextDeadline, SilentOwner.NextDeadline,
                Network.NextDeadline, Sightings.NextDeadline, Served.NextDeadline);
            foreach (var peer in Nodes.Peers) next = MonotonicTime.Min(next, detector.NextDeadlineOf(peer));
            return step.At < Nodes.GraceEnd ? MonotonicTime.Min(next, Nodes.GraceEnd) : next;
        }
    }

    public void Start()
    {
        Nodes.WaitingSince = step.At;
        heartbeats.Begin();
    }

    public void Note(VrrpElected elected) => Nodes.HasVrrpMaster |= elected.Owner != VrrpOwner.None;

    public void Note(ProbeAnswered response)
    {
        if (response.By == ProbeAim.Neighbour)
        {
            SilentOwner.NoteNeighbour();
            Network.NoteResponse();
            return;
        }

        var by = Served.AnyFails ? ProbeAim.Host : response.By;
        stalled.Note(by);
        if (!stalled.IsServiceSilent) SilentOwner.NoteHost(isServing: by == ProbeAim.Service);
    }

    public void NoteWithheldProbe()
    {
        if (!stalled.IsServiceSilent) SilentOwner.NoteWithheldProbe();
    }

    public void Note(LoopStalled stall)
    {
        stalled.DiscountStall(stall.Gap);
        SilentOwner.Restart();
        Served.DiscountStall(stall.Gap);
        Stalls.Begin(stall.Gap);
    }

    /// <summary>Brings up to date what clients reach. Call in every step, once the view is known.</summary>
    public void ObserveClients()
    {
        Sightings.Advance();
        Served.Advance();
    }

    public bool HasLeftUs(Peer peer) => views.HasLeftUs(peer);

    public void Greet() => heartbeats.Greet();

    /// <summary>This machine is the node. No peer was reachable before, so initdead starts again.</summary>
    public void NoteOwnAddress()
    {
        if (!Nodes.LacksAddress) return;
        (Nodes.LacksAddress, Nodes.WaitingSince) = (false, step.At);
        heartbeats.Greet();
        step.RequestSnapshot();
    }

    public void BeginLeaving() => Nodes.IsLeaving = true;

    public void KeepResources() => Nodes.KeepsResources = true;

    /// <summary>Sends a heartbeat if one is due, and declares silent peers unreachable.</summary>
    /// <returns>A peer whose virtual IPs may be taken over early.</returns>
    public Peer? AdvanceTime()
    {
        heartbeats.SendWhenDue();
        Network.Advance();
        var silent = SilentOwner.AdvanceTime();
        foreach (var peer in Nodes.Peers) detector.CheckTimeouts(peer);
        return silent is { IsAlive: true } ? silent : null;
    }

    public void OfferEarlyTakeover(TimeSpan delay) => heartbeats.OfferEarlyTakeover(delay);

    public void RepeatMessages() => views.RepeatMessages();

    public void SendHeartbeat() => heartbeats.Send();

    public void SendUrgentHeartbeat()
    {
        if (!step.IsStalled) heartbeats.SendWhenChanged();
        heartbeats.SendWhenOverdue();
    }

    /// <summary>Heartbeats announce the version, so that a peer can request a report that it has missed.</summary>
    public long NextReportVersion() => ++heartbeats.ReportVersion;

    public void ChangeMedium(MediumChanged change)
    {
        transport.ChangeMedium(change);
        // No peer was reachable without a medium, so initdead starts again.
        if (!Nodes.HasBeenMember && reception.BackSince == step.At) Nodes.WaitingSince = step.At;
    }

    public void BeginGeneration(Arrival arrival, in HeartbeatMessage message) =>
        detector.BeginGeneration(arrival.Peer, message, arrival.Generation);

    /// <returns>False if the heartbeat is ignored.</returns>
    public bool ReceiveHeartbeat(Arrival arrival, in HeartbeatMessage message)
    {
        var peer = arrival.Peer;
        // A node keeps sending for a moment after it has left.
        if (peer.State == NodeState.Left) return false;
        detector.NoteHeartbeat(peer, arrival.EndsPartition);
        Stalls.NoteHeartbeat(peer);
        if (SilentOwner.Taken == peer)
        {
            // The returning owner's echo predates its pause, and it hands over only when its own heartbeat is echoed.
            // Under a lease the echo also proves authority, and must keep its date.
            if (peer.Heartbeats.EarlyDelay > TimeSpan.Zero)
                peer.Echo.DiscountStall(step.At - peer.Heartbeats.Last, step.At);
            heartbeats.Greet();
        }

        SilentOwner.NoteHeartbeat(peer);
        reception.RecordHeartbeat();
        peer.Heartbeats.Last = step.At;
        peer.Heartbeats.LastUnixMs = step.Now.UnixMilliseconds;

        var (receivedUs, wasDeaf) = (peer.ReceivesOurs(Workload.MaxDeadtime), peer.IsDeaf);
        var neededUpgrade = peer.NeedsUpgrade;
        statuses.Read(peer, message);
        if (peer.NeedsUpgrade != neededUpgrade) step.RequestSnapshot();
        detector.UpdateState(peer);
        if (!step.IsStalled) Network.Advance();
        oneWay.Note(peer, wasDeaf);
        if (heartbeats.IsAtRisk(peer)) heartbeats.Hasten();
        if (peer.State == NodeState.Joining && peer.Product == NodeProduct.HaAppliance) HastenJoining(peer, receivedUs);
        return true;
    }

    public bool ReceiveLeave(Peer peer) => detector.ReceiveLeave(peer);

    public void RemoveFenced(Peer peer, Message evidence) => detector.DeclareDead(peer, evidence);

    public void Store(Peer peer, NodeReport report)
    {
        Invariant.Holds(peer.Report is null || report.Version > peer.Report.Version);
        (peer.Report, peer.ReportedAt) = (report, step.At);
        if (report.View == peer.AnnouncedView.ToString() || report.View == Nodes.ViewId.ToString())
            peer.MayHaveStarted = false;
        peer.NodeList.Read(report.Nodes, Nodes.Names);
        if (!report.Hardware.IsEmpty) peer.Hardware = report.Hardware;
        step.RequestSnapshot();
    }

    public void UpdateState(Peer peer)
    {
        if (peer.IsAlive) detector.UpdateState(peer);
    }

    /// <summary>Proposes a view if the current one is outdated. A sole survivor's view takes effect at once.</summary>
    public ViewChange? Agree() => Install(views.Agree());

    public ViewChange? ReceiveView(Peer from, in HeartbeatMessage message) =>
        transport.TryRead(message, EngineJson.Default.ViewMessage, from, out var view)
            ? Install(views.Receive(from, view))
            : null;

    /// <summary>After the last acknowledgement, the caller applies the change and calls <see cref="Commit"/>.</summary>
    public ViewChange? ReceiveAcknowledgement(Peer from, in HeartbeatMessage message) =>
        Install(views.ReceiveAcknowledgement(from, message));

    public void Commit() => views.Commit();

    public void LeaveView()
    {
        views.Leave();
        step.RequestReport();
    }

    /// <summary>A member that has formed a newer view without this node; null if there is none.</summary>
    public Peer? FindEvictor()
    {
        foreach (var peer in Nodes.Peers)
        {
            // A peer that receives nothing always forms a view of its own.
            if (peer.IsAlive && !peer.IsDeaf && Nodes.IsMember(peer) && views.HasLeftUs(peer)) return peer;
        }

        return null;
    }

    public MonotonicTime? ConfirmedSince() => views.ConfirmedSince();

    /// <summary>Whether a reachable peer may run resources without being a member.</summary>
    public bool IsUnaccountedFor(Peer peer) =>
        peer.IsAlive && !peer.IsDeaf && !Nodes.IsMember(peer) && !joining.IsHarmless(peer);

    /// <summary>A peer with too old a release, beside which this node must not run; null if there is none.</summary>
    public Peer? FindExcludingPeer()
    {
        foreach (var peer in Nodes.Peers)
        {
            if (peer.NeedsUpgrade && (!Nodes.HasBeenMember || joining.ServesApart(peer))) return peer;
        }

        return null;
    }

    public Message WhyNotJoined() => nodeSnapshots.WhyNotJoined();

    public ClusterSnapshot AddTo(ClusterSnapshot snapshot) => snapshot with
    {
        View = Nodes.View is not { } view ? null
            : new ViewSnapshot(view.Id.ToString(), Nodes.NameOf(view.Coordinator), [.. Nodes.NamesOf(view.Members)])
            {
                WithoutManagedFiles = [.. Nodes.Peers
                    .Where(static peer => peer is { IsAlive: true, Product: NodeProduct.Heartbeat })
                    .Select(static peer => peer.Name)],
            },
        Nodes = [.. nodeSnapshots.Read().Select(node =>
            node.Name != SilentOwner.Taken?.Name ? node : node with { SilentSince = SilentOwner.Since })],
    };

    private ViewChange? Install(MembershipView? agreed)
    {
        if (agreed is null) return null;
        var change = new ViewChange(Nodes.View, agreed);
        views.Install(agreed);
        foreach (var peer in Nodes.Peers) UpdateState(peer);
        events.Emit(EventKind.ViewInstalled, EventSeverity.Info, "membership",
            MembershipMessages.MembershipChanged(Nodes.NamesOf(agreed.Members), Nodes.NameOf(agreed.Coordinator)),
            data: ImmutableSortedDictionary<string, string>.Empty.Add("view", agreed.Id.ToString()));
        step.RequestReport();
        return change;
    }

    // Packets that a partition has delayed prove nothing. Heartbeats are sent more often until both sides have a
    // current echo. Only then does the peer accept a proposal, so that is repeated.
    private void HastenJoining(Peer peer, bool receivedUs)
    {
        if (!peer.ReceivesOurs(Workload.MaxDeadtime))
            heartbeats.Hasten();
        else if (!receivedUs)
            heartbeats.Greet();
        views.RetrySoon(peer);
    }
}

/// <summary>This node has installed a view. <c>Before</c> is null if it was not a member.</summary>
internal readonly record struct ViewChange(MembershipView? Before, MembershipView After);
