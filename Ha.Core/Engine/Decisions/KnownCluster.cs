using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Fencing;
using Ha.Core.Inputs;
using Ha.Core.LocalResources;
using Ha.Core.Messages;
using Ha.Core.Policy.Model;
using Ha.Core.Resources;
using Ha.Core.Safety;
using Ha.Core.Time;

namespace Ha.Core.Engine.Decisions;

/// <summary>
/// The cluster as this node knows it: what its own resources do, and what the reports of the others say. Complete only
/// on the coordinator. It holds nothing of its own.
/// </summary>
internal sealed class KnownCluster(EngineOptions options, EngineStep step, Departure departure, PeerTable peers,
    RunningConfiguration running, LocalResourceSet local, Fencer fencer, Joining joining, ViewAgreement views,
    IntentStore intents, Reachability reach, NodeChecks checks, HeartbeatSharing sharing, QuorumWatch quorum,
    ServiceFiles files)
{
    /// <summary>What this configuration keeps and what it does not (docs/authority.md).</summary>
    public string Promise =>
        SafetyGuarantee.Of(options.Nodes, running.Safety, running.Active.Model.Options.NoQuorumPolicy,
            options.Deadtime, reach.HasPingNodes, fencer.Isolates)
            .WithLeaseOverlap(LeaseRule.Overlap(running.Active.Groups, options.Deadtime)).ToString();

    /// <summary>Whether the members have quorum.</summary>
    public bool HasQuorum => quorum.Current.HaveQuorum;

    /// <summary>
    /// Settings of self-fencing are compared between nodes that run the same: while a change is on its way they differ.
    /// </summary>
    public bool RunsTheSame(NodeReport report) => report.Configuration is not { } offer
        || (offer.Version == running.Active.Version && offer.Hash == running.Active.Hash);

    /// <summary>It says that it cannot run what this node runs: it keeps nothing that it could not give up.</summary>
    public bool Refuses(int node) => peers.Find(node)?.Report?.Refused is { } refused
        && refused.Version == running.Active.Version && refused.Hash == running.Active.Hash;

    /// <summary>Wishes as if nodes that cannot run the configuration were in standby.</summary>
    public ClusterIntents WithoutRefusing(ClusterIntents wanted)
    {
        foreach (var peer in peers)
        {
            if (Refuses(peer.Index)) wanted = wanted with { Standby = wanted.Standby.Add(peer.Name) };
        }

        return wanted;
    }

    /// <summary>Resources of a group.</summary>
    public ImmutableArray<ResourceDefinition> Resources(string group) =>
        running.Active.Groups.First(one => one.Id == group).Resources;

    /// <summary>Whether anything of a group may run on a node.</summary>
    public bool IsActive(string group, string node) =>
        Resources(group)
            .Any(one => ReportOf(options.Nodes.IndexOf(node), one.Id) is { State: not ResourceState.Stopped });

    /// <summary>Whether all of a group runs on a node.</summary>
    public bool IsComplete(string group, string node) =>
        Resources(group).All(one => ReportOf(options.Nodes.IndexOf(node), one.Id) is { State: ResourceState.Started });

    /// <summary>What decisions are made from, as this node knows it: complete only on the coordinator.</summary>
    /// <param name="at">The driver's clocks.</param>
    public ClusterState State(ClusterTime at) => new()
    {
        Nodes = [.. options.Nodes.Select((name, index) =>
            reach.Describe(DescribeNode(name, index, at.Monotonic), index, at.Monotonic))],
        HaveQuorum = HasQuorum,
        Intents = WithoutRefusing(intents.Current),
        HeldByHeartbeat = sharing.HeldByPeer(),
        Drifting = [.. files.KnownDrift.Keys],
        At = at.Wall,
    };

    /// <summary>Whether every member has reported in this view.</summary>
    public bool HaveAllReports()
    {
        var id = views.Current!.Id.ToString();
        foreach (var peer in peers)
        {
            if (views.Has(peer) && peer.Report?.View != id) return false;
        }

        return true;
    }

    /// <summary>
    /// A node that is heard but not a member may run anything: nothing is decided before it joins or falls silent.
    /// </summary>
    public Peer? FindUndecided()
    {
        foreach (var peer in peers)
        {
            if (IsUndecided(peer)) return peer;
        }

        return null;
    }

    /// <summary>Why placement is suspended for a node that is reachable but not a member.</summary>
    public Message WhyUndecided(Peer undecided) =>
        undecided.Protection?.Refusal is { } refusal
            ? PlacementMessages.PlacementJoinRejected(undecided.Name, refusal.ToString())
        : undecided.Product == NodeProduct.Heartbeat ? sharing.WhyNot(undecided)
        : undecided.NodeList.Lacks(peers.LocalIndex)
            ? PlacementMessages.PlacementNodeListsDiffer(undecided.Name, options.LocalNode)
        : undecided.State == NodeState.HalfConnected
            ? PlacementMessages.PlacementOneWayPeer(undecided.Name, options.LocalNode)
        : PlacementMessages.PlacementAwaitsJoin(undecided.Name);

    /// <summary>Whether a node may take groups.</summary>
    public bool MayRunOn(int node) =>
        node >= 0 && views.Current!.Contains(node) && !intents.Current.Standby.Contains(peers.NameOf(node))
        && !IsLeaving(node) && !Refuses(node);

    /// <summary>Why a node may not, as a predicate that follows its name; empty when it may.</summary>
    public string WhyNot(int node) => FindObstacle(node)?.Describe().Text ?? "";

    /// <summary>Whether clients are served on at a node that their addresses have left.</summary>
    public bool HasClientsLeft(string node) => node == options.LocalNode ? local.AnyDrain
        : peers.Find(options.Nodes.IndexOf(node))?.Report?.Resources.Any(static one => one.Drain is not null) == true;

    /// <summary>Whether a member has told that a resource runs there, begins or ends, or has failed.</summary>
    public bool MayBeActiveOn(string node, string resource)
    {
        var index = options.Nodes.IndexOf(node);
        return views.Current!.Contains(index)
            && ReportOf(index, resource) is { State: not (ResourceState.Stopped or ResourceState.Unknown) };
    }

    /// <summary>What a node has told of a resource; null when nothing.</summary>
    public ResourceReport? ReportOf(int node, string resource)
    {
        if (node == peers.LocalIndex) return local.Find(resource)?.Report(step.At);
        return running.Active.ReportOf(resource, peers.Find(node)?.Report?.Resources ?? [])
            ?? sharing.ReportOf(node, resource);
    }

    private NodeReason? FindObstacle(int node)
    {
        if (intents.Current.Standby.Contains(peers.NameOf(node))) return new(NodeReasonKind.Standby);
        var state = peers.Find(node)?.State;
        if (state == NodeState.Dead) return new(NodeReasonKind.Unreachable);
        if (state == NodeState.Left) return new(NodeReasonKind.Left);
        if (IsLeaving(node)) return new(NodeReasonKind.ShuttingDown);
        if (sharing.Peer is { } sharer && sharer.Index == node) return new(NodeReasonKind.RunsHeartbeat);
        if (Refuses(node)) return new(NodeReasonKind.ConfigurationRejected, $"{running.Active.Version}");
        return views.Current?.Contains(node) == true ? null : new(NodeReasonKind.NotMember);
    }

    // A member that refused does not know what is new, so it cannot look for it.
    private ImmutableArray<ResourceReport> ResourcesOf(Peer peer)
    {
        var told = (peer.Report ?? peer.Past.Report)?.Resources ?? [];
        if (!Refuses(peer.Index)) return told;
        return [.. told, .. running.Active.Groups.SelectMany(group => group.Resources)
            .Where(resource => told.All(one => one.Id != resource.Id))
            .Select(resource => new ResourceReport
            {
                Id = resource.Id,
                State = ResourceState.Stopped,
                History =
                [
                    new OperationReport(OperationKind.Probe, 0, OperationOutcome.NotRunning, 0, resource.Digest, false),
                ],
            })];
    }

    // A node that is heard and is no member may run anything: it is waited for, unless it is lost all the same.
    private bool IsUndecided(Peer peer) => peer.IsAlive && !peer.IsDeaf && !views.Has(peer)
        && !joining.IsHarmless(peer, views.Current) && !(peer == sharing.Peer && sharing.Agreement!.MayDecide);

    private bool IsLeaving(int node) =>
        node == peers.LocalIndex ? departure.IsLeaving
            : peers.Find(node) is { State: NodeState.Leaving } or { Report.Leaving: true };

    private NodeSituation DescribeNode(string name, int index, MonotonicTime at)
    {
        var member = views.Current?.Contains(index) == true;
        if (index == peers.LocalIndex)
        {
            return new NodeSituation
            {
                Name = name, Presence = member ? NodePresence.Member : NodePresence.Off, WhyAbsent = WhyNot(index),
                Leaving = departure.IsLeaving, IsCoordinator = views.IsCoordinator,
                Resources = [.. local.All.Select(resource => resource.Report(at))],
                Checks = checks.Report(),
                OutdatedGroups = files.OutdatedGroups(index),
            };
        }

        var peer = peers.Find(index)!;
        return new NodeSituation
        {
            Name = name,
            Presence = member ? NodePresence.Member : peer == sharing.Peer ? NodePresence.Off
                : fencer.IsConfirmed(name, peer.Generation) ? NodePresence.Off : peer.State switch
            {
                NodeState.Left => NodePresence.Off,
                NodeState.Unknown => NodePresence.NeverSeen,
                NodeState.Joining or NodeState.Online or NodeState.Dead or NodeState.Leaving
                    or NodeState.HalfConnected => peer.Generation == 0 ? NodePresence.NeverSeen : NodePresence.Lost,
            },
            WhyAbsent = WhyNot(index),
            Leaving = IsLeaving(index),
            IsCoordinator = views.Current?.Coordinator == index,
            Resources = ResourcesOf(peer),
            Checks = peer.Report?.Checks ?? [],
            OutdatedGroups = files.OutdatedGroups(index),
            ReportAgeMs = (long)(at - peer.ReportedAt).TotalMilliseconds,
        };
    }
}
