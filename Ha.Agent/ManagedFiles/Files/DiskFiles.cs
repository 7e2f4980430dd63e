using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>The new state of a path on disk.</summary>
/// <param name="Path">The path, without symbolic links.</param>
/// <param name="File">The content and access rights; null deletes the file.</param>
internal sealed record FileWrite(string Path, ManagedFile? File);

/// <summary>Copies files between their places on disk and a blob store. Thread-safe.</summary>
internal sealed class DiskFiles(BlobStore blobs)
{
    private const string RootOwner = "root:root", TemporarySuffix = ".ha-new";
    private const int MaxCached = 4 * FileSet.MaxFiles;

    /// <summary>Two writes within one tick of the kernel's clock leave the same status.</summary>
    private static readonly TimeSpan ClockTick = TimeSpan.FromMilliseconds(50);

    private readonly ConcurrentDictionary<string, (FileStatus Status, string Hash)> hashes =
        new(StringComparer.Ordinal);

    /// <summary>Whether a name is one that <see cref="Write"/> uses for its temporary files.</summary>
    public static bool IsTemporary(string path) => path.EndsWith(TemporarySuffix, StringComparison.Ordinal);

    /// <summary>The file without the permissions that its copy on disk lacks.</summary>
    public static ManagedFile NoWiderThanOnDisk(ManagedFile file) =>
        FileStatus.Of(file.Path) is { IsFile: true } status ? file.NoWiderThan(FileModes.Of(status)) : file;

    /// <summary>Whether a file is on disk with its content and mode.</summary>
    public bool Has(ManagedFile file) =>
        FileStatus.Of(file.Path) is { } status && FileModes.Of(status) == FileModes.Of(file) && HasContent(file);

    /// <summary>Whether a file is on disk with its content. It is read only if its status has changed.</summary>
    public bool HasContent(ManagedFile file)
    {
        if (FileStatus.Of(file.Path) is not { IsFile: true } status || status.Length != file.Size) return false;
        if (hashes.TryGetValue(file.Path, out var known) && known.Status == status) return known.Hash == file.Hash;
        var age = DateTimeOffset.UtcNow - DateTimeOffset.FromUnixTimeMilliseconds(status.Changed / 1_000_000);
        using var stream = File.OpenRead(file.Path);
        var hash = Convert.ToHexStringLower(SHA256.HashData(stream));
        if (hashes.Count >= MaxCached) hashes.Clear();
        if (age > ClockTick) hashes[file.Path] = (status, hash);
        return hash == file.Hash;
    }

    /// <summary>
    /// Whether a file looks as a crash or a failing disk leaves it: missing, truncated or zeroed. A user may delete or
    /// shorten an own file on purpose, so for those only zeros count, and at a start also anything but whole lines.
    /// </summary>
    public bool IsDamaged(ManagedFile file, bool isStart)
    {
        var isOwn = file.Origin == FileOrigin.User;
        if (FileStatus.Of(file.Path) is not { } status) return !isOwn || isStart;
        if (!status.IsFile || status.Length > file.Size || HasContent(file)) return false;
        var found = File.ReadAllBytes(file.Path);
        if (!found.AsSpan().ContainsAnyExcept((byte)0)) return found.Length > 0 || !isOwn || isStart;
        if (!isOwn) return found.Contains((byte)0) || blobs.Read(file.Hash).AsSpan().StartsWith(found);
        return isStart && blobs.Read(file.Hash) is var whole && whole.Length > found.Length
            && whole.AsSpan().StartsWith(found) && found[^1] != '\n' && whole[found.Length] != '\n';
    }

    /// <summary>Stores a regular file as a blob; null if there is none.</summary>
    public ManagedFile? Read(string path)
    {
        if (FileStatus.Of(path) is not { IsFile: true } status) return null;
        if (status.Length > FileSet.MaxBytes)
            throw new IOException($"{path} is larger than {FileSet.MaxBytes >> 20} MiB; move it away");
        var content = File.ReadAllBytes(path);
        return new ManagedFile
        {
            Path = path, Hash = blobs.Add(content), Size = content.Length,
            IsSecret = SecretFiles.IsSecret(path, content),
            Mode = FileModes.Text(FileModes.Of(status)),
            Owner = status is { Owner: 0, Group: 0 } ? null
                : $"{Accounts.UserName(status.Owner)}:{Accounts.GroupName(status.Group)}",
        };
    }

    /// <summary>Writes all files beside their places, and then renames them. A full disk changes nothing.</summary>
    public void Write(IReadOnlyList<FileWrite> writes)
    {
        List<string> created = [];
        try
        {
            foreach (var (path, file) in writes.Where(static write => write.File is not null))
            {
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                created.Add(TemporaryOf(path));
                Create(created[^1], file!);
            }

            DiskSync.Flush(created);
            foreach (var (path, file) in writes)
            {
                if (file is not null) File.Move(TemporaryOf(path), path, overwrite: true);
                else if (File.Exists(path)) File.Delete(path);
            }

            DiskSync.Flush([.. writes.Select(static write => Path.GetDirectoryName(write.Path)!).Distinct()]);
        }
        finally
        {
            DeleteTemporaries(writes);
        }
    }

    /// <summary>Deletes what an interrupted <see cref="Write"/> has left.</summary>
    public static void DeleteTemporaries(IEnumerable<FileWrite> writes)
    {
        foreach (var path in writes.Select(static write => TemporaryOf(write.Path)).Where(File.Exists))
            File.Delete(path);
    }

    // Services that load a whole directory skip names with a leading dot.
    private static string TemporaryOf(string path) =>
        Path.Join(Path.GetDirectoryName(path), $".{Path.GetFileName(path)}{TemporarySuffix}");

    private void Create(string path, ManagedFile file)
    {
        var (user, group) = (file.Owner ?? RootOwner).Split(':') is [var userName, var groupName]
            ? (Accounts.UserId(userName), Accounts.GroupId(groupName)) : (null, null);
        if (user is null || group is null)
            throw new IOException($"{file.Path} belongs to {file.Owner}; create that user and group on this node");
        File.Delete(path);
        using var stream = PrivateFile.Create(path);
        stream.Write(blobs.Read(file.Hash));
        stream.Flush();
        Accounts.SetAccess(stream.DescriptorPath(), user.Value, group.Value, (UnixFileMode)FileModes.Of(file));
    }
}
