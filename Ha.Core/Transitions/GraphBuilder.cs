using Ha.Core.ClusterConfiguration;
using Ha.Core.Contracts;
using Ha.Core.LocalResources;
using Ha.Core.Policy;
using Ha.Core.Policy.History;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;
using Ha.Core.Resources;

namespace Ha.Core.Transitions;

/// <summary>
/// Turns one plan into a graph of orders. What is stopped whatever the plan wants comes first,
/// and so does what is under way already.
/// </summary>
internal sealed class GraphBuilder(
    ActiveConfiguration configuration, ClusterState state, List<(string Node, string Resource)> stopped)
{
    private readonly List<TransitionAction> actions = [];

    // Number of a step -> numbers of the actions that stand for it.
    private readonly Dictionary<int, ImmutableArray<int>> standsFor = [];

    // What is done or looked for whatever the plan says, by group; the probes among it by their number.
    private readonly Dictionary<(string Node, string Resource), int> probes = [];
    private ILookup<string, TransitionAction> underWay =
        Enumerable.Empty<TransitionAction>().ToLookup(one => one.Group);
    private GroupRelations? relations;

    // What the plan starts or stops.
    private HashSet<(string Node, string Resource)> changed = [];

    public TransitionGraph Build(ClusterPlan plan)
    {
        plan = plan with { Steps = Named(plan.Steps) };
        StopWhateverThePlan();
        AwaitProbes();
        underWay = actions.Where(one => one.Kind != OperationKind.Announce)
            .ToLookup(one => one.Group, StringComparer.Ordinal);
        var undisturbed = AddressesTogether.Undisturbed(plan, state, configuration, Relations);
        changed = [.. plan.Steps.Where(one => one.Kind is ActionKind.Start or ActionKind.Stop)
            .Select(one => (one.Node, one.Resource)).Except(undisturbed)];
        var stuck = SurplusOwners.FindStuck(configuration, state, plan)
            .SelectMany(group => group.Resources).Select(one => one.Id).ToHashSet(StringComparer.Ordinal);
        StopFormer(plan);
        foreach (var step in plan.Steps)
        {
            if (standsFor.ContainsKey(step.Number)) continue;
            ImmutableArray<int> after = [.. step.After.SelectMany(one => standsFor[one]).Distinct().Order()];
            if (KindOf(step.Kind) is not { } kind || IsDoneByFencing(step) || IsWatchedAlready(step)
                || stuck.Contains(step.Resource)
                || (kind is OperationKind.Start or OperationKind.Stop
                    && undisturbed.Contains((step.Node, step.Resource))))
            {
                // Nothing to order: whatever waits for it waits for what it waits for.
                standsFor[step.Number] = after;
                continue;
            }

            if (kind == OperationKind.Probe && probes.TryGetValue((step.Node, step.Resource), out var asked))
            {
                standsFor[step.Number] = [asked];
                continue;
            }

            standsFor[step.Number] = [Add(kind, step.Node, step.Resource, step.IntervalMs,
                [.. UnderWayBefore(step, kind).Union(StopOfFormer(step, kind)).Union(after).Order()],
                IsUnderWay(step, kind))];
        }

        AnnounceKept();
        return new TransitionGraph(
            AddressesTogether.Apply(ReadyFirst.Apply(actions, state), configuration));
    }

    // Before any node has told of a clone, the plan speaks of its copies by number; nodes know it by its name alone.
    private ImmutableArray<PlanStep> Named(ImmutableArray<PlanStep> steps)
    {
        for (var i = 0; i < steps.Length; i++)
        {
            var (name, plain) = (steps[i].Resource, HistoryReader.PlainName(steps[i].Resource));
            if (name != plain && configuration.Find(name) is null && configuration.Find(plain) is not null)
                steps = steps.SetItem(i, steps[i] with { Resource = plain });
        }

        return steps;
    }

    // Of one group on one node in the order of the list; an address that is kept elsewhere waits for that only.
    private void StopWhateverThePlan()
    {
        var numbers = new List<int>();
        foreach (var (node, resource) in stopped)
        {
            var group = configuration.GroupOf(resource)?.Id ?? "";
            ImmutableArray<int> after = AnnounceFirst(resource) is { } announced ? [announced]
                : [.. numbers.Where(one => actions[one].Node == node && actions[one].Group == group)];
            numbers.Add(Add(OperationKind.Stop, node, resource, 0, after,
                underWay: state.Find(node, resource)?.Busy == OperationKind.Stop));
        }
    }

    // What is no longer configured stops as it would have before: from last to first, and nothing before what needs it
    // has ended.
    private void StopFormer(ClusterPlan plan)
    {
        foreach (var node in state.Nodes.Where(node => node.Presence == NodePresence.Member))
        {
            foreach (var group in node.Resources.Where(one => one.FormerGroup.Length > 0)
                .GroupBy(one => one.FormerGroup, StringComparer.Ordinal))
            {
                ImmutableArray<int> after = [];
                var isHeld = false;
                foreach (var report in group.Reverse())
                {
                    if (actions.Find(one => one.Kind == OperationKind.Stop && one.Node == node.Name
                        && one.Resource == report.Id) is { } underWay) after = [underWay.Number];
                    isHeld |= report.StopFailure is not null;
                    if (plan.Steps.FirstOrDefault(one => one.Kind == ActionKind.Stop && one.Node == node.Name
                        && one.Resource == report.Id) is not { After.IsEmpty: true } step) continue;
                    if (!isHeld)
                    {
                        after = [Add(OperationKind.Stop, node.Name, report.Id, 0, after,
                            IsUnderWay(step, OperationKind.Stop))];
                    }

                    standsFor[step.Number] = after;
                }
            }
        }
    }

    // Somebody looks again (clean-up), or must, because the failure of what had failed is forgotten: nothing of the
    // group, or of one that follows it, is started before the answer is there, and nothing is stopped that carries
    // what may be found running.
    private void AwaitProbes()
    {
        foreach (var node in state.Nodes.Where(node => node.Presence == NodePresence.Member))
        {
            foreach (var report in node.Resources)
            {
                var isAsked = report.Busy == OperationKind.Probe;
                if (!isAsked && !IsOpen(node, report)) continue;
                probes.TryAdd((node.Name, report.Id),
                    Add(OperationKind.Probe, node.Name, report.Id, 0, [], isAsked));
            }
        }
    }

    // It had failed when it was last looked at, and nothing that the plan is made from says so.
    private bool IsOpen(NodeSituation node, ResourceReport report) =>
        report is { State: ResourceState.Failed, Busy: null, StopFailure: null }
        && configuration.Find(report.Id) is { IsManaged: true, InMaintenance: false }
        && !state.Intents.Maintenance && !configuration.NodesInMaintenance.Contains(node.Name)
        && !report.History.Any(one => !one.IsLastFailure && OperationText.IsFailure(one.Kind, one.Outcome));

    private IEnumerable<int> UnderWayBefore(PlanStep step, OperationKind kind)
    {
        if (underWay.Count == 0) return [];
        var group = configuration.GroupOf(step.Resource);
        var first = kind == OperationKind.Start ? UnderWayBeforeStart(step, group)
            : kind == OperationKind.Stop && group is not null ? UnderWayBeforeStop(step, group) : [];
        return first.Select(one => one.Number);
    }

    // A resource whose stop is still under way starts nowhere before its end. Of what runs on every node only the
    // copy beside it counts.
    private IEnumerable<TransitionAction> UnderWayBeforeStart(PlanStep step, ResourceGroup? group) =>
        underWay[group?.Id ?? ""].Where(one => one.Kind == OperationKind.Probe || one.Resource == step.Resource)
            .Concat(Of(group is null ? [] : Relations.FollowedBy(group.Id)).Where(one =>
                one.Kind == OperationKind.Probe
                && (one.Node == step.Node || configuration.GroupOf(one.Resource) is { IsClone: false })));

    // The same service under its former id would be in the way.
    private IEnumerable<int> StopOfFormer(PlanStep step, OperationKind kind) =>
        kind == OperationKind.Start && state.Find(step.Node, step.Resource) is { Replaces: { Length: > 0 } former }
            ? actions.Where(one => one.Kind == OperationKind.Stop && one.Node == step.Node && one.Resource == former)
                .Select(static one => one.Number) : [];

    // Nothing stops before what started after it has, or is known to run no more; nor before the answer of a probe of
    // its own: a node that has both orders at once drops the first.
    private IEnumerable<TransitionAction> UnderWayBeforeStop(PlanStep step, ResourceGroup group) =>
        underWay[group.Id].Where(one => group.IndexOf(one.Resource) > group.IndexOf(step.Resource)
                || (one.Kind == OperationKind.Probe && one.Resource == step.Resource))
            .Concat(Of(Relations.StoppedBefore(group.Id).Where(other => other != group.Id)))
            .Where(one => one.Node == step.Node);

    private IEnumerable<TransitionAction> Of(IEnumerable<string> groups) =>
        groups.SelectMany(one => underWay[one]);

    private GroupRelations Relations => relations ??= new GroupRelations(configuration);

    // Forgetting happens where the resource stops; unfencing and reloading have no agents here.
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

    // What ran on a node that is not there ends with the node.
    private bool IsDoneByFencing(PlanStep step) => step.Kind != ActionKind.Fence
        && !state.Nodes.Any(node => node.Name == step.Node && node.Presence == NodePresence.Member);

    // A copy that goes on while surplus ones are stopped counts as started anew in the plan; nothing happens to it.
    // Nor where a monitor has failed and nothing may be done about it: its node goes on watching at its interval,
    // and ordered anew it would be run, and fail, at once, without end.
    private bool IsWatchedAlready(PlanStep step) => step.Kind == ActionKind.Monitor
        && state.Find(step.Node, step.Resource) is { } report
        && report.History.Any(one => one is { Kind: OperationKind.Monitor, IsLastFailure: false }
            && one.IntervalMs == step.IntervalMs
            && (one.Outcome == OperationOutcome.Succeeded ? report.State == ResourceState.Started
                : one.Digest == configuration.Find(step.Resource)?.Digest))
        && !changed.Contains((step.Node, step.Resource));

    private bool IsUnderWay(PlanStep step, OperationKind kind) =>
        kind is OperationKind.Probe or OperationKind.Start or OperationKind.Stop
        && state.Find(step.Node, step.Resource)?.Busy == kind;

    // Two nodes answer for the address: the network hears who keeps it, so that clients have left the other before
    // anything is stopped there.
    private int? AnnounceFirst(string resource)
    {
        if (configuration.Find(resource) is not { IsVip: true }) return null;
        if (actions.Find(one => one.Kind == OperationKind.Announce && one.Resource == resource) is { } announced)
            return announced.Number;
        var stopping = stopped.Where(one => one.Resource == resource).Select(one => one.Node);
        return KeeperOf(resource, [.. stopping]) is { } keeper
            ? Add(OperationKind.Announce, keeper, resource, 0, [], underWay: false) : null;
    }

    // And once more when the other has let go, for it may have spoken last.
    private void AnnounceKept()
    {
        var planned = actions.ToLookup(static one => one.Resource, StringComparer.Ordinal);
        foreach (var group in configuration.Groups)
        {
            foreach (var resource in group.Resources)
            {
                if (!resource.IsVip || group.IsClone) continue;
                var stops = planned[resource.Id].Where(static one => one.Kind == OperationKind.Stop).ToList();
                if (stops.Count == 0 || planned[resource.Id].Any(one => one.Kind == OperationKind.Start)) continue;
                if (KeeperOf(resource.Id, [.. stops.Select(stop => stop.Node)]) is { } keeper)
                    Add(OperationKind.Announce, keeper, resource.Id, 0, [.. stops.Select(stop => stop.Number)],
                        underWay: false);
            }
        }
    }

    private string? KeeperOf(string resource, ImmutableArray<string> stopping) =>
        state.Nodes.FirstOrDefault(node => node.Presence == NodePresence.Member && !stopping.Contains(node.Name)
            && state.Find(node.Name, resource)?.State == ResourceState.Started)?.Name;

    private int Add(OperationKind kind, string node, string resource, long intervalMs, ImmutableArray<int> after,
        bool underWay)
    {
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
