using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Decides whether a server of a service may be taken out of service.</summary>
internal static class ServerGuard
{
    /// <summary>Null if clients are not harmed, or if the command has not asked for this guard.</summary>
    /// <param name="findService">Takes the id of a service.</param>
    public static CommandRejection? Refuse(
        OperatorCommand? command, ClusterSnapshot? cluster, Func<string, ServiceDefinition?> findService)
    {
        if (command?.Server is not { Guarded: true, State: not (null or HaproxyServerAdmin.Ready) } change
            || cluster is null || ProxyNames.ServiceOf(change.Backend) is not { } id
            || findService(id) is not { } service) return null;
        if (change.State == HaproxyServerAdmin.Drain && ServiceRenderer.UsesOneServer(service))
        {
            return new(RejectionCode.ServiceWouldStop,
                ChangeMessages.ChangeMovesNoClient(id, $"{change.Backend}/{change.Server}").Text);
        }

        return command.Force || service.Maintenance == true || HasOtherServer(service, change, cluster) ? null
            : new(RejectionCode.ServiceWouldStop, ChangeMessages.ChangeLeavesNoServer(
                id + ServiceBackend.Of(service).FirstOrDefault(backend => backend.Name == change.Backend)?.Path).Text);
    }

    private static bool HasOtherServer(ServiceDefinition service, ServerChange change, ClusterSnapshot cluster)
    {
        var resource = cluster.Services.FirstOrDefault(known => known.Id == service.Id)?.Resource;
        var haproxy = cluster.Groups.SelectMany(static group => group.Resources)
            .FirstOrDefault(other => other.Id == resource);
        var nodes = (haproxy?.Nodes ?? []).Where(static on => on.State == ResourceState.Started)
            .Select(static on => on.Node).Intersect(cluster.View?.Members ?? []).ToList();
        var intents = (haproxy?.ServerIntents ?? []).Where(intent => intent.Backend == change.Backend)
            .ToDictionary(static intent => intent.Server);
        var down = cluster.DownServers.Where(server => server.Backend == change.Backend)
            .ToLookup(static server => server.Server, static server => server.Node);
        var servers = ServiceBackend.Of(service).Where(backend => backend.Name == change.Backend)
            .SelectMany(static backend => backend.Settings.Servers);
        return nodes.Count == 0 || servers.Any(server =>
        {
            var name = ProxyNames.Server(server);
            var intent = intents.GetValueOrDefault(name);
            return name != change.Server && intent?.State is null && (intent?.Weight ?? server.Weight) != 0
                && nodes.Except(down[name]).Any();
        });
    }
}
