namespace Ha.Core.Primitives;

/// <summary>Compares two texts line by line.</summary>
public static class LineDifference
{
    /// <summary>A longer diff is truncated.</summary>
    public const int MaxLines = 500;

    private const int Around = 3;

    // A table of this size costs a few milliseconds and 8 MB.
    private const int MaxCells = 2_000_000;

    /// <summary>The differences with three lines of context; empty if the texts are equal.</summary>
    public static ImmutableArray<ComparedLine> Of(ImmutableArray<string> before, ImmutableArray<string> after)
    {
        var begin = 0;
        while (begin < before.Length && begin < after.Length && before[begin] == after[begin]) begin++;
        if (begin == before.Length && begin == after.Length) return [];
        var (endBefore, endAfter) = (before.Length, after.Length);
        while (endBefore > begin && endAfter > begin && before[endBefore - 1] == after[endAfter - 1])
            (endBefore, endAfter) = (endBefore - 1, endAfter - 1);

        var all = new List<ComparedLine>();
        for (var i = Math.Max(0, begin - Around); i < begin; i++) all.Add(new(i + 1, i + 1, before[i]));
        Compare(before[begin..endBefore], after[begin..endAfter], begin, all);
        for (var i = 0; i < Around && endBefore + i < before.Length; i++)
            all.Add(new(endBefore + i + 1, endAfter + i + 1, before[endBefore + i]));
        return [.. all.Where((_, at) => IsNear(all, at)).Take(MaxLines)];
    }

    private static bool IsNear(List<ComparedLine> all, int at)
    {
        for (var i = Math.Max(0, at - Around); i <= at + Around && i < all.Count; i++)
            if (all[i] is not { Before: not null, After: not null }) return true;
        return false;
    }

    // Uses the longest common subsequence, or replaces the whole block if that would take too long.
    private static void Compare(
        ImmutableArray<string> before, ImmutableArray<string> after, int offset, List<ComparedLine> all)
    {
        var width = after.Length + 1;
        var isSmall = (before.Length + 1L) * width <= MaxCells;
        var common = isSmall ? CommonParts(before, after) : [];
        var (i, j) = (0, 0);
        while (i < before.Length || j < after.Length)
        {
            if (isSmall && i < before.Length && j < after.Length && before[i] == after[j])
            {
                all.Add(new(offset + i + 1, offset + j + 1, before[i]));
                (i, j) = (i + 1, j + 1);
            }
            else if (i < before.Length && (j == after.Length || !isSmall
                || common[((i + 1) * width) + j] >= common[(i * width) + j + 1]))
            {
                all.Add(new(offset + i + 1, null, before[i]));
                i++;
            }
            else
            {
                all.Add(new(null, offset + j + 1, after[j]));
                j++;
            }
        }
    }

    // The length of the longest common subsequence for each pair of suffixes.
    private static int[] CommonParts(ImmutableArray<string> before, ImmutableArray<string> after)
    {
        var width = after.Length + 1;
        var common = new int[(before.Length + 1) * width];
        for (var i = before.Length - 1; i >= 0; i--)
        {
            for (var j = after.Length - 1; j >= 0; j--)
            {
                common[(i * width) + j] = before[i] == after[j]
                    ? common[((i + 1) * width) + j + 1] + 1
                    : Math.Max(common[((i + 1) * width) + j], common[(i * width) + j + 1]);
            }
        }

        return common;
    }
}
