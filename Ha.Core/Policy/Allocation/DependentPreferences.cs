using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Allocation;

/// <summary>Adds the node preferences of colocation dependents to their primaries.</summary>
internal sealed class DependentPreferences(WorkingCluster cluster)
{
    // Marks a node excluded by preferences that must not ban it; further preferences are ignored there.
    private const int Excluded = -100 * Score.Infinity;

    // Dependents that one colocation may visit over all paths. Their number can grow exponentially with the resources.
    private readonly int visitBudget = Math.Max(64, 16_384 / Math.Max(1, cluster.PrimitiveCount));

    private readonly HashSet<Instance> merging = [];
    private readonly HashSet<Instance> visitedBeyondBudget = [];
    private readonly int[] trial = new int[cluster.Nodes.Length];
    private int visitsLeft;
    private bool hasChoice;

    public void Apply(Instance primary)
    {
        foreach (var colocation in primary.WithThis)
        {
            if (!colocation.HasInfluence) continue;
            var scores = Scores(primary);
            MergeFrom(colocation.Whole, scores, new Weight(colocation.NodeAttribute, Share(colocation), false), true);
            foreach (var node in cluster.Nodes)
            {
                var difference = scores[node.Index] <= -Score.Infinity ? -Score.Infinity
                    : scores[node.Index] - primary.Scores[node.Index];
                if (difference != 0 && primary.Scores[node.Index] > -Score.Infinity)
                    AddScore(primary, colocation, node, difference);
            }
        }
    }

    private static void AddScore(Instance primary, Colocation colocation, NodeView node, int difference)
    {
        var dependent = colocation.Dependent;
        if (difference <= -Score.Infinity)
        {
            var obstacles = Obstacles(dependent, node, []);
            primary.Scores.Add(node.Index, difference,
                obstacles.Count > 0 ? obstacles[0] : new NodeReason(NodeReasonKind.DependentBanned, dependent.Id));
            for (var i = 1; i < obstacles.Count; i++) primary.Scores.Note(node.Index, obstacles[i], isAgainst: true);
            return;
        }

        // A preference of a group member is reported by that member.
        var isMember = dependent.Parent is { Kind: ResourceKind.Group } group && group == colocation.Primary.Parent;
        var kind = difference > 0 ? NodeReasonKind.DependentPrefers : NodeReasonKind.DependentAvoids;
        primary.Scores.Add(
            node.Index, difference, isMember && difference > 0 ? null : new NodeReason(kind, dependent.Id));
    }

    private static List<NodeReason> Obstacles(Instance dependent, NodeView node, HashSet<Instance> seen)
    {
        if (!seen.Add(dependent)) return [];
        var own = dependent.Scores.Against(node.Index).ToList();
        if (own.Count > 0 || dependent.Scores[node.Index] <= -Score.Infinity) return own;
        return dependent.WithThis.Select(colocation => Obstacles(colocation.Dependent, node, seen))
            .FirstOrDefault(static found => found.Count > 0) ?? own;
    }

    /// <summary>Like <see cref="Apply"/> for a clone, but negative preferences never exclude a node.</summary>
    public void ApplyWithoutBanning(Instance clone)
    {
        foreach (var colocation in clone.WithThis)
        {
            if (!colocation.HasInfluence) continue;
            var before = Scores(clone);
            var scores = Scores(clone);
            MergeFrom(colocation.Whole, scores, new Weight(colocation.NodeAttribute, Share(colocation), true), true);
            foreach (var node in cluster.Nodes)
            {
                var difference = scores[node.Index] - before[node.Index];
                if (before[node.Index] > -Score.Infinity) clone.Scores.Add(node.Index, difference, null);
            }
        }
    }

    /// <summary>The score that a clone's colocations, in both directions, give the node of an instance.</summary>
    public int Pull(Instance clone, NodeView node)
    {
        var pull = new int[cluster.Nodes.Length];
        // No other node counts.
        Array.Fill(pull, -Score.Infinity);
        pull[node.Index] = 0;
        foreach (var colocation in clone.ThisWith)
            MergeFrom(colocation.Primary, pull, new Weight(colocation.NodeAttribute, Share(colocation), false), false);
        foreach (var colocation in clone.WithThis)
        {
            if (colocation.HasInfluence)
                MergeFrom(colocation.Whole, pull, new Weight(colocation.NodeAttribute, Share(colocation), true), false);
        }

        return pull[node.Index];
    }

