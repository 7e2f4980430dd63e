using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Rejects a changed service or access list that would believe the wrong party about its clients. The reader cannot,
/// because it must accept what earlier releases have stored.
/// </summary>
public static class TrustChecks
{
    public static IEnumerable<DocumentFinding> Run(ConfigurationDocument document, ConfigurationDocument? earlier)
    {
        var unchanged = ServiceEquality.Unchanged(earlier, document);
        var services = document.Services.Index().Where(entry => !unchanged.ContainsKey(entry.Item.Id))
            .SelectMany(static entry => OfService(Pointer.To("/services", entry.Index), entry.Item));
        var lists = document.AccessLists.Index().Where(entry => earlier?.AccessLists.Any(known =>
                known.Id == entry.Item.Id && ServiceEquality.AreEqual(known.Access, entry.Item.Access)) != true)
            .SelectMany(static entry => OfRule(Pointer.To("/accessLists", entry.Index) + "/access", entry.Item.Access));
        return services.Concat(lists).Take(DocumentFindings.Limit);
    }

    /// <summary>Stored services keep running, because only the operator knows which senders are proxies.</summary>
    /// <param name="node">The reporting node.</param>
    public static IEnumerable<ServiceFinding> FindProblems(ConfigurationDocument document, string node) =>
        from service in document.Services
        where ProxySenders.AreUnnamed(service)
        select new ServiceFinding(node, service.Id, ServiceFinding.ProxiesUnnamed,
            LoadBalancerMessages.ProxiesUnnamed(service.Id).Text,
            LoadBalancerMessages.ProxiesUnnamedRemedy(service.Id).Text);

    private static IEnumerable<DocumentFinding> OfService(string at, ServiceDefinition service)
    {
        var findings = AccessRules.In(service).SelectMany(rule => OfRule(at + rule.Field, rule.Access))
            .Concat(OfRevocations(at, service));
        return !ProxySenders.AreUnnamed(service) ? findings : findings.Prepend(new(FindingSeverity.Error,
            at + "/trustedProxies/networks", "with the PROXY protocol and no trusted proxy, any sender could state a "
                + "client's address", "name the networks of the proxies, for example with `--trusted-proxy`"));
    }

    // The operator would take a certificate for revoked that is not.
    private static IEnumerable<DocumentFinding> OfRevocations(string at, ServiceDefinition service)
    {
        if (ClientVerification.AuthoritiesOf(service) is { } pem && new AuthorityFile(pem).HasUnusableList)
        {
            yield return new(FindingSeverity.Error, at + "/clientAuthorities",
                "a revocation list is damaged, or from none of these authorities",
                "append the complete list as PEM to the certificate of its authority");
        }

        if (AuthorityFile.HasList(service.ServerAuthorities))
        {
            yield return new(FindingSeverity.Error, at + "/serverAuthorities",
                "revocation lists apply only to clients", "remove the list");
        }
    }

    private static IEnumerable<DocumentFinding> OfRule(string at, AccessRule access)
    {
        if (access.ForwardAuth is { } auth && AuthPreset.CorrectEndpoint(HttpUrl.TryParse(auth.Url)!) is { } endpoint)
        {
            yield return new(FindingSeverity.Error, at + "/forwardAuth/url",
                "this endpoint is for another proxy, and would not learn the requested URL",
                $"use the path `{endpoint}`");
        }
    }
}
