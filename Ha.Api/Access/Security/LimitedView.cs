using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Security;

/// <summary>What a caller with a limit sees: its own services, and the nodes and virtual IPs that serve them.</summary>
internal sealed class LimitedView(ServiceLimit limit)
{
    /// <summary>The caller's part of a response to <see cref="LimitedOperations"/>; null if it has none.</summary>
    public object? Of(object response, string caller) => response switch
    {
        ClusterSnapshot cluster => Of(cluster),
        HaproxyOverview haproxy =>
            new HaproxyOverview([.. haproxy.Live.Select(Of)], [.. haproxy.Resources.Select(Of)]),
        CommandSnapshot operation => operation.Actor == caller || Shows(operation) ? operation : null,
        StatisticsReport report => report with
        {
            Markers = [.. report.Markers.Where(static marker => marker.Kind != MarkerKind.Configuration)
                .Select(static marker => marker with { Incident = null })],
        },
        Page<ServiceStatus> page => Only(page, status => limit.Covers(status.Service.Id)),
        Page<ServiceTrend> page => Only(page, trend => limit.Covers(trend.Service)),
        Page<StatisticsSubject> page => Only(page, Shows),
        Page<Silence> page => Only(page, one => one.Kind == SilenceKind.Service && limit.Covers(one.Target)),
        Page<AccessListStatus> page => Only(
            page with { Items = [.. page.Items.Select(list => list with { Services = Own(list.Services) })] },
            static list => !list.Services.IsEmpty),
        Page<ManagedCertificate> page => Only(
            page with { Items = [.. page.Items.Select(one => one with { Services = Own(one.Services), Acme = null })] },
            certificate => !certificate.Services.IsEmpty || limit.CanUse(certificate.Names)),
        _ => response,
    };

    /// <summary>It names each field that it copies, so a new field of the snapshot is hidden.</summary>
    public ClusterSnapshot Of(ClusterSnapshot cluster)
    {
        var services = cluster.Services.RemoveAll(service => !limit.Covers(service.Id));
        return new()
        {
            Version = cluster.Version, Node = cluster.Node, Generation = cluster.Generation,
            Cluster = cluster.Cluster, TakenAt = cluster.TakenAt, View = cluster.View, Promise = cluster.Promise,
            Nodes = cluster.Nodes, Warnings = [], ConfigurationVersion = cluster.ConfigurationVersion,
            Maintenance = cluster.Maintenance, IncompleteReports = cluster.IncompleteReports, Mirrors = cluster.Mirrors,
            Groups = [.. cluster.Groups.Select(group => group with { Resources = [.. group.Resources.Select(Of)] })],
            Operations = [.. cluster.Operations.Where(Shows)], Services = services,
            EmptyBackends = [.. cluster.EmptyBackends.Where(empty => Owns(empty.Backend))],
            UnprovenBackends = [.. cluster.UnprovenBackends.Where(unproven => Owns(unproven.Backend))],
            Outages = [.. cluster.Outages.Where(outage =>
                services.Any(own => own.Addresses().Intersect(outage.Addresses).Any()))],
            DownServers = [.. cluster.DownServers.Where(down => Owns(down.Backend))],
            ServiceProbes = [.. cluster.ServiceProbes.Where(probe => services.Any(own => own.IsTargetOf(probe)))],
            ServiceFindings = [.. cluster.ServiceFindings.Where(finding =>
                finding.Kind == ServiceFinding.RequestsFailing ? limit.Covers(finding.Resource)
                : !finding.Services.IsEmpty && finding.Services.All(limit.Covers))],
        };
    }

    public bool Shows(StatisticsSubject? subject) =>
        (subject?.Parent() ?? subject) is { Kind: "service" } service && limit.Covers(service.Path);

    private static Page<T> Only<T>(Page<T> page, Func<T, bool> isShown) =>
        page with { Items = [.. page.Items.Where(isShown)] };

    private ImmutableArray<string> Own(ImmutableArray<string> services) => [.. services.Where(limit.Covers)];

    private bool Owns(string backend) => limit.Covers(ProxyNames.ServiceOf(backend));

    private bool Shows(CommandSnapshot operation) =>
        operation.Command?.Server is { AllServices: not true } server && Owns(server.Backend);

    private ResourceSnapshot Of(ResourceSnapshot resource) =>
        resource with { ServerIntents = resource.ServerIntents?.RemoveAll(intent => !Owns(intent.Backend)) };

    // The process and the frontends count the traffic of all services.
    private HaproxyStatus Of(HaproxyStatus status) => new()
    {
        Resource = status.Resource, Node = status.Node, At = status.At, IsRunning = status.IsRunning,
        Configuration = new(status.Configuration.Path, null, null, null),
        Backends = [.. status.Backends.Where(backend => Owns(backend.Name))],
    };
}
