using Ha.Agent.ManagedFiles.Files;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Caches the inventory of the committed set. Thread-safe.</summary>
internal sealed class CertificateStore(CertificateSources sources)
{
    private readonly Lock gate = new();
    private CertificateInventory? latest;

    /// <summary>Whether an exception means that a file could not be read or written.</summary>
    public static bool IsStorageError(Exception error) =>
        error is IOException or UnauthorizedAccessException or JsonException or CryptographicException;

    /// <summary>The inventory; null, at almost no cost, in a cluster that does not use certificates.</summary>
    public CertificateInventory? Read() =>
        sources.Committed() is { } content && content.Files.Any(static file => file.Origin == FileOrigin.Certificates)
            ? Load(content) : null;

    /// <summary>The inventory, even if it is empty.</summary>
    public CertificateInventory ReadForChange() => Load(sources.Committed() ?? throw new CertificateException(
        ChangeRejectionKind.Conflict,
        "certificates are stored with HAProxy's files, but the cluster has no builtin:haproxy resource; add one"));

    private CertificateInventory Load(FileSetContent content)
    {
        lock (gate)
        {
            if (latest is not null && ReferenceEquals(latest.Content, content)) return latest;
            var layout = sources.LayoutOf(content.Name) ?? throw new CertificateException(
                ChangeRejectionKind.Unavailable,
                $"{sources.Node} has not found the files of {content.Name} yet; check that HAProxy is installed");
            return latest = new CertificateInventory(content, layout, sources.Blobs, latest);
        }
    }
}
