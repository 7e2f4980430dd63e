namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The stored record of what a node has installed of one set.</summary>
/// <param name="Manifest">The files of the last committed version that it has installed; null if none.</param>
/// <param name="Changes">That version's <see cref="Revision.Changes"/>.</param>
/// <param name="Attempt">An installation on top of that version, which is yet to be kept or undone.</param>
/// <param name="OverwritesAll">Whether all files must be installed again, because an attempt cannot be undone.</param>
internal sealed record Installation(
    string? Manifest = null, long Version = 0, long Changes = 0, Attempt? Attempt = null, bool OverwritesAll = false);

/// <summary>An installation that can be undone. It is stored before the first file changes.</summary>
/// <param name="Before">The previous manifest, without the drifted files that are overwritten.</param>
/// <param name="After">The new manifest.</param>
/// <param name="RolloutId">The rollout; null when the node catches up.</param>
/// <param name="IsVerified">Whether the files are installed and the service works with them.</param>
internal sealed record Attempt(string? Before, string After, string? RolloutId, bool IsVerified = false);
