namespace Ha.Core.Primitives;

/// <summary>
/// Finds the known name closest to a misspelled one. Use one instance per configuration: one with many errors gets
/// advice for the first of them.
/// </summary>
public sealed class NearestName
{
    private const int MaxComparedLength = 64;

    /// <summary>Limits the character comparisons for one configuration to tens of milliseconds.</summary>
    private const int MaxCompared = 4_000_000;

    private int compared;

    /// <summary>Null if no name is close, or the comparison budget is used up.</summary>
    public string? Find(string name, IEnumerable<string> known)
    {
        if (name.Length > 2 * MaxComparedLength || compared > MaxCompared) return null;
        var plain = Plain(name);
        if (plain.Length is 0 or > MaxComparedLength) return null;
        string? best = null;
        var min = int.MaxValue;
        foreach (var candidate in known)
        {
            if (candidate.Length > 2 * MaxComparedLength) continue;
            compared += (plain.Length + 1) * (candidate.Length + 1);
            if (compared > MaxCompared) break;
            var other = Plain(candidate);
            var distance = other == plain ? 0
                // Pacemaker has longer and shorter names for the same fields: resource-stickiness, with-rsc.
                : plain.Length > 3 && (plain.EndsWith(other, StringComparison.Ordinal)
                    || other.EndsWith(plain, StringComparison.Ordinal)
                    || plain.StartsWith(other, StringComparison.Ordinal)
                    || other.StartsWith(plain, StringComparison.Ordinal)) ? 1
                // Transposed letters count as one typo.
                : plain.Length == other.Length && plain.Order().SequenceEqual(other.Order()) ? 1
                : Distance(plain, other);
            if (distance >= min || distance > 1 + (plain.Length / 4)) continue;
            (best, min) = (candidate, distance);
        }

        return best;
    }

    // Pacemaker writes no-quorum-policy and stop_start.
    private static string Plain(string name) =>
        string.Concat(name.Where(char.IsLetterOrDigit).Select(char.ToLowerInvariant));

    // Levenshtein's distance, row by row.
    public static int Distance(string a, string b)
    {
        var row = Enumerable.Range(0, b.Length + 1).ToArray();
        for (var i = 1; i <= a.Length; i++)
        {
            var diagonal = row[0];
            row[0] = i;
            for (var j = 1; j <= b.Length; j++)
            {
                var changed = diagonal + (a[i - 1] == b[j - 1] ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.Min(changed, Math.Min(row[j], row[j - 1]) + 1);
            }
        }

        return row[^1];
    }
}
