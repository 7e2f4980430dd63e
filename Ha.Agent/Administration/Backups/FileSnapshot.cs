using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Administration.Backups;

/// <summary>Temporary copies of files and directories, to return them to their present state.</summary>
internal sealed class FileSnapshot : IDisposable
{
    private readonly Staging copies = new();
    private readonly List<string> roots = [];

    // A directory sorts before its content.
    private readonly SortedDictionary<string, Entry> entries = new(StringComparer.Ordinal);

    /// <summary>Adds paths, which need not exist. Only a link that is named here is followed.</summary>
    public void Keep(params IEnumerable<string> paths)
    {
        var known = roots.Count;
        foreach (var given in paths)
        {
            var root = Path.TrimEndingDirectorySeparator(Path.GetFullPath(given));
            while (Path.GetDirectoryName(root) is { } parent && !Path.Exists(parent)) root = parent;
            roots.Add(root);
            if (FileStatus.Of(root, follow: false) is { IsLink: true } && Directory.Exists(root))
                roots.Add(Directory.ResolveLinkTarget(root, returnFinalTarget: true)!.FullName);
        }

        foreach (var (path, status) in roots.Skip(known).SelectMany(Walk))
        {
            if (entries.ContainsKey(path)) continue;
            var name = $"{entries.Count}";
            using var content = status.IsFile ? FileCollector.TryOpen(path) : null;
            if (status.IsFile) copies.Add(name, StagedEntry.Private, content);
            entries[path] = new(status, status.IsLink ? new FileInfo(path).LinkTarget! : copies.PathOf(name));
        }
    }

    /// <summary>Deletes what is new, and restores what has changed. No other process may write these files.</summary>
    /// <returns>What has failed.</returns>
    public List<string> Restore()
    {
        List<Exception?> errors = [];
        var present = roots.SelectMany(Walk).Distinct()
            .OrderByDescending(static found => found.Path, StringComparer.Ordinal).ToList();
        // Deleting comes first, because the disk may be full.
        foreach (var (path, status) in present)
        {
            if (entries.GetValueOrDefault(path)?.Status is { } before
                && (before.IsDirectory, before.IsLink) == (status.IsDirectory, status.IsLink)) continue;
            errors.Add(FileErrors.Catch(status.IsDirectory ? () => Directory.Delete(path) : () => File.Delete(path)));
        }

        foreach (var (path, entry) in entries)
        {
            if (FileStatus.Of(path, follow: false) != entry.Status)
                errors.Add(FileErrors.Catch(() => entry.Restore(path)));
        }

        return [.. errors.OfType<Exception>().Select(static error => error.Message)];
    }

    public void Dispose() => copies.Dispose();

    private static IEnumerable<(string Path, FileStatus Status)> Walk(string path) =>
        FileStatus.Of(path, follow: false) is not { } status ? []
        : (status.IsDirectory ? Directory.GetFileSystemEntries(path) : []).SelectMany(Walk).Prepend((path, status));

    /// <param name="Source">The copy of a file, or the target of a link.</param>
    private sealed record Entry(FileStatus Status, string Source)
    {
        private const int PermissionBits = 0xFFF;

        public void Restore(string path)
        {
            if (Status.IsLink)
            {
                File.Delete(path);
                File.CreateSymbolicLink(path, Source);
            }
            else if (Status.IsDirectory)
            {
                SetAccess(Directory.CreateDirectory(path, PrivateFile.DirectoryMode).FullName);
            }
            else if (Status.IsFile)
            {
                DurableFile.Replace(path, PrivateFile.Mode, file =>
                {
                    using var content = File.OpenRead(Source);
                    content.CopyTo(file);
                    SetAccess(file.DescriptorPath());
                });
            }
        }

        private void SetAccess(string path) =>
            Accounts.SetAccess(path, Status.Owner, Status.Group, (UnixFileMode)(Status.Mode & PermissionBits));
    }
}
