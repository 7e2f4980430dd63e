using Ha.Core.Policy.Working;

namespace Ha.Core.Policy.Allocation;

/// <summary>
/// Lets dependents follow their placed primaries. The other direction: <see cref="DependentPreferences"/>.
/// </summary>
internal sealed class ColocationScores(WorkingCluster cluster)
{
    public void Follow(Instance dependent, Colocation colocation)
    {
        if (colocation is { Primary: { Kind: ResourceKind.Clone } clone, Whole: { Kind: ResourceKind.Clone } own }
            && own.Clone!.Interleave && own.Clone.NodeMax == clone.Clone!.NodeMax)
        {
            // Instances of interleaved clones are placed in pairs.
            if (PartnerOnBestNode(dependent, clone) is { } partner)
                Follow(dependent, colocation with { Primary = partner });
            else if (colocation.Score >= Score.Infinity)
                dependent.Scores.BanEverywhere(new NodeReason(NodeReasonKind.LacksInstance, clone.Id));
            return;
        }

        if (colocation.Primary is { Kind: ResourceKind.Clone } several && Math.Abs(colocation.Score) < Score.Infinity)
        {
            foreach (var copy in several.Members)
            {
                if (copy.Outermost != dependent.Outermost) Follow(dependent, colocation with { Primary = copy });
            }

            return;
        }

        if (colocation is { Primary.Kind: ResourceKind.Clone, Score: >= Score.Infinity }
            && cluster.Options.Pacemaker.TakesNodeForAttribute)
            colocation = colocation with { NodeAttribute = "#uname" };
        var places = Places(dependent, colocation);
        var change = new int[cluster.Nodes.Length];
        foreach (var node in cluster.Nodes)
        {
            var together = places.Exists(place => SamePlace(place, node, colocation.NodeAttribute));
            change[node.Index] = together ? Attraction(colocation, node)
                : colocation.Score >= Score.Infinity ? -Score.Infinity
                // A positive colocation with an unplaced primary lowers the score of every node.
                : places.Count == 0 && colocation.Score > 0 ? -colocation.Score : 0;
        }

        // An optional colocation must not leave the dependent without a node.
        if (Math.Abs(colocation.Score) < Score.Infinity
            && !AnyAvailable(change.Length, node => Score.Add(dependent.Scores[node], change[node]))) return;
        for (var node = 0; node < change.Length; node++)
        {
            if (change[node] != 0)
                dependent.Scores.Add(node, change[node], ReasonOf(colocation, change[node], places));
        }
    }

    private static NodeReason ReasonOf(Colocation colocation, int change, List<NodeView> places)
    {
        var primary = colocation.Primary.Id;
        if (change > 0) return new(NodeReasonKind.RunsPrimary, primary);
        if (colocation.Score <= -Score.Infinity) return new(NodeReasonKind.MustBeApart, primary);
        // A positive score is subtracted only while the primary runs nowhere.
        if (colocation.Score < 0) return new(NodeReasonKind.ShouldBeApart, primary);
        return new(NodeReasonKind.LacksPrimary, primary, string.Join(", ", places.Select(static place => place.Name)));
    }

    // A mandatory colocation only excludes other nodes, so scores against the primary's node still count. Any clone
    // instance will do; the one with the highest score on its node attracts most.
    private int Attraction(Colocation colocation, NodeView node)
    {
        if (colocation.Score < Score.Infinity) return colocation.Score;
        if (cluster.Options.Pacemaker.LikesCopiesAlike) return 0;
        if (colocation.Primary.Kind != ResourceKind.Clone) return 0;
        // The location of an unmanaged resource expresses no preference.
        return colocation.Primary.Primitives.FirstOrDefault(instance => instance.Target == node)
            is { Managed: true } copy ? copy.Scores[node.Index] : 0;
    }

    private static Instance? PartnerOnBestNode(Instance dependent, Instance clone)
    {
        Instance? best = null;
        NodeView? on = null;
        foreach (var copy in clone.Members)
        {
            if (copy.Location is not { } node || copy.Primitives.Any(instance => instance.Blocked)) continue;
            if (on is not null && !IsBetter(dependent, node, on)) continue;
            (best, on) = (copy, node);
        }

        return best;
    }

    private static bool IsBetter(Instance dependent, NodeView node, NodeView than)
    {
        var (a, b) = (Usable(node), Usable(than));
        if (a != b) return a > b;
        if (node.Assigned != than.Assigned) return node.Assigned < than.Assigned;
        return string.CompareOrdinal(node.Name, than.Name) < 0;

        int Usable(NodeView one) => one.CanRun ? dependent.Scores[one.Index] : -Score.Infinity;
    }

    private bool AnyAvailable(int count, Func<int, int> score)
    {
        for (var node = 0; node < count; node++)
        {
            if (score(node) >= 0 && cluster.Nodes[node].CanRun) return true;
        }

        return false;
    }

    // A group's location is that of its last member for a mandatory colocation, else that of its first.
    private static List<NodeView> Places(Instance dependent, Colocation colocation)
    {
        var primary = colocation.Primary;
        switch (primary.Kind)
        {
            case ResourceKind.Group:
                var member = colocation.Score >= Score.Infinity ? primary.Members[^1] : primary.Members[0];
                return Placed(member) is { } place ? [place] : [];
            case ResourceKind.Clone:
                var must = colocation.Score >= Score.Infinity;
                return [.. primary.Members.Where(copy => copy.Outermost != dependent.Outermost
                        && !(must && copy.Primitives.Any(instance => instance.Blocked)))
                    .Select(copy => copy.Location).OfType<NodeView>()];
            case ResourceKind.Primitive:
                break;
        }

        return Placed(primary) is { } single ? [single] : [];
    }

    private static NodeView? Placed(Instance primitive) => primitive.NextRole == Role.Stopped ? null : primitive.Target;

    // Nodes that lack the attribute are in the same place, too.
    internal static bool SamePlace(NodeView a, NodeView b, string attribute) => attribute == "#uname" ? a == b
        : string.Equals(a.Attribute(attribute), b.Attribute(attribute), StringComparison.OrdinalIgnoreCase);
}
