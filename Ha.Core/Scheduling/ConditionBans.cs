using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>A node where a precondition of a resource is temporarily unmet.</summary>
/// <param name="Resource">The id for the constraint: that of the resource or of its clone.</param>
/// <param name="WaitsFor">The missing precondition, from the node's report.</param>
/// <param name="IsLiftable">Whether the resource may still run there if no other node is left.</param>
public sealed record ConditionBan(string Group, string Resource, string Node, string WaitsFor, bool IsLiftable)
{
    public LocationConstraint ToConstraint() => new()
    {
        Id = $"condition-{Resource}", Resource = Resource, Node = Node, Score = -Score.Infinity,
        Why = new NodeReason(NodeReasonKind.ConditionMissing, Detail: WaitsFor),
    };
}

/// <summary>
/// Bans nodes with unmet preconditions that can resolve by themselves; these do not count as failures. A running
/// service stays. An unreachable virtual IP moves to a node where it is reachable, if there is one.
/// </summary>
internal static class ConditionBans
{
    public static ImmutableArray<ConditionBan> Find(ActiveConfiguration configuration, ClusterState state)
    {
        var bans = ImmutableArray.CreateBuilder<ConditionBan>();
        foreach (var node in state.Nodes)
        {
            if (node.Presence != NodePresence.Member) continue;
            foreach (var outdated in node.OutdatedGroups ?? [])
            {
                if (configuration.GroupNamed(outdated) is not { } group || Runs(configuration, group, node)) continue;
                bans.Add(new ConditionBan(
                    outdated, group.Resources[0].Id, node.Name, RolloutMessages.FilesAwaited().Text, IsLiftable: true));
            }

            // A node that has just started has no penalty only because its checks have no result.
            foreach (var group in configuration.Groups)
            {
                if (group.FailbackDelay is null || NodeStanding.Of(configuration, group.Id, node).IsKnown
                    || Runs(configuration, group, node)) continue;
                bans.Add(new ConditionBan(
                    group.Id, group.Id, node.Name, PlacementMessages.PlacementAwaitsChecks().Text, IsLiftable: false));
            }

            foreach (var report in node.Resources)
            {
                if (report.WaitsFor.Length == 0 || configuration.Find(report.Id) is not { } resource) continue;
                var runs = report.State == ResourceState.Started;
                if (runs && !resource.IsVip) continue;
                var group = configuration.GroupOf(report.Id)!;
                bans.Add(new ConditionBan(
                    group.Id, group.IsClone ? group.Id : report.Id, node.Name, report.WaitsFor, runs));
            }
        }

        return bans.ToImmutable();
    }

    private static bool Runs(ActiveConfiguration configuration, ResourceGroup group, NodeSituation node) =>
        group.Resources.Any(resource =>
            configuration.ReportOf(
                resource.Id, node.Resources)?.State is ResourceState.Started or ResourceState.Starting);
}
