using System.Text.Json.Nodes;
using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// Finds the parts of a change that need the permission <c>configure</c>. No result depends on the content of a masked
/// value, so a user cannot test guesses.
/// </summary>
/// <param name="all">The current services.</param>
/// <param name="clusterAddresses">The virtual IPs and the addresses of the nodes.</param>
public sealed class RestrictedChanges(ImmutableArray<ServiceDefinition> all, IReadOnlySet<string> clusterAddresses)
{
    // The last three decide which of the servers' paths a path rule covers.
    private static readonly string[] AccessFields =
    [
        "allow", "deny", "basicAuth", "clientAuthorities", "forwardAuth", "accessList", "satisfy", "allowPreflight",
        "pathRules", "trustedProxies", "acceptProxy", "paths", "stripPath", "addPath",
    ];

    /// <summary>Whether removing a service would remove raw lines.</summary>
    public static bool HasRawLines(ServiceDefinition service) =>
        !service.FrontendLines.IsEmpty || !service.BackendLines.IsEmpty;

    public static ProblemError Denied(string field, string action) =>
        new(field, $"{action} needs the permission configure");

    /// <summary>The fields that a restricted user may not set.</summary>
    /// <param name="submitted">The valid service, still with its masks.</param>
    public IEnumerable<ProblemError> Find(ServiceDefinition submitted)
    {
        var stored = all.FirstOrDefault(service => service.Id == submitted.Id);
        var current = ServiceMasks.Hide(stored ?? new() { Id = submitted.Id });
        var rawLines = HasRawLines(current) ? "has raw lines" : NeighbourLines(current) ?? NeighbourLines(submitted);
        var protection = rawLines ?? Destinations(current).Select(static to => HostPort.Parse(to.Server.Address))
            .Where(address => Restriction(address) is not null)
            .Select(static address => $"leads to the restricted server {address}").FirstOrDefault();

        List<ProblemError> errors = [];
        if (!submitted.FrontendLines.SequenceEqual(current.FrontendLines))
            errors.Add(Denied("/frontendLines", "changing raw lines"));
        if (!submitted.BackendLines.SequenceEqual(current.BackendLines))
            errors.Add(Denied("/backendLines", "changing raw lines"));
        if (protection is not null)
        {
            if (stored is null) return [.. errors, Denied("/listen", $"adding a service that {protection}")];
            errors.AddRange(ProtectedChanges(submitted, current)
                .Select(field => Denied($"/{field}", $"changing `{field}` of a service that {protection}")));
        }

        var confidence = rawLines ?? (submitted.RequestHeaders.Any(static header =>
            header.Value == SecretParameters.Hidden) ? "sends masked headers" : null);
        if (confidence is not null && HasAccessRules(current))
        {
            errors.AddRange(ProtectedChanges(submitted, current).Intersect(AccessFields)
                .Select(field => Denied($"/{field}", $"changing `{field}` of a service that {confidence}")));
        }

        if (confidence is not null && submitted.ServerAuthorities != current.ServerAuthorities)
            errors.Add(Denied("/serverAuthorities", $"changing the authorities of a service that {confidence}"));
        var sendsPassword = submitted.CheckPassword == SecretParameters.Hidden;
        if (sendsPassword && CheckTarget(submitted) != CheckTarget(current))
            errors.Add(Denied("/check", "changing a check that sends a masked password"));
        confidence ??= sendsPassword ? "sends a masked password" : null;
        confidence ??= submitted.PathRules.Select(static rule => rule.CheckPath).Append(submitted.Check?.Path)
            .Any(static path => path is not null && ServiceFields.IsMask(path)) ? "sends a masked query" : null;
        return errors.Concat(NewServers(submitted, current, confidence)).DistinctBy(static error => error.Pointer);
    }

    private static (ServerCheckType?, int?, bool, string?) CheckTarget(ServiceDefinition service) =>
        (service.Check?.Type, service.Check?.Port, service.Check?.Tls == true, service.ServerAuthorities);

