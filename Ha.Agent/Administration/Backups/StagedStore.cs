using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;

namespace Ha.Agent.Administration.Backups;

/// <summary>The store of managed files in a backup.</summary>
internal sealed class StagedStore(Staging staging)
{
    public const string Blobs = BackupLayout.State + "/" + StoreDisk.Blobs;

    /// <summary>Only for reading: the archive would not list what it writes.</summary>
    public RevisionStore Reader { get; } =
        new(new StoreDisk(staging.PathOf(BackupLayout.State), new BlobStore(staging.PathOf(Blobs))));

    /// <summary>The committed revision of each set, with its files.</summary>
    public List<(Revision Head, FileSetContent Content)> Sets() => [.. Reader.Names().Select(Reader.ReadHead)
        .OfType<Revision>().Select(head => (head, Reader.ReadContent(head.Manifest)))];

    public string AddBlob(byte[] content)
    {
        var hash = BlobStore.HashOf(content);
        staging.Add($"{Blobs}/{hash}", StagedEntry.Private, new MemoryStream(content));
        return hash;
    }

    public void RemoveBlob(string hash) => staging.Remove($"{Blobs}/{hash}");

    /// <summary>
    /// Adds a derived version. If nodes do so separately, their revisions merge without a conflict when they meet.
    /// </summary>
    public void Commit(Revision head, FileSetContent content, string reason)
    {
        var manifest = AddBlob(JsonSerializer.SerializeToUtf8Bytes(content, RolloutJson.Default.FileSetContent));
        // With the present time, it would outrank what a running node has generated since the backup.
        var summary = head.History[0].Summary with
        {
            Version = head.Version + 1, Author = Revision.ClusterAuthor, Reason = reason,
            Changed = [.. content.Files.Except(Reader.ReadContent(head.Manifest).Files).Select(static one => one.Path)],
        };
        var next = head.Append(new(summary, VersionKind.Derived, "", Guid.NewGuid().ToString("N"), manifest, Bytes: 0));
        next = next with { Hash = AddBlob(JsonSerializer.SerializeToUtf8Bytes(next, RolloutJson.Default.Revision)) };
        staging.Add($"{BackupLayout.State}/{StoreDisk.RecordPath(RevisionStore.Heads, content.Name)}",
            StagedEntry.Private, new MemoryStream(RevisionStore.HeadRecord(next)));
    }
}
