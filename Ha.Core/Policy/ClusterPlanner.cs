using Ha.Core.Policy.Actions;
using Ha.Core.Policy.Allocation;
using Ha.Core.Policy.History;
using Ha.Core.Policy.Plan;
using Ha.Core.Policy.Working;

namespace Ha.Core.Policy;

/// <summary>
/// The policy engine: a pure function from the cluster's configuration and state to placements and the steps that reach
/// them. Semantics are Pacemaker's (docs/internals/policy-engine.md).
/// </summary>
public static class ClusterPlanner
{
    /// <summary>Deterministic: equal models give equal plans.</summary>
    public static ClusterPlan Plan(ClusterModel model)
    {
        var cluster = new WorkingCluster(model);
        cluster.SortByPriority();
        NodeStates.Evaluate(cluster);
        HistoryReader.Read(cluster);
        FenceActions.Decide(cluster);
        Preferences.Apply(cluster);
        Colocations.Unfold(cluster);
        new Allocator(cluster).AssignAll();

        var actions = new ActionSet(cluster);
        var resources = new ResourceActions(actions, new RecurringMonitors(actions));
        foreach (var primitive in cluster.Primitives) resources.AddKnown(primitive);
        new Probes(actions).AddAll();
        foreach (var resource in cluster.Resources) resources.Add(resource);
        new ChangedParameters(actions).AddAll();
        Unfencing.AddAll(actions);
        FenceActions.AddAll(actions);
        new OrderConstraints(actions).AddAll();
        new InternalOrders(actions).AddAll();
        ColocationBlocks.AddApart(actions);
        Probes.Order(actions);
        OrderPropagation.Run(actions);
        return PlanWriter.Write(actions);
    }
}
