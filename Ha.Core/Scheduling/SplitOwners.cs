using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>
/// Chooses between the owners of a group after a partition: the node that has the clients keeps it. The choice has the
/// weight of the group's stickiness, so a stronger preference overrides it.
/// </summary>
internal static class SplitOwners
{
    /// <summary>One constraint for each group that runs on several members.</summary>
    public static IEnumerable<LocationConstraint> Find(ActiveConfiguration configuration, ClusterState state)
    {
        var members = state.Nodes.Where(static node => node.Presence == NodePresence.Member)
            .Select(node => (Node: node, Traffic: node.Resources.Sum(report => (long)report.ClientTraffic))).ToList();
        foreach (var group in configuration.Groups)
        {
            if (group.IsClone) continue;
            var owners = members.Select(member => Describe(configuration, group, member.Node, member.Traffic))
                .OfType<Owner>().ToList();
            if (owners.Count < 2) continue;
            // A group without clients of its own follows the other groups of its node: they may depend on it.
            owners = [.. owners.OrderByDescending(static owner =>
                (owner.GroupTraffic, owner.NodeTraffic, !owner.WasCutOff, owner.ActiveForMs))];
            // An operator's choice decides before this one, and an owner that is stopping must not stop the other too.
            var isStopping = group.Resources.Any(resource =>
                state.Find(owners[0].Node, resource.Id)?.Busy == OperationKind.Stop);
            var weight = state.Intents.Pins.ContainsKey(group.Id) ? 1
                : Math.Clamp(group.Stickiness, 1, Score.Infinity - (isStopping ? 1 : 0));
            yield return new LocationConstraint
            {
                Id = $"longest-{group.Id}", Resource = group.Id, Node = owners[0].Node, Score = weight,
                Why = new NodeReason(Why(owners[0], owners[1])),
            };
        }
    }

    private static NodeReasonKind Why(Owner first, Owner second) =>
        (first.GroupTraffic, first.NodeTraffic) != (second.GroupTraffic, second.NodeTraffic)
            ? NodeReasonKind.ServedClients
            : first.WasCutOff != second.WasCutOff ? NodeReasonKind.StayedConnected : NodeReasonKind.RanLongest;

    // Null when nothing of the group runs on the node.
    private static Owner? Describe(
        ActiveConfiguration configuration, ResourceGroup group, NodeSituation node, long nodeTraffic)
    {
        var (traffic, wasCutOff, activeForMs) = (0, false, -1L);
        foreach (var resource in group.Resources)
        {
            if (configuration.ReportOf(resource.Id, node.Resources) is not { } report) continue;
            traffic = Math.Max(traffic, report.ClientTraffic);
            wasCutOff |= report.WasCutOff;
            if (report.State == ResourceState.Started) activeForMs = Math.Max(activeForMs, report.ActiveForMs);
        }

        return activeForMs < 0 ? null : new Owner(node.Name, traffic, nodeTraffic, wasCutOff, activeForMs);
    }

    private sealed record Owner(string Node, int GroupTraffic, long NodeTraffic, bool WasCutOff, long ActiveForMs);
}
