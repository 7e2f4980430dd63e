using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>
/// The keys of TLS session tickets: the previous, the current and the next. All nodes accept the next one before any
/// uses it, so a session also resumes during a rotation. Belongs to one thread.
/// </summary>
internal sealed class TicketKeys(ServiceHost host, TimeProvider clock)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(1);

    private const int KeyBytes = 80;

    private static readonly TimeSpan CheckInterval = TimeSpan.FromHours(1);

    private long checkedAt = clock.GetTimestamp();

    /// <summary>The file of a set, which is created once.</summary>
    public static GeneratedFile Of(FileSetContent content, string path, BlobStore blobs) => new(path,
        Find(content, path) is { } file ? blobs.Read(file.Hash) : NewFile(), IsSecret: true);

    public static byte[] NewFile() => [.. NewKey(), .. NewKey(), .. NewKey()];

    /// <summary>On the leader: starts the rollouts of the keys that are due.</summary>
    public void Rotate(IEnumerable<string> sets)
    {
        if (clock.GetElapsedTime(checkedAt) < CheckInterval) return;
        checkedAt = clock.GetTimestamp();
        foreach (var content in sets.Select(host.Committed).OfType<FileSetContent>())
        {
            if (Find(content, host.Haproxy(content.Name)?.Layout.TicketKeysFile) is not { } file
                || (clock.GetUtcNow().UtcDateTime - File.GetLastWriteTimeUtc(file.Path)).Duration() < Lifetime)
                continue;
            var added = NewKey();
            byte[] keys = [.. host.Blobs.Read(file.Hash).Skip(added.Length), .. added];
            host.Submit(new(content.Name, Revision.ClusterAuthor, "rotated the TLS ticket keys",
                [new(file.Path, file with { Hash = host.Blobs.Add(keys) }, file.Hash)]));
        }
    }

    private static ManagedFile? Find(FileSetContent content, string? path) =>
        content.Files.FirstOrDefault(file => file.Path == path);

    private static byte[] NewKey() =>
        Encoding.ASCII.GetBytes(Convert.ToBase64String(RandomNumberGenerator.GetBytes(KeyBytes)) + "\n");
}
