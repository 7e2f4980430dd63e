using Ha.Agent.Administration.Provisioning;
using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Monitoring.Incidents;
using Ha.Agent.Node.State;

namespace Ha.Agent.Administration.Backups;

/// <summary>Copies the files of a running node into a staging directory.</summary>
internal sealed class FileCollector(BackupLayout layout, Staging staging)
{
    private const int MaxDepth = 12;

    // Locks, temporary files, and what describes this host rather than the cluster. Logs go with their databases.
    private static readonly string[] SkippedEndings =
    [
        ".lock", ".new", ".db-shm", ".db-journal", ".db" + DatabaseCopy.LogSuffix, "/api-certificates.json",
        "/" + AgentPaths.HandedOverFile, "/" + ArchiveProcess.DirectoryName, "/" + AgentPaths.NewClusterFile,
        "/" + SetupFileCopies.DirectoryName, "/" + AgentPaths.PendingSetupFile, "/" + AgentPaths.SettingsDirectory,
        // Its observations would be outdated at a restore. ha-api's archive has the incidents.
        "/" + IncidentFile.Name,
        // A node may be restored at another address.
        "/" + OwnAddressFile.Name,
        // Hundreds of megabytes, and no part of the configuration.
        "/api/statistics.db", "/api/requests",
    ];

    /// <param name="serviceFiles">Absolute paths of further files and directories.</param>
    public void AddCluster(IEnumerable<string> serviceFiles)
    {
        Add(BackupLayout.Config);
        foreach (var name in BackupLayout.OwnDirectories.Concat(BackupLayout.ServiceDefaults)) Add(name);
        // After the configuration, so that the store has the certificates that its services name.
        AddFileStore();
        foreach (var name in serviceFiles.Concat(FilesInEnvironment()).Select(BackupLayout.NameOf))
        {
            if (name == BackupLayout.Files || staging.Entries.ContainsKey(name) || IsGenerated(name)
                || FileStatus.Of(layout.HostPath(name)) is null) continue;
            AddParents(name);
            Add(name);
        }

        new TicketKeyFiles(staging).Omit();
    }

    public void AddNodeFiles()
    {
        foreach (var name in BackupLayout.NodeFiles) Add(name);
    }

    /// <summary>The values that the environment files of ha-api and ha-web set.</summary>
    public static IEnumerable<(string Name, string Value)> Settings(BackupLayout layout) =>
        BackupLayout.EnvironmentFiles.Select(layout.HostPath).Where(File.Exists).SelectMany(File.ReadAllLines)
            .Select(static line => line.Trim().Split('=', 2))
            .Where(static parts => parts.Length == 2 && !parts[0].StartsWith('#'))
            .Select(static parts => (parts[0].Trim(), parts[1].Trim('"', '\'', ' ')));

    /// <summary>Opens a file that its owner may be writing; null if it was deleted meanwhile.</summary>
    public static FileStream? TryOpen(string path)
    {
        try
        {
            return new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    // A token file or certificate that the operator keeps elsewhere.
    private IEnumerable<string> FilesInEnvironment() => Settings(layout).Select(static setting => setting.Value)
        .Where(value => value.StartsWith('/')
            && FileStatus.Of(layout.HostPath(BackupLayout.NameOf(value))) is { IsFile: true });

    private bool IsGenerated(string name) => staging.Entries.ContainsKey(BackupLayout.FileStore)
        && layout.Generated.Any(directory => BackupLayout.IsIn(name, directory));

    private void AddFileStore()
    {
        var directory = StagedEntry.Private with { IsDirectory = true, Mode = Staging.OwnerOnlyDirectory };
        try
        {
            foreach (var (path, content) in StoreBackup.Read(layout.HostPath(BackupLayout.State)))
            {
                var name = $"{BackupLayout.State}/{path}";
                for (var parent = Path.GetDirectoryName(name)!; parent != BackupLayout.State;
                    parent = Path.GetDirectoryName(parent)!) staging.Add(parent, directory);
                staging.Add(name, StagedEntry.Private, new MemoryStream(content));
            }
        }
        catch (Exception e) when (RevisionStore.IsFailure(e))
        {
            throw new BackupException("no backup was written, because the managed files cannot be copied "
                + $"({e.Message}); remove the cause, or back up on another node");
        }
    }

    private void AddParents(string name)
    {
        for (var parent = Path.GetDirectoryName(name)!; parent != BackupLayout.Files;
            parent = Path.GetDirectoryName(parent)!)
        {
            if (FileStatus.Of(layout.HostPath(parent)) is { } status) staging.Add(parent, EntryOf(status));
        }
    }

    private void Add(string name, int depth = 0)
    {
        if (name == BackupLayout.FileStore || IsGenerated(name)) return;
        var path = layout.HostPath(name);
        var isState = name.StartsWith(BackupLayout.Files + "/var/lib/ha-", StringComparison.Ordinal);
        if (isState && (SkippedEndings.Any(ending => name.EndsWith(ending, StringComparison.Ordinal))
            || name.Contains(".damaged", StringComparison.Ordinal))) return;
        // A link in a service's directory must not make root read for that service.
        switch (FileStatus.Of(path, follow: !isState || BackupLayout.OwnDirectories.Contains(name)))
        {
            case { IsDirectory: true } directory:
                if (depth > MaxDepth)
                    throw new BackupException($"{path} is nested too deeply; remove the link that forms a loop");
                staging.Add(name, EntryOf(directory));
                // Files first: cluster.json must not be newer than the history that describes it.
                foreach (var child in Directory.GetFileSystemEntries(path).OrderBy(Directory.Exists)
                    .ThenBy(static child => child, StringComparer.Ordinal))
                    Add($"{name}/{Path.GetFileName(child)}", depth + 1);
                break;
            case { IsFile: true } database when isState && name.EndsWith(".db", StringComparison.Ordinal):
                DatabaseCopy.Run(path, suffix =>
                {
                    if (FileStatus.Of(path + suffix, follow: false) is { IsFile: true })
                        AddFile(name + suffix, database);
                    else staging.Remove(name + suffix);
                });
                break;
            case { IsFile: true } file:
                AddFile(name, file);
                break;
        }
    }

    private void AddFile(string name, FileStatus status)
    {
        using var content = TryOpen(layout.HostPath(name));
        if (content is null) staging.Remove(name);
        else staging.Add(name, EntryOf(status), content);
    }

    private static StagedEntry EntryOf(FileStatus status) => new(status.IsDirectory,
        (UnixFileMode)status.Mode, Accounts.UserName(status.Owner), Accounts.GroupName(status.Group));
}
