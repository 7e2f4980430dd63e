using Ha.Core.Configuration;
using Ha.Core.Driver;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;

namespace Ha.Core.Scheduling;

/// <summary>
/// Starts and stops consecutive virtual IPs of a group in parallel, because they do not depend on each other. Their
/// order relative to other resources is preserved.
/// </summary>
internal static class ParallelAddresses
{
    /// <param name="actions">In topological order; the numbers are preserved.</param>
    public static ImmutableArray<TransitionAction> Apply(
        ImmutableArray<TransitionAction> actions, ActiveConfiguration configuration)
    {
        var together = actions.ToBuilder();
        foreach (var action in actions.Where(action => IsAddress(action, configuration)))
        {
            ImmutableArray<int> companions =
                [.. action.After.Where(number => AreTogether(actions[number], action, configuration))];
            if (companions.IsEmpty) continue;
            together[action.Number] = action with { After = [.. action.After.Except(companions)], With = companions };
        }

        return together.ToImmutable();
    }

    /// <summary>
    /// Healthy virtual IPs that the plan restarts only because an earlier one starts. They are left running, or one
    /// that keeps retrying would restart the others endlessly.
    /// </summary>
    public static HashSet<(string Node, string Resource)> Undisturbed(
        ClusterPlan plan, ClusterState state, ActiveConfiguration configuration, GroupRelations relations)
    {
        var undisturbed = new HashSet<(string Node, string Resource)>();
        var starts = Of(plan, ActionKind.Start);
        var stops = Of(plan, ActionKind.Stop);
        var restarted = stops.Where(starts.Contains)
            .Select(stop => (stop.Node, Group: configuration.GroupOf(stop.Resource)))
            .Where(static one => one.Group is { IsClone: false }).DistinctBy(static one => (one.Node, one.Group!.Id));
        foreach (var (node, group) in restarted)
        {
            // The first change in the group must be to an address, and only addresses may lie in between.
            var run = group!.Resources.SkipWhile(resource => !IsChanged(resource))
                .TakeWhile(static resource => resource.IsVip).Skip(1)
                .Where(resource => starts.Contains((node, resource.Id)) && stops.Contains((node, resource.Id))
                    && IsHealthy(node, resource.Id)).ToList();
            if (run.Count > 0 && !relations.FollowedBy(group.Id).Where(other => other != group.Id)
                .SelectMany(other => configuration.GroupNamed(other)!.Resources).Any(IsChanged))
            {
                undisturbed.AddRange(run.Select(resource => (node, resource.Id)));
            }

            bool IsChanged(ResourceDefinition one) =>
                starts.Contains((node, one.Id)) || stops.Contains((node, one.Id));
        }

        return undisturbed;

        bool IsHealthy(string node, string resource) =>
            configuration.Find(resource) is { IsVip: true } definition
            && configuration.ReportOf(resource, state, node) is { State: ResourceState.Started, Busy: null } report
            && report.History.All(candidate => candidate.IsLastFailure
                || (candidate.Digest == definition.Digest
                    && !OperationText.IsFailure(candidate.Kind, candidate.Outcome)));
    }

    private static HashSet<(string Node, string Resource)> Of(ClusterPlan plan, ActionKind kind) =>
        [.. plan.Steps.Where(step => step.Kind == kind).Select(step => (step.Node, step.Resource))];

    private static bool IsAddress(TransitionAction action, ActiveConfiguration configuration) =>
        action.Kind is OperationKind.Start or OperationKind.Stop
        && configuration.Find(action.Resource) is { IsVip: true };

    private static bool AreTogether(
        TransitionAction one, TransitionAction other, ActiveConfiguration configuration) =>
        one.Kind == other.Kind && one.Node == other.Node && one.Group == other.Group && one.Resource != other.Resource
        && IsAddress(one, configuration);
}
