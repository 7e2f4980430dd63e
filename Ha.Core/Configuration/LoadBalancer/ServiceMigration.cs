namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>A release whose defaults differ from the current ones.</summary>
public enum EarlierRelease
{
    Version02,
    Version03,
}

/// <summary>Writes the defaults of the release that has stored a service into its fields.</summary>
public static class ServiceMigration
{
    /// <summary>A field that is set keeps its value, so migrated services stay as they are.</summary>
    /// <param name="releases">The services to migrate, by id.</param>
    public static ImmutableArray<ServiceDefinition> Apply(ImmutableArray<ServiceDefinition> services,
        IReadOnlyDictionary<string, EarlierRelease> releases,
        IReadOnlyDictionary<string, ServedCertificate> certificates)
    {
        var listeners = services.SelectMany(ServiceListener.Of).ToList();
        var borrowed = BorrowedCertificates(listeners, certificates);
        return [.. services.Select(Migrate)];

        ServiceDefinition Migrate(ServiceDefinition service)
        {
            if (service.Mode == ServiceMode.Forward || !releases.TryGetValue(service.Id, out var release))
                return service;
            if (release == EarlierRelease.Version03) return WithoutForwarding(service);
            return WithoutForwarding(WithPlainFirst(WithCheck(service))) with
            {
                RequestLog = service.RequestLog ?? RequestLogMode.Off,
                Certificates = service.Certificates.AddRange(borrowed[service.Id].Except(service.Certificates)),
                Servers = [.. service.Servers.Select(WithOwnName)],
            };
        }
    }

    private static ServiceDefinition WithoutForwarding(ServiceDefinition service)
    {
        if (service is { Mode: not (null or ServiceMode.Http) } or { RedirectTo: not null, PathRules.IsEmpty: true })
            return service;
        var rewrites = service is { StripPath: true } or { AddPath: not null }
            || service.PathRules.Any(static rule => rule.StripPath == true);
        return service with
        {
            ForwardHeaders = service.ForwardHeaders ?? false,
            RestorePath = service.RestorePath ?? (rewrites ? false : null),
        };
    }

    // In 0.2.0, a name got any certificate of its port that covered it.
    private static ILookup<string, string> BorrowedCertificates(
        List<ServiceListener> listeners, IReadOnlyDictionary<string, ServedCertificate> certificates) => (
        from listener in listeners
        where listener.IsTls
        group listener.Service by listener.Address into port
        let choice = new CertificateChoice([.. port], certificates)
        from name in choice.Names
        let served = choice.Issued(name)
        where !served.ToHashSet(StringComparer.Ordinal).SetEquals(choice.For(name))
        from owner in choice.OwnersOf(name).Take(1)
        from certificate in served
        select (owner.Id, Certificate: certificate))
        .ToLookup(static entry => entry.Id, static entry => entry.Certificate, StringComparer.Ordinal);

    private static ServiceDefinition WithCheck(ServiceDefinition service)
    {
        if (service.Check is not { Type: ServerCheckType.Http } check) return service;
        var host = check.Host ?? service.Hosts.FirstOrDefault(static name => name[0] != '*');
        var status = check.Status ?? "200-399";
        // No field omits the Host header. Raw lines cannot when another HTTP check or HTTP/2 shares them.
        if (host is null && service.ServerProtocol != ServerProtocol.Http2
            && service.PathRules.All(static rule => rule.CheckPath is null))
        {
            return service with
            {
                Check = check with { Type = ServerCheckType.Tcp, Path = null, Status = null },
                BackendLines =
                [
                    "option httpchk", $"http-check send meth GET uri {HaproxyWriter.Quote(check.Path ?? "/")}",
                    $"http-check expect status {status}", .. service.BackendLines,
                ],
            };
        }

        return service with
        {
            Check = check with
            {
                Host = Sets(service, "Host") ? host : check.Host, Status = status, Interval = check.Interval ?? "2s",
            },
        };
    }

    // As a raw line, it neither keeps the server in use nor needs a table.
    private static ServiceDefinition WithPlainFirst(ServiceDefinition service) => ServiceRenderer.UsesOneServer(service)
        ? service with { Balance = null, BackendLines = ["balance first", .. service.BackendLines] } : service;

    // In 0.2.0, a server never got the client's host name by SNI.
    private static ServiceServer WithOwnName(ServiceServer server) =>
        server is { Tls: ServerTls.Unverified, TlsName: null }
        && HostPort.Parse(server.Address) is { IsName: true } address ? server with { TlsName = address.Host } : server;

    private static bool Sets(ServiceDefinition service, string header) =>
        service.RequestHeaders.Any(own => own.Name.Equals(header, StringComparison.OrdinalIgnoreCase));
}
