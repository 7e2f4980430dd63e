using Ha.Agent.ManagedFiles.Files;

namespace Ha.Agent.ManagedFiles.Rollouts;

/// <summary>Copies the store for a backup. An agent that starts with such a copy installs its files.</summary>
internal static class StoreBackup
{
    /// <summary>
    /// The committed versions and their history, with paths relative to the state directory. The
    /// copy is consistent while the agent runs, because each head is read once and blobs never change.
    /// </summary>
    public static IEnumerable<(string Path, byte[] Content)> Read(string stateDirectory)
    {
        var blobs = new BlobStore(Path.Join(stateDirectory, StoreDisk.Blobs));
        var store = new RevisionStore(new StoreDisk(stateDirectory, blobs));
        var copied = new HashSet<string>();
        foreach (var set in store.Names())
        {
            if (store.ReadHead(set) is not { } head) continue;
            // A node that was away may lack parts of the history.
            var history = head.History.SelectMany(entry => BlobsOf(entry.Manifest)).Concat(head.UnusedBlobs)
                .Where(blobs.Contains).Except(RetiredSecrets.Of(head, store));
            foreach (var hash in BlobsOf(head.Manifest).Append(head.Hash).Concat(history).Where(copied.Add))
                yield return (Path.Join(StoreDisk.Blobs, hash), store.Disk.ReadBlob(hash));
            yield return (StoreDisk.RecordPath(RevisionStore.Heads, set), RevisionStore.HeadRecord(head));
        }

        IEnumerable<string> BlobsOf(string manifest) => store.BlobsOf(manifest).SelectMany(static stage => stage);
    }
}
