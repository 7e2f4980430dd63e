using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Allocation;

/// <summary>Assigns clone instances, starting with those that can stay on their node.</summary>
internal sealed class CloneAllocator(WorkingCluster cluster, Allocator allocator, DependentPreferences preferences)
{
    private static readonly NodeReason NodeIsFull = new(NodeReasonKind.CloneNodeMax);

    private readonly int[] copiesOn = new int[cluster.Nodes.Length];

    public void Assign(Instance clone)
    {
        foreach (var colocation in clone.ThisWith) allocator.Assign(colocation.Primary);
        preferences.ApplyWithoutBanning(clone);
        var copies = Sorted(clone);
        // Dependents of the clone see its instances in placement order.
        clone.Members.Clear();
        clone.Members.AddRange(copies);
        var settings = clone.Clone!;
        var available = cluster.Nodes.Count(node => node.CanRun);
        var share = available == 0 ? 1 : Math.Max(1, settings.Max / available);
        var chosen = settings.Max < available;
        var assigned = 0;
        foreach (var copy in copies)
        {
            if (assigned >= settings.Max) break;
            if (CurrentOf(copy) is not { CanRun: true } node || copy.Failures.Unanswered
                || copiesOn[node.Index] >= share) continue;
            if (Assign(copy, clone, node, chosen)) assigned++;
        }

        foreach (var copy in copies)
        {
            if (copy.Assignment == Assignment.Done) continue;
            if (assigned < settings.Max)
            {
                if (Assign(copy, clone, null, chosen)) assigned++;
                continue;
            }

            foreach (var primitive in copy.Primitives)
            {
                primitive.Scores.BanEverywhere(null);
                primitive.StoppedBecause = PlacementKind.SurplusInstance;
                primitive.Assignment = Assignment.Done;
            }

            copy.Assignment = Assignment.Done;
        }

        if (!settings.Unique && !cluster.Options.Pacemaker.ExchangesCopies) KeepRunning(clone);
    }

    // Keeps an anonymous instance instead of replacing it with another on the same node. Otherwise successive plans
    // could swap them forever.
    private static void KeepRunning(Instance clone)
    {
        foreach (var leaving in clone.Members)
        {
            if (leaving.Place is not null || CurrentOf(leaving) is not { } node || leaving.Orphan) continue;
            var coming = clone.Members.Find(
                instance => instance.Place == node && !instance.IsActive && !instance.Orphan);
            if (coming is null) continue;
            foreach (var (one, other) in leaving.Primitives.Zip(coming.Primitives))
            {
                (one.Target, other.Target) = (other.Target, one.Target);
                (one.NextRole, other.NextRole) = (other.NextRole, one.NextRole);
                (one.StoppedBecause, other.StoppedBecause) = (other.StoppedBecause, one.StoppedBecause);
                (one.Scores, other.Scores) = (other.Scores, one.Scores);
            }
        }
    }

    private bool Assign(Instance copy, Instance clone, NodeView? prefer, bool chosen)
    {
        Inherit(copy, clone, chosen);
        if (prefer is not null && copy.Scores[prefer.Index] < 0) return false;
        foreach (var node in cluster.Nodes) Rule(copy, clone, node);
        var backup = copy.Scores.Copy();
        Put(copy, prefer);
        // A group's node is that of its first assigned member.
        var place = copy.Primitives.Select(instance => instance.Target).FirstOrDefault(node => node is not null);
        if (place is not null && prefer is not null && place != prefer)
        {
            // Another node is better, so retry after the staying instances are placed. Pacemaker neither unassigns nor
            // counts the members of a group here.
            copy.Scores = backup;
            if (copy.Kind == ResourceKind.Primitive || !cluster.Options.Pacemaker.LeavesCopiesUncounted) TakeBack(copy);
            return false;
        }

        if (place is null) return false;
        copiesOn[place.Index]++;
        return true;
    }

    private static void TakeBack(Instance copy)
    {
        copy.Assignment = Assignment.Open;
        foreach (var primitive in copy.Primitives)
        {
            primitive.Assignment = Assignment.Open;
            if (primitive.Target is { } node) node.Assigned--;
            primitive.Target = null;
        }
    }

