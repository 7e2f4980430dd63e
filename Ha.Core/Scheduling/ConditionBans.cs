using Ha.Core.Configuration;
using Ha.Core.Policy.Model;

namespace Ha.Core.Scheduling;

/// <summary>A node where something is missing that a resource needs, and that can come by itself.</summary>
/// <param name="Group">Id of the group.</param>
/// <param name="Resource">What a constraint has to name: the resource, or the clone that it is a copy of.</param>
/// <param name="Node">The node.</param>
/// <param name="WaitsFor">The missing precondition, from the node's report.</param>
/// <param name="IsLiftable">Whether it may run there all the same if no other node is left.</param>
public sealed record ConditionBan(string Group, string Resource, string Node, string WaitsFor, bool IsLiftable)
{
    /// <summary>The ban as the policy engine knows it.</summary>
    public LocationConstraint ToConstraint() => new()
    {
        Id = $"condition-{Resource}", Resource = Resource, Node = Node, Score = -Score.Infinity,
        Why = new NodeReason(NodeReasonKind.ConditionMissing, Detail: WaitsFor),
    };
}

/// <summary>
/// Where resources cannot be started for want of something that comes by itself. Nobody is to blame and nothing is
/// counted. A service that runs stays where it is; an address that nobody can reach goes where it can be reached, and
/// stays if there is no such node.
/// </summary>
internal static class ConditionBans
{
    /// <summary>Finds all bans.</summary>
    public static ImmutableArray<ConditionBan> Find(ActiveConfiguration configuration, ClusterState state)
    {
        var bans = ImmutableArray.CreateBuilder<ConditionBan>();
        foreach (var node in state.Nodes)
        {
            if (node.Presence != NodePresence.Member) continue;
            foreach (var outdated in node.OutdatedGroups ?? [])
            {
                if (configuration.GroupNamed(outdated)?.Resources is not { } resources || resources.Any(one =>
                        configuration.ReportOf(one.Id, node.Resources)?.State
                            is ResourceState.Started or ResourceState.Starting)) continue;
                bans.Add(new ConditionBan(
                    outdated, resources[0].Id, node.Name, RolloutMessages.FilesAwaited().Text, IsLiftable: true));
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
}
