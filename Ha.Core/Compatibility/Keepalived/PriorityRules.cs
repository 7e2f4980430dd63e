namespace Ha.Core.Compatibility.Keepalived;

/// <summary>
/// Turns the priority and the weights of one node's group into a score, and a cost for each check. keepalived limits
/// the sum to 254, which costs can express only while at most one check fails.
/// </summary>
/// <param name="tracks">Each check once. Those without a weight do not count.</param>
internal sealed class PriorityRules(int priority, List<Track> tracks)
{
    private const int Owner = 255, MaxPriority = 254;

    /// <summary>The combinations of more checks are not compared.</summary>
    private const int MaxCompared = 12;

    private readonly List<Track> weighted = tracks.FindAll(static track => track.Weight != 0);

    /// <summary>The priority while no check costs anything.</summary>
    public int Score => Effective([]);

    /// <summary>The sum of all costs.</summary>
    public int TotalCost => weighted.Sum(CostOf);

    /// <summary>What the node loses while only this check counts against it.</summary>
    public int CostOf(Track track) => Math.Max(0, Score - (Unlimited - Math.Abs(track.Weight)));

    /// <summary>The combinations of failed checks in which the score is not keepalived's priority.</summary>
    public IEnumerable<(List<Track> Failed, int Priority, int Score)> Differences() =>
        from bits in Enumerable.Range(1, (1 << Math.Min(weighted.Count, MaxCompared)) - 1)
        where Unlimited > MaxPriority
        let failed = weighted.Where((_, index) => index < MaxCompared && (bits & (1 << index)) != 0).ToList()
        let score = Math.Max(1, Score - failed.Sum(CostOf))
        where score != Effective(failed)
        orderby failed.Count
        select (failed, Effective(failed), score);

    private int Unlimited =>
        priority + weighted.Sum(static track => Math.Max(0, track.IsReversed ? -track.Weight : track.Weight));

    private int Effective(List<Track> failed) => priority == Owner ? Owner
        : Math.Clamp(Unlimited - failed.Sum(static track => Math.Abs(track.Weight)), 1, MaxPriority);
}
