using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Certificates;

/// <summary>Judges the certificates that a change replaces by what the clients of their services would see.</summary>
/// <param name="services">The services after the change.</param>
internal sealed class CertificateReplacements(
    CertificateInventory inventory, CertificateEdits edits, IEnumerable<ServiceDefinition> services)
{
    public IEnumerable<string> Warnings => InUse.SelectMany(WarningsOf).Concat(
        from service in services
        where service.Hosts.IsEmpty
        let after = service.Certificates.SelectMany(NamesAfter).ToList()
        from lost in service.Certificates.SelectMany(NamesBefore).Where(name => !Covers(after, name)).Take(1)
        select $"The new certificate does not cover {lost}. Clients of service {service.Id} that use this name will "
            + "reject it.");

    public IEnumerable<string> Errors => (
        from name in InUse
        where edits.FactsOf(name).ExcludesServers
        select $"the new certificate {name} is not valid for TLS servers, so clients would reject it; use one with "
            + "the key usage serverAuth").Concat(FindLostHosts());

    private IEnumerable<string> InUse =>
        services.SelectMany(static service => service.Certificates).Distinct().Where(edits.ReplacesPem);

    private static bool Covers(IEnumerable<string> names, string host) =>
        names.Intersect([host, CertificateChoice.WildcardOf(host)], StringComparer.OrdinalIgnoreCase).Any();

    private IEnumerable<string> WarningsOf(string name)
    {
        var facts = edits.FactsOf(name);
        if (facts.LacksIssuer) yield return $"{name}: {CertificateMessages.CertificateLacksChain().Text}.";
        if (facts.IsSelfSigned && inventory.Find(name)?.Facts is { IsSelfSigned: false, IsPlaceholder: false })
            yield return $"{name}: clients that have trusted the issued certificate will reject a self-signed one.";
    }

    private IEnumerable<string> FindLostHosts() =>
        from service in services
        let before = service.Certificates.SelectMany(NamesBefore).ToList()
        let after = service.Certificates.SelectMany(NamesAfter).ToList()
        from host in service.Hosts
        where Covers(before, host) && !Covers(after, host)
        select $"the new certificate does not cover {host}, so the clients of service {service.Id} would reject it; "
            + "remove that host name from the service first, or add the certificate under another name";

    private IEnumerable<string> NamesBefore(string name) =>
        inventory.Find(name) is { Facts.IsPlaceholder: false } stored ? stored.Acme?.Names ?? stored.Facts.Names : [];

    private IEnumerable<string> NamesAfter(string name) =>
        edits.RecordOf(name)?.Names ?? (edits.ReplacesPem(name) ? edits.FactsOf(name).Names : NamesBefore(name));
}