    private static bool HasAccessRules(ServiceDefinition service) =>
        AccessRules.In(service).Any(static entry => !entry.Access.IsEmpty())
        || ClientVerification.AuthoritiesOf(service) is not null;

    // An authentication server counts with its whole URL, because clients get its responses.
    internal static IEnumerable<(string Field, ServiceServer Server)> Destinations(ServiceDefinition service) =>
        ServiceBackend.ServersIn(service).Select(static entry => ($"{entry.Field}/address", entry.Server)).Concat(
            from entry in AccessRules.In(service)
            where entry.Access.ForwardAuth is not null
            let url = entry.Access.ForwardAuth!.Url
            select ($"{entry.Field}/forwardAuth/url",
                new ServiceServer { Address = $"{HttpUrl.TryParse(url)!.Address}", Name = url }));

    private static IEnumerable<string> ProtectedChanges(ServiceDefinition submitted, ServiceDefinition current)
    {
        var (before, after) = (Protected(current), Protected(submitted));
        var changed = before.Concat(after).Select(static field => field.Key).Distinct()
            .Where(field => !JsonNode.DeepEquals(before[field], after[field]));
        return current.Deny.Except(submitted.Deny).Any() ? changed.Append("deny") : changed;
    }

    // The allow list: what is cleared here may change. The dashboard omits defaults, so they are filled in.
    private static JsonObject Protected(ServiceDefinition service) => ServiceMasks.ToJson(service with
    {
        Servers = [], Balance = null, Timeouts = null, Deny = [], Maintenance = null, MaintenancePage = null,
        Check = (service.Check ?? new() { Type = ServerCheckType.Tcp }) with
        {
            Interval = null, Rise = null, Fall = null, Tls = service.Check?.Tls ?? false,
        },
        Mode = service.Mode ?? ServiceMode.Http, Persistence = service.Persistence ?? SessionPersistence.None,
        RedirectToHttps = service.RedirectToHttps ?? false, AcceptProxy = service.AcceptProxy ?? false,
        StripPath = service.StripPath ?? false, ServerProtocol = service.ServerProtocol ?? ServerProtocol.Http1,
        RequestLog = service.RequestLog ?? RequestLogMode.On, Satisfy = service.Satisfy ?? SatisfyMode.All,
        AllowPreflight = service.AllowPreflight ?? false, Compression = service.Compression ?? false,
        PlainHttp = service.PlainHttp ?? false, NotFound = service.NotFound ?? false,
    });

    // Raw lines can select a server by its name.
    private static ServiceServer Identity(ServiceServer server) => server with
    {
        Address = HostPort.Parse(server.Address).ToString(), Name = ProxyNames.Server(server),
        Tls = server.Tls ?? ServerTls.Off, Weight = null, Backup = null,
    };

    private IEnumerable<ProblemError> NewServers(
        ServiceDefinition submitted, ServiceDefinition current, string? confidence)
    {
        var known = Destinations(current).Select(static to => Identity(to.Server)).ToHashSet();
        foreach (var (field, server) in Destinations(submitted).Where(to => !known.Contains(Identity(to.Server))))
        {
            var action = Restriction(HostPort.Parse(server.Address))
                ?? (confidence is null ? null : $"adding a server to a service that {confidence}");
            if (action is not null) yield return Denied(field, action);
        }
    }

    private string? Restriction(HostPort server) => server switch
    {
        { IsName: true } => "a new DNS name, which could resolve to a loopback address,",
        { IsHostLocal: true } => "connecting to a loopback or link-local address",
        _ => clusterAddresses.Contains(server.Host) ? "connecting to a node's address or a virtual IP" : null,
    };

    // Raw frontend lines apply to all services on their port.
    private string? NeighbourLines(ServiceDefinition service) => all
        .Where(other => !other.FrontendLines.IsEmpty
            && Ports(other).Intersect(Ports(service)).Any())
        .Select(static other => $"shares a port with the raw frontend lines of service {other.Id}").FirstOrDefault();

    private static IEnumerable<HostPort> Ports(ServiceDefinition service) => ServiceListener.Of(service)
        .Where(static listener => listener.RedirectPort is null).Select(static listener => listener.Address);
}
