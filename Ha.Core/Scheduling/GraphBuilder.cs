using Ha.Core.Configuration;
using Ha.Core.Driver;
using Ha.Core.Policy.History;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;

namespace Ha.Core.Scheduling;

/// <summary>Turns a plan into an action graph. Unconditional stops and operations in progress come first.</summary>
internal sealed class GraphBuilder(
    ActiveConfiguration configuration, ClusterState state, List<(string Node, string Resource)> stopped)
{
    private static readonly ILookup<string, TransitionAction> NoActions =
        Enumerable.Empty<TransitionAction>().ToLookup(static action => action.Group);

    private readonly List<TransitionAction> actions = [];

    // Number of a step -> numbers of the actions that stand for it.
    private readonly Dictionary<int, ImmutableArray<int>> standsFor = [];

    // Actions that run regardless of the plan, by group, and the numbers of the probes among them.
    private readonly Dictionary<(string Node, string Resource), int> probes = [];
    private ILookup<string, TransitionAction> underWay = NoActions;
    private ILookup<string, TransitionAction> underWayByResource = NoActions;
    private GroupRelations? relations;

    // The first stop of each resource on each node, and the announcement of each address.
    private readonly Dictionary<(string Node, string Resource), int> stops = [];
    private readonly Dictionary<string, int?> announcements = new(StringComparer.Ordinal);

    // The resources that the plan starts or stops.
    private HashSet<(string Node, string Resource)> changed = [];

    public TransitionGraph Build(ClusterPlan plan)
    {
        plan = plan with { Steps = Named(plan.Steps) };
        AddUnconditionalStops();
        AwaitProbes();
        underWay = actions.Where(other => other.Kind != OperationKind.Announce)
            .ToLookup(other => other.Group, StringComparer.Ordinal);
        underWayByResource = underWay.SelectMany(static group => group)
            .ToLookup(static action => action.Resource, StringComparer.Ordinal);
        var undisturbed = ParallelAddresses.Undisturbed(plan, state, configuration, Relations);
        changed = [.. plan.Steps.Where(other => other.Kind is ActionKind.Start or ActionKind.Stop)
            .Select(other => (other.Node, other.Resource)).Except(undisturbed)];
        var stuck = new SurplusOwners(configuration, state, plan).FindStuck()
            .SelectMany(group => group.Resources).Select(resource => resource.Id).ToHashSet(StringComparer.Ordinal);
        StopFormer(plan);
        foreach (var step in plan.Steps)
        {
            if (standsFor.ContainsKey(step.Number)) continue;
            ImmutableArray<int> after = [.. step.After.SelectMany(one => standsFor[one]).Distinct().Order()];
            if (KindOf(step.Kind) is not { } kind || IsDoneByFencing(step) || IsAlreadyMonitored(step)
                || stuck.Contains(step.Resource)
                || (kind is OperationKind.Start or OperationKind.Stop
                    && undisturbed.Contains((step.Node, step.Resource))))
            {
                // The step needs no action, so its successors inherit its prerequisites.
                standsFor[step.Number] = after;
                continue;
            }

            if (kind == OperationKind.Probe && probes.TryGetValue((step.Node, step.Resource), out var requested))
            {
                standsFor[step.Number] = [requested];
                continue;
            }

            standsFor[step.Number] = [Add(kind, step.Node, step.Resource, step.IntervalMs,
                [.. InProgressBefore(step, kind, after).Union(StopOfFormer(step, kind)).Union(after).Order()],
                IsInProgress(step, kind))];
        }

        AnnounceKept();
        return new TransitionGraph(
            ParallelAddresses.Apply(ReadyFirst.Apply(actions, configuration, state), configuration));
    }

    // The plan numbers the instances of a clone that no node has reported, but nodes know only the plain name.
    private ImmutableArray<PlanStep> Named(ImmutableArray<PlanStep> steps) => ImmutableArray.CreateRange(steps, step =>
        configuration.Find(step.Resource) is null && HistoryReader.PlainName(step.Resource) is var plain
        && configuration.Find(plain) is not null ? step with { Resource = plain } : step);

    // Stops run in list order per group and node. A virtual IP kept elsewhere waits only for its announcement.
    private void AddUnconditionalStops()
    {
        if (stopped.Count == 0) return;
        var stopping = stopped.ToLookup(static one => one.Resource, static one => one.Node, StringComparer.Ordinal);
        // The stops that no later one waits for yet.
        var open = new Dictionary<(string Node, string Group), List<int>>();
        foreach (var (node, resource) in stopped)
        {
            var key = (node, configuration.GroupOf(resource)?.Id ?? "");
            if (!open.TryGetValue(key, out var earlier)) open.Add(key, earlier = []);
            var announced = AnnounceFirst(resource, stopping[resource]);
            var stop = Add(OperationKind.Stop, node, resource, 0, announced is { } first ? [first] : [.. earlier],
                underWay: ReportOf(node, resource)?.Busy == OperationKind.Stop);
            if (announced is null) earlier.Clear();
            earlier.Add(stop);
        }
    }

    // Removed resources keep their former stop order: last to first, and after their dependents.
    private void StopFormer(ClusterPlan plan)
    {
        ILookup<(string, string), PlanStep>? planned = null;
        foreach (var node in state.Nodes.Where(node => node.Presence == NodePresence.Member))
        {
            foreach (var group in node.Resources.Where(other => other.FormerGroup.Length > 0)
                .GroupBy(other => other.FormerGroup, StringComparer.Ordinal))
            {
                ImmutableArray<int> after = [];
                var isHeld = false;
                foreach (var report in group.Reverse())
                {
                    if (stops.TryGetValue((node.Name, report.Id), out var begun)) after = [begun];
                    isHeld |= report.StopFailure is not null;
                    planned ??= plan.Steps.Where(static other => other.Kind == ActionKind.Stop)
                        .ToLookup(static other => (other.Node, other.Resource));
                    if (planned[(node.Name, report.Id)].FirstOrDefault() is not { After.IsEmpty: true } step) continue;
                    if (!isHeld)
                    {
                        after = [Add(OperationKind.Stop, node.Name, report.Id, 0, after,
                            report.Busy == OperationKind.Stop)];
                    }

                    standsFor[step.Number] = after;
                }
            }
        }
    }

    // A probe is pending after a cleanup, or needed because a failure has expired. Until it finishes, the group and its
    // dependents do not start, and nothing stops that the probed resource may depend on.
    private void AwaitProbes()
    {
        foreach (var node in state.Nodes.Where(node => node.Presence == NodePresence.Member))
        {
            foreach (var report in node.Resources)
            {
                var isRequested = report.Busy == OperationKind.Probe;
                if (!isRequested && !IsOpen(node, report)) continue;
                probes.TryAdd((node.Name, report.Id),
                    Add(OperationKind.Probe, node.Name, report.Id, 0, [], isRequested));
            }
        }
    }

    // The last known state is failed, but the plan's input does not show that.
    private bool IsOpen(NodeSituation node, ResourceReport report) =>
        report is { State: ResourceState.Failed, Busy: null, StopFailure: null }
        && configuration.Find(report.Id) is { IsManaged: true, InMaintenance: false }
        && !state.Intents.Maintenance && !configuration.NodesInMaintenance.Contains(node.Name)
        && !report.History.Any(other => !other.IsLastFailure && OperationText.IsFailure(other.Kind, other.Outcome));

    // A step inherits the waits of the member before it, or each probe would be an edge of every member.
    private IEnumerable<int> InProgressBefore(PlanStep step, OperationKind kind, ImmutableArray<int> after)
    {
        if (underWay.Count == 0 || kind is not (OperationKind.Start or OperationKind.Stop)) return [];
        var group = configuration.GroupOf(step.Resource);
        var sibling = after.Select(number => actions[number]).LastOrDefault(
            action => action.Kind == kind && action.Node == step.Node && action.Group == group?.Id);
        var first = kind == OperationKind.Start ? InProgressBeforeStart(step, group, sibling)
            : group is not null ? InProgressBeforeStop(step, group, sibling) : [];
        return first.Select(other => other.Number);
    }

    // A resource starts nowhere while its stop is in progress. For a clone, only the local instance counts.
    private IEnumerable<TransitionAction> InProgressBeforeStart(
        PlanStep step, ResourceGroup? group, TransitionAction? sibling) =>
        sibling is not null ? underWayByResource[step.Resource]
            : underWay[group?.Id ?? ""].Where(
                action => action.Kind == OperationKind.Probe || action.Resource == step.Resource)
                .Concat(Of(group is null ? [] : Relations.FollowedBy(group.Id)).Where(action =>
                    action.Kind == OperationKind.Probe
                    && (action.Node == step.Node || configuration.GroupOf(action.Resource) is { IsClone: false })));

    // The same service under its former id would be in the way: on any node, unless the new one is a clone.
    private IEnumerable<int> StopOfFormer(PlanStep step, OperationKind kind) =>
        kind != OperationKind.Start || stops.Count == 0 ? [] : state.Nodes
            .Where(node => node.Name == step.Node || configuration.GroupOf(step.Resource) is { IsClone: false })
            .Select(node => stops.GetValueOrDefault(
                (node.Name, configuration.ReportOf(step.Resource, node.Resources)?.Replaces ?? ""), -1))
            .Where(static stop => stop >= 0);

    // A stop waits until later resources are known to be stopped. It also waits for its own probe, because a node that
    // receives both actions at once drops the first.
    private IEnumerable<TransitionAction> InProgressBeforeStop(
        PlanStep step, ResourceGroup group, TransitionAction? sibling)
    {
        var first = configuration.PositionOf(group.Resources[0].Id);
        var own = configuration.PositionOf(step.Resource) - first;
        var last = sibling is null ? group.Resources.Length - 1 : configuration.PositionOf(sibling.Resource) - first;
        var followers = sibling is null ? Relations.StoppedBefore(group.Id).Where(other => other != group.Id) : [];
        return group.Resources.Take(last + 1).Skip(own + 1).SelectMany(later => underWayByResource[later.Id])
            .Concat(underWayByResource[step.Resource].Where(static action => action.Kind == OperationKind.Probe))
            .Concat(Of(followers)).Where(action => action.Node == step.Node);
    }

    private IEnumerable<TransitionAction> Of(IEnumerable<string> groups) =>
        groups.SelectMany(one => underWay[one]);

    private GroupRelations Relations => relations ??= new GroupRelations(configuration);

    // History is cleared where the resource stops; unfencing and reloading have no agents here.
    private static OperationKind? KindOf(ActionKind kind) => kind switch
    {
        ActionKind.Probe => OperationKind.Probe,
        ActionKind.Start => OperationKind.Start,
        ActionKind.Stop => OperationKind.Stop,
        ActionKind.Monitor => OperationKind.Monitor,
        ActionKind.Cancel => OperationKind.Cancel,
        ActionKind.Fence => OperationKind.Fence,
        ActionKind.Reload or ActionKind.Delete or ActionKind.Unfence or ActionKind.Milestone => null,
    };

    // Resources on an absent node stop with the node.
    private bool IsDoneByFencing(PlanStep step) => step.Kind != ActionKind.Fence
        && !state.Nodes.Any(node => node.Name == step.Node && node.Presence == NodePresence.Member);

    // Skips a monitor that is still running: the plan counts an instance as restarted when only surplus ones stop. Also
    // skips a failed monitor that allows no recovery, which would otherwise be reissued and fail in a tight loop.
    private bool IsAlreadyMonitored(PlanStep step) => step.Kind == ActionKind.Monitor
        && ReportOf(step.Node, step.Resource) is { } report
        && report.History.Any(other => other is { Kind: OperationKind.Monitor, IsLastFailure: false }
            && other.IntervalMs == step.IntervalMs
            && (other.Outcome == OperationOutcome.Succeeded ? report.State == ResourceState.Started
                : other.Digest == configuration.Find(step.Resource)?.Digest))
        && !changed.Contains((step.Node, step.Resource));

    private bool IsInProgress(PlanStep step, OperationKind kind) =>
        kind is OperationKind.Probe or OperationKind.Start or OperationKind.Stop
        && ReportOf(step.Node, step.Resource)?.Busy == kind;

    // With two owners, the remaining one announces the address first, so clients leave the other before it stops.
    private int? AnnounceFirst(string resource, IEnumerable<string> stopping)
    {
        if (configuration.Find(resource) is not { IsVip: true }) return null;
        if (announcements.TryGetValue(resource, out var announced)) return announced;
        return announcements[resource] = KeeperOf(resource, [.. stopping]) is { } keeper
            ? Add(OperationKind.Announce, keeper, resource, 0, [], underWay: false) : null;
    }

    // Announce again after the other node has released the address, because it may have announced last.
    private void AnnounceKept()
    {
        var planned = actions.ToLookup(static action => action.Resource, StringComparer.Ordinal);
        foreach (var group in configuration.Groups)
        {
            foreach (var resource in group.Resources)
            {
                if (!resource.IsVip || group.IsClone) continue;
                var ending = planned[resource.Id].Where(static action => action.Kind == OperationKind.Stop).ToList();
                if (ending.Count == 0 || planned[resource.Id].Any(action => action.Kind == OperationKind.Start))
                    continue;
                if (KeeperOf(resource.Id, [.. ending.Select(stop => stop.Node)]) is { } keeper)
                    Add(OperationKind.Announce, keeper, resource.Id, 0, [.. ending.Select(stop => stop.Number)],
                        underWay: false);
            }
        }
    }

    private string? KeeperOf(string resource, ImmutableArray<string> stopping) =>
        state.Nodes.FirstOrDefault(node => node.Presence == NodePresence.Member && !stopping.Contains(node.Name)
            && ReportOf(node.Name, resource)?.State == ResourceState.Started)?.Name;

    private ResourceReport? ReportOf(string node, string resource) => configuration.ReportOf(resource, state, node);

    private int Add(OperationKind kind, string node, string resource, long intervalMs, ImmutableArray<int> after,
        bool underWay)
    {
        if (kind == OperationKind.Stop) stops.TryAdd((node, resource), actions.Count);
        actions.Add(new TransitionAction
        {
            Number = actions.Count,
            Node = node,
            Group = configuration.GroupOf(resource)?.Id ?? "",
            Resource = resource,
            Kind = kind,
            IntervalMs = intervalMs,
            After = after,
            UnderWay = underWay,
        });
        return actions.Count - 1;
    }
}
