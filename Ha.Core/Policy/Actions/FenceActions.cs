using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>Fences unclean nodes and orders dependent actions after the fencing.</summary>
internal static class FenceActions
{
    /// <summary>Selects the nodes to fence. Call it before creating actions, which depend on the result.</summary>
    public static void Decide(WorkingCluster cluster)
    {
        // A cluster without managed resources fences no node.
        var hasManaged = cluster.Resources.Exists(resource => resource.Managed);
        foreach (var node in cluster.Nodes)
        {
            if (!node.Unclean) continue;
            node.Fenced = hasManaged && cluster.CanFence(node);
            if (!node.Fenced)
                cluster.Remarks.Add($"{node.Name} is unclean and cannot be fenced: {node.UncleanReason.Text}");
        }
    }

    public static void AddAll(ActionSet actions)
    {
        foreach (var node in actions.Cluster.Nodes)
        {
            if (!node.Fenced) continue;
            var fence = actions.AddForNode(ActionKind.Fence, node);
            foreach (var action in actions.All)
            {
                if (action is not { Resource: { Kind: ResourceKind.Primitive, Managed: true } resource }) continue;
                if (action.Kind == ActionKind.Start) OrderStart(fence, action, resource, node);
                else if (action.Kind == ActionKind.Stop && action.Node == node) ImplyStop(fence, action, resource);
            }
        }
    }

    private static void OrderStart(PlannedAction fence, PlannedAction start, Instance resource, NodeView node)
    {
        if (resource.Settings.Requires >= Requirement.Fencing) ActionSet.Order(fence, start, OrderEffect.Order);
        // The resource may be running on the unreachable node, where it cannot be probed.
        else if (resource.Settings.Requires == Requirement.Quorum && !resource.Reports.Known[node.Index])
            ActionSet.Order(fence, start, OrderEffect.Order | OrderEffect.NeedsFirst);
    }

    // Fencing a node stops its resources.
    private static void ImplyStop(PlannedAction fence, PlannedAction stop, Instance resource)
    {
        stop.Implied = stop.Runnable = true;
        if (resource.Settings.Requires < Requirement.Fencing) return;
        ActionSet.Order(fence, stop, OrderEffect.Order);
        if (resource.Outermost is { Kind: not ResourceKind.Primitive } whole)
            ActionSet.OrderAll(fence, whole, ActionKind.Stop, OrderEffect.Order);
    }
}
