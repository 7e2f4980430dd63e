using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Administration.Backups;

/// <summary>
/// The files with keys of TLS session tickets in a backup: the cluster's, and those that an operator's configuration
/// names. They decrypt recorded TLS 1.2 sessions, and new ones only cost each client a handshake.
/// </summary>
internal sealed class TicketKeyFiles
{
    private const string Keyword = "tls-ticket-keys";

    private readonly Staging staging;
    private readonly StagedStore store;

    // The content alone is no proof: a list of tokens can look the same.
    private readonly HashSet<string> names = [Path.GetFileName(new GeneratedLayout("/").TicketKeysFile)];

    public TicketKeyFiles(Staging staging)
    {
        (this.staging, store) = (staging, new(staging));
        var language = new ConfigurationTokenizer([]);
        names.AddRange(
            from name in SmallFiles()
            from line in File.ReadLines(staging.PathOf(name))
            where line.Contains(Keyword, StringComparison.Ordinal)
            let words = language.Cut(line)
            from pair in words.Zip(words.Skip(1))
            where pair.First == Keyword
            select Path.GetFileName(pair.Second));
    }

    /// <summary>Removes the keys from all versions. A file outside the store stays as an empty one.</summary>
    public void Omit()
    {
        foreach (var (head, _) in store.Sets())
        {
            var files = head.History.SelectMany(entry => store.Reader.FindContent(entry.Manifest)?.Files ?? [])
                .Concat((head.Values ?? []).Select(static value => value.File).OfType<ManagedFile>());
            foreach (var file in files.Where(HasKeys)) store.RemoveBlob(file.Hash);
        }

        foreach (var name in OutsideTheStore()) staging.Add(name, staging.Entries[name]);
    }

    /// <summary>Fills the files with new keys, also if a backup of an earlier release has some.</summary>
    /// <returns>The paths of unmanaged files whose keys now differ from those of other nodes.</returns>
    public List<string> Renew(BackupLayout host)
    {
        Omit();
        var managed = new Dictionary<string, byte[]>();
        foreach (var (head, content) in store.Sets().Where(set => set.Content.Files.Any(HasKeys)))
            store.Commit(head, content with { Files = [.. content.Files.Select(Renewed)] }, "new TLS ticket keys");
        List<string> unmanaged = [];
        foreach (var name in OutsideTheStore())
        {
            var keys = managed.GetValueOrDefault(name);
            if (keys is null && File.Exists(host.HostPath(name)))
            {
                staging.Remove(name);
                continue;
            }

            if (keys is null) unmanaged.Add(host.HostPath(name));
            staging.Add(name, staging.Entries[name], new MemoryStream(keys ?? TicketKeys.NewFile()));
        }

        return unmanaged;

        ManagedFile Renewed(ManagedFile file)
        {
            if (!HasKeys(file)) return file;
            var keys = managed[BackupLayout.NameOf(file.Path)] = TicketKeys.NewFile();
            return file with { Hash = store.AddBlob(keys), Size = keys.Length };
        }
    }

    private bool HasKeys(ManagedFile file) => file.IsSecret && names.Contains(Path.GetFileName(file.Path))
        && (!store.Reader.Disk.HasBlob(file.Hash) || SecretFiles.IsTicketKeys(store.Reader.Disk.ReadBlob(file.Hash)));

    private List<string> OutsideTheStore() => [.. SmallFiles().Where(name => names.Contains(Path.GetFileName(name))
        && File.ReadAllBytes(staging.PathOf(name)) is var content
        && (content.Length == 0 || SecretFiles.IsTicketKeys(content)))];

    private IEnumerable<string> SmallFiles() => staging.Entries.Where(static entry => !entry.Value.IsDirectory)
        .Select(static entry => entry.Key)
        .Where(name => BackupLayout.IsIn(name, BackupLayout.Files)
            && (BackupLayout.IsIn(name, StagedStore.Blobs)
                || !BackupLayout.OwnDirectories.Any(own => BackupLayout.IsIn(name, own)))
            && new FileInfo(staging.PathOf(name)).Length <= FileSet.MaxFileBytes);
}
