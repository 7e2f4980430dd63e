using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Journal;

/// <summary>
/// A compact set of event ids. Nodes number events from 1 in each generation, so missing ones are gaps.
/// </summary>
internal sealed class KnownEvents
{
    private const int MaxRanges = 64;
    private readonly Dictionary<string, SortedSet<long>> generations = new(StringComparer.Ordinal);

    /// <summary>False if the event is already known, or has no number.</summary>
    public bool Add(ClusterEvent happened)
    {
        if (!TrySplit(happened.Id, out var generation, out var number)) return false;
        if (!generations.TryGetValue(generation, out var numbers)) generations.Add(generation, numbers = []);
        return numbers.Add(number);
    }

    /// <summary>
    /// Each generation's numbers as ranges, <c>1-40,57-60</c>; only the newest if there are too many.
    /// </summary>
    public Dictionary<string, string> Describe() =>
        generations.ToDictionary(static generation => generation.Key,
            static generation => string.Join(',', Ranges(generation.Value).TakeLast(MaxRanges)),
            StringComparer.Ordinal);

    public static bool Has(IReadOnlyDictionary<string, string> described, ClusterEvent happened) =>
        !TrySplit(happened.Id, out var generation, out var number)
        || (described.TryGetValue(generation, out var ranges) && ranges.Split(',').Any(range => Covers(range, number)));

    private static bool Covers(string range, long number)
    {
        var ends = range.Split('-');
        return long.TryParse(ends[0], CultureInfo.InvariantCulture, out var first)
            && long.TryParse(ends[^1], CultureInfo.InvariantCulture, out var last) && first <= number && number <= last;
    }

    private static IEnumerable<string> Ranges(SortedSet<long> numbers)
    {
        long first = 0, last = 0;
        foreach (var number in numbers)
        {
            if (first > 0 && number == last + 1)
            {
                last = number;
                continue;
            }

            if (first > 0) yield return string.Create(CultureInfo.InvariantCulture, $"{first}-{last}");
            first = last = number;
        }

        if (first > 0) yield return string.Create(CultureInfo.InvariantCulture, $"{first}-{last}");
    }

    // node/generation/number
    private static bool TrySplit(string id, out string generation, out long number)
    {
        var slash = id.LastIndexOf('/');
        generation = slash > 0 ? id[..slash] : "";
        number = 0;
        return slash > 0 && Unsigned.TryParse(id.AsSpan(slash + 1), out number) && number > 0;
    }
}
