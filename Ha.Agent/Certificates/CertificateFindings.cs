using Ha.Agent.Haproxy;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Agent.Certificates;

/// <summary>Derives the problems of managed certificates: at most one finding of each kind.</summary>
internal sealed class CertificateFindings(CertificateSources sources, Renewals renewals)
{
    /// <summary>An ACME order or its rollout fails.</summary>
    public const string Order = "certificateOrder";

    public const string Expiry = "managedCertificateExpiry";

    /// <summary>This node could not renew a certificate as the leader.</summary>
    public const string ClientMissing = "acmeClientMissing";

    /// <summary>This node cannot read or write the files.</summary>
    public const string Storage = "certificateStorage";

    /// <summary>The problems of this node and, on the coordinator, those that all nodes share.</summary>
    public IEnumerable<ServiceFinding> Of(CertificateInventory inventory)
    {
        var (set, now) = (inventory.Content.Name, sources.Clock.GetUtcNow());
        if (inventory.All.Any(static stored => stored.Acme is not null) && sources.FindLego() is null)
        {
            yield return Finding(set, ClientMissing, CertificateMessages.CertificateClientMissing(sources.Node),
                CertificateMessages.CertificateClientRemedy());
        }

        if (!sources.IsCoordinator()) yield break;
        if (ByExpiry(stored => renewals.ProblemOf(stored) is not null) is [var failing, .. var alsoFailing])
        {
            var served = failing.Facts.IsPlaceholder ? CertificateMessages.CertificatePlaceholderServed()
                : CertificateMessages.CertificateCurrentServed(Validity(failing));
            var problem = CertificateMessages.CertificateOrderFailing(
                failing.Name, served, renewals.ProblemOf(failing)!, alsoFailing.Length);
            yield return Finding(set, Order, problem, CertificateMessages.CertificateOrderRemedy(failing.Name));
        }

        if (ByExpiry(stored => !stored.Facts.IsPlaceholder && RenewalSchedule.IsExpiring(stored.Facts, now))
            is [var first, .. var others])
        {
            yield return Finding(set, Expiry,
                CertificateMessages.CertificateExpiring(first.Name, Validity(first), others.Length),
                CertificateMessages.CertificateExpiryRemedy(first.Name, first.Source == CertificateSource.Upload));
        }

        if (FindRejected(inventory, now) is { } rejected) yield return rejected;

        StoredCertificate[] ByExpiry(Func<StoredCertificate, bool> filter) =>
            [.. inventory.All.Where(filter).OrderBy(static stored => stored.Facts.NotAfter)];

        Message Validity(StoredCertificate stored) =>
            CertificateEnds.Validity(new(stored.File.Path, stored.Name, stored.Facts.NotAfter), now);
    }

    public ServiceFinding OfStorage(string cause) => Finding(sources.Committed()?.Name ?? "", Storage,
        CertificateMessages.CertificateStorageFailed(sources.Node, cause.TrimEnd('.')),
        CertificateMessages.CertificateStorageRemedy(sources.Node));

    private ServiceFinding? FindRejected(CertificateInventory inventory, DateTimeOffset now)
    {
        // A certificate that a new service selects may still be on its way.
        var services = sources.Services().Where(service =>
            !service.Certificates.IsEmpty && service.Certificates.All(inventory.Served.ContainsKey)).ToList();
        var warnings = new ServiceWarnings(services, inventory.Served, now);
        var affected = services.Where(static service => service.Maintenance != true)
            .Select(service => (service.Id, Cause: warnings.FindRejected(service)))
            .Where(static service => service.Cause is not null).ToList();
        if (affected is not [(var id, var (name, host)), ..]) return null;
        return Finding(inventory.Content.Name, ServiceFinding.CertificateRejected,
            host is null ? CertificateMessages.CertificateExpiredInUse(id, name, affected.Count - 1)
                : CertificateMessages.CertificateMismatchInUse(id, name, host, affected.Count - 1),
            host is null
                ? CertificateMessages.CertificateExpiryRemedy(
                    name, inventory.Find(name)!.Source == CertificateSource.Upload)
                : CertificateMessages.CertificateMismatchRemedy(id));
    }

    private ServiceFinding Finding(string set, string kind, Message problem, Message remedy) =>
        new(sources.Node, set, kind, problem.Text, remedy.Text);
}
