using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Administration.Backups;

/// <summary>Puts the files of a backup in place, and keeps every file that it replaces.</summary>
/// <param name="staging">The files, adapted to this node.</param>
/// <param name="previous">The directory for replaced files; created when it is needed.</param>
internal sealed class FileInstaller(BackupLayout layout, Staging staging, string previous)
{
    // These describe the host. A generation from a backup may be lower than the one that its peers know.
    // The list of replaced tokens stays too, or a token that has leaked would be valid again.
    private static readonly string[] KeptIfPresent =
    [
        .. RestorePlan.Identity, $"{BackupLayout.State}/{AgentPaths.HandedOverFile}",
        $"{BackupLayout.Api}/api/cluster-tokens.json",
    ];

    // An existing file elsewhere belongs to the host: its certificate authorities, or a certificate that it renews.
    private static readonly string[] Replaceable =
    [
        .. BackupLayout.OwnDirectories, BackupLayout.Config,
        .. new[] { "/etc/haproxy", "/etc/default", "/etc/sysconfig", "/etc/systemd" }.Select(BackupLayout.NameOf),
    ];

    // ha.cf comes last: a blank host has no cluster until all other files are there.
    private IEnumerable<KeyValuePair<string, StagedEntry>> Entries => staging.Entries
        .Where(static entry => BackupLayout.IsIn(entry.Key, BackupLayout.Files))
        .OrderBy(static entry => entry.Key == BackupLayout.HaCf);

    /// <summary>The paths that <see cref="Install"/> may change outside the product's own directories.</summary>
    public IEnumerable<string> Targets => Entries.Select(entry => layout.HostPath(entry.Key))
        .Where(static path => !Directory.Exists(path)).Concat(layout.Generated.Select(layout.HostPath));

    /// <summary>Checks that each file can take its place. Changes nothing.</summary>
    /// <returns>Warnings.</returns>
    public IEnumerable<string> Check()
    {
        foreach (var (name, entry) in Entries)
        {
            var path = layout.HostPath(name);
            if (FileStatus.Of(path) is { } present && !(entry.IsDirectory ? present.IsDirectory : present.IsFile))
            {
                throw new BackupException($"{path} is a {(entry.IsDirectory ? "directory" : "regular file")} in the "
                    + "backup, but not on this host; move it away and restore again");
            }
        }

        var users = Entries.Select(static entry => entry.Value.Owner).Distinct()
            .Where(static name => Accounts.UserId(name) is null).Select(static name => $"user {name}");
        var groups = Entries.Select(static entry => entry.Value.Group).Distinct()
            .Where(static name => Accounts.GroupId(name) is null).Select(static name => $"group {name}");
        var kept = Entries.Where(entry => !entry.Value.IsDirectory && BelongsToHost(entry.Key) && !IsSame(entry.Key));
        return
        [
            .. users.Concat(groups)
                .Select(static account => $"the {account} does not exist on this host, so root will own its files"),
            .. kept.Select(entry => $"{layout.HostPath(entry.Key)} differs from the backup and is kept; to restore it, "
                + "move it away and restore again with --force"),
        ];
    }

    /// <summary>Installs the files. The services must be stopped.</summary>
    public void Install()
    {
        // A leftover write-ahead log or journal file would be mixed with the restored state.
        foreach (var directory in BackupLayout.OwnDirectories.Where(staging.Entries.ContainsKey)) Clear(directory);
        foreach (var directory in layout.Generated) Clear(directory);
        Keep(RestorePlan.NodeInfo, remove: true);
        foreach (var (name, entry) in Entries)
        {
            if (entry.IsDirectory) InstallDirectory(name, entry);
            else InstallFile(name, entry);
        }
    }

    private void InstallDirectory(string name, StagedEntry entry)
    {
        var path = layout.HostPath(name);
        // Directories such as /etc belong to the host.
        if (Directory.Exists(path) && !BackupLayout.OwnDirectories.Any(own => BackupLayout.IsIn(name, own))) return;
        Directory.CreateDirectory(path);
        entry.ApplyTo(path);
    }

    private void InstallFile(string name, StagedEntry entry)
    {
        var path = layout.HostPath(name);
        if ((File.Exists(path) && KeptIfPresent.Contains(name)) || BelongsToHost(name)) return;
        if (IsSame(name))
        {
            entry.ApplyTo(path);
            return;
        }

        Keep(name, remove: false);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        Archive.WriteFile(path, file =>
        {
            using var content = File.OpenRead(staging.PathOf(name));
            content.CopyTo(file);
            entry.ApplyTo(file.Name);
        });
    }

    private bool BelongsToHost(string name) => FileStatus.Of(layout.HostPath(name)) is not null
        && !Replaceable.Any(directory => BackupLayout.IsIn(name, directory));

    private bool IsSame(string name) => FileStatus.Of(layout.HostPath(name)) is not null
        && Hash(layout.HostPath(name)).AsSpan().SequenceEqual(Hash(staging.PathOf(name)));

    private void Clear(string directory)
    {
        if (!Directory.Exists(layout.HostPath(directory))) return;
        foreach (var path in Directory.GetFileSystemEntries(layout.HostPath(directory)))
        {
            var name = $"{directory}/{Path.GetFileName(path)}";
            var status = FileStatus.Of(path, follow: false);
            if (status is { IsDirectory: true }) Clear(name);
            else if (status is not { IsFile: true }) File.Delete(path);
            else if (!KeptIfPresent.Contains(name)) Keep(name, remove: true);
        }
    }

    private void Keep(string name, bool remove)
    {
        var path = layout.HostPath(name);
        if (FileStatus.Of(path) is null) return;
        var copy = previous + name[BackupLayout.Files.Length..];
        Directory.CreateDirectory(previous, Staging.OwnerOnlyDirectory);
        Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
        if (remove) File.Move(path, copy, overwrite: true);
        else File.Copy(path, copy, overwrite: true);
    }

    private static byte[] Hash(string path)
    {
        using var file = File.OpenRead(path);
        return SHA256.HashData(file);
    }
}