    private int[] Scores(Instance primary) => [.. cluster.Nodes.Select(node => primary.Scores[node.Index])];

    private static decimal Share(Colocation colocation) =>
        colocation.Score == Score.Infinity ? 1 : (decimal)colocation.Score / Score.Infinity;

    private void MergeFrom(Instance source, int[] scores, Weight weight, bool heeds)
    {
        var candidates = 0;
        foreach (var node in cluster.Nodes) candidates += node.CanRun && scores[node.Index] > -Score.Infinity ? 1 : 0;
        (visitsLeft, hasChoice) = (visitBudget, candidates > 1);
        visitedBeyondBudget.Clear();
        Merge(source, scores, weight, heeds);
    }

    // Indirect dependents are weighted by their own constraint, negatively if the first one is negative. Preferences
    // that would exclude every node are ignored.
    private void Merge(Instance source, int[] scores, Weight weight, bool heeds)
    {
        if (!merging.Add(source)) return;
        // A group's preferences are on its first member, and its dependents on its last.
        var isGroup = source is { Kind: ResourceKind.Group, Members.Count: > 0 };
        if (isGroup) Merge(source.Members[0], scores, weight, heeds);
        var work = isGroup ? scores : Add(source, scores, weight);
        var isAvailable = AnyAvailable(work);
        if (isAvailable || !heeds)
        {
            work.CopyTo(scores, 0);
            if (isAvailable) MergeDependents(isGroup ? source.Members[^1] : source, scores, weight);
            if (weight.WithoutHarm) scores.AsSpan().Replace(Excluded, 1);
        }

        merging.Remove(source);
    }

    private void MergeDependents(Instance primary, int[] scores, Weight weight)
    {
        foreach (var next in primary.WithThis)
        {
            if (!next.HasInfluence || !MayVisit(next)) continue;
            var factor = Math.Sign(weight.Factor) * Share(next);
            Merge(next.Whole, scores, new Weight(next.NodeAttribute, factor, weight.WithoutHarm), heeds: true);
        }
    }

    // Beyond the budget a dependent counts once, and only if it can rule out one of several nodes.
    private bool MayVisit(Colocation next) => --visitsLeft >= 0
        || (hasChoice && next.Score >= Score.Infinity && visitedBeyondBudget.Add(next.Whole));

    // The result is valid until the next call.
    private int[] Add(Instance source, int[] scores, Weight weight)
    {
        scores.CopyTo(trial, 0);
        foreach (var node in cluster.Nodes)
        {
            if (trial[node.Index] == Excluded) continue;
            var preference = BestPreference(source, node, weight.Attribute);
            // An anti-colocated dependent's negative score must not attract the primary.
            if (preference < 0 && weight.Factor < 0) continue;
            var sum = Score.Add(trial[node.Index], Weigh(preference, weight.Factor));
            if (weight.WithoutHarm && sum < 0 && trial[node.Index] >= 0) sum = trial[node.Index] > 0 ? Excluded : 0;
            trial[node.Index] = sum;
        }

        return trial;
    }

    private int BestPreference(Instance dependent, NodeView node, string attribute)
    {
        if (attribute == "#uname") return dependent.Scores[node.Index];
        var best = -Score.Infinity;
        foreach (var other in cluster.Nodes)
        {
            if (other.CanRun && ColocationScores.SamePlace(other, node, attribute))
                best = Math.Max(best, dependent.Scores[other.Index]);
        }

        return best;
    }

    private static int Weigh(int preference, decimal factor)
    {
        if (preference == 0 || factor == 1) return preference;
        var product = preference * factor;
        if (product == 0) return 0;
        var weighed = decimal.Round(product, MidpointRounding.AwayFromZero);
        // A preference that rounds to zero still counts, with the colocation's sign, as in Pacemaker.
        if (weighed == 0) weighed = factor < 0 ? -1 : 1;
        return (int)Math.Clamp(weighed, -Score.Infinity, Score.Infinity);
    }

    private bool AnyAvailable(int[] scores)
    {
        for (var node = 0; node < scores.Length; node++)
        {
            if (scores[node] >= 0 && cluster.Nodes[node].CanRun) return true;
        }

        return false;
    }

    // Preferences apply to nodes with equal Attribute, scaled by Factor. WithoutHarm: they exclude no node.
    private readonly record struct Weight(string Attribute, decimal Factor, bool WithoutHarm);
}
