using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Actions;

/// <summary>Probes resources on the nodes that have not reported their state.</summary>
internal sealed class Probes(ActionSet actions)
{
    private readonly WorkingCluster cluster = actions.Cluster;

    public void AddAll()
    {
        if (!cluster.Options.StartupProbes) return;
        foreach (var node in cluster.Nodes)
        {
            if (!node.Online || node.Unclean) continue;
            foreach (var resource in cluster.Resources) Add(resource, node);
        }
    }

    /// <summary>
    /// Until all probes finish, a resource may already be running somewhere. An unrunnable probe blocks a resource that
    /// is not known to be running.
    /// </summary>
    public static void Order(ActionSet actions)
    {
        foreach (var probe in actions.All)
        {
            if (probe is not { Kind: ActionKind.Probe, Resource: { } resource }) continue;
            var probed = resource.OfClone is { Clone.Unique: false } clone ? clone : resource;
            ActionSet.OrderAll(probe, probed, ActionKind.Start, OrderEffect.NeedsFirstToStart);
        }
    }

    private void Add(Instance resource, NodeView node)
    {
        var isEmpty = resource.Kind != ResourceKind.Primitive && resource.Members.Count == 0;
        if (isEmpty || (resource.Orphan && resource.Parent is null)) return;
        if (resource is { Kind: ResourceKind.Clone, Clone.Unique: false })
        {
            // One instance probes for all: the one running or placed on the node, or else the first.
            var copy = resource.Members.Find(
                instance => instance.Primitives.Any(primitive => primitive.RunningOn.Contains(node)))
                ?? resource.Members.Find(instance => instance.Place == node)
                ?? resource.Members.Find(instance => !instance.Orphan) ?? resource.Members[0];
            if (copy.Orphan && cluster.Options.Pacemaker.SkipsSurplusCopies) return;
            foreach (var primitive in copy.Primitives)
            {
                if (!resource.Primitives.Any(
                    instance => instance.Model.Id == primitive.Model.Id && instance.Reports.Known[node.Index]))
                    AddProbe(primitive, node);
            }

            return;
        }

        foreach (var primitive in resource.Primitives)
        {
            if (!primitive.Reports.Known[node.Index]) AddProbe(primitive, node);
        }
    }

    private void AddProbe(Instance primitive, NodeView node)
    {
        if (IsDiscovered(primitive, node)) actions.Add(ActionKind.Probe, primitive, node, optional: false);
    }

    private static bool IsDiscovered(Instance primitive, NodeView node)
    {
        var discovery = primitive.ProbeScope[node.Index];
        return primitive.ProbeScope.IsExclusive || primitive.Outermost.ProbeScope.IsExclusive
            ? discovery == ResourceDiscovery.Exclusive : discovery != ResourceDiscovery.Never;
    }
}
