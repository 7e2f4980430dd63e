using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.Node.State;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>The store in <c>STATE-DIR/files</c>. Only root can read it, and the first write creates it.</summary>
internal sealed class StoreDisk(string stateDirectory, BlobStore blobs) : IStoreDisk
{
    /// <summary>The store's folder in the state directory.</summary>
    public const string Folder = "files";

    public const string Blobs = Folder + "/blobs";

    /// <summary>The folder in which <see cref="ILocalFiles"/> keeps what it needs to undo an installation.</summary>
    public const string Journal = Folder + "/local/install";

    private const string Extension = ".json";
    private const int MaxRecordBytes = 4096;

    public string PreservedDirectory { get; } = Path.Join(stateDirectory, Folder, "local", "replaced");

    /// <summary>The path of a record, relative to the state directory.</summary>
    public static string RecordPath(string folder, string name) =>
        Path.Join(Folder, folder, Uri.EscapeDataString(name) + Extension);

    public string AddBlob(byte[] content) => blobs.Add(content);

    public bool HasBlob(string hash) => blobs.Contains(hash);

    public byte[] ReadBlob(string hash) => blobs.Read(hash);

    public void PruneBlobs(IReadOnlySet<string> keep) => blobs.Prune(keep);

    public void ExpireBlob(string hash) => blobs.Expire(hash);

    public IEnumerable<string> ListRecords(string folder)
    {
        var directory = Path.Join(stateDirectory, Folder, folder);
        return !Directory.Exists(directory) ? [] : Directory.GetFiles(directory, "*" + Extension)
            .Select(static path => Uri.UnescapeDataString(Path.GetFileNameWithoutExtension(path)));
    }

    public byte[]? ReadRecord(string folder, string name) =>
        StateFile.Read(Path.Join(stateDirectory, RecordPath(folder, name)), MaxRecordBytes);

    public void WriteRecord(string folder, string name, byte[] content)
    {
        blobs.Flush();
        var path = Path.Join(stateDirectory, RecordPath(folder, name));
        CreateParent(path);
        StateFile.Replace(path, content, PrivateFile.Mode);
    }

    public bool Exists(string path) => File.Exists(path);

    public void Preserve(string path)
    {
        // Opening a named pipe, which also has no length, would block.
        if (new FileInfo(path) is not { Exists: true, Length: > 0 }) return;
        var copy = Path.Join(PreservedDirectory, Path.GetFullPath(path));
        CreateParent(copy);
        File.Copy(path, copy, overwrite: true);
        File.SetUnixFileMode(copy, PrivateFile.Mode);
    }

    private static void CreateParent(string path)
    {
        var directory = Path.GetDirectoryName(Path.GetFullPath(path))!;
        if (Directory.Exists(directory)) return;
        CreateParent(directory);
        Directory.CreateDirectory(directory, PrivateFile.DirectoryMode);
        DiskSync.Flush([Path.GetDirectoryName(directory)!]);
    }
}
