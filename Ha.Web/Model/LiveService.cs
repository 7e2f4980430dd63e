using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Monitoring.Health;

namespace Ha.Web.Model;

/// <summary>A service with the state of its servers on the node that receives its traffic.</summary>
/// <param name="IsHeld">Whether a node holds one of its virtual IPs.</param>
/// <param name="Backend">Its backend on that node; null if unknown.</param>
public sealed record LiveService(ServiceStatus Status, bool IsHeld, HaproxyBackend? Backend)
{
    public static readonly Appearance Unknown =
        new(Tone.Unknown, Shape.Diamond, "Unknown", "HAProxy on the active node has not reported a state.");

    private static readonly Appearance Online = new(Tone.Good, Shape.Disc, "Online", "All servers are healthy.");

    private static readonly Appearance Degraded =
        new(Tone.Warning, Shape.Triangle, "Degraded", "Some servers accept no new clients.");

    /// <summary>The cluster's own assessment, which also knows of ports and certificates; null if there is none.
    /// </summary>
    public ServiceHealth? Health { get; init; }

    /// <summary>Whether its backend may still arrive. Until then, the state is that of <see cref="Health"/>.</summary>
    public bool IsLoading { get => field && Backend is null; init; }

    /// <summary>Finds the backend of a path rule on the same node.</summary>
    public Func<string, HaproxyBackend?> FindBackend { get; init; } = static _ => null;

    public ServiceDefinition Service => Status.Service;

    /// <summary>Like <see cref="ServersUp"/>, it includes the servers of path rules.</summary>
    public int ServerCount => Service.PathRules.IsEmpty ? Service.Servers.Length : ServerUse.In(Status).Count();

    public int ServersUp => Service.PathRules.IsEmpty ? Backend?.Servers.Count(IsUp) ?? 0
        : Servers.Count(static server => IsUp(server.State));

    public Appearance Appearance => this switch
    {
        { IsHeld: false } => new(Tone.Bad, Shape.Square, "Offline", "No node holds its virtual IP."),
        { Service.Maintenance: true } => new(Tone.Neutral, Shape.Cross, "Maintenance", "Its servers get no traffic."),
        { Health.State: ServiceState.Down } => new(Tone.Bad, Shape.Square, "Down", "Its clients get errors."),
        { IsLoading: true, Health.State: ServiceState.Online } => Online,
        { IsLoading: true, Health.State: ServiceState.Degraded } => Degraded,
        { Backend: null } or { Health: { State: ServiceState.Unknown, Cause: not null } } => Unknown,
        { Service.NotFound: true } => new(Tone.Good, Shape.Disc, "Online", "It responds with the status 404."),
        { Service.RedirectTo: not null } => new(Tone.Good, Shape.Disc, "Online", "It redirects its clients."),
        { ServersUp: 0 } => new(Tone.Bad, Shape.Square, "Down", "No server accepts new clients."),
        _ when !Backend.Servers.All(IsHealthy) || Health?.State == ServiceState.Degraded => Degraded,
        _ => Online,
    };

    public string Protocol => Service.Mode switch
    {
        ServiceMode.Passthrough => "TLS passthrough",
        ServiceMode.Forward =>
            $"Forwarded {string.Join(" and ", ForwardedService.ProtocolsOf(Service).Select(Upper))}",
        ServiceMode.Tcp => Service.Certificates.IsEmpty ? "TCP" : "TLS",
        _ => Service.Certificates.IsEmpty ? "HTTP" : "HTTPS",
    };

    /// <summary>The servers, beginning with those that need attention.</summary>
    public IEnumerable<(ServerUse Use, HaproxyServer? State)> Servers => ServerUse.In(Status)
        .Select(use => (Use: use, State: (use.Backend.Path is null ? Backend : FindBackend(use.Backend.Name))
            ?.Servers.FirstOrDefault(state => state.Name == use.Name)))
        .OrderBy(static server => IsHealthy(server.State));

    public static List<LiveService> Of(IEnumerable<ServiceStatus> services, ClusterSnapshot cluster,
        IEnumerable<HaproxyStatus> statuses, bool isLoading = false)
    {
        var holders = (
            from resourceGroup in cluster.Groups
            from resource in resourceGroup.Resources
            from node in resourceGroup.ActiveOn
            select (resource.Vip?.Address, Node: node)).ToLookup(held => held.Address, held => held.Node);
        var backends = statuses
            .SelectMany(status => status.Backends, (status, backend) => (status, backend))
            .ToLookup(pair => (pair.status.Node, pair.status.Resource, pair.backend.Name), pair => pair.backend);
        var states = ServiceStates.Of(cluster).ToLookup(static state => state.Id);
        return
        [
            .. from status in services
               let nodes = status.Service.Listen.SelectMany(listen => holders[ListenDraft.Of(listen).VirtualIp])
               select new LiveService(status, nodes.Any(),
                   nodes.SelectMany(node => backends[(node, status.Resource, status.Backend)]).FirstOrDefault())
               {
                   Health = states[status.Service.Id].FirstOrDefault(), IsLoading = isLoading,
                   FindBackend = name =>
                       nodes.SelectMany(node => backends[(node, status.Resource, name)]).FirstOrDefault(),
               },
        ];
    }

    /// <summary>The statistics of thousands of servers are megabytes, so they are read less often.</summary>
    public static TimeSpan PollInterval(ClusterSnapshot cluster) =>
        TimeSpan.FromSeconds(2 + (cluster.Services.Sum(static service => service.Servers) / 500));

    public bool Matches(string? search) => string.IsNullOrEmpty(search) || FormText.Matches(search,
    [
        Service.Id, Protocol, Appearance.Text, ServiceSummary.Protection(Service), .. Service.Listen,
        .. Service.Hosts, .. Service.Paths,
        .. Service.Certificates, .. Service.Servers.Select(static server => server.Address),
    ]);

    private static string Upper(string text) => text.ToUpperInvariant();

    private static bool IsHealthy(HaproxyServer? server) => IsUp(server) || server is { IsReplica: true };

    private static bool IsUp(HaproxyServer? server) =>
        server?.State is HaproxyServerState.Up or HaproxyServerState.Unchecked;
}
