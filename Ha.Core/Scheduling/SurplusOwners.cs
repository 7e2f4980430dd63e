using Ha.Core.Configuration;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;

namespace Ha.Core.Scheduling;

/// <summary>
/// Finds the surplus owners of a group after a split-brain. With multiple-active stop_unexpected, one owner continues
/// undisturbed and the others stop. Nothing more is tried where a stop has failed. Virtual IPs that continue elsewhere
/// stop first, so that no client reaches an instance that is about to stop.
/// </summary>
internal sealed class SurplusOwners(ActiveConfiguration configuration, ClusterState state, ClusterPlan plan)
{
    /// <summary>The stops per node: virtual IPs that the keeper has, then the rest in reverse start order.</summary>
    /// <param name="stopped">Resources that stop anyway, and so do not make their node an owner.</param>
    public IEnumerable<(string Node, string Resource)> Find(HashSet<(string Node, string Resource)> stopped)
    {
        var allStuck = FindStuck().Select(static group => group.Id).ToHashSet();
        ILookup<string, Placement>? placements = null;
        HashSet<(string Node, string? Group)>? stopping = null;
        foreach (var group in configuration.Groups)
        {
            if (group.IsClone) continue;
            var stuck = allStuck.Contains(group.Id);
            if (!group.KeepsOne && !stuck) continue;
            var owners = state.Nodes.Where(node => node.Presence == NodePresence.Member
                && Owns(node, group, stopped)).ToList();
            if (!stuck && owners.Count < 2) continue;
            placements ??= plan.Placements.ToLookup(static placement => placement.Group, StringComparer.Ordinal);
            stopping ??= [.. plan.Steps.Where(static step => step.Kind == ActionKind.Stop)
                .Select(step => (step.Node, configuration.GroupOf(step.Resource)?.Id))];
            var keeper = stuck ? KeeperOfStuck(group, owners)
                : owners.Find(owner => owner.Name == PlaceOf(group.Resources[0], placements))
                    ?? Left(group, owners, stopping);
            if (!stuck && keeper is null) continue;
            foreach (var owner in owners.Where(situation => situation != keeper && !IsStuck(situation, group)))
            {
                foreach (var resource in group.Resources.Reverse()
                    .OrderByDescending(definition => IsKept(definition, keeper)))
                {
                    if (Report(owner, resource) is { State: not ResourceState.Stopped }
                        && !IsLeftAlone(owner, resource)
                        && (stuck || PlaceOf(resource, placements) != owner.Name))
                        yield return (owner.Name, resource.Id);
                }
            }
        }
    }

    /// <summary>
    /// The groups blocked by a failed stop. The failed member stays, nothing in the group starts, and at most one other
    /// owner continues.
    /// </summary>
    public List<ResourceGroup> FindStuck() =>
    [
        .. plan.Placements.Where(static placement => placement.Blocked)
        .Select(placement => configuration.GroupOf(placement.Group))
            .Concat(plan.Steps.Where(StartsBesideFailedStop).Select(step => configuration.GroupOf(step.Resource)))
            .OfType<ResourceGroup>().DistinctBy(static group => group.Id)
            .Where(group => state.Nodes.Any(node => node.Presence == NodePresence.Member && IsStuck(node, group))),
    ];

    // The plan does not always show such a group as blocked, for example when maintenance of the resource ends.
    private bool StartsBesideFailedStop(PlanStep step) => step.Kind == ActionKind.Start
        && configuration.GroupOf(step.Resource) is { IsClone: false, Resources.Length: > 1 } group
        && state.Nodes.Any(node => node.Name == step.Node && IsStuck(node, group));

    private bool IsKept(ResourceDefinition resource, NodeSituation? keeper) => resource.IsVip
        && keeper is not null && Report(keeper, resource) is { State: ResourceState.Started };

    // Duplicates of a resource that is unmanaged or in maintenance are left to the operator.
    private bool IsLeftAlone(NodeSituation owner, ResourceDefinition resource) =>
        !resource.IsManaged || state.Intents.Maintenance || configuration.NodesInMaintenance.Contains(owner.Name);

    // Members after an unmanaged one may be placed apart from the first. If they were stopped as surplus, the next plan
    // would start them again.
    private static string? PlaceOf(ResourceDefinition resource, ILookup<string, Placement> placements) =>
        placements[resource.Id].First().Node;

    // The group belongs elsewhere, but its dependents may not be stopped. Until then, one owner is enough.
    private NodeSituation? Left(
        ResourceGroup group, List<NodeSituation> owners, HashSet<(string Node, string? Group)> stopping)
    {
        var left = owners.FindAll(owner => !stopping.Contains((owner.Name, group.Id)));
        return left.Count < 2 ? null : KeeperOfStuck(group, left);
    }

    private NodeSituation? KeeperOfStuck(ResourceGroup group, List<NodeSituation> owners) =>
        owners.Where(owner => !IsStuck(owner, group) && !owner.Leaving && !state.Intents.Standby.Contains(owner.Name))
            .OrderByDescending(owner => group.Resources.Max(resource => Report(owner, resource)?.ActiveForMs ?? 0))
            .FirstOrDefault();

    private bool Owns(NodeSituation node, ResourceGroup group, HashSet<(string Node, string Resource)> stopped) =>
        group.Resources.Any(resource => !stopped.Contains((node.Name, resource.Id))
            && Report(node, resource) is { State: not (ResourceState.Stopped or ResourceState.Unknown) });

    private bool IsStuck(NodeSituation node, ResourceGroup group) =>
        group.Resources.Any(resource => Report(node, resource)?.StopFailure is not null);

    private ResourceReport? Report(NodeSituation node, ResourceDefinition resource) =>
        configuration.ReportOf(resource.Id, node.Resources);
}
