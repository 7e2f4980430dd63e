namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>What the review and the lists warn of in valid services.</summary>
/// <param name="all">The services of one HAProxy.</param>
public sealed class ServiceWarnings(
    IEnumerable<ServiceDefinition> all, IReadOnlyDictionary<string, ServedCertificate> certificates, DateTimeOffset now)
{
    private readonly Dictionary<HostPort, CertificateChoice> choices = all.SelectMany(ServiceListener.Of)
        .Where(static listener => listener.IsTls)
        .GroupBy(static listener => listener.Address, static listener => listener.Service)
        .ToDictionary(static port => port.Key, port => new CertificateChoice([.. port], certificates));

    public IEnumerable<string> Of(ServiceDefinition service)
    {
        var warnings = ServiceListener.Of(service).Where(static listener => listener.IsTls)
            .SelectMany(listener => OfHosts(service, choices[listener.Address]))
            .Concat(service.Certificates.Select(OfCertificate).OfType<string>());
        if (service.Check is { Type: ServerCheckType.Mysql, User: null })
        {
            warnings = warnings.Append("Without a user, the mysql check only opens a TCP connection, because the "
                + "database would block a node that repeatedly abandons its handshake. Add a user without a password.");
        }

        return warnings.Concat(OfAccess(service)).Distinct();
    }

    /// <summary>What is probably a mistake in a submitted service, but may be intended.</summary>
    public static IEnumerable<string> OfInput(ServiceDefinition service)
    {
        foreach (var header in service.RequestHeaders.Concat(service.ResponseHeaders))
        {
            if (header.Value is not (['$', >= 'a' and <= 'z', ..] or ['%', '[' or '{', ..] or ['{', >= 'a', .., '}']))
                continue;
            yield return $"The value of {header.Name} looks like a variable, but is sent as that text. Servers get the "
                + "client's address and the host name in X-Real-IP, X-Forwarded-For and X-Forwarded-Host.";
        }

        if (service is { RedirectTo: { } url, RedirectExact: null }
            && HttpUrl.TryParse(url)?.Path.Split('/')[^1].Contains('.', StringComparison.Ordinal) == true)
            yield return $"The redirect appends each path, so / leads to {url}/. For one page, make it exact.";
    }

    /// <summary>Whether neither the service nor a proxy in front of it can end TLS.</summary>
    internal static bool IsUnencrypted(ServiceDefinition service) =>
        service is { Certificates.IsEmpty: true, TrustedProxies: null };

    internal static string OfPasswords(ServiceDefinition service) =>
        $"Anyone on the network path can read the passwords of {service.Id}, because it has no certificate. Add one.";

    internal static string OfProxy(string allowed) =>
        $"The trusted proxy {allowed} is in an allow list, so a request for which it names no client is admitted. Add "
        + "the proxy to the deny list, which then applies only to such requests.";

    internal static string? FindAllowedProxy(ServiceDefinition service)
    {
        // The PROXY protocol names every client.
        if (service.AcceptProxy == true) return null;
        return service.TrustedProxies?.Networks.FirstOrDefault(proxy => ServiceZone.Of(service)
            .Exists(zone => Lists(zone.Access.Allow, proxy) && !Lists(zone.Access.Deny, proxy)));

        static bool Lists(ImmutableArray<string> networks, string proxy) => networks.Any(network =>
            ForwardedService.ParseNetwork(network).Contains(ForwardedService.ParseNetwork(proxy).BaseAddress));
    }

    /// <summary>The certificates that the service's clients get, which another service may have selected.</summary>
    public IEnumerable<string> ServedTo(ServiceDefinition service) => service.Hosts.IsEmpty ? service.Certificates
        : ServiceListener.Of(service).Where(static listener => listener.IsTls).SelectMany(listener =>
            service.Hosts.SelectMany(host => choices[listener.Address].For(host.ToLowerInvariant()))).Distinct();

    /// <summary>A certificate of the service that has expired, or one for which no host name works.</summary>
    /// <returns>With a name that it lacks, unless it has expired; null if there is no such certificate.</returns>
    public (string Certificate, string? UncoveredHost)? FindRejected(ServiceDefinition service)
    {
        if (ServedTo(service).FirstOrDefault(name =>
            certificates.GetValueOrDefault(name) is { IsPlaceholder: false } known && known.NotAfter <= now)
            is { } expired) return (expired, null);
        return CheckHosts(service).ToList() is [var first, ..] all && !all.Contains(null) ? first : null;
    }

    /// <summary>A certificate that is served for a name of the service, and lacks it.</summary>
    public (string Certificate, string Host)? FindUncovered(ServiceDefinition service) =>
        CheckHosts(service).FirstOrDefault(static found => found is not null);

    private IEnumerable<(string Certificate, string Host)?> CheckHosts(ServiceDefinition service) =>
        from listener in ServiceListener.Of(service)
        where listener.IsTls
        from host in service.Hosts.Select(static name => name.ToLowerInvariant())
        let served = choices[listener.Address].For(host)[0]
        select choices[listener.Address].Covers(served, host) ? default((string, string)?) : (served, host);

    public static IEnumerable<string> OfAccess(ServiceDefinition service)
    {
        if (ProxySenders.AreUnnamed(service))
        {
            yield return "The service accepts the PROXY protocol, but names no trusted proxy. Any private host can "
                + "state a client's address, and allow lists must contain the proxy too. Add it with --trusted-proxy.";
        }

        if (IsUnencrypted(service) && AuthServer.Of(service)?.NeedsHttps == true)
            yield return "Authelia rejects every request of a site without HTTPS. Add a certificate.";
        if (FindAllowedProxy(service) is { } proxy) yield return OfProxy(proxy);

        var users = PasswordHashes.UserLists([service]).SelectMany(static list => list.Users).ToList();
        if (users.Count > 0 && IsUnencrypted(service)) yield return OfPasswords(service);
        if (users.Count > 0 && service.PlainHttp == true)
            yield return "Over plain HTTP, anyone on the network path can read its passwords. Redirect to HTTPS.";
        if (users.Find(static user =>
            PasswordHashes.Milliseconds(user.PasswordHash!) > PasswordHashes.CheapMilliseconds) is { } costly)
        {
            yield return $"A costly password hash, such as that of {costly.Name}, delays sign-ins and every change. "
                + "Enter the password again, or use `htpasswd -B` without `-C`.";
        }

        if (ClientVerification.AuthoritiesOf(service) is { } pem && new AuthorityFile(pem).LacksRoot)
            yield return "The clients of an intermediate authority are rejected, because its root is missing. Add it.";
    }

    private static IEnumerable<string> OfHosts(ServiceDefinition service, CertificateChoice choice)
    {
        foreach (var host in service.Hosts.Select(static host => host.ToLowerInvariant()))
        {
            var served = choice.For(host)[0];
            if (!choice.Covers(served, host))
            {
                yield return $"Certificate {served} does not cover {host}, so clients will reject it. Select another, "
                    + $"or replace it by one with all names (`ha-agent certificate add {served} --replace`).";
            }
            else if (!service.Certificates.Contains(served))
            {
                yield return $"Clients of {host} get the certificate {served}, which another service selects.";
            }
        }
    }

    private string? OfCertificate(string name) =>
        certificates.GetValueOrDefault(name) switch
        {
            { IsPlaceholder: true } => $"Certificate {name} is a placeholder, which clients reject, until its order "
                + "succeeds.",
            { NotAfter: var end } when end <= now => $"Certificate {name} has expired, so clients will reject it. "
                + "Renew or replace it.",
            { LacksIssuer: true } => $"Certificate {name} has no chain, so clients will reject it unless they trust "
                + "its issuer directly. Upload it with its intermediate certificates.",
            _ => null,
        };
}
