namespace Ha.Core.Primitives;

public static class Sets
{
    /// <summary>Replaces <c>UnionWith</c>, which in .NET 11.0.0 can throw on a set that removals have emptied.</summary>
    public static void AddRange<T>(this ISet<T> set, IEnumerable<T> items)
    {
        foreach (var item in items) set.Add(item);
    }
}
