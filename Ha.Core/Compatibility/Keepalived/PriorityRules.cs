namespace Ha.Core.Compatibility.Keepalived;

/// <param name="Weight">As in keepalived: 0 means FAULT, a bonus is positive, and a penalty negative.</param>
internal record CheckWeight(string Check, int Weight, bool IsReversed);

/// <summary>What keepalived and the cluster make of the checks that count against a node.</summary>
internal sealed record Ranking(ImmutableArray<string> Failed, int Priority, int Score);

/// <summary>
/// Turns the priority and the weights of one node's group into a score, and a cost for each check. keepalived limits
/// the sum to 254, which costs can express only while at most one check fails.
/// </summary>
/// <param name="tracks">Each check once. Those without a weight do not count.</param>
internal sealed class PriorityRules(int priority, IEnumerable<CheckWeight> tracks)
{
    private const int Owner = 255, MaxPriority = 254;

    /// <summary>The combinations of more checks are not compared.</summary>
    private const int MaxCompared = 12;

    private readonly List<CheckWeight> weighted = [.. tracks.Where(static track => track.Weight != 0)];

    /// <summary>The priority while no check costs anything.</summary>
    public int Score => Effective([]);

    /// <summary>The sum of all costs.</summary>
    public int TotalCost => weighted.Sum(CostOf);

    private int Unlimited =>
        priority + weighted.Sum(static track => Math.Max(0, track.IsReversed ? -track.Weight : track.Weight));

    /// <summary>The rules of a node whose file is not at hand, as far as the configuration shows them.</summary>
    public static PriorityRules Of(ConfigurationDocument document, ConfiguredLocation score) => new(score.Score ?? 0,
        from rule in document.Locations
        where rule.Resource == score.Resource && rule is { Rule.Value: not null, Score: < 0 and >= -Owner }
        join check in document.Checks on rule.Rule!.Attribute equals check.Effect?.Attribute
        where check.Nodes.IsEmpty || check.Nodes.Contains(score.Node!)
        select new CheckWeight(check.Id, rule.Score!.Value, IsReversed: false));

    /// <summary>What the node loses while only this check counts against it.</summary>
    public int CostOf(CheckWeight track) => Math.Max(0, Score - (Unlimited - Math.Abs(track.Weight)));

    /// <summary>Each combination of failed checks, the smallest first.</summary>
    public IEnumerable<Ranking> Rankings(int maxChecks = MaxCompared) =>
        from bits in Enumerable.Range(0, 1 << Math.Min(weighted.Count, maxChecks))
        let failed = weighted.Where((_, index) => index < maxChecks && (bits & (1 << index)) != 0).ToList()
        orderby failed.Count
        select new Ranking(
            [.. failed.Select(static track => track.Check)], Effective(failed), Score - failed.Sum(CostOf));

    /// <summary>The combinations in which the limit of 254 makes the score differ from keepalived's priority.</summary>
    public IEnumerable<Ranking> Differences() => Unlimited <= MaxPriority ? []
        : Rankings().Where(static ranking => Math.Max(1, ranking.Score) != ranking.Priority);

    private int Effective(List<CheckWeight> failed) => priority == Owner ? Owner
        : Math.Clamp(Unlimited - failed.Sum(static track => Math.Abs(track.Weight)), 1, MaxPriority);
}
