using Ha.Agent.Files;

namespace Ha.Agent.Rollouts;

/// <summary>Copies the store for a backup. An agent that starts with such a copy installs its files.</summary>
internal static class StoreBackup
{
    private const long MaxHistoryBytes = 8 << 20;

    /// <summary>
    /// The committed versions and the newest part of their history, with paths relative to the state directory. The
    /// copy is consistent while the agent runs, because each head is read once and blobs never change.
    /// </summary>
    public static IEnumerable<(string Path, byte[] Content)> Read(string stateDirectory)
    {
        var blobs = new BlobStore(Path.Join(stateDirectory, StoreDisk.Blobs));
        var store = new RevisionStore(new StoreDisk(stateDirectory, blobs));
        var (copied, historyBytes) = (new HashSet<string>(), 0L);
        foreach (var set in store.Names())
        {
            if (store.ReadHead(set) is not { } head) continue;
            foreach (var hash in BlobsOf(head.Manifest).Append(head.Hash).Where(copied.Add))
                yield return (Path.Join(StoreDisk.Blobs, hash), store.Disk.ReadBlob(hash));
            foreach (var hash in head.History.SelectMany(entry => BlobsOf(entry.Manifest)))
            {
                if (copied.Contains(hash) || !store.Disk.HasBlob(hash)) continue;
                var content = store.Disk.ReadBlob(hash);
                historyBytes += content.Length;
                if (historyBytes > MaxHistoryBytes) break;
                copied.Add(hash);
                yield return (Path.Join(StoreDisk.Blobs, hash), content);
            }

            yield return (StoreDisk.RecordPath(RevisionStore.Heads, set), RevisionStore.HeadRecord(head));
        }

        IEnumerable<string> BlobsOf(string manifest) => store.BlobsOf(manifest).SelectMany(static stage => stage);
    }
}
