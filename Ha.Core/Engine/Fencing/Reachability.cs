using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Uses the ping nodes and the prober to place groups, and to distinguish a dead peer from a partition or isolation.
/// </summary>
internal sealed class Reachability(EngineOptions options, EngineStep step, NodeTable nodes, EventLog events,
    RunningConfiguration running, LocalResourceSet local, Fencer fencer, ClusterMembership membership)
{
    private readonly PingWatch pings = new(options.Ping.Nodes, options.Ping.Deadping);
    private readonly HashSet<int> ownPings = [];
    private MembershipView? seenTogether;
    private MonotonicTime togetherSince;
    private ulong partitioned;

    /// <summary>Whether this node reaches no peer and no ping node.</summary>
    public bool IsIsolated { get; private set; }

    /// <summary>Whether this node serves clients during a partition.</summary>
    public SplitEvidence Split { get; } = new(step, nodes, local);

    public Uplink Gateway { get; set; }

    public Uplink Uplink => nodes.View is not { Members.Length: 1 } ? Uplink.Unknown
        : IsIsolated || Gateway == Uplink.Lost
            || (nodes.IsPair && membership.Sightings.Favours(nodes.Peers[0])) ? Uplink.Lost
        : pings.Responding is not null || (nodes.IsPair && membership.Sightings.FailsOn(nodes.Peers[0])) ? Uplink.Works
        : Gateway;

    public bool HasPingNodes => pings.Any;

    // Both counts must have been as they are for so long before a group moves: one side notices a loss earlier.
    private TimeSpan SteadyTime => options.Keepalive * 2 > options.Ping.Deadping / 4
        ? options.Keepalive * 2 : options.Ping.Deadping / 4;

    public void DiscountStall(TimeSpan gap) => pings.DiscountStall(gap);

    public void Receive(PingCompleted received)
    {
        if (pings.Record(received, step.Now) is not { } before) return;
        var (name, state) = (pings.NameOf(received.Node), pings.StateOf(received.Node));
        step.RequestSnapshot();
        step.RequestReport();
        if (options.Ping.MovesGroups) step.Proceed();
        NoteCauseOf(name, nodes.LocalName, before, state);
        if (state == PingState.Dead)
        {
            // A ping node that was still returning has already been reported as down.
            if (before != PingState.Returning)
                events.Emit(EventKind.PingNodeDead, EventSeverity.Warning, name,
                    ConnectivityMessages.PingNodeDown(name, nodes.LocalName, options.Ping.Deadping));
        }
        else if (before == PingState.Returning)
        {
            events.Emit(EventKind.PingNodeAnswers, EventSeverity.Info, name,
                ConnectivityMessages.PingNodeUp(name, nodes.LocalName));
        }
        else if (state == PingState.Own && ownPings.Add(received.Node))
        {
            events.Emit(EventKind.ConfigurationWarning, EventSeverity.Warning, name,
                ConnectivityMessages.PingNodeIsLocal(name, nodes.LocalName));
        }
    }

    /// <summary>Records a peer's changed ping node as the cause of the next transition.</summary>
    public void NotePeer(Peer peer, NodeReport report)
    {
        if (report.Connectivity is not { } seen || peer.Report?.Connectivity is not { } before) return;
        foreach (var one in seen.Nodes)
        {
            foreach (var known in before.Nodes)
            {
                if (known.Name == one.Name) NoteCauseOf(one.Name, peer.Name, known.State, one.State);
            }
        }
    }

    public ConnectivityReport? Report(MonotonicTime at) =>
        pings.Any ? pings.Report(options.Ping.MovesGroups, at) : null;

    public NodeSituation Describe(NodeSituation node, int index, MonotonicTime at)
    {
        var peer = nodes.Find(index);
        var report = peer is null ? Report(at) : peer.Report?.Connectivity;
        return report is null ? node : node with
        {
            Connectivity = report, IsConnectivitySteady = SteadyFrom(report, peer?.ReportedAt ?? at) <= at,
        };
    }

    /// <summary>A difference between the nodes counts from a moment on at which nothing else happens.</summary>
    public void DecideWhenSteady(ClusterState state)
    {
        for (var node = 0; node < nodes.Names.Length; node++)
        {
            if (state.Nodes[node] is not
                { Presence: NodePresence.Member, IsConnectivitySteady: false, Connectivity: { Moves: true } report })
                continue;
            step.RequestPlanBy(SteadyFrom(report, nodes.Find(node)?.ReportedAt ?? step.At));
        }
    }

    public AddressEvidence Addresses(Peer peer) =>
        membership.Sightings.IsReplacedBy(peer) ? AddressEvidence.OnlyOnPeer
        : membership.Served.Any ? AddressEvidence.OnPeer : AddressEvidence.NotOnPeer;

    public PingEvidence Evidence() => !pings.Any ? PingEvidence.NotConfigured
        : pings.Evidence(needsProof: running.Safety.Unprotected == UnprotectedTakeover.Veto && !local.AnyActive);

    /// <summary>
    /// In veto mode an isolated node releases its resources once its ping nodes are down. Failover waits for that.
    /// </summary>
    public (MonotonicTime End, string Why)? WaitForIsolated()
    {
        if (running.Safety.Unprotected != UnprotectedTakeover.Veto || !pings.Any) return null;
        var deadtime = membership.Workload.MaxDeadtime;
        var silence = options.Ping.Deadping > deadtime ? options.Ping.Deadping : deadtime;
        var wait = silence + (2 * options.Keepalive);
        foreach (var peer in nodes.Peers)
        {
            var end = peer.Heartbeats.Last + wait;
            if (peer.Generation == 0 || end <= step.At) continue;
            return (end, ConnectivityMessages.IsolationReleaseAwaited(peer.Name, wait).Text);
        }

        return null;
    }

    public void ClassifyLosses(bool peerRenewsGrant)
    {
        if (!ReferenceEquals(nodes.View, seenTogether))
        {
            seenTogether = nodes.View;
            togetherSince = step.At;
        }

        var reachesAny = false;
        var lost = false;
        foreach (var peer in nodes.Peers)
        {
            reachesAny |= peer.IsAlive;
            lost |= peer.State == NodeState.Dead;
            if (peer.State != NodeState.Dead) partitioned &= ~NodeTable.Bit(peer.Index);
            else if (peerRenewsGrant && MarkPartitioned(peer))
                ReportPartition(peer, ConnectivityMessages.PartitionSeenByArbiter(peer.Name, nodes.LocalName));
        }

        var cutOff = lost && !reachesAny && pings.AllDead;
        Split.Advance(cutOff || membership.IsDisconnected || membership.Network.IsCutOff);
        if (cutOff == IsIsolated) return;
        IsIsolated = cutOff;
        step.RequestSnapshot();
        if (cutOff)
            events.Emit(EventKind.NodeIsolated, EventSeverity.Error, nodes.LocalName,
                ConnectivityMessages.IsolationBegan(nodes.LocalName));
        else
            events.Emit(EventKind.IsolationEnded, EventSeverity.Info, nodes.LocalName,
                ConnectivityMessages.IsolationEnded(nodes.LocalName, reachesAny));
    }

    /// <summary>An echo lists the nodes that its sender reaches, and a failed one until that has timed out.</summary>
    public void DetectPartitions(Peer from, ReadOnlySpan<byte> echo)
    {
        foreach (var peer in nodes.Peers)
        {
            if (peer.State != NodeState.Dead || peer.Heartbeats.LastSequence == 0
                || step.At - peer.Heartbeats.Last <= 2 * peer.Deadtime + options.Keepalive) continue;
            if (!EchoField.TryFind(echo, peer.NameUtf8, out _, out _) || !MarkPartitioned(peer)) continue;
            ReportPartition(peer, ConnectivityMessages.PartitionSeenByPeer(peer.Name, nodes.LocalName, from.Name));
        }
    }

    public NodeLoss LossOf(Peer peer) => peer.State switch
    {
        NodeState.HalfConnected => NodeLoss.Partitioned,
        NodeState.Dead when fencer.IsConfirmed(peer.Name, peer.Generation) => NodeLoss.Dead,
        NodeState.Dead when (partitioned & NodeTable.Bit(peer.Index)) != 0 => NodeLoss.Partitioned,
        NodeState.Dead => pings.Responding is null ? NodeLoss.Unclear : NodeLoss.Dead,
        _ => NodeLoss.None,
    };

    public ImmutableArray<PingNodeSnapshot> ReadPingNodes(MonotonicTime at)
    {
        var seen = ImmutableArray.CreateBuilder<(string Node, PingReport Report)>();
        for (var node = 0; node < nodes.Names.Length; node++)
        {
            var report = node == nodes.LocalIndex ? Report(at)
                : nodes.Find(node) is { IsAlive: true } peer ? peer.Report?.Connectivity : null;
            if (report is null) continue;
            foreach (var one in report.Nodes) seen.Add((nodes.NameOf(node), one));
        }

        return [.. seen.GroupBy(one => one.Report.Name, StringComparer.Ordinal).Select(group =>
            new PingNodeSnapshot(group.Key,
                [.. group.Select(one => new PingOnNode(one.Node, one.Report.State, one.Report.Since))]))];
    }

    private void NoteCauseOf(string ping, string node, PingState before, PingState state)
    {
        if (!options.Ping.MovesGroups || before == state) return;
        if (state == PingState.Dead) step.NoteCause(ConnectivityMessages.PingNodeDownCause(ping, node));
        else if (before == PingState.Returning) step.NoteCause(ConnectivityMessages.PingNodeUpCause(ping, node));
    }

    // Stability during a partition does not count.
    private MonotonicTime SteadyFrom(ConnectivityReport report, MonotonicTime reportedAt) =>
        MonotonicTime.Max(togetherSince, reportedAt - TimeSpan.FromMilliseconds(report.SteadyMs)) + SteadyTime;

    // True only the first time, so that no message is built while a partition lasts.
    private bool MarkPartitioned(Peer peer)
    {
        if ((partitioned & NodeTable.Bit(peer.Index)) != 0) return false;
        partitioned |= NodeTable.Bit(peer.Index);
        step.RequestSnapshot();
        return true;
    }

    private void ReportPartition(Peer peer, Message message) =>
        events.Emit(EventKind.NodePartitioned, EventSeverity.Error, peer.Name, message);
}
