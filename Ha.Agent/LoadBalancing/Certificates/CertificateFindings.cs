using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Derives the problems of managed certificates: at most one finding of each kind.</summary>
internal sealed class CertificateFindings(CertificateSources sources, Renewals renewals)
{
    /// <summary>A third failure comes ten minutes after the first, so it is no passing fault of the authority.
    /// </summary>
    private const int UrgentFailures = 3;

    /// <summary>This node cannot read or write the files.</summary>
    public const string Storage = "certificateStorage";

    /// <summary>The problems of this node and, on the coordinator, those that all nodes share.</summary>
    public IEnumerable<ServiceFinding> Of(CertificateInventory inventory)
    {
        var (set, now) = (inventory.Content.Name, sources.Clock.GetUtcNow());
        if (inventory.All.Any(static stored => stored.Acme is not null) && sources.FindLego() is null)
        {
            yield return Finding(set, ServiceFinding.AcmeClientMissing,
                CertificateMessages.CertificateClientMissing(sources.Node),
                CertificateMessages.CertificateClientRemedy());
        }

        if (!sources.IsCoordinator()) yield break;
        if (ByExpiry(stored => renewals.ProblemOf(stored) is not null) is [var failing, .. var alsoFailing])
        {
            var served = failing.Facts.IsPlaceholder ? CertificateMessages.CertificatePlaceholderServed()
                : CertificateMessages.CertificateCurrentServed(Validity(failing));
            Message With(string output) =>
                CertificateMessages.CertificateOrderFailing(failing.Name, served, output, alsoFailing.Length);
            yield return Finding(set, ServiceFinding.CertificateOrder, With(renewals.ProblemOf(failing)!),
                CertificateMessages.CertificateOrderRemedy(failing.Name)) with
            {
                Title = With("").Text,
                IsUrgent = alsoFailing.Append(failing).Any(stored => stored.Acme!.Failures >= UrgentFailures
                    || (!stored.Facts.IsPlaceholder && RenewalSchedule.IsExpiring(stored.Facts, now))),
            };
        }

        if (ByExpiry(stored => !stored.Facts.IsPlaceholder && RenewalSchedule.IsExpiring(stored.Facts, now))
            is [var first, .. var others])
        {
            yield return Finding(set, ServiceFinding.ManagedCertificateExpiry,
                CertificateMessages.CertificateExpiring(first.Name, Validity(first), others.Length),
                CertificateMessages.CertificateExpiryRemedy(first.Name, first.Source == CertificateSource.Upload))
                with { IsUrgent = true };
        }

        // A certificate that a new service selects may still be on its way.
        var services = sources.Services().Where(service =>
            !service.Certificates.IsEmpty && service.Certificates.All(inventory.Served.ContainsKey)).ToList();
        var warnings = new ServiceWarnings(services, inventory.Served, now);
        List<ServiceDefinition> inUse = [.. services.Where(static service => service.Maintenance != true)];
        var rejected = FindRejected(inventory, inUse, warnings);
        if (rejected is not null) yield return rejected;
        if (FindUncovered(set, inUse.ExceptBy(rejected?.Services ?? [], static service => service.Id), warnings) is
            { } uncovered) yield return uncovered;
        if (FindPending(inventory, inUse, warnings) is { } pending) yield return pending;

        StoredCertificate[] ByExpiry(Func<StoredCertificate, bool> filter) =>
            [.. inventory.All.Where(filter).OrderBy(static stored => stored.Facts.NotAfter)];

        Message Validity(StoredCertificate stored) => CertificateMessages.CertificateValidity(
            CertificateEnds.Validity(new(stored.File.Path, stored.Name, stored.Facts.NotAfter), now),
            stored.Facts.OutlivesIssuer);
    }

    public ServiceFinding OfStorage(string cause) => Finding(sources.Committed()?.Name ?? "", Storage,
        CertificateMessages.CertificateStorageFailed(sources.Node, cause.TrimEnd('.')),
        CertificateMessages.CertificateStorageRemedy(sources.Node));

    private ServiceFinding? FindUncovered(string set, IEnumerable<ServiceDefinition> services, ServiceWarnings warnings)
    {
        var affected = services.Select(service => (service.Id, Cause: warnings.FindUncovered(service)))
            .Where(static service => service.Cause is not null).ToList();
        return affected is not [(var id, var (name, host)), ..] ? null : Finding(set, ServiceFinding.HostUncovered,
            CertificateMessages.CertificateLacksHost(id, name, host, affected.Count - 1),
            CertificateMessages.CertificateMismatchRemedy(id)) with { IsUrgent = true };
    }

    private ServiceFinding? FindRejected(
        CertificateInventory inventory, List<ServiceDefinition> services, ServiceWarnings warnings)
    {
        var affected = services
            .Select(service => (service.Id, Cause: FindUnissued(service) ?? warnings.FindRejected(service)))
            .Where(static service => service.Cause is not null).ToList();
        if (affected is not [(var id, var (name, host)), ..]) return null;
        var (stored, others) = (inventory.Find(name)!, affected.Count - 1);
        var (problem, remedy) = host is not null
            ? (CertificateMessages.CertificateMismatchInUse(id, name, host, others),
                CertificateMessages.CertificateMismatchRemedy(id))
            : stored.Facts.IsPlaceholder
                ? (CertificateMessages.CertificatePlaceholderInUse(id, name, others),
                    CertificateMessages.CertificateOrderRemedy(name))
                : (CertificateMessages.CertificateExpiredInUse(id, name, others),
                    CertificateMessages.CertificateExpiryRemedy(name, stored.Source == CertificateSource.Upload));
        return Finding(inventory.Content.Name, ServiceFinding.CertificateRejected, problem, remedy)
            with { Services = [.. affected.Select(static service => service.Id)] };

        // Until the first order has failed, its placeholder is a normal step of setting up a service.
        (string, string?)? FindUnissued(ServiceDefinition service) =>
            GetsOnlyPlaceholders(inventory, warnings, service, hasFailed: true)
                ? (service.Certificates[0], null) : null;
    }

    private bool GetsOnlyPlaceholders(
        CertificateInventory inventory, ServiceWarnings warnings, ServiceDefinition service, bool hasFailed) =>
        service.Certificates.Concat(warnings.ServedTo(service)).All(name =>
            inventory.Find(name) is { Facts.IsPlaceholder: true } unissued
            && renewals.ProblemOf(unissued) is not null == hasFailed);

    private ServiceFinding? FindPending(
        CertificateInventory inventory, List<ServiceDefinition> services, ServiceWarnings warnings)
    {
        var waiting = services.FindAll(service => GetsOnlyPlaceholders(inventory, warnings, service, hasFailed: false));
        return waiting is not [var first, ..] ? null : Finding(inventory.Content.Name,
            ServiceFinding.CertificatePending,
            CertificateMessages.CertificateAwaited(first.Id, first.Certificates[0], waiting.Count - 1),
            CertificateMessages.CertificateAwaitedRemedy()) with
        {
            Services = [.. waiting.Select(static service => service.Id)],
        };
    }

    private ServiceFinding Finding(string set, string kind, Message problem, Message remedy) =>
        new(sources.Node, set, kind, problem.Text, remedy.Text);
}
