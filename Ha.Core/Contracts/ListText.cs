namespace Ha.Core.Contracts;

/// <summary>Lists in sentences.</summary>
public static class ListText
{
    /// <summary>As in "a, b and c".</summary>
    public static string And(IEnumerable<string> items) => items.ToArray() is [_, .., var last] all
        ? $"{string.Join(", ", all[..^1])} and {last}" : string.Concat(items);
}
