using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Policy.Model;

namespace Ha.Core.Engine.Controller;

/// <summary>A read-only view of the local resources and the peers' reports. Complete only on the coordinator.</summary>
internal sealed class KnownCluster(EngineStep step, NodeTable nodes, RunningConfiguration running,
    ClusterMembership membership, ClusterFencing fencing, ResourceExecutor executor, HeartbeatSharing sharing)
{
    public VrrpSharing Vrrp { get; } = new(step, nodes, running, executor.Resources);

    public HeartbeatSharing Heartbeat => sharing;

    /// <summary>Places a group on the peer if that holds it under Heartbeat or keepalived.</summary>
    public GroupPlacement Place(GroupPlacement planned) => Vrrp.Place(sharing.Place(planned));

    /// <summary>Whether a peer has rejected the configuration that this node runs.</summary>
    public bool Refuses(int node) => nodes.Find(node)?.Report?.Refused is { } refused
        && refused.Version == running.Active.Version && refused.Hash == running.Active.Hash;

    /// <summary>Treats the nodes that have rejected the configuration as being in standby.</summary>
    public ClusterIntents WithoutRefusing(ClusterIntents wanted)
    {
        foreach (var peer in nodes.Peers)
        {
            if (Refuses(peer.Index)) wanted = wanted with { Standby = wanted.Standby.Add(peer.Name) };
        }

        return wanted;
    }

    public ImmutableArray<ResourceDefinition> Resources(string group) =>
        running.Active.Groups.First(other => other.Id == group).Resources;

    /// <summary>Whether anything of a group may run on a node.</summary>
    public bool IsActive(string group, string node) =>
        Resources(group)
            .Any(resource => ReportOf(nodes.IndexOf(node), resource.Id) is { State: not ResourceState.Stopped });

    /// <summary>Whether all of a group runs on a node.</summary>
    public bool IsComplete(string group, string node) =>
        Resources(group).All(resource =>
            ReportOf(nodes.IndexOf(node), resource.Id) is { State: ResourceState.Started });

    public ClusterState State(ClusterTime at) => new()
    {
        Nodes = [.. nodes.Names.Select((name, index) =>
            fencing.Describe(DescribeNode(name, index, at.Monotonic), index, at.Monotonic))],
        HaveQuorum = fencing.HasQuorum,
        Intents = WithoutRefusing(executor.Intents),
        HeldByHeartbeat = sharing.HeldByPeer(),
        CededByVrrp = Vrrp.Ceded(),
        LeftToLostPeer = membership.Network.PossiblyServing is { } lost ? OnlyOn(lost) : [],
        ServedByLostPeer = [.. running.Active.Groups.Where(membership.Served.Contains).Select(static one => one.Id)],
        Drifting = [.. executor.Files.KnownDrift.Keys],
        At = at.Wall,
    };

    /// <summary>A reachable non-member may run anything, so placement waits until it joins or times out.</summary>
    public Peer? FindUndecided()
    {
        foreach (var peer in nodes.Peers)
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
        : undecided.NodeList.Lacks(nodes.LocalIndex)
            ? PlacementMessages.PlacementNodeListsDiffer(undecided.Name, nodes.LocalName)
        : undecided.State == NodeState.HalfConnected
            ? PlacementMessages.PlacementOneWayPeer(undecided.Name, nodes.LocalName)
        : PlacementMessages.PlacementAwaitsJoin(undecided.Name);

    public bool MayRunOn(int node) =>
        node >= 0 && nodes.AgreedView.Contains(node) && !executor.Intents.Standby.Contains(nodes.NameOf(node))
        && !IsLeaving(node) && !Refuses(node);

    /// <summary>Why a node may not, as a predicate that follows its name; empty when it may.</summary>
    public string WhyNot(int node) => FindObstacle(node)?.Describe().Text ?? "";

    public bool HasClientsLeft(string node) => node == nodes.LocalName ? executor.Resources.AnyDrain
        : nodes.Find(nodes.IndexOf(node))?.Report?.Resources.Any(static report => report.Drain is not null) == true;

    /// <summary>Whether a member reports the resource as running, starting, stopping or failed.</summary>
    public bool MayBeActiveOn(string node, string resource)
    {
        var index = nodes.IndexOf(node);
        return nodes.AgreedView.Contains(index)
            && ReportOf(index, resource) is { State: not (ResourceState.Stopped or ResourceState.Unknown) };
    }

    public ResourceReport? ReportOf(int node, string resource)
    {
        if (node == nodes.LocalIndex) return executor.Resources.Find(resource)?.Report(step.At);
        // A peer that has gone back to keepalived has left a last report, which is outdated.
        return Vrrp.ReportOf(node, resource)
            ?? running.Active.ReportOf(resource, nodes.Find(node)?.Report?.Resources ?? [])
            ?? sharing.ReportOf(node, resource);
    }

    /// <summary>Whether a group has no failed or unknown resource, and runs on at most one node.</summary>
    public bool IsPlain(ResourceGroup group)
    {
        int? holder = null;
        foreach (var member in nodes.AgreedView.Members)
        {
            foreach (var resource in group.Resources)
            {
                var state = ReportOf(member.Node, resource.Id)?.State;
                if (state is null or ResourceState.Unknown or ResourceState.Failed) return false;
                if (state != ResourceState.Stopped && !group.IsClone && (holder ??= member.Node) != member.Node)
                    return false;
            }
        }

        return true;
    }

    // No operation is in progress, and all members have the current intents.
    public bool IsSettled()
    {
        foreach (var peer in nodes.Peers)
        {
            if (nodes.IsMember(peer) && peer.Report is { } report
                && (report.Intents.Version != executor.Intents.Version
                    || report.Resources.Any(other => other.Busy is not null)))
                return false;
        }

        return executor.Resources.All.All(resource => resource.Report(step.At).Busy is null);
    }

    public ResourceReport? ReportOf(string node, string resource) => ReportOf(nodes.IndexOf(node), resource);

    /// <summary>The node whose stopped agent has left a group running; null if there is none.</summary>
    public string? KeeperOf(ResourceGroup group) => nodes.Peers.FirstOrDefault(peer =>
        peer.State == NodeState.Dead && HasKeptResources(peer) && !fencing.IsFenced(peer)
        && (peer.Report ?? peer.Past.Report)!.MayServe(group.Resources[0].Id))?.Name;

    private ImmutableArray<string> OnlyOn(Peer peer) =>
    [
        .. running.Active.Groups.Where(group => !group.IsClone
                && (peer.Report ?? peer.Past.Report)?.MayServe(group.Resources[0].Id) == true
                && executor.Resources.Find(group.Resources[0].Id) is { MayRun: false })
            .Select(static group => group.Id),
    ];

    private NodeReason? FindObstacle(int node)
    {
        if (executor.Intents.Standby.Contains(nodes.NameOf(node))) return new(NodeReasonKind.Standby);
        if (Vrrp.Peer is { IsAlive: false } bridged && bridged.Index == node) return new(NodeReasonKind.RunsKeepalived);
        var state = nodes.Find(node)?.State;
        if (state == NodeState.Dead) return new(NodeReasonKind.Unreachable);
        if (state == NodeState.Left) return new(NodeReasonKind.Left);
        if (IsLeaving(node)) return new(NodeReasonKind.ShuttingDown);
        if (sharing.Peer is { } sharer && sharer.Index == node) return new(NodeReasonKind.RunsHeartbeat);
        if (Refuses(node)) return new(NodeReasonKind.ConfigurationRejected, $"{running.Active.Version}");
        return nodes.View?.Contains(node) == true ? null : new(NodeReasonKind.NotMember);
    }

    // A member that has rejected the configuration cannot probe the new resources.
    private ImmutableArray<ResourceReport> ResourcesOf(Peer peer)
    {
        var reported = (peer.Report ?? peer.Past.Report)?.Resources ?? [];
        if (!Refuses(peer.Index)) return reported;
        return [.. reported, .. running.Active.Groups.SelectMany(group => group.Resources)
            .Where(resource => reported.All(report => report.Id != resource.Id))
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

    private bool IsUndecided(Peer peer) =>
        membership.IsUnaccountedFor(peer) && !(peer == sharing.Peer && sharing.Agreement!.MayDecide);

    private bool IsLeaving(int node) =>
        node == nodes.LocalIndex ? nodes.IsLeaving
            : nodes.Find(node) is { State: NodeState.Leaving } or { Report.Leaving: true };

    // Of a node that has kept only virtual IPs, the probes show when it has failed.
    private bool HasKeptResources(Peer peer) => (peer.Report ?? peer.Past.Report) is { KeepsResources: true } last
        && running.Active.NodesInMaintenance.Contains(peer.Name)
        && !(membership.Served.HasStopped(peer) && last.Resources.All(one => one.State == ResourceState.Stopped
            || !running.BelongsToOne(one.Id) || running.Active.ObservedAddresses.Contains(one.Id)));

    private NodeSituation DescribeNode(string name, int index, MonotonicTime at)
    {
        var member = nodes.View?.Contains(index) == true;
        if (index == nodes.LocalIndex)
        {
            return new NodeSituation
            {
                Name = name, Presence = member ? NodePresence.Member : NodePresence.Off, WhyAbsent = WhyNot(index),
                Leaving = nodes.IsLeaving, IsCoordinator = nodes.IsCoordinator,
                Resources = [.. executor.Resources.All.Select(resource => resource.Report(at))],
                Checks = executor.Checks,
                Sightings = membership.Sightings.Shared,
                DefaultRouteSources = executor.Network.DefaultRouteSources, Mtu = executor.Network.Mtu,
                OutdatedGroups = executor.Files.OutdatedGroups(index),
            };
        }

        var peer = nodes.Find(index)!;
        return new NodeSituation
        {
            Name = name,
            Presence = member ? NodePresence.Member : peer == sharing.Peer || peer == Vrrp.Peer ? NodePresence.Off
                : fencing.IsFenced(peer) ? NodePresence.Off : peer.State switch
            {
                NodeState.Left => NodePresence.Off,
                NodeState.Unknown => NodePresence.NeverSeen,
                NodeState.Joining or NodeState.Online or NodeState.Dead or NodeState.Leaving
                    or NodeState.HalfConnected => peer.Generation == 0 ? NodePresence.NeverSeen : NodePresence.Lost,
            },
            WhyAbsent = WhyNot(index),
            Leaving = IsLeaving(index) || (!member && HasKeptResources(peer)),
            IsSilent = membership.SilentOwner.Taken == peer,
            IsCoordinator = nodes.View?.Coordinator == index,
            Resources = ResourcesOf(peer),
            Checks = peer.Report?.Checks ?? [],
            Sightings = peer.Report?.Sightings,
            DefaultRouteSources = peer.Report?.DefaultRouteSources, Mtu = peer.Report?.Mtu,
            OutdatedGroups = executor.Files.OutdatedGroups(index),
            ReportAgeMs = (long)(at - peer.ReportedAt).TotalMilliseconds,
        };
    }
}
