using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>What one version has made of a path. It stays until a version that has seen it changes the path.</summary>
/// <param name="File">Null for a removal. A revision stores it only if it is not in use.</param>
internal sealed record FileValue(string Path, string Writer, long Version, ManagedFile? File, bool IsInUse = false);

/// <summary>
/// The values of a set's paths, except generated ones. A path has several after concurrent changes. Unlike a comparison
/// with a common version, this needs no history, and works for any number of diverged nodes. Immutable.
/// </summary>
internal sealed class FileValues
{
    /// <summary>A forgotten removal no longer conflicts with a change on a node that has been away as long.</summary>
    private const int MaxRemovals = 256;

    private readonly ILookup<string, FileValue> byPath;

    private FileValues(IEnumerable<FileValue> values) => byPath = values.ToLookup(static value => value.Path);

    public IEnumerable<FileValue> this[string path] => byPath[path];

    private IEnumerable<FileValue> All => byPath.SelectMany(static values => values);

    /// <summary>A file without a value, as in a revision of an older release, counts as set by that revision.</summary>
    public static FileValues Of(Revision? revision, FileSetContent? content)
    {
        if (revision is not { History: [var newest, ..] }) return new([]);
        var (files, stored) = (Tracked(content), revision.Values ?? []);
        return new(stored
            .Select(value =>
                value.IsInUse ? value with { File = files.GetValueOrDefault(value.Path), IsInUse = false } : value)
            .Concat(files.Values.ExceptBy(stored.Select(static value => value.Path), static file => file.Path)
                .Select(file => new FileValue(file.Path, newest.Writer, newest.Summary.Version, file))));
    }

    /// <summary>Keeps each value that the other side either has too, or has not seen.</summary>
    public static FileValues Merge(
        Revision winner, FileSetContent winnerContent, Revision loser, FileSetContent loserContent)
    {
        var (won, lost) = (Of(winner, winnerContent), Of(loser, loserContent));
        var added = new FileValues(lost.All.Where(value => !HasSeen(winner, value, loser) && !IsRepeated(value)));
        return new(won.All
            .Where(value => lost[value.Path].Contains(value) || !(HasSeen(loser, value, winner) || IsReplaced(value)))
            .Union(added.All));

        bool IsRepeated(FileValue value) => RepetitionOn(winner, value, loser) is not null && won[value.Path].Any();

        bool IsReplaced(FileValue value) => added[value.Path].Any() && RepetitionOn(loser, value, winner) is { } same
            && lost[value.Path].All(later => later.Version > same.Summary.Version);
    }

    /// <summary>The paths that have a value which is not in use, with the newest such value.</summary>
    public List<FileValue> Unused(FileSetContent? content)
    {
        var files = Tracked(content);
        return [.. byPath.Select(values => values.Where(value => value.File != files.GetValueOrDefault(values.Key))
            .MaxBy(static value => (value.Version, value.File?.Hash))).OfType<FileValue>()
            .OrderBy(static value => value.Path, StringComparer.Ordinal)];
    }

    /// <summary>Whether a later change has replaced the file that is in use, as opposed to a concurrent one.</summary>
    public bool Replaces(FileSetContent content, string path) =>
        content.Files.FirstOrDefault(file => file.Path == path) is var current
        && byPath[path].All(value => value.File != current);

    /// <summary>Replaces all values of some paths by what a version has there.</summary>
    public FileValues With(IEnumerable<string> paths, FileSetContent content, string writer, long version)
    {
        var (files, written) = (Tracked(content), paths.ToHashSet());
        return new(All.Where(value => !written.Contains(value.Path)).Concat(
            written.Select(path => new FileValue(path, writer, version, files.GetValueOrDefault(path)))));
    }

    /// <summary>Keeps values that a version has not seen, so that they count as concurrent with its own.</summary>
    public FileValues Including(IEnumerable<FileValue> unseen) => new(All.Union(unseen));

    /// <summary>Like <see cref="With"/>, but a value that wins stays the same change, which a later one replaces.
    /// </summary>
    public FileValues Choose(IEnumerable<string> paths, FileSetContent content, string writer, long version)
    {
        var (files, decided) = (Tracked(content), paths.ToHashSet());
        var kept = new FileValues(
            All.Where(value => !decided.Contains(value.Path) || value.File == files.GetValueOrDefault(value.Path)));
        return kept.With(decided.Where(path => !kept[path].Any()), content, writer, version);
    }

    /// <summary>The form that a revision stores.</summary>
    public ImmutableArray<FileValue> Pack(FileSetContent content)
    {
        var files = Tracked(content);
        var forgotten = byPath.Where(values => !files.ContainsKey(values.Key) && values.All(IsRemoval))
            .SelectMany(static values => values).OrderByDescending(static value => value.Version).Skip(MaxRemovals);
        return [.. All.Except(forgotten).OrderBy(static value => value.Path, StringComparer.Ordinal).Select(value =>
            value.File == files.GetValueOrDefault(value.Path) ? value with { File = null, IsInUse = true } : value)];
    }

    private static bool IsRemoval(FileValue value) => value.File is null;

    // After a change of the coordinator, both sides may have committed the same rollout.
    private static HistoryEntry? RepetitionOn(Revision side, FileValue value, Revision origin) =>
        origin.Find(value.Version) is { } entry && entry.Writer == value.Writer
            ? side.Committed(entry.RolloutId) : null;

    // A writer that even the value's own revision has forgotten is older than any divergence.
    private static bool HasSeen(Revision side, FileValue value, Revision origin) =>
        side.Includes(value.Writer, value.Version) || !origin.Includes(value.Writer, value.Version);

    private static Dictionary<string, ManagedFile> Tracked(FileSetContent? content) => (content?.Files ?? [])
        .Where(static file => file.Origin != FileOrigin.Services).ToDictionary(static file => file.Path);
}
