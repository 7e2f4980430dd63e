using Ha.Simulation.Oracle;

namespace Ha.Simulation;

/// <summary>Finds few seeds that together reach every coverage mark that a whole batch reaches.</summary>
public sealed class SeedCover
{
    private readonly SortedDictionary<ulong, HashSet<CoverageMark>> reached = [];

    /// <summary>Records the marks of one seed.</summary>
    public void Add(ulong seed, Coverage coverage) =>
        reached[seed] = [.. Enum.GetValues<CoverageMark>().Where(mark => coverage[mark] > 0)];

    /// <summary>The seeds, in ascending order. Without any one of them a mark is lost.</summary>
    public ImmutableArray<ulong> Choose()
    {
        var rarestFirst = reached.Values.SelectMany(static marks => marks).CountBy(static mark => mark)
            .OrderBy(static mark => (mark.Value, mark.Key)).Select(static mark => mark.Key).ToList();
        var missing = rarestFirst.ToHashSet();
        var chosen = new List<ulong>();
        // A rare mark leaves the least choice, and its seeds reach most common marks as well.
        foreach (var mark in rarestFirst.Where(missing.Contains))
        {
            var best = reached.Where(seed => seed.Value.Contains(mark))
                .MaxBy(seed => seed.Value.Count(missing.Contains));
            chosen.Add(best.Key);
            missing.ExceptWith(best.Value);
        }

        foreach (var seed in chosen.ToList())
        {
            if (reached[seed].IsSubsetOf(chosen.Where(other => other != seed).SelectMany(other => reached[other])))
                chosen.Remove(seed);
        }

        return [.. chosen.Order()];
    }
}
