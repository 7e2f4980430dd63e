using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>The certificates in one version of a file set. Immutable.</summary>
internal sealed class CertificateInventory
{
    public const string DashboardFile = "dashboard-certificate";

    private readonly Dictionary<string, ManagedFile> files;
    private readonly SortedDictionary<string, StoredCertificate> certificates = new(StringComparer.Ordinal);

    /// <summary>Reads the certificates that differ from those of <paramref name="previous"/>.</summary>
    public CertificateInventory(
        FileSetContent content, GeneratedLayout layout, BlobStore blobs, CertificateInventory? previous)
    {
        (Content, Layout) = (content, layout);
        files = content.Files.Where(static file => file.Origin == FileOrigin.Certificates)
            .ToDictionary(static file => file.Path);
        var directory = layout.CertificateDirectory + "/";
        foreach (var file in files.Values.Where(file => file.Path.StartsWith(directory, StringComparison.Ordinal)))
        {
            var name = Path.GetFileNameWithoutExtension(file.Path);
            var acmeHash = HashOf(RecordPath(name));
            certificates[name] = previous?.Find(name) is { } known && known.File == file && known.AcmeHash == acmeHash
                ? known : new(name, file, CertificateFacts.Parse(blobs.Read(file.Hash)),
                    acmeHash is null ? null : AcmeRecord.Parse(blobs.Read(acmeHash)), acmeHash);
        }

        Account = Text(AccountPath) is { } key ? new(key) : null;
        Dashboard = Find(Text(DashboardPath)?.Trim());

        string? Text(string path) => HashOf(path) is { } hash ? Encoding.UTF8.GetString(blobs.Read(hash)) : null;
    }

    public FileSetContent Content { get; }

    public GeneratedLayout Layout { get; }

    /// <summary>The certificates, sorted by name.</summary>
    public IEnumerable<StoredCertificate> All => certificates.Values;

    /// <summary>The certificates as clients see them, by name.</summary>
    public ImmutableDictionary<string, ServedCertificate> Served => field ??= All.ToImmutableDictionary(
        static stored => stored.Name, static stored => new ServedCertificate(
            stored.Facts.Names, stored.Facts.NotAfter, stored.Facts.IsPlaceholder, stored.Facts.LacksIssuer));

    /// <summary>Created with the first ACME certificate, and never removed.</summary>
    public AcmeAccount? Account { get; }

    public StoredCertificate? Dashboard { get; }

    public string AccountPath => Path.Join(Layout.AcmeDirectory, "account.key");

    public string HttpNamesPath => Path.Join(Layout.AcmeDirectory, "http-names");

    public string DashboardPath => Path.Join(Layout.Directory, DashboardFile);

    public string RecordPath(string name) => Path.Join(Layout.AcmeDirectory, name + ".json");

    public StoredCertificate? Find(string? name) => name is null ? null : certificates.GetValueOrDefault(name);

    /// <summary>The hash of a file; null if the set lacks it.</summary>
    public string? HashOf(string path) => files.GetValueOrDefault(path)?.Hash;
}
