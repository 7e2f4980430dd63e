namespace Ha.Core.Compatibility.Keepalived;

/// <summary>A combination of failed checks in which the cluster does not choose keepalived's owner.</summary>
/// <param name="Failed">The checks that count against each node.</param>
/// <param name="Before">The node that takes the group under keepalived; null if the group stays where it is.</param>
/// <param name="After">The same in the cluster.</param>
public sealed record OwnerDifference(
    string Group, ImmutableArray<(string Node, string Check)> Failed, string? Before, string? After)
{
    public string Describe()
    {
        var failed = string.Join(" and ", Failed.Select(static pair => $"{pair.Check} counts against {pair.Node}"));
        return $"if {(Failed.IsEmpty ? "no check fails" : failed)}, keepalived {Outcome(Before)}, but the cluster "
            + $"{Outcome(After)}. Choose priorities and weights whose sums stay between 1 and 254";
    }

    private string Outcome(string? node) => node is null ? $"leaves {Group} where it is" : $"gives {Group} to {node}";
}

/// <summary>Compares the owner of each group of a pair under keepalived and in the cluster.</summary>
internal static class OwnerComparison
{
    /// <summary>On each node. This bounds the combinations of a group to 4,096.</summary>
    private const int MaxChecks = 6;

    private const int MaxDifferences = 256;

    /// <param name="imported">The rules of the nodes whose files are at hand.</param>
    public static ImmutableArray<OwnerDifference> Of(
        ConfigurationDocument document, ImmutableDictionary<(string Group, string Node), PriorityRules> imported)
    {
        List<Ranking> Rankings(ConfiguredLocation score) =>
            [.. (imported.GetValueOrDefault((score.Resource, score.Node!)) ?? PriorityRules.Of(document, score))
                .Rankings(MaxChecks)];
        return [.. document.Locations.Where(static location => location.Node is not null)
            .GroupBy(static location => location.Resource).Select(static scores => scores.ToList())
            .Where(static scores => scores.Count == 2)
            .SelectMany(scores => Compare(scores[0], Rankings(scores[0]), scores[1], Rankings(scores[1])))
            .Take(MaxDifferences)];
    }

    private static IEnumerable<OwnerDifference> Compare(
        ConfiguredLocation one, List<Ranking> ofOne, ConfiguredLocation other, List<Ranking> ofOther)
    {
        string? Taker(int lead) => (lead > 0 ? one : lead < 0 ? other : null) is { Preempt: not false } higher
            ? higher.Node : null;
        return from left in ofOne
            from right in ofOther
            let before = Taker(left.Priority - right.Priority)
            let after = Taker(left.Score - right.Score)
            where before != after
            orderby left.Failed.Length + right.Failed.Length
            select new OwnerDifference(one.Resource,
            [
                .. left.Failed.Select(check => (one.Node!, check)),
                .. right.Failed.Select(check => (other.Node!, check)),
            ], before, after);
    }
}
