using Ha.Agent.Linux.Hosting;
using Ha.Agent.LoadBalancing.Haproxy;
using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Model;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Decides which backend server a command means, and whether it may be taken out of service.</summary>
/// <param name="findService">Takes the id of a service.</param>
/// <param name="readServers">Takes the id of an HAProxy.</param>
internal sealed class ServerGuard(ClusterSnapshot cluster, Func<string, ServiceDefinition?> findService,
    Func<string, IEnumerable<ConfiguredServer>> readServers)
{
    private readonly Dictionary<string, List<ConfiguredServer>> loaded = new(StringComparer.Ordinal);

    /// <returns>The command with the full names of its servers, and the reason against it, if there is one.</returns>
    public (OperatorCommand Command, CommandRejection? Rejection) Review(OperatorCommand command)
    {
        if (command.Server is not { } asked) return (command, null);
        var (change, rejection) = Review(asked, command.Force);
        var further = rejection is null && change is { Graceful: true, Resource: not null }
            ? Twins(change).Select(twin => Review(twin, command.Force)).ToList() : [];
        return (command with
        {
            Server = change, FurtherServers = further.Count == 0 ? null : [.. further.Select(static one => one.Change)],
        }, rejection ?? further.Find(static one => one.Rejection is not null).Rejection);
    }

    private static ServerIntent? IntentOf(ResourceSnapshot haproxy, string backend, string server) =>
        (haproxy.ServerIntents ?? []).FirstOrDefault(intent => intent.Backend == backend && intent.Server == server);

    private static IEnumerable<(string Backend, string Name, HostPort Address)> ServersOf(ServiceDefinition? service) =>
        service is null ? [] : ServiceBackend.Of(service).SelectMany(static backend => backend.Settings.Servers,
            static (backend, server) => (backend.Name, ProxyNames.Server(server), HostPort.Parse(server.Address)));

    private IEnumerable<ServerChange> Twins(ServerChange change)
    {
        if (ProxyNames.ServiceOf(change.Backend) is not { } id) return [];
        var address = ServersOf(findService(id))
            .FirstOrDefault(server => (server.Backend, server.Name) == (change.Backend, change.Server)).Address;
        return from service in cluster.Services.Where(other => change.AllServices == true && other.Id != id)
                .Select(static other => (other.Id, other.Resource)).Prepend((Id: id, Resource: change.Resource!))
            from server in ServersOf(findService(service.Id))
            where server.Address == address && server.Backend != change.Backend
            select change with { Resource = service.Resource, Backend = server.Backend, Server = server.Name };
    }

    private (ServerChange Change, CommandRejection? Rejection) Review(ServerChange asked, bool force)
    {
        // The engine rejects a command that selects no HAProxy.
        if (FindHaproxy(asked) is not { } haproxy) return (asked, null);
        if (!loaded.ContainsKey(haproxy.Id)) loaded[haproxy.Id] = [.. readServers(haproxy.Id)];
        string[] names = ServiceOn(haproxy, asked.Backend) is { } named
            ? [asked.Backend, ProxyNames.Backend(named)] : [asked.Backend];
        var servers = names.SelectMany(name => Defined(haproxy, name)).Concat(loaded[haproxy.Id])
            .Where(server => names.Contains(server.Backend)).DistinctBy(static server => (server.Backend, server.Name))
            .ToLookup(static server => server.Backend);
        var existing = names.Where(name => servers[name].Any(server => server.Name == asked.Server)).ToList();
        // An override outlives its server, and must remain revertible.
        var reverted = asked is { State: null or HaproxyServerAdmin.Ready, Weight: null }
            ? existing.Union(names).FirstOrDefault(name => IntentOf(haproxy, name, asked.Server) is not null) : null;
        if ((reverted ?? existing.FirstOrDefault()) is not { } backend)
        {
            var known = names.SelectMany(name => servers[name]).Select(static server => server.Name).ToList();
            return (asked, new(RejectionCode.UnknownServer, (known.Count == 0
                ? ChangeMessages.ChangeNamesNoBackend(haproxy.Id, asked.Backend)
                : ChangeMessages.ChangeNamesNoServer(asked.Backend, asked.Server, ValueText.Some([.. known]))).Text));
        }

        var change = asked with { Resource = haproxy.Id, Backend = backend, Guarded = !force };
        if (!change.IsDrain()) return (change, Refuse(change, haproxy, servers[backend]));
        // A draining server still gets its persistent clients, so it is disabled as soon as that closes no connection.
        var isDisabled = servers[backend].Any(server => server.Name == asked.Server && server.FinishesRequests)
            || IntentOf(haproxy, backend, asked.Server)?.State == HaproxyServerAdmin.Maintenance;
        change = change with { State = isDisabled ? HaproxyServerAdmin.Maintenance : HaproxyServerAdmin.Drain };
        return (change, Refuse(change, haproxy, servers[backend]));
    }

    private ResourceSnapshot? FindHaproxy(ServerChange change)
    {
        var all = cluster.Groups.SelectMany(static group => group.Resources)
            .Where(static resource => resource.Type == HaproxyParameters.Type)
            .DistinctBy(static resource => resource.Id).ToList();
        return change.Resource is { } id ? all.Find(resource => resource.Id == id)
            : all is [var only] ? only
            : all.Find(resource => ServiceOn(resource, ProxyNames.ServiceOf(change.Backend) ?? change.Backend) is { });
    }

    private ServiceDefinition? ServiceOn(ResourceSnapshot haproxy, string? id) =>
        id is not null && cluster.Services.All(service => service.Id != id || service.Resource == haproxy.Id)
            ? findService(id) : null;

    // HAProxy does not have the servers of a forwarded service.
    private IEnumerable<ConfiguredServer> Defined(ResourceSnapshot haproxy, string backend) =>
        ServiceOn(haproxy, ProxyNames.ServiceOf(backend)) is not { } service ? []
        : ServiceBackend.Of(service).Where(one => one.Name == backend).SelectMany(static one => one.Settings.Servers)
            .Select(server => new ConfiguredServer(backend, ProxyNames.Server(server), server.Weight)
            {
                FinishesRequests = service.Mode is null or ServiceMode.Http,
            });

    private CommandRejection? Refuse(
        ServerChange change, ResourceSnapshot haproxy, IEnumerable<ConfiguredServer> servers)
    {
        if (change is { State: null or HaproxyServerAdmin.Ready, Weight: not 0 }) return null;
        var service = ServiceOn(haproxy, ProxyNames.ServiceOf(change.Backend));
        if (change.State == HaproxyServerAdmin.Drain && service is not null && ServiceRenderer.UsesOneServer(service))
        {
            return new(RejectionCode.ServiceWouldStop,
                ChangeMessages.ChangeMovesNoClient(service.Id, $"{change.Backend}/{change.Server}").Text);
        }

        if (change.Guarded == false || service?.Maintenance == true
            || Serving(haproxy, servers) is not [var last] || last.Name != change.Server) return null;
        return new(RejectionCode.ServiceWouldStop, ChangeMessages.ChangeLeavesNoServer(service is null ? change.Backend
            : service.Id + ServiceBackend.Of(service).FirstOrDefault(one => one.Name == change.Backend)?.Path).Text);
    }

    private List<ConfiguredServer> Serving(ResourceSnapshot haproxy, IEnumerable<ConfiguredServer> servers)
    {
        var nodes = haproxy.Nodes.Where(static on => on.State == ResourceState.Started)
            .Select(static on => on.Node).Intersect(cluster.View?.Members ?? []).ToList();
        var down = cluster.DownServers.Where(server => server.Resource == haproxy.Id)
            .ToLookup(static server => (server.Backend, server.Server), static server => server.Node);
        return
        [
            .. from server in servers
               let intent = IntentOf(haproxy, server.Backend, server.Name)
               where !server.IsDisabled && intent?.State is null && (intent?.Weight ?? server.Weight) != 0
                   && nodes.Except(down[(server.Backend, server.Name)]).Any()
               select server,
        ];
    }
}
