namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>A service of release 0.2.0 behaves as it did there, until an operator accepts the later defaults.</summary>
public static class EarlierDefaults
{
    /// <summary>Marks the services that keep these defaults, for the renderer and the warnings.</summary>
    public static ImmutableArray<ServiceDefinition> Apply(
        IEnumerable<ServiceDefinition> services, IReadOnlySet<string> ids) =>
    [
        .. services.Select(service => !ids.Contains(service.Id) ? service
            : service with { HasEarlierDefaults = true, RequestLog = service.RequestLog ?? RequestLogMode.Off }),
    ];

    /// <summary>What the later defaults change for a service.</summary>
    public static IEnumerable<string> ChangesFor(ServiceDefinition service)
    {
        (bool Applies, string Change)[] changes =
        [
            (service.Check?.Type == ServerCheckType.Http,
                "The HTTP check always sends a Host header, and by default accepts 401 and 403 and waits 5 s."),
            (service.Check is { Type: ServerCheckType.Mysql, User: null }, "The mysql check only connects."),
            (!service.Certificates.IsEmpty, "Each host name gets a certificate that this service selects."),
            (ServiceRenderer.UsesOneServer(service),
                "All clients use one server at a time, which needs TCP port 10694 between the nodes."),
            (service.Mode == ServiceMode.Tcp, "The connections to a server that goes down are closed."),
            (service.Persistence is not null && service.Servers.Any(static server => server.Backup == true),
                "Clients leave a backup server when another one returns."),
            (service.Balance is BalanceMethod.Source or BalanceMethod.Uri, "The clients are redistributed once."),
            (service.RateLimit is not null, "The rate limit counts an IPv6 /64 as one client."),
            (service.Servers.Any(static server => server is { Tls: ServerTls.Unverified, TlsName: null }),
                "Servers with unverified TLS receive the client's host name by SNI."),
            (service.Servers.Any(static server => server.Tls == ServerTls.Verified),
                "Servers are verified against the system's bundle of authorities."),
            (service is { AcceptProxy: true, Mode: null or ServiceMode.Http },
                "The X-Forwarded-Proto header of the upstream proxy is kept."),
            (service.RequestLog is null, "The request log is on, which lowers the maximum throughput."),
        ];
        return changes.Where(static entry => entry.Applies).Select(static entry => entry.Change);
    }
}
