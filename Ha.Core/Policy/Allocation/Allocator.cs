using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Allocation;

/// <summary>Assigns every resource to a node, colocation primaries first.</summary>
internal sealed class Allocator(WorkingCluster cluster)
{
    private readonly ColocationScores colocations = new(cluster);
    private readonly DependentPreferences preferences = new(cluster);

    public void AssignAll()
    {
        foreach (var resource in cluster.Resources) Assign(resource);
    }

    /// <summary>Assigns a resource after everything it depends on.</summary>
    public void Assign(Instance instance)
    {
        // A member is never placed before its group or clone.
        var whole = instance.Outermost;
        if (whole != instance && whole.Assignment != Assignment.UnderWay) Assign(whole);
        if (instance.Assignment != Assignment.Open) return;
        instance.Assignment = Assignment.UnderWay;
        switch (instance.Kind)
        {
            case ResourceKind.Primitive:
                AssignPrimitive(instance, prefer: null);
                break;
            case ResourceKind.Group:
                PrepareGroup(instance);
                foreach (var member in instance.Members) Assign(member);
                break;
            case ResourceKind.Clone:
                new CloneAllocator(cluster, this, preferences).Assign(instance);
                break;
        }

        instance.Assignment = Assignment.Done;
    }

    // Dependents follow a group's last member, and the group follows through its first. An unmanaged member cannot lead
    // the later ones, so they apply the mandatory colocations themselves.
    internal static void PrepareGroup(Instance group)
    {
        if (group.Members is not [var first, ..]) return;
        first.ThisWith.AddRange(group.ThisWith);
        group.ThisWith.Clear();
        group.Members[^1].WithThis.AddRange(group.WithThis);
        group.WithThis.Clear();
        var own = first.ThisWith.FindAll(colocation => colocation.Whole != first && colocation.Score >= Score.Infinity);
        foreach (var member in group.Members.SkipWhile(instance => instance.Managed).Skip(1))
        {
            if (member != first) member.ThisWith.InsertRange(0, Enumerable.Reverse(own));
        }
    }

    /// <summary>Chooses the preferred node unless another is better.</summary>
    public void AssignPrimitive(Instance primitive, NodeView? prefer)
    {
        foreach (var colocation in primitive.ThisWith)
        {
            Assign(colocation.Primary);
            if (colocation.Primary.Assignment == Assignment.Done
                || colocation.Primary.Primitives.All(instance => instance.Assignment == Assignment.Done))
                colocations.Follow(primitive, colocation);
        }

        preferences.Apply(primitive);
        if (cluster.LacksFencing) primitive.Managed = false;
        if (!primitive.Managed)
        {
            Keep(primitive);
            return;
        }

        if (primitive.NextRole == Role.Stopped)
            primitive.StoppedBecause = primitive.Orphan
                ? primitive.OfClone is null ? PlacementKind.Orphaned : PlacementKind.SurplusInstance
                : primitive.Failures.Operations.Count > 0 && !primitive.Settings.WantedStopped
                    ? PlacementKind.StoppedOnFailure : PlacementKind.Disabled;
        else if (cluster.Options.StopAllResources)
            primitive.StoppedBecause = PlacementKind.AllDisabled;
        if (primitive.StoppedBecause is not null) primitive.Scores.BanEverywhere(null);
        var best = Best(primitive);
        if (prefer is { CanRun: true } && best is not null
            && primitive.Scores[prefer.Index] >= primitive.Scores[best.Index]) best = prefer;
        Put(primitive, Settled(primitive) ?? best);
    }

    private NodeView? Settled(Instance primitive)
    {
        if (cluster.Model.Settled.IsEmpty || primitive.Outermost.Kind == ResourceKind.Clone
            || !cluster.Model.Settled.TryGetValue(primitive.Outermost.Id, out var name)) return null;
        return cluster.Nodes.FirstOrDefault(node => node.Name == name) is { CanRun: true } settled
            && primitive.Scores[settled.Index] > -Score.Infinity ? settled : null;
    }

    // An unmanaged resource stays where it is.
    private static void Keep(Instance primitive)
    {
        primitive.Target = primitive.Current;
        primitive.NextRole = primitive.Target is null ? Role.Stopped : Role.Started;
        if (primitive.Target is { } node) node.Assigned++;
    }

    private static void Put(Instance primitive, NodeView? node)
    {
        primitive.Target = node;
        if (node is null)
        {
            primitive.NextRole = Role.Stopped;
            return;
        }

        primitive.NextRole = Role.Started;
        node.Assigned++;
    }

    /// <summary>The highest score wins; ties go to the current node, then the least loaded, then by name.</summary>
    private NodeView? Best(Instance primitive)
    {
        NodeView? best = null;
        foreach (var node in cluster.Nodes)
        {
            if (!node.CanRun || primitive.Scores[node.Index] < 0) continue;
            if (best is null || IsBetter(primitive, node, best)) best = node;
        }

        return best;
    }

    private static bool IsBetter(Instance primitive, NodeView node, NodeView than)
    {
        int a = primitive.Scores[node.Index], b = primitive.Scores[than.Index];
        if (a != b) return a > b;
        var current = primitive.Current;
        if (a > 0 && (node == current || than == current)) return node == current;
        if (node.Assigned != than.Assigned) return node.Assigned < than.Assigned;
        if (node == current || than == current) return node == current;
        return string.CompareOrdinal(node.Name, than.Name) < 0;
    }
}