    private void Put(Instance copy, NodeView? prefer)
    {
        copy.Assignment = Assignment.UnderWay;
        if (copy.Kind == ResourceKind.Group) Allocator.PrepareGroup(copy);
        foreach (var primitive in copy.Primitives)
        {
            if (primitive.Assignment == Assignment.Done) continue;
            primitive.Assignment = Assignment.UnderWay;
            allocator.AssignPrimitive(primitive, prefer);
            primitive.Assignment = Assignment.Done;
        }

        copy.Assignment = Assignment.Done;
    }

    // Optional positive colocations apply to instances only if not every node gets one.
    private static void Inherit(Instance copy, Instance clone, bool chosen)
    {
        foreach (var colocation in clone.ThisWith)
        {
            if (chosen || colocation.Score < 0 || colocation.Score >= Score.Infinity)
                copy.ThisWith.Insert(0, colocation);
        }

        foreach (var colocation in clone.WithThis)
        {
            if (colocation.HasInfluence && (chosen || colocation.Score < 0)) copy.WithThis.Insert(0, colocation);
        }
    }

    private void Rule(Instance copy, Instance clone, NodeView node)
    {
        // A negative clone score bans every instance, regardless of stickiness.
        if (!node.CanRun || copy.Orphan || clone.Scores[node.Index] < 0) AddToAll(copy, node, -Score.Infinity, null);
        else if (copiesOn[node.Index] >= clone.Clone!.NodeMax)
            AddToAll(copy, node, -Score.Infinity, NodeIsFull);
    }

    private static void AddToAll(Instance instance, NodeView node, int score, NodeReason? reason)
    {
        instance.Scores.Add(node.Index, score, reason);
        foreach (var member in instance.Members) AddToAll(member, node, score, reason);
    }

    private static NodeView? CurrentOf(Instance copy) =>
        copy.Kind == ResourceKind.Primitive ? copy.Current
            : copy.Primitives.Select(instance => instance.Current).FirstOrDefault(node => node is not null);

    private Instance[] Sorted(Instance clone) =>
        [.. clone.Members.Order(Comparer<Instance>.Create((a, b) => Compare(clone, a, b)))];

    // Instances on fewer nodes come first, then those that may stay, running ones and healthy ones.
    private int Compare(Instance clone, Instance a, Instance b)
    {
        int onA = NodesOf(a), onB = NodesOf(b);
        if (onA > 0 && onB > 0 && onA != onB) return onA.CompareTo(onB);
        NodeView? nodeA = CurrentOf(a), nodeB = CurrentOf(b);
        var mayA = nodeA is null || a.Scores[nodeA.Index] >= 0;
        var mayB = nodeB is null || b.Scores[nodeB.Index] >= 0;
        if (mayA != mayB) return mayA ? -1 : 1;
        if (!mayA) nodeA = null;
        if (!mayB) nodeB = null;
        if (a.Settings.Priority != b.Settings.Priority) return b.Settings.Priority.CompareTo(a.Settings.Priority);
        if (nodeA is null || nodeB is null) return (nodeA is null ? 1 : 0) - (nodeB is null ? 1 : 0);
        if (nodeA.CanRun != nodeB.CanRun) return nodeA.CanRun ? -1 : 1;
        if (HasFailed(a) != HasFailed(b)) return HasFailed(a) ? 1 : -1;
        // Colocation preferences are irrelevant on a node that cannot run resources.
        var byPull = nodeA.CanRun ? preferences.Pull(clone, nodeB).CompareTo(preferences.Pull(clone, nodeA)) : 0;
        return byPull != 0 ? byPull : string.CompareOrdinal(a.Id, b.Id);
    }

    private static bool HasFailed(Instance copy) => copy.Primitives.Any(instance => instance.Failures.Unanswered);

    private static int NodesOf(Instance copy) =>
        copy.Primitives.SelectMany(instance => instance.RunningOn).Distinct().Count();
}
