using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>
/// Collects the edits of one change. Each expects its file as the inventory has it, so that of two concurrent changes
/// of a certificate the second fails. Nothing is stored before <see cref="ToChange"/>.
/// </summary>
/// <param name="isForced">Whether the orders that it requests are forced too.</param>
internal sealed class CertificateEdits(CertificateInventory inventory, bool isForced = false)
{
    private readonly Dictionary<string, string?> contents = [];
    private readonly Dictionary<string, AcmeRecord?> records =
        inventory.All.ToDictionary(static stored => stored.Name, static stored => stored.Acme);

    private AcmeAccount? account = inventory.Account;

    /// <summary>Writes a certificate's PEM file; null deletes it.</summary>
    public void SetPem(string name, string? pem) => contents[inventory.Layout.Certificate(name)] = pem;

    /// <summary>Describes the PEM file that this change writes.</summary>
    public CertificateFacts FactsOf(string name) =>
        CertificateFacts.Parse(Encoding.ASCII.GetBytes(contents[inventory.Layout.Certificate(name)]!));

    /// <summary>Writes a certificate's ACME record; null deletes it.</summary>
    public void SetRecord(string name, AcmeRecord? record)
    {
        if (record is { IsRequested: true } && isForced) record = record with { IsForced = true };
        contents[inventory.RecordPath(name)] = record?.ToJson();
        records[name] = record;
    }

    /// <summary>Whether this change gives a certificate another PEM file.</summary>
    public bool ReplacesPem(string name) => inventory.Layout.Certificate(name) is var path
        && contents.GetValueOrDefault(path) is { } pem
        && BlobStore.HashOf(Encoding.UTF8.GetBytes(pem)) != inventory.HashOf(path);

    /// <summary>A certificate's ACME record after this change.</summary>
    public AcmeRecord? RecordOf(string name) => records.GetValueOrDefault(name);

    public void SetAccount(AcmeAccount created) =>
        (account, contents[inventory.AccountPath]) = (created, created.KeyPem);

    public void SetDashboard(string? name) => contents[inventory.DashboardPath] = name is null ? null : name + "\n";

    /// <summary>Whether HAProxy responds to HTTP-01 challenges for the names of all certificates.</summary>
    public bool AreChallengeFilesCurrent() => ChallengeFiles().All(file => inventory.HashOf(file.Key)
        == (file.Value is null ? null : BlobStore.HashOf(Encoding.UTF8.GetBytes(file.Value))));

    /// <summary>Stores the new contents, and returns the change to submit.</summary>
    public FileChange ToChange(BlobStore blobs, string author, string reason)
    {
        var own = contents.Select(file => new FileEdit(file.Key, Store(file, file.Key != inventory.DashboardPath),
            inventory.HashOf(file.Key) ?? FileEdit.Absent));
        // Changes of different certificates must not conflict here. The leader corrects these files before an order.
        var shared = ChallengeFiles().Select(file => new FileEdit(file.Key, Store(file, isSecret: false)));
        return new(inventory.Content.Name, author, reason,
            [.. own.Concat(shared).Where(edit => edit.File?.Hash != inventory.HashOf(edit.Path))]);

        ManagedFile? Store(KeyValuePair<string, string?> file, bool isSecret)
        {
            if (file.Value is null) return null;
            var bytes = Encoding.UTF8.GetBytes(file.Value);
            return new()
            {
                Path = file.Key, Hash = blobs.Add(bytes), Size = bytes.Length, Origin = FileOrigin.Certificates,
                IsSecret = isSecret,
            };
        }
    }

    // These files open port 80, so they exist only while a certificate needs them.
    private Dictionary<string, string?> ChallengeFiles()
    {
        var names = records.Values.Where(static record => record?.Settings.Challenge == AcmeChallenge.Http)
            .SelectMany(static record => record!.Names).Distinct().Order(StringComparer.Ordinal).ToList();
        return new()
        {
            [inventory.Layout.ThumbprintFile] = names.Count == 0 ? null : account?.Thumbprint(),
            [inventory.HttpNamesPath] = names.Count == 0 ? null : string.Join('\n', names) + "\n",
        };
    }
}
