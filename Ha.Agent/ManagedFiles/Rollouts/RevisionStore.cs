using System.Text.Json.Serialization.Metadata;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.Node.State;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>
/// Revisions, manifests and changes as blobs, and for each set two records: its committed revision (the head), and
/// what this node has installed. Thread-safe.
/// </summary>
internal sealed class RevisionStore(IStoreDisk disk)
{
    public const string Heads = "sets";

    private const string Installations = "local/installed";

    public IStoreDisk Disk => disk;

    /// <summary>Whether an exception means that the store is unwritable, unreadable or damaged.</summary>
    public static bool IsFailure(Exception error) =>
        error is IOException or UnauthorizedAccessException or StateException or JsonException;

    public static byte[] HeadRecord(Revision revision) =>
        JsonSerializer.SerializeToUtf8Bytes(revision.Hash, RolloutJson.Default.String);

    /// <summary>The sets that have a record.</summary>
    public IEnumerable<string> Names() => disk.ListRecords(Heads).Union(disk.ListRecords(Installations));

    public Revision? ReadHead(string set) =>
        disk.ReadRecord(Heads, set) is { } record ? ReadRevision(Parse(record, RolloutJson.Default.String)) : null;

    public void WriteHead(string set, Revision revision) => disk.WriteRecord(Heads, set, HeadRecord(revision));

    public Installation ReadInstallation(string set) =>
        disk.ReadRecord(Installations, set) is { } record ? Parse(record, RolloutJson.Default.Installation) : new();

    public void WriteInstallation(string set, Installation installation) => disk.WriteRecord(
        Installations, set, JsonSerializer.SerializeToUtf8Bytes(installation, RolloutJson.Default.Installation));

    /// <summary>Stores a revision, and returns it with its hash.</summary>
    public Revision Add(Revision revision) => revision with { Hash = Add(revision, RolloutJson.Default.Revision) };

    public string Add(FileSetContent content) => Add(content, RolloutJson.Default.FileSetContent);

    /// <summary>Stores a value as a blob.</summary>
    public string Add<T>(T value, JsonTypeInfo<T> type) =>
        JsonSerializer.SerializeToUtf8Bytes(value, type) is { Length: <= FileSet.MaxFileBytes } json
            ? disk.AddBlob(json)
            : throw new IOException($"the list of files exceeds {FileSet.MaxFileBytes >> 20} MiB; use shorter paths");

    public Revision ReadRevision(string hash) => Read(hash, RolloutJson.Default.Revision) with { Hash = hash };

    public FileSetContent ReadContent(string hash) => Read(hash, RolloutJson.Default.FileSetContent);

    public FileSetContent? FindContent(string? hash) =>
        hash is not null && disk.HasBlob(hash) ? ReadContent(hash) : null;

    public T Read<T>(string hash, JsonTypeInfo<T> type) => Parse(disk.ReadBlob(hash), type);

    /// <summary>The blobs of a version, in stages: each stage must be stored before the next can be listed.</summary>
    public IEnumerable<IEnumerable<string>> BlobsOf(string manifest)
    {
        yield return [manifest];
        yield return (FindContent(manifest)?.Files ?? []).Select(static file => file.Hash);
    }

    /// <summary>Deletes the blobs that no record refers to. Nothing is deleted if a record is unreadable.</summary>
    /// <param name="erasesSecrets">Whether the history loses its <see cref="RetiredSecrets"/>.</param>
    public void Prune(bool erasesSecrets, IEnumerable<string> ofPlans)
    {
        var keep = ofPlans.ToHashSet();
        foreach (var set in Names())
        {
            var (head, installed) = (ReadHead(set), ReadInstallation(set));
            keep.AddRange(Blobs([installed.Manifest, installed.Attempt?.Before, installed.Attempt?.After]));
            if (head is null) continue;
            keep.AddRange(head.UnusedBlobs.Append(head.Hash));
            keep.AddRange(Blobs(head.History.Select(static entry => entry.Manifest))
                .Except(erasesSecrets ? RetiredSecrets.ToErase(head, this) : []));
        }

        disk.PruneBlobs(keep);

        IEnumerable<string> Blobs(IEnumerable<string?> manifests) =>
            manifests.OfType<string>().Distinct().SelectMany(BlobsOf).SelectMany(static stage => stage);
    }

    private static T Parse<T>(byte[] json, JsonTypeInfo<T> type) =>
        JsonSerializer.Deserialize(json, type) ?? throw new JsonException("a record of the file store is empty");
}
