namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>A release whose defaults differ from the current ones.</summary>
public enum EarlierRelease
{
    Version02,
    Version03,
}

/// <summary>A service behaves as in the release that stored it, until an operator accepts later defaults.</summary>
public static class EarlierDefaults
{
    /// <summary>A comment in each HTTP frontend, which distinguishes a generated file from that of 0.3.0.</summary>
    public const string CurrentMark = "# only HaAppliance sets it";

    /// <summary>Marks the services that keep these defaults, for the renderer and the warnings.</summary>
    public static ImmutableArray<ServiceDefinition> Apply(
        IEnumerable<ServiceDefinition> services, IReadOnlyDictionary<string, EarlierRelease> releases) =>
    [
        .. services.Select(service => !releases.TryGetValue(service.Id, out var release) ? service : service with
        {
            ForwardHeaders = service.ForwardHeaders ?? false, RestorePath = service.RestorePath ?? false,
            HasEarlierDefaults = release == EarlierRelease.Version02, IsOfOldRelease = true,
            RequestLog = service.RequestLog ?? (release == EarlierRelease.Version02 ? RequestLogMode.Off : null),
        }),
    ];

    /// <summary>What the current defaults change for a service.</summary>
    public static IEnumerable<string> ChangesFor(ServiceDefinition service, EarlierRelease release) =>
        (release == EarlierRelease.Version02 ? ChangesOf03(service) : []).Concat(ChangesOf04(service));

    private static IEnumerable<string> ChangesOf04(ServiceDefinition service)
    {
        if (service is not { Mode: null or ServiceMode.Http, RedirectTo: null }) yield break;
        if (service.ForwardHeaders is null)
            yield return "Servers get X-Real-IP, X-Forwarded-Host and X-Forwarded-Prefix, in place of a client's own.";
        if (service.RestorePath is null && (service.StripPath == true || service.AddPath is not null))
            yield return "A stripped prefix redirects to its trailing slash, and Location gets the public path.";
        if (service.RequestLog != RequestLogMode.Off)
            yield return "Under load, the request log keeps a sample, and syslog gets the rest at the level debug.";
    }

    private static IEnumerable<string> ChangesOf03(ServiceDefinition service)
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
