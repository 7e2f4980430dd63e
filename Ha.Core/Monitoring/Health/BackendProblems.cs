using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.RemedyMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>The problems of HAProxy's backends and their servers, on the nodes that receive their clients.</summary>
internal sealed class BackendProblems(ClusterSnapshot cluster)
{
    private const int MaxNamedServers = 5;

    private ILookup<(string, string, string), DownServer> Down =>
        field ??= cluster.DownServers.ToLookup(static down => (down.Node, down.Resource, down.Backend));

    private ILookup<(string?, string), ServiceSnapshot> Services =>
        field ??= cluster.Services.ToLookup(static service => ((string?)service.Id, service.Resource));

    public IEnumerable<DownServer> ServersOf(EmptyBackend empty) => Down[KeyOf(empty)];

    public IEnumerable<VerdictProblem> Empty() => cluster.EmptyBackends.Select(Of).OfType<VerdictProblem>();

    /// <summary>The services that were down, and that no check or request has proved to work since.</summary>
    public IEnumerable<string> UnprovenServices() =>
        from backend in cluster.UnprovenBackends
        from service in Services[(ProxyNames.ServiceOf(backend.Backend), backend.Resource)]
        where cluster.Groups.Any(one => one.ActiveOn.Contains(backend.Node) && ServiceName.Carries(one, service))
        select service.Id;

    /// <summary>A backend without a server; null on a node that receives none of its clients.</summary>
    public VerdictProblem? Of(EmptyBackend empty) => HasClients(KeyOf(empty), empty.IsPartial) ? Describe(empty) : null;

    public VerdictProblem Describe(EmptyBackend empty)
    {
        var takenOut = cluster.Groups.SelectMany(static group => group.Resources)
            .Where(resource => resource.Id == empty.Resource)
            .SelectMany(static resource => resource.ServerIntents ?? [])
            .FirstOrDefault(intent => intent.Backend == empty.Backend
                && intent.State is HaproxyServerAdmin.Maintenance or HaproxyServerAdmin.Drain);
        var (service, site) = (ProxyNames.ServiceOf(empty.Backend), ProxyNames.SiteOf(empty.Backend));
        var unresolved = ServersOf(empty).ToList();
        if (!unresolved.TrueForAll(static down => down.IsUnresolved)) unresolved.Clear();
        var (message, remedy) =
            service is not null && empty.Backend.EndsWith(ProxyNames.AuthSuffix, StringComparison.Ordinal)
                ? (HealthAuthenticationDown(service), RemedyCheckServers(empty.Node))
            : empty.FailsRequests ? (HealthRequestsFailing(site ?? empty.Backend), RemedyCheckApplication())
            : (HealthBackendEmpty(empty.Backend, site, unresolved.Count > 0),
                takenOut is not null
                    ? RemedyEnableServer(takenOut.Backend, takenOut.Server, takenOut.Actor, takenOut.Reason)
                    : unresolved.Count > 0 ? RemedyCheckNames(empty.Node) : RemedyCheckServers(empty.Node));
        var problem = Problems.Down(empty.Resource, message, remedy).About(empty.Backend) with { Node = empty.Node };
        return service is not null ? OfService(problem, service, empty.FailsRequests ? [] : ServersOf(empty))
            : empty.IsPartial ? problem with { Topic = Problems.TopicOf(empty.Backend) }
            : problem with { Group = cluster.Groups.FirstOrDefault(group => Affects(empty, cluster, group))?.Id };
    }

    /// <summary>Whether an empty backend leaves all clients of a group without a server.</summary>
    public static bool Affects(EmptyBackend empty, ClusterSnapshot cluster, GroupSnapshot group) =>
        !empty.IsPartial && ProxyNames.ServiceOf(empty.Backend) is null
        && group.ActiveOn.Contains(empty.Node) && !Redundancy.Followers(cluster, group).Any()
        && Redundancy.WithClones(cluster, group)
            .Any(part => part.Resources.Any(resource => resource.Id == empty.Resource));

    /// <summary>One warning for each backend that has servers down, but is not empty.</summary>
    public IEnumerable<VerdictProblem> DownServers() => Down
        .ExceptBy(cluster.EmptyBackends.Select(KeyOf), static on => on.Key)
        .Where(on => HasClients(on.Key, knowsServices: !cluster.Services.IsEmpty))
        .SelectMany(static on => on).GroupBy(static down => (down.Resource, down.Backend))
        .Select(static backend => Of([.. backend]));

    /// <param name="down">The servers of one backend; at least one.</param>
    public static VerdictProblem Of(List<DownServer> down)
    {
        var (first, service) = (down[0], ProxyNames.ServiceOf(down[0].Backend));
        List<string> servers = [.. down.Select(static server => server.Server).Distinct()];
        var unresolved = down.Find(static server => server.IsUnresolved);
        var problem = Problems.Warning(first.Resource,
            HealthServersDown(
                first.Backend, service, [.. servers.Take(MaxNamedServers)], servers.Count, unresolved?.Server),
            unresolved is null ? RemedyCheckServers(first.Node) : RemedyCheckNames(unresolved.Node))
            .About(first.Backend) with { Node = first.Node };
        return service is null ? problem : OfService(problem, service, down);
    }

    public static (string, string, string) KeyOf(EmptyBackend empty) => (empty.Node, empty.Resource, empty.Backend);

    public static bool NamesSharedServer(VerdictProblem problem) => problem is { Service: not null, Title: not null }
        && (problem.Is(nameof(HealthBackendEmpty)) || problem.Is(nameof(HealthServersDown)));

    // The headline names the common cause, and the message the effect on this service.
    private static VerdictProblem OfService(VerdictProblem problem, string service, IEnumerable<DownServer> down) =>
        problem.OfService(service) with
        {
            Title = down.Select(static server => server.Shared).MaxBy(static shared => shared?.Services) is { } common
                ? HealthSharedServerDown(common.Address, common.Services, service).Text : null,
        };

    // On a node without client traffic, a fault of a backend is only an obstacle to failover.
    private bool HasClients((string Node, string Resource, string Backend) at, bool knowsServices)
    {
        var (id, active) = (ProxyNames.ServiceOf(at.Backend),
            cluster.Groups.Where(on => on.ActiveOn.Contains(at.Node)));
        if (Services[(id, at.Resource)].FirstOrDefault() is { } service)
            return !service.IsInMaintenance && active.Any(group => ServiceName.Carries(group, service));
        // HAProxy has the backend of a removed service until its reload.
        return (id is null || !knowsServices) && (active.Any(HasAddress) || !cluster.Groups.Any(HasAddress));

        static bool HasAddress(GroupSnapshot group) => ServiceName.AddressesOf(group).Any();
    }
}
