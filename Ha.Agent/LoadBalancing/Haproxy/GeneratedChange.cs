using Ha.Agent.Linux.Hosting;
using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A generated file on disk and after an installation. Null stands for no file.</summary>
internal sealed record GeneratedChange(string Path, string? Before, string? After)
{
    /// <summary>For more files, one reload is quicker than their commands.</summary>
    private const int MaxFiles = 64;

    /// <summary>Null if the installation also writes a file of the user, which can change anything.</summary>
    public static List<GeneratedChange>? Of(IReadOnlyList<FileWrite> writes, GeneratedLayout layout, BlobStore blobs) =>
        writes.Count is 0 or > MaxFiles || !writes.All(write => layout.Contains(write.Path)) ? null :
        [
            .. writes.Select(write => new GeneratedChange(write.Path,
                FileErrors.OrDefault(() => File.ReadAllText(write.Path)),
                write.File is { } file ? Encoding.UTF8.GetString(blobs.Read(file.Hash)) : null)),
        ];

    // The texts can contain private keys.
    public override string ToString() => Path;
}
