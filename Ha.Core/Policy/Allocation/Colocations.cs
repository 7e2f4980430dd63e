using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Allocation;

/// <summary>Turns colocation constraints and groups into colocations between instances.</summary>
internal static class Colocations
{
    // Pacemaker's own name for it, which matters among constraints of equal importance.
    private const string GroupId = "group:internal_colocation";

    public static void Unfold(WorkingCluster cluster)
    {
        foreach (var constraint in cluster.Model.Colocations)
        {
            if (constraint.Score == 0) continue;
            if (cluster.Find(constraint.Dependent) is not { } dependent
                || cluster.Find(constraint.Primary) is not { } primary)
            {
                cluster.Remarks.Add($"colocation constraint {constraint.Id} refers to an unknown resource");
                continue;
            }

            Add(new Colocation(constraint.Id, dependent, primary, constraint.Score,
                constraint.NodeAttribute, constraint.Influence && dependent.Settings.Critical));
        }

        foreach (var resource in cluster.Resources) UnfoldGroups(resource);
        foreach (var resource in cluster.Resources) Sort(resource);
    }

    // Highest priority first, and clones before other resources. A group's colocations come after its first member's
    // own. Among equals the latest comes first, as in Pacemaker.
    private static void Sort(Instance resource)
    {
        Sort(resource.ThisWith, colocation => colocation.Whole == colocation.Dependent,
            colocation => colocation.Primary);
        Sort(resource.WithThis, _ => true, colocation => colocation.Whole);
        foreach (var member in resource.Members) Sort(member);
    }

    private static void Sort(
        List<Colocation> colocations, Func<Colocation, bool> isOwn, Func<Colocation, Instance> other)
    {
        if (colocations.Count < 2) return;
        colocations.Reverse();
        var sorted = colocations.OrderByDescending(isOwn)
            .ThenByDescending(colocation => other(colocation).Settings.Priority)
            .ThenByDescending(colocation => other(colocation).Kind)
            .ThenBy(colocation => other(colocation).Id, StringComparer.Ordinal).ToList();
        colocations.Clear();
        colocations.AddRange(sorted);
    }

    private static void UnfoldGroups(Instance resource)
    {
        if (resource.Kind == ResourceKind.Group)
        {
            for (var i = 1; i < resource.Members.Count; i++)
                Add(new Colocation(GroupId, resource.Members[i], resource.Members[i - 1], Score.Infinity,
                    "#uname", resource.Members[i].Settings.Critical));
            return;
        }

        foreach (var member in resource.Members) UnfoldGroups(member);
    }

    // A group follows through its first member. Its dependents attach to its last member when it is placed.
    private static void Add(Colocation colocation)
    {
        var dependent = colocation.Dependent is { Kind: ResourceKind.Group, Members: [var first, ..] }
            ? first : colocation.Dependent;
        if (dependent == colocation.Primary) return;
        dependent.ThisWith.Add(colocation with { Dependent = dependent });
        colocation.Primary.WithThis.Add(colocation with { Dependent = dependent });
    }
}
