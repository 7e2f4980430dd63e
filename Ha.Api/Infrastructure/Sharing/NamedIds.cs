using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Infrastructure.Sharing;

/// <summary>Ids for objects that are put by name. Nodes that create the same one at once then have one, not two.
/// </summary>
internal static class NamedIds
{
    /// <param name="used">The ids of present and deleted objects.</param>
    public static string Of(string prefix, string name, int digits, IEnumerable<string> used) =>
        Enumerable.Range(0, int.MaxValue)
            .Select(number => prefix + Secrets.HashOf($"{number} {name}")[..digits]).Except(used).First();
}
