using Ha.Core.Catalog;
using Ha.Core.ClusterConfiguration;
using Ha.Core.Contracts;
using Ha.Core.Engine.Configuration;
using Ha.Core.Engine.Decisions;
using Ha.Core.Engine.Execution;
using Ha.Core.Engine.Intents;
using Ha.Core.Engine.Liveness;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Shared;
using Ha.Core.Engine.SplitBrain;
using Ha.Core.Fencing;
using Ha.Core.Health;
using Ha.Core.Inputs;
using Ha.Core.Jitter;
using Ha.Core.LocalResources;
using Ha.Core.Messages;
using Ha.Core.Policy.Model;
using Ha.Core.Resources;
using Ha.Core.Time;

namespace Ha.Core.Engine.Reports;

/// <summary>The snapshot: everything an operator may see, put together when something has changed.</summary>
internal sealed class SnapshotReader(EngineOptions options, EngineStep step, Departure departure, PeerTable peers,
    RunningConfiguration running, LocalResourceSet local, Fencer fencer, Joining joining, ViewAgreement views,
    IntentStore intents, ArbiterGrants arbiter, Reachability reach, NodeChecks checks, ServiceFiles files,
    StatusBeat beat, TransitionWalk walk, NodeIdentity identity, KnownCluster cluster, CommandTracker book,
    LinkWatch links, FencingDriver fencing, Coordinator coordinator, ConfigurationWarnings configuration)
{
    private readonly GroupTimes times = new();
    private (ActiveConfiguration Of, ILookup<string, string> Clones) needs;

    private NodeReport? CoordinatorReport =>
        views.Current is null || views.IsCoordinator ? null : peers.Find(views.Current.Coordinator)?.Report;

    /// <summary>How punctual the others' heartbeats come in.</summary>
    public HeartbeatGaps Gaps => links.Gaps;

    /// <summary>The cluster as this node sees it now.</summary>
    /// <param name="now">The driver's clocks.</param>
    public ClusterSnapshot Read(ClusterTime now) => new()
    {
        Version = step.SnapshotVersion,
        Node = options.LocalNode,
        Generation = options.Generation,
        Cluster = options.ClusterName,
        TakenAt = now.Wall,
        View = views.Current is null ? null
            : new ViewSnapshot(views.Current.Id.ToString(), peers.NameOf(views.Current.Coordinator),
            [.. views.Current.Members.Select(member => peers.NameOf(member.Node))])
            {
                HasQuorum = cluster.HasQuorum,
                WithoutManagedFiles = [.. peers.Where(static peer => peer.IsAlive && peer.Heard.LacksManagedFiles)
                    .Select(static peer => peer.Name)],
            },
        Promise = cluster.Promise,
        Nodes = [.. options.Nodes
            .Select((_, index) => index == peers.LocalIndex ? ReadLocalNode() : ReadPeer(peers.Find(index)!))],
        Groups = [.. running.Active.Groups.Select((group, place) => ReadGroup(group, place, now))],
        Operations = [.. book.All.Take(ClusterSnapshot.MaxOperations)],
        Transition = views.IsCoordinator ? walk.Current?.Snapshot() : CoordinatorReport?.Transition,
        Warnings = [.. options.Warnings, .. configuration.Read(), .. fencing.Warnings(), .. arbiter.Warnings()],
        HasConfigurationConflict = configuration.HasConflict,
        HasDifferingFiles = configuration.HasDifferingFiles,
        OverriddenNodes = [.. configuration.OverriddenNodes()],
        ConfigurationVersion = running.Active.Version.ToString(),
        Maintenance = intents.Current.Maintenance,
        MaintenanceUntil = intents.Current.MaintenanceUntil,
        Checks = [.. running.Active.Checks.Select(ReadCheck)],
        Fencing = fencing.Read(),
        Arbiter = arbiter.Read(),
        PingNodes = reach.ReadPingNodes(now.Monotonic),
    };

    /// <summary>What decisions are made from.</summary>
    public ClusterState State(ClusterTime at) => cluster.State(at);

    private CheckSnapshot ReadCheck(CheckDefinition check) => new()
    {
        Id = check.Id,
        Type = check.Kind.ToString().ToLowerInvariant(),
        Target = check.Target,
        Group = check.Group,
        Attribute = check.Attribute?.Name,
        Nodes = [.. options.Nodes.Where(check.IsFor).Select(node => ReadCheck(check.Id, node))],
    };

    private CheckOnNode ReadCheck(string id, string node)
    {
        var known = node == options.LocalNode ? checks.Report()
            : peers.Find(options.Nodes.IndexOf(node)) is { IsAlive: true, Report: { } report } ? report.Checks : [];
        return known.FirstOrDefault(one => one.Id == id) is { } check
            ? new CheckOnNode(node, check.State, check.Detail, check.Since)
            : new CheckOnNode(node, CheckState.Unknown, "", null);
    }

    private NodeSnapshot ReadLocalNode() => new()
    {
        Name = options.LocalNode,
        State = departure.IsLeaving ? NodeState.Leaving : views.Current is null ? NodeState.Joining : NodeState.Online,
        Mode = ModeOf(options.LocalNode),
        StandbyUntil = StandbyUntil(options.LocalNode),
        IsLocal = true,
        IsCoordinator = views.IsCoordinator,
        Product = NodeProduct.HaAppliance,
        HeartbeatStatus = beat.Status.ToString().ToLowerInvariant(),
        Generation = options.Generation,
        Uuid = options.Uuid,
        DeadtimeMs = (long)options.Deadtime.TotalMilliseconds,
        LastHeardAt = null,
        Hardware = options.Hardware,
        Reason = views.Current is null && !departure.IsLeaving ? WhyNotJoined().Text : "",
        Loss = reach.IsIsolated ? NodeLoss.Isolated : NodeLoss.None,
        Links = [],
    };

    private Message WhyNotJoined()
    {
        if (identity.IsRefused) return SnapshotMessages.SnapshotNodeRejected();
        if (!local.AllProbed) return SnapshotMessages.SnapshotNodeProbing();
        if (local.Releasing) return SnapshotMessages.SnapshotNodeReleasing();
        var awaited = peers.Where(peer => joining.MustBeWaitedFor(peer, views.Current))
            .Select(static peer => peer.Name).ToList();
        return awaited.Count == 0
            ? SnapshotMessages.SnapshotNodeJoining() : SnapshotMessages.SnapshotNodeWaiting(awaited);
    }

    private NodeMode ModeOf(string node) => intents.Current.Standby.Contains(node) ? NodeMode.Standby : NodeMode.Active;

    private DateTimeOffset? StandbyUntil(string node) =>
        intents.Current.StandbyUntil.TryGetValue(node, out var end) ? end : null;

    private NodeSnapshot ReadPeer(Peer peer) => new()
    {
        Name = peer.Name,
        State = peer.State,
        Mode = ModeOf(peer.Name),
        StandbyUntil = StandbyUntil(peer.Name),
        IsLocal = false,
        IsCoordinator = views.Current?.Coordinator == peer.Index,
        Product = peer.Product,
        HeartbeatStatus = (peer.Status == HeartbeatStatus.Unknown ? HeartbeatStatus.Init : peer.Status)
            .ToString().ToLowerInvariant(),
        Generation = peer.Generation,
        Uuid = peer.Uuid == Guid.Empty ? null : peer.Uuid,
        DeadtimeMs = (long)peer.Deadtime.TotalMilliseconds,
        LastHeardAt = Wall(peer.Heard.LastUnixMs),
        Hardware = peer.Hardware,
        MayStillServe = MayStillServe(peer),
        IsDeaf = peer.IsDeaf,
        Reason = identity.DuplicateNames.Describe(peer.Index) is { } other
            ? SnapshotMessages.SnapshotDuplicateName(peer.Name, other).Text
            : MayStillServe(peer) ? SnapshotMessages.SnapshotPeerUnconfirmed(peer.Name, peer.Reason).Text : peer.Reason,
        Loss = reach.LossOf(peer),
        Links = [.. peer.Links.Select((link, medium) => (link, medium))
            .Where(one => !links.LeadsElsewhere(peer, one.medium)).Select(one => ReadLink(peer, one.link, one.medium))],
    };

    // A crashed node cannot be distinguished from one behind a network partition.
    private bool MayStillServe(Peer peer) =>
        peer.State == NodeState.Dead && !fencer.IsConfirmed(peer.Name, peer.Generation);

    private LinkSnapshot ReadLink(Peer peer, Link link, int medium) => new()
    {
        Medium = options.Media[medium],
        State = peer.State == NodeState.HalfConnected && link.State is LinkState.Up or LinkState.Late
            ? LinkState.OneWay : link.State,
        LastHeardAt = Wall(link.LastHeardUnixMs),
        PacketsReceived = link.Packets,
    };

    private static DateTimeOffset? Wall(long unixMilliseconds) =>
        unixMilliseconds == 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(unixMilliseconds);

    private GroupSnapshot ReadGroup(ResourceGroup group, int place, ClusterTime now)
    {
        var placement = ReadPlacement(group.Id, place);
        var resources = ImmutableArray.CreateRange(group.Resources, ReadResource);
        ImmutableArray<string> active = [.. options.Nodes.Where(node =>
            resources.Any(one => one.Nodes.Any(on => on.Node == node && IsRunning(on.State))))];
        var state = JudgeGroup(group, resources, active, placement);
        var since = times.OfGroup(group.Id, state, active, now.Wall);
        var instanceStart = group.IsClone ? times.OfClone(group.Id, options.Nodes, resources, now.Wall) : null;
        return new GroupSnapshot
        {
            Id = group.Id,
            PreferredNode = group.PreferredNode,
            State = state,
            ActiveOn = active,
            PlacedOn = placement.Node,
            IsDisabled = group.IsDisabled,
            Since = state == GroupState.Active ? instanceStart ?? since : since,
            Reason = placement.NextTryAt is { } at
                ? SnapshotMessages.SnapshotNextRetry(placement.Reason, placement.NextTryOn ?? "", at).Text
                : placement.Reason,
            NextTry = placement.NextTryOn is { } next ? new NextTrySnapshot(next, placement.NextTryAt) : null,
            Needs = [.. NeededClones()[group.Id]],
            Resources = resources,
        };
    }

    private ILookup<string, string> NeededClones()
    {
        var active = running.Active;
        if (!ReferenceEquals(needs.Of, active))
        {
            needs = (active, active.Model.Colocations.Where(static tie => tie.Score >= Score.Infinity)
                .Select(tie => (Group: active.GroupNamed(tie.Dependent), Clone: active.GroupNamed(tie.Primary)))
                .Where(static tie => tie is { Group.IsClone: false, Clone.IsClone: true })
                .Select(static tie => (Group: tie.Group!.Id, Clone: tie.Clone!.Id)).Distinct()
                .ToLookup(static tie => tie.Group, static tie => tie.Clone, StringComparer.Ordinal));
        }

        return needs.Clones;
    }

    private GroupPlacement ReadPlacement(string group, int place)
    {
        var decided = views.IsCoordinator ? coordinator.Placements : CoordinatorReport?.Placements ?? [];
        // In configured order, unless they were decided for another version.
        if (place < decided.Length && decided[place].Group == group) return decided[place];
        return decided.FirstOrDefault(one => one.Group == group)
            ?? new GroupPlacement(group, [], Blocked: false, WhyUndecided().Text);
    }

    private Message WhyUndecided() => views.IsCoordinator ? SnapshotMessages.SnapshotAwaitingReports()
        : views.Current is null ? SnapshotMessages.SnapshotNotJoined(options.LocalNode, WhyNotJoined())
        : SnapshotMessages.SnapshotAwaitingCoordinator(peers.NameOf(views.Current.Coordinator));

    private ResourceSnapshot ReadResource(ResourceDefinition resource) => new()
    {
        Id = resource.Id,
        Type = resource.FullType,
        Vip = resource.Vip is { } vip
            ? new VipSnapshot(vip.Address, vip.PrefixLength ?? 0, vip.Interface, vip.Label)
                { DrainSeconds = VirtualIpNumbers.DrainOf(resource.Parameters) }
            : null,
        Nodes = ImmutableArray.CreateRange(options.Nodes, ReadOnNode, resource),
        ServerIntents = resource.IsHaproxy ? intents.Current.ServersOf(resource.Id) : null,
        ConfigurationDrift = files.DriftOf(resource.Id)?.Sentence,
    };

    private ResourceOnNode ReadOnNode(string node, ResourceDefinition resource)
    {
        var index = options.Nodes.IndexOf(node);
        var report = cluster.ReportOf(index, resource.Id);
        return new ResourceOnNode(node, report?.State ?? ResourceState.Unknown, report?.Detail ?? "")
        {
            WaitsFor = report is { WaitsFor.Length: > 0 } ? report.WaitsFor : null,
            Configuration = files.Of(index, resource.Id),
            Drain = report?.Drain,
        };
    }

    private static bool IsRunning(ResourceState state) =>
        state is ResourceState.Started or ResourceState.Starting or ResourceState.Stopping or ResourceState.Failed;

    private static GroupState JudgeGroup(ResourceGroup group, ImmutableArray<ResourceSnapshot> resources,
        ImmutableArray<string> active, GroupPlacement placement)
    {
        var states = resources.SelectMany(one => one.Nodes).Select(on => on.State).ToList();
        if (states.Any(state => state is ResourceState.Starting or ResourceState.Stopping)) return GroupState.Moving;
        if (active.Length > 1 && !group.IsClone) return GroupState.Conflict;
        if (states.Contains(ResourceState.Failed)) return placement.Blocked ? GroupState.Blocked : GroupState.Failed;
        if (active.Length == 0)
        {
            if (states.TrueForAll(state => state == ResourceState.Unknown)) return GroupState.Unknown;
            return placement.Node is null ? GroupState.Stopped : GroupState.Moving;
        }

        // A clone is whole when it runs wherever it belongs, anything else when all of it runs where it is.
        var where = group.IsClone ? [.. active.Union(placement.Nodes)] : active;
        var complete = where.All(node => resources
            .All(one => one.Nodes.Any(on => on.Node == node && on.State == ResourceState.Started)));
        return complete ? GroupState.Active : GroupState.Partial;
    }
}
