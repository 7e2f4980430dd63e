namespace Ha.Core.Contracts;

/// <summary>The version of a resource's managed files that a node has on disk.</summary>
/// <param name="Set">The name of the file set.</param>
/// <param name="Resource">The id of the resource.</param>
/// <param name="Changes">The number of submitted changes in that version; it ranks diverged versions.</param>
/// <param name="Version">The last committed version that the node has installed.</param>
/// <param name="Hash">Identifies the files, which during a rollout may be those of the next version.</param>
public sealed record InstalledFileSet(string Set, string Resource, long Changes, long Version, string Hash)
{
    /// <summary>Whether a node with the other version, or with none, has to catch up with this one.</summary>
    public bool Supersedes(InstalledFileSet? other) =>
        Hash != other?.Hash && (Changes, Version).CompareTo((other?.Changes ?? 0, other?.Version ?? 0)) > 0;
}
