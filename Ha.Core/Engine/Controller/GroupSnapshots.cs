using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Membership;
using Ha.Core.Policy.Model;
using Ha.Core.Scheduling;

namespace Ha.Core.Engine.Controller;

/// <summary>Describes the groups and their resources for operators.</summary>
internal sealed class GroupSnapshots(NodeTable nodes, RunningConfiguration running, ClusterMembership membership,
    IntentStore intents, ServiceFiles files, KnownCluster cluster, Scheduler scheduler)
{
    private readonly GroupTimes times = new();
    private (ActiveConfiguration Of, ILookup<string, string> Clones) needs;

    public ImmutableArray<GroupSnapshot> Read(ClusterTime now)
    {
        // A node shares its own sightings as soon as any node reports a failure.
        var reach = membership.Sightings.Shared is null ? null : ReachBans.Of(running.Active, cluster.State(now));
        return [.. running.Active.Groups.Select((group, place) => ReadGroup(group, place, reach, now))];
    }

    private ImmutableArray<UnreachableNode>? FindUnreachable(ResourceGroup group, ReachBans reach)
    {
        ImmutableArray<UnreachableNode> found = [.. group.Resources.Where(static resource => resource.IsVip)
            .SelectMany(_ => nodes.Names, (vip, node) => reach.Describe(vip.Id, node)).OfType<UnreachableNode>()];
        return found.IsEmpty ? null : found;
    }

    private GroupSnapshot ReadGroup(ResourceGroup group, int place, ReachBans? reach, ClusterTime now)
    {
        var placement = ReadPlacement(group.Id, place);
        var resources = ImmutableArray.CreateRange(group.Resources, ReadResource);
        ImmutableArray<string> active = [.. nodes.Names.Where(node =>
            resources.Any(resource => resource.Nodes.Any(on => on.Node == node && IsRunning(on.State))))];
        var state = StateOf(group, resources, active, placement);
        var runsForMs = active is [var owner] ? cluster.ReportOf(owner, group.Resources[^1].Id)?.ActiveForMs ?? 0 : 0;
        var since = times.OfGroup(group.Id, state, active, TimeSpan.FromMilliseconds(runsForMs), now.Wall);
        var instanceStart = group.IsClone ? times.OfClone(group.Id, nodes.Names, resources, now.Wall) : null;
        return new GroupSnapshot
        {
            Id = group.Id,
            PreferredNode = group.PreferredNode,
            State = state,
            ActiveOn = active,
            PlacedOn = placement.Node,
            LeftOn = cluster.KeeperOf(group),
            IsDisabled = group.IsDisabled,
            Since = state == GroupState.Active ? instanceStart ?? since : since,
            Reason = placement.NextTryAt is { } at
                ? SnapshotMessages.SnapshotNextRetry(placement.Reason, placement.NextTryOn ?? "", at).Text
                : placement.Reason,
            NextTry = placement.NextTryOn is { } next ? new NextTrySnapshot(next, placement.NextTryAt) : null,
            Unreachable = reach is null ? null : FindUnreachable(group, reach),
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
        var decided = nodes.IsCoordinator ? scheduler.Placements : nodes.CoordinatorReport?.Placements ?? [];
        // In configured order, unless they were decided for another version.
        if (place < decided.Length && decided[place].Group == group) return decided[place];
        return decided.FirstOrDefault(placement => placement.Group == group)
            ?? new GroupPlacement(group, [], Blocked: false, WhyUndecided().Text);
    }

    private Message WhyUndecided() => nodes.IsCoordinator ? SnapshotMessages.SnapshotAwaitingReports()
        : nodes.View is null ? SnapshotMessages.SnapshotNotJoined(nodes.LocalName, membership.WhyNotJoined())
        : SnapshotMessages.SnapshotAwaitingCoordinator(nodes.NameOf(nodes.View.Coordinator));

    private ResourceSnapshot ReadResource(ResourceDefinition resource) => new()
    {
        Id = resource.Id,
        Type = resource.FullType,
        Vip = resource.On(nodes.LocalName).Vip is { } vip
            ? new VipSnapshot(vip.Address, vip.PrefixLength ?? 0, vip.Interface, vip.Label)
            {
                DrainSeconds = resource.DrainSeconds,
                IsRouted = resource.AddressKind is AddressKind.Bgp or AddressKind.Cloud ? true : null,
            }
            : null,
        Nodes = ImmutableArray.CreateRange(nodes.Names, ReadOnNode, resource),
        ServerIntents = resource.IsHaproxy ? intents.Current.ServersOf(resource.Id) : null,
        ConfigurationDrift = files.DriftOf(resource.Id)?.Sentence,
    };

    private ResourceOnNode ReadOnNode(string node, ResourceDefinition resource)
    {
        var index = nodes.IndexOf(node);
        var report = cluster.ReportOf(index, resource.Id);
        return new ResourceOnNode(node, StateOf(resource, report), report?.Detail ?? "")
        {
            WaitsFor = report is { WaitsFor.Length: > 0 } ? report.WaitsFor : null,
            Configuration = files.Of(index, resource.Id),
            Drain = report?.Drain,
        };
    }

    // After an early takeover the clients are on the new node, whatever the former owner has reported last.
    private ResourceState StateOf(ResourceDefinition resource, ResourceReport? report) => report switch
    {
        null => ResourceState.Unknown,
        _ when report.Phase().ServesEarly() => ResourceState.Started,
        { State: not ResourceState.Stopped } when running.Active.EarlyTakeover.Addresses.Contains(resource.Id)
            && nodes.Names.Any(node => cluster.ReportOf(node, resource.Id)?.Phase().ServesEarly() == true) =>
            ResourceState.Unknown,
        _ => report.State,
    };

    private static bool IsRunning(ResourceState state) =>
        state is ResourceState.Started or ResourceState.Starting or ResourceState.Stopping or ResourceState.Failed;

    private static GroupState StateOf(ResourceGroup group, ImmutableArray<ResourceSnapshot> resources,
        ImmutableArray<string> active, GroupPlacement placement)
    {
        var states = resources.SelectMany(resource => resource.Nodes).Select(on => on.State).ToList();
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
            .All(resource => resource.Nodes.Any(on => on.Node == node && on.State == ResourceState.Started)));
        return complete ? GroupState.Active : GroupState.Partial;
    }
}
