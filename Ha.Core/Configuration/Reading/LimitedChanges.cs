using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Finds the parts of a change that reach beyond a <see cref="ServiceLimit"/>. What the caller's services already have
/// stays permitted, so an administrator can assign more than the caller could take. No error names another service.
/// </summary>
public sealed class LimitedChanges(
    ServiceLimit limit, ConfigurationDocument document, IReadOnlyDictionary<string, ServedCertificate> certificates)
{
    private readonly ILookup<bool, ServiceDefinition> byOwner =
        document.Services.ToLookup(service => limit.Covers(service.Id));

    private IEnumerable<ServiceDefinition> Own => byOwner[true];

    private IEnumerable<ServiceDefinition> Others => byOwner[false];

    private List<string> OtherHosts => field ??=
        [.. Others.SelectMany(static service => service.Hosts).Select(static host => host.ToLowerInvariant())];

    /// <param name="submitted">A valid service whose id is within the limit.</param>
    public IEnumerable<ProblemError> Find(ServiceDefinition submitted) => Routes(submitted).Concat(Servers(submitted))
        .Concat(SharedObjects(submitted)).Concat(Subdomains(submitted)).Concat(Proxies(submitted))
        .DistinctBy(static error => error.Pointer);

    private static ProblemError Denied(string field, string cause) => new(field, $"{cause}; ask an administrator");

    // A health check with its own port is a request to that port.
    private static IEnumerable<(string Field, HostPort Address)> Destinations(ServiceDefinition service) =>
        from destination in RestrictedChanges.Destinations(service)
        let address = HostPort.Parse(destination.Server.Address)
        from port in new[] { address.Port, service.Check?.Port ?? address.Port }
        select (destination.Field, address with { Port = port });

    private IEnumerable<ProblemError> Routes(ServiceDefinition submitted)
    {
        var present = document.Services.SelectMany(Claims).ToLookup(static claim => claim.Port);
        foreach (var claim in Claims(submitted))
        {
            var owner = present[claim.Port]
                .Where(other => other.Host == claim.Host && UrlPaths.IsWithin(claim.Path, other.Path))
                .MaxBy(static other => other.Path.Length);
            if (limit.Covers(owner?.Listener.Service.Id)) continue;

            if (claim.Host.Length == 0)
                yield return Denied("/hosts", "your limit permits a new port or path only with a host name");
            else if (!limit.CoversHost(claim.Host))
                yield return Denied("/hosts", $"your limit does not include the host name {claim.Host}");
            else if (IsTaken(claim.Host))
                yield return Denied("/hosts", $"a service outside your limit gets requests for {claim.Host}");
            else if (claim.Port.Address.Port is not (ServiceListener.HttpPort or ServiceListener.HttpsPort)
                && !present.Contains(claim.Port))
                yield return Denied(claim.Listener.Field, $"your limit does not permit opening {claim.Port.Address}");
        }
    }

    // On any port, because cookies and mistyped URLs reach all ports of a name. A name that the limit states exactly
    // is granted also below another service's wildcard, and every name is granted beside a service without host names.
    private bool IsTaken(string host) => OtherHosts.Exists(other => other == host
        || CertificateChoice.WildcardOf(other) == host
        || (other == CertificateChoice.WildcardOf(host) && !limit.Hosts.Contains(host)));

    private IEnumerable<Claim> Claims(ServiceDefinition service) =>
        from listener in ServiceListener.Of(AccessRules.Resolve(service, document.AccessLists))
        from route in listener.Routes()
            .Concat(AuthServer.Of(listener.Service)?.SignIn is { } pages ? listener.Routes([pages]) : [])
        from isUdp in (bool[])[false, true]
        where isUdp ? listener.UsesUdp : listener.UsesTcp
        select new Claim(listener, (listener.Address, listener.Ports, isUdp), route.Host, route.Path);

    // Another service's server would be reachable without that service's access rules.
    private IEnumerable<ProblemError> Servers(ServiceDefinition submitted)
    {
        var known = Own.SelectMany(Destinations).Select(static destination => destination.Address).ToHashSet();
        var taken = (
            from service in Others
            let ports = ServiceListener.Of(service).Max(static listener => (int?)listener.Ports) ?? 1
            from entry in ServiceBackend.ServersIn(service)
            let first = HostPort.Parse(entry.Server.Address)
            from port in Enumerable.Range(first.Port, ports)
            select first with { Port = port }).ToHashSet();
        return Destinations(submitted).Where(to => taken.Contains(to.Address) && !known.Contains(to.Address))
            .Select(static to => Denied(to.Field, $"{to.Address} is a server of a service outside your limit"));
    }

    private IEnumerable<ProblemError> SharedObjects(ServiceDefinition submitted)
    {
        foreach (var (index, name) in submitted.Certificates.Index())
        {
            if (!Own.Any(service => service.Certificates.Contains(name))
                && !limit.CanUse(certificates.GetValueOrDefault(name)?.Names ?? []))
                yield return Denied($"/certificates/{index}", $"{name} is no certificate for your host names");
        }

        foreach (var (field, access) in AccessRules.In(submitted))
        {
            if (access.AccessList is { } list && !Own.Any(service => AccessRules.Uses(service, list)))
                yield return Denied($"{field}/accessList", $"none of your services has the access list {list}");
        }
    }

    // Browsers would refuse plain HTTP to the other service for a year.
    private IEnumerable<ProblemError> Subdomains(ServiceDefinition submitted) =>
        from host in submitted.Hosts.DefaultIfEmpty("")
        where submitted.Hsts == HstsScope.Subdomains
            && !Own.Any(own => own.Hsts == HstsScope.Subdomains && own.Hosts.DefaultIfEmpty("").Contains(host))
            && OtherHosts.Exists(other => host.Length == 0
                || other.EndsWith($".{host.TrimStart('*', '.')}", StringComparison.OrdinalIgnoreCase))
        select Denied("/hsts", "a service outside your limit has a host name in one of these subdomains");

    // No service blocks a trusted proxy, so a new one would lift blocks for all of them.
    private IEnumerable<ProblemError> Proxies(ServiceDefinition submitted) => (submitted.TrustedProxies?.Networks ?? [])
        .Except(document.Services.SelectMany(static service => service.TrustedProxies?.Networks ?? []))
        .Select(static network => Denied("/trustedProxies/networks", $"no service trusts the proxy {network} yet"));

    private sealed record Claim(
        ServiceListener Listener, (HostPort Address, int Count, bool IsUdp) Port, string Host, string Path);
}
