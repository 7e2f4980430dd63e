namespace Ha.Core.Configuration.Versions;

/// <summary>The valid configuration that one node has.</summary>
public sealed record MergeSide(string Node, ConfigurationDocument Document);

/// <summary>
/// Combines two configurations object by object. It adds each side's changes to the other side, as far as that is
/// possible. The objects in which the two results differ are conflicts, so either choice of a side is valid.
/// </summary>
public sealed class ConfigurationMerge
{
    /// <param name="basis">The last version that both had. Without it, every difference is a conflict.</param>
    /// <param name="inUse">The side whose objects stay in use if they conflict.</param>
    /// <param name="keepsSites">Whether a valid result may be put into use without an operator.</param>
    public ConfigurationMerge(ConfigurationDocument? basis, MergeSide inUse, MergeSide other,
        Func<ConfigurationDocument, bool> isValid, Func<ConfigurationDocument, bool>? keepsSites = null)
    {
        var old = basis is null ? null : ConfigurationObjects.Of(basis);
        var (first, second) = (ConfigurationObjects.Of(inUse.Document), ConfigurationObjects.Of(other.Document));
        var merged = new ChangeSelection(
            old, first, second, document => isValid(document) && keepsSites?.Invoke(document) != false).Apply();
        var alternative = new ChangeSelection(old, second, first, isValid).Apply();
        var differing = first.Names.Union(second.Names).Where(name => first[name] != second[name]).ToList();
        Conflicts = differing.FindAll(name => merged[name] != alternative[name]);
        InUseChanges = [.. differing.Except(Conflicts).Where(name => merged[name] == first[name])];
        OtherChanges = [.. differing.Except(Conflicts).Except(InUseChanges)];

        // An earlier conflict ends if either side has resolved it.
        var (own, theirs) = (inUse.Document.Conflicts, other.Document.Conflicts);
        var resolved = (basis?.Conflicts ?? []).Select(Identity)
            .Except(own.Select(Identity).Intersect(theirs.Select(Identity)));
        var unused = Conflicts
            .Select(name =>
                new UnusedVersion { Name = name, Node = other.Node, InUse = inUse.Node, Value = alternative[name] })
            .Concat(own.Concat(theirs).ExceptBy(resolved, Identity)).DistinctBy(Identity)
            .Where(version => version.Value != merged[version.Name]);
        Document = merged.ToDocument() with
        {
            Conflicts = [.. unused.GroupBy(static version => version.Name).SelectMany(Distinguish)],
        };
    }

    /// <summary>The result, which has no version. It is valid unless the conflicts make it too large.</summary>
    public ConfigurationDocument Document { get; }

    /// <summary>The objects that only the side in use has changed, such as <c>services/shop</c>.</summary>
    public IReadOnlyList<string> InUseChanges { get; }

    public IReadOnlyList<string> OtherChanges { get; }

    /// <summary>The objects for which this merge opens a conflict.</summary>
    public IReadOnlyList<string> Conflicts { get; }

    private static (string, string?) Identity(UnusedVersion version) => (version.Name, version.Value);

    // After several merges one node may have had several versions, and an operator must be able to name each.
    private static IEnumerable<UnusedVersion> Distinguish(IEnumerable<UnusedVersion> versions)
    {
        var inUse = versions.First().InUse;
        HashSet<string> taken = [inUse];
        foreach (var version in versions)
        {
            var node = version.Node;
            for (var number = 2; !taken.Add(node); number++) node = $"{version.Node.Split(':')[0]}:{number}";
            yield return version with { Node = node, InUse = inUse };
        }
    }
}
