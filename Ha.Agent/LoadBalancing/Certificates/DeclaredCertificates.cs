using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Core.Appliance;
using Ha.Core.Contracts;
using static Ha.Core.Model.SecretParameters;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>The section <c>certificates</c> of an appliance document. Thread-safe.</summary>
internal sealed class DeclaredCertificates(
    CertificateSources sources, CertificateStore store, CertificateRequests requests)
{
    private const string Changed = "changed";

    public ImmutableArray<DeclaredCertificate> Export(bool withSecrets) => store.Read() is not { } inventory ? [] :
    [
        .. inventory.All.Select(stored => new DeclaredCertificate(stored.Name, stored.Source)
        {
            Names = stored.Source == CertificateSource.Upload ? [] : stored.Acme?.Names ?? stored.Facts.Names,
            Pem = withSecrets && !stored.Facts.IsPlaceholder
                ? Encoding.UTF8.GetString(sources.Blobs.Read(stored.File.Hash))
                : stored.Source == CertificateSource.Upload ? Hidden : null,
            Acme = stored.Acme?.Settings is { } acme && !withSecrets ? ApplianceReview.Masked(acme)
                : stored.Acme?.Settings,
            Dashboard = inventory.Dashboard?.Name == stored.Name,
        }),
    ];

    /// <summary>Null if no certificate differs.</summary>
    /// <param name="services">The services after the change, whose certificates must stay.</param>
    public FileChange? Plan(
        ImmutableArray<DeclaredCertificate> declared, IEnumerable<ServiceDefinition> services, ApplianceReview review)
    {
        if ((declared.IsEmpty ? store.Read() : store.ReadForChange()) is not { } inventory) return null;

        var (edits, known) = (new CertificateEdits(inventory), review.Changes.Count);
        foreach (var stored in inventory.All.ExceptBy(declared.Select(static one => one.Name), static one => one.Name)
            .Where(stored => review.Prunes($"certificates/{stored.Name}")))
        {
            review.Errors.AddRange(services.Where(service => service.Certificates.Contains(stored.Name)).Take(1)
                .Select(user => new ProblemError("/certificates",
                    $"pruning would delete {stored.Name}, which service {user.Id} uses; declare the certificate")));
            edits.SetPem(stored.Name, null);
            edits.SetRecord(stored.Name, null);
            if (inventory.Dashboard == stored) edits.SetDashboard(null);
            review.Changes.Add(new($"certificates/{stored.Name}", ObjectAction.Delete, []));
        }

        foreach (var (index, certificate) in declared.Index())
        {
            try
            {
                Put(inventory, edits, certificate);
                if (Compare(inventory, edits, certificate) is { } change) review.Changes.Add(change);
            }
            catch (CertificateException error)
            {
                review.Reject($"/certificates/{index}", error.Rejection.Errors.DefaultIfEmpty(new("", error.Message)));
            }
        }

        var replaced = new CertificateReplacements(inventory, edits, services);
        review.Errors.AddRange(replaced.Errors.Select(static error => new ProblemError("/certificates", error)));
        review.Warnings.AddRange(replaced.Warnings);
        var selected = declared.Where(static one => one.Dashboard).Select(static one => one.Name).ToList();
        if (selected.Count > 1) review.Errors.Add(new("/certificates", "only one certificate can have `dashboard`"));
        if (selected.Count > 0 || declared.Any(one => one.Name == inventory.Dashboard?.Name))
            edits.SetDashboard(selected.FirstOrDefault());
        return review.Changes.Count == known || review.Errors.Count > 0 ? null : edits.ToChange(sources.Blobs, "", "");
    }

    /// <summary>The change that restores the files of certificates, with the guards of a replacement.</summary>
    /// <param name="restored">Their paths and earlier contents; null deletes one.</param>
    /// <param name="services">The services after the change.</param>
    public FileChange Restore(
        IReadOnlyDictionary<string, byte[]?> restored, IEnumerable<ServiceDefinition> services, ApplianceReview review)
    {
        var inventory = store.ReadForChange();
        var (edits, dashboard) = (new CertificateEdits(inventory), inventory.Dashboard?.Name);
        List<string> deleted = [];
        foreach (var (path, content) in restored)
        {
            var (name, text) =
                (Path.GetFileNameWithoutExtension(path), content is null ? null : Encoding.UTF8.GetString(content));
            if (path == inventory.DashboardPath) edits.SetDashboard(dashboard = text?.Trim());
            if (path == inventory.RecordPath(name))
                edits.SetRecord(name, content is null ? null : AcmeRecord.Parse(content));
            if (path != inventory.Layout.Certificate(name)) continue;
            edits.SetPem(name, text);
            if (text is null) deleted.Add(name);
        }

        var replaced = new CertificateReplacements(inventory, edits, services);
        var errors = deleted.SelectMany(name => services.Where(service => service.Certificates.Contains(name))
            .Select(static service => $"service {service.Id}").Concat(name == dashboard ? ["the dashboard"] : [])
            .Take(1).Select(user => $"certificate {name} is used by {user}; select another one there first")).ToList();
        if (errors.Count == 0) review.Warnings.AddRange(replaced.Warnings);
        review.Errors.AddRange((errors.Count > 0 ? errors : replaced.Errors)
            .Select(static error => new ProblemError("", error)));
        return edits.ToChange(sources.Blobs, "", "");
    }

    private static AcmeSettings Unmask(AcmeSettings given, AcmeSettings? stored) => given with
    {
        EabMacKey = ApplianceReview.Unmasked(given.EabMacKey),
        DnsCredentials = [.. given.DnsCredentials.Select((entry, index) => entry != Hidden ? entry
            : stored?.DnsCredentials.Length == given.DnsCredentials.Length && stored.DnsProvider == given.DnsProvider
                ? stored.DnsCredentials[index] : throw NothingStored("/acme/dnsCredentials"))],
    };

    private static CertificateException NothingStored(string pointer) =>
        new(pointer, ApplianceReview.NothingStored(pointer).Detail);

    private static ObjectChange? Compare(
        CertificateInventory inventory, CertificateEdits edits, DeclaredCertificate certificate)
    {
        var name = certificate.Name;
        if (inventory.Find(name) is not { } stored) return new($"certificates/{name}", ObjectAction.Create, []);

        List<AuditChange> fields = [];
        if (edits.ReplacesPem(name)) fields.Add(new("pem", New: Changed));
        if (edits.RecordOf(name)?.Revision != stored.Acme?.Revision) fields.Add(new("acme", New: Changed));
        if (certificate.Dashboard != (inventory.Dashboard == stored)) fields.Add(new("dashboard", New: Changed));
        return fields.Count == 0 ? null : new($"certificates/{name}", ObjectAction.Update, [.. fields]);
    }

    private void Put(CertificateInventory inventory, CertificateEdits edits, DeclaredCertificate certificate)
    {
        var name = SettingsValidation.Name(certificate.Name);
        var stored = inventory.Find(name);
        var pem = ApplianceReview.Unmasked(certificate.Pem) is { } text ? $"{text}\n{certificate.Key}" : null;
        if (certificate is { Source: not CertificateSource.Acme, Acme: not null }
            or { Source: CertificateSource.Upload, Names.IsEmpty: false })
            throw new CertificateException("/source", "`names` or `acme` does not fit the source; set `source`");

        if (certificate.Source == CertificateSource.Upload)
        {
            if (pem is null && stored?.Source != CertificateSource.Upload) throw NothingStored("/pem");
            if (pem is null || (stored is { Acme: null } && IsStored(stored, pem, certificate.Password))) return;

            requests.Create(inventory, edits, name,
                new() { Source = certificate.Source, Pem = pem, Password = certificate.Password }, mayReplace: true);
            return;
        }

        requests.Create(inventory, edits, name, new()
        {
            Source = certificate.Source, Names = certificate.Names,
            Acme = certificate.Acme is { } acme ? Unmask(acme, stored?.Acme?.Settings) : null,
        }, mayReplace: true);
        // Equal settings are no request to repeat a failed order.
        if (stored?.Acme is { } old && edits.RecordOf(name) is { } next
            && old.ToJson() == (old with { Names = next.Names, Settings = next.Settings }).ToJson())
            edits.SetRecord(name, old);
        if (stored is null && pem is not null) Seed(edits, certificate, pem);
    }

    // A certificate that has expired in service must not block other changes.
    private static bool IsStored(StoredCertificate stored, string pem, string? password) =>
        TryBundle(pem, password, stored.Facts.NotBefore) is { } bundle
        && BlobStore.HashOf(Encoding.UTF8.GetBytes(bundle)) == stored.File.Hash;

    // A new cluster serves the exported certificate until its renewal. An outdated one is replaced at once.
    private void Seed(CertificateEdits edits, DeclaredCertificate certificate, string pem)
    {
        if (TryBundle(pem, certificate.Password, sources.Clock.GetUtcNow()) is not { } bundle
            || !CertificateFacts.Parse(Encoding.ASCII.GetBytes(bundle)).Names.ToHashSet()
                .SetEquals(SettingsValidation.Names(certificate.Names))) return;

        var record = edits.RecordOf(certificate.Name);
        edits.SetPem(certificate.Name, record is null ? CertificateFacts.SelfSignedMark + bundle : bundle);
        if (record is null || pem.StartsWith(CertificateFacts.SelfSignedMark, StringComparison.Ordinal)) return;
        // Without a last order, the next one is due at once.
        edits.SetRecord(certificate.Name,
            record with { IsRequested = false, LastOrder = edits.FactsOf(certificate.Name).NotBefore });
    }

    private static string? TryBundle(string pem, string? password, DateTimeOffset now)
    {
        try
        {
            return CertificateBundle.FromPem(pem, password, now);
        }
        catch (CertificateException)
        {
            return null;
        }
    }
}
