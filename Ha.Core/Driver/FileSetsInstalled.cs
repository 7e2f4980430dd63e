namespace Ha.Core.Driver;

/// <summary>The managed files on this node have changed.</summary>
public sealed class FileSetsInstalled(ImmutableArray<InstalledFileSet> sets) : ResourceInput
{
    /// <summary>All sets that belong to a resource.</summary>
    public ImmutableArray<InstalledFileSet> Sets { get; } = sets;
}
