using Ha.Agent.Linux.Interop;

namespace Ha.Agent.Administration.Backups;

/// <summary>The permissions and owners of a file or directory in an archive.</summary>
internal sealed record StagedEntry(bool IsDirectory, UnixFileMode Mode, string Owner, string Group)
{
    public static readonly StagedEntry Private = new(false, Staging.OwnerOnly, "root", "root");

    /// <summary>Gives a path this mode and these owners. Root replaces an account that this host lacks.</summary>
    public void ApplyTo(string path) =>
        Accounts.SetAccess(path, Accounts.UserId(Owner) ?? 0, Accounts.GroupId(Group) ?? 0, Mode);
}

/// <summary>
/// The content of an archive in a private temporary directory. It holds regular files and directories only, so no name
/// can lead out of it.
/// </summary>
internal sealed class Staging : IDisposable
{
    /// <summary>Mode 0600.</summary>
    public const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <summary>Mode 0700.</summary>
    public const UnixFileMode OwnerOnlyDirectory = OwnerOnly | UnixFileMode.UserExecute;

    /// <summary>Mode 0777: set-user-id, set-group-id and sticky bits are neither saved nor restored.</summary>
    public const UnixFileMode Permissions = (UnixFileMode)0x1FF;

    private const int MaxEntries = 100_000;
    private const int MaxNameLength = 2048;

    private readonly string root;
    private readonly SortedDictionary<string, StagedEntry> entries = new(StringComparer.Ordinal);
    private readonly PosixSignalRegistration[] signals;

    public Staging()
    {
        // /tmp is often in memory, and an event history can be large.
        var parent = Environment.GetEnvironmentVariable("TMPDIR") is null && Directory.Exists("/var/tmp")
            ? "/var/tmp" : Path.GetTempPath();
        root = Path.Combine(parent, $"ha-agent-{Guid.NewGuid():N}");
        Directory.CreateDirectory(root, OwnerOnlyDirectory);
        // An interrupted command must not leave copies of keys behind.
        signals = [.. new[] { PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP }
            .Select(signal => PosixSignalRegistration.Create(signal, _ => Delete()))];
    }

    /// <summary>The entries by name. A directory comes before its content.</summary>
    public IReadOnlyDictionary<string, StagedEntry> Entries => entries;

    /// <summary>Where the content of an entry is.</summary>
    /// <exception cref="BackupException">The name is absolute, or is not in its shortest form.</exception>
    public string PathOf(string name) =>
        name.Length > MaxNameLength || name.Any(char.IsControl)
        || name.Split('/').Any(static part => part is "" or "." or "..")
            ? throw new BackupException($"the path '{Printable(name)}' is not allowed in an archive: a path must be "
                + "relative, without '..' and control characters")
            : Path.Join(root, "content", name);

    /// <summary>Adds or replaces an entry.</summary>
    public void Add(string name, StagedEntry entry, Stream? content = null)
    {
        var path = PathOf(name);
        if (entries.Count >= MaxEntries) throw new BackupException($"an archive holds at most {MaxEntries} files");
        Directory.CreateDirectory(entry.IsDirectory ? path : Path.GetDirectoryName(path)!, OwnerOnlyDirectory);
        if (!entry.IsDirectory)
        {
            using var file = File.Create(path);
            content?.CopyTo(file);
            File.SetUnixFileMode(file.SafeFileHandle, (entry.Mode & Permissions) | UnixFileMode.UserRead);
        }

        entries[name] = entry with { Mode = entry.Mode & Permissions };
    }

    public void AddText(string name, string text) =>
        Add(name, StagedEntry.Private, new MemoryStream(Encoding.UTF8.GetBytes(text)));

    public void Copy(Staging source, string from, string to)
    {
        var entry = source.entries[from];
        using var content = entry.IsDirectory ? null : File.OpenRead(source.PathOf(from));
        Add(to, entry, content);
    }

    public void Remove(string name)
    {
        if (entries.Remove(name)) File.Delete(PathOf(name));
    }

    /// <summary>A temporary file without a name.</summary>
    public FileStream CreateScratchFile()
    {
        var path = Path.Combine(root, Path.GetRandomFileName());
        var file = new FileStream(path, FileMode.CreateNew, FileAccess.ReadWrite);
        File.Delete(path);
        return file;
    }

    public void Dispose()
    {
        foreach (var signal in signals) signal.Dispose();
        Delete();
    }

    private void Delete()
    {
        try
        {
            Directory.Delete(root, recursive: true);
        }
        catch (IOException e)
        {
            if (Directory.Exists(root)) Console.Error.WriteLine($"ha-agent: remove {root} manually: {e.Message}");
        }
    }

    private static string Printable(string name) =>
        string.Concat(name.Take(200).Select(static letter => char.IsControl(letter) ? '?' : letter));
}
