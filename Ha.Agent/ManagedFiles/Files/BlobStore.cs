using Ha.Agent.Linux.Hosting;
using Ha.Agent.Linux.Interop;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>
/// The contents of managed files, each stored once under its SHA-256 and readable only by root. Thread-safe.
/// Disk errors are thrown as <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/>.
/// </summary>
/// <param name="directory">Created by the first <see cref="Add"/>.</param>
/// <param name="clock">Dates the blobs for <see cref="Prune"/>; null: the system's.</param>
internal sealed class BlobStore(string directory, TimeProvider? clock = null)
{
    /// <summary>How long a blob is kept without a version that names it: its change may still be queued.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromMinutes(15);

    // A blob gets its final name only once it is durable, so a power cut cannot leave a torn one.
    private const string UnflushedSuffix = ".new";

    private readonly Lock _lock = new(), _flushing = new();
    private readonly HashSet<string> _unflushed = [];

    private DateTime Now => (clock ?? TimeProvider.System).GetUtcNow().UtcDateTime;

    /// <summary>SHA-256 in lower-case hexadecimal.</summary>
    public static string HashOf(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));

    public static bool IsHash(string text) => text.Length == 64 && text.All(char.IsAsciiHexDigitLower);

    /// <summary>Stores content and returns its hash. It survives a restart only after <see cref="Flush"/>.</summary>
    public string Add(ReadOnlySpan<byte> content)
    {
        var hash = HashOf(content);
        lock (_lock)
        {
            if (!File.Exists(PathOf(hash)))
            {
                Directory.CreateDirectory(directory, PrivateFile.DirectoryMode);
                _unflushed.Remove(hash);
                using var file = new FileStream(PathOf(hash) + UnflushedSuffix, new FileStreamOptions
                {
                    Mode = FileMode.Create, Access = FileAccess.Write, Share = FileShare.ReadWrite,
                    UnixCreateMode = PrivateFile.Mode, BufferSize = 0,
                });
                file.Write(content);
                _unflushed.Add(hash);
            }

            File.SetLastWriteTimeUtc(PathOf(hash), Now);
        }

        return hash;
    }

    /// <summary>Whether the content is stored. False for a malformed hash.</summary>
    public bool Contains(string hash)
    {
        lock (_lock) return IsHash(hash) && File.Exists(PathOf(hash));
    }

    /// <summary>Reads and verifies content. A damaged blob is deleted, so that it can be fetched again.</summary>
    /// <exception cref="FileNotFoundException">The blob is missing or damaged.</exception>
    public byte[] Read(string hash)
    {
        lock (_lock)
        {
            if (!Contains(hash)) throw new FileNotFoundException($"a file's content is missing from {directory}");
            var content = File.ReadAllBytes(PathOf(hash));
            if (HashOf(content) == hash) return content;
            DeleteDamaged();
            throw new FileNotFoundException($"a file's content in {directory} was damaged; check the disk (dmesg)");
        }
    }

    /// <summary>Makes all blobs added so far durable.</summary>
    public void Flush()
    {
        lock (_flushing)
        {
            Dictionary<string, string> paths;
            lock (_lock) paths = _unflushed.ToDictionary(static hash => hash, PathOf);
            if (paths.Count == 0) return;
            DiskSync.Flush(paths.Values);
            lock (_lock)
            {
                foreach (var (hash, path) in paths)
                {
                    if (File.Exists(path)) File.Move(path, Path.Join(directory, hash), overwrite: true);
                    _unflushed.Remove(hash);
                }
            }

            DiskSync.Flush([directory, Path.Join(directory, "..")]);
        }
    }

    /// <summary>Deletes the blobs that are neither listed nor added within <see cref="GracePeriod"/>.</summary>
    public void Prune(IReadOnlySet<string> keep)
    {
        if (!Directory.Exists(directory)) return;
        foreach (var path in Directory.EnumerateFiles(directory))
        {
            var hash = Path.GetFileNameWithoutExtension(path);
            if (keep.Contains(hash)) continue;
            lock (_lock)
            {
                if ((Now - File.GetLastWriteTimeUtc(path)).Duration() < GracePeriod) continue;
                File.Delete(path);
                _unflushed.Remove(hash);
            }
        }
    }

    /// <summary>Ends the <see cref="GracePeriod"/> of a blob.</summary>
    public void Expire(string hash)
    {
        lock (_lock)
        {
            if (Contains(hash)) File.SetLastWriteTimeUtc(PathOf(hash), Now - GracePeriod);
        }
    }

    // A fault seldom hits one file, and finding each by a failed installation would take minutes.
    private void DeleteDamaged()
    {
        foreach (var path in Directory.GetFiles(directory))
        {
            var hash = Path.GetFileNameWithoutExtension(path);
            if (path != PathOf(hash) || HashOf(File.ReadAllBytes(path)) == hash) continue;
            File.Delete(path);
            _unflushed.Remove(hash);
        }
    }

    private string PathOf(string hash) =>
        Path.Join(directory, _unflushed.Contains(hash) ? hash + UnflushedSuffix : hash);
}
