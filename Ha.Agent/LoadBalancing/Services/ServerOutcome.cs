using Ha.Core.Catalog;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Decides how far a command for backend servers has come.</summary>
/// <param name="read">Takes a server and nodes, and returns the report of each node that responds.</param>
internal sealed class ServerOutcome(
    ClusterSnapshot cluster, Func<ServerChange, List<string>, Dictionary<string, ServerStateResponse>> read)
{
    public (ServerProgress Progress, Message Detail) Of(OperatorCommand command)
    {
        var first = command.Server!;
        ImmutableArray<ServerChange> changes = [first, .. command.FurtherServers ?? []];
        if (changes.FirstOrDefault(change => change.Graceful == true
            && change.IsDrain() != (IntentOf(change)?.State is not null)) is { } replaced)
            return (ServerProgress.Failed, ServerMessages.ServerChangeReplaced(NameOf(replaced)));
        if (changes.SelectMany(FindObstacles).FirstOrDefault() is { } obstacle)
            return (ServerProgress.Pending, obstacle);
        if (first.Graceful != true)
            return (ServerProgress.Done, CommandResultMessages.CommandResultDone(CommandText.Title(command)));
        if (!first.IsDrain()) return (ServerProgress.Done, ServerMessages.ServerEnabled(NameOf(first)));
        return (changes.Any(change => IntentOf(change)?.State == HaproxyServerAdmin.Drain)
            ? ServerProgress.Idle : ServerProgress.Done, ServerMessages.ServerDrained(NameOf(first)));
    }

    private static string NameOf(ServerChange change) =>
        $"{ProxyNames.WholeServiceOf(change.Backend) ?? change.Backend}/{change.Server}";

    // NOLB awaits a passed check. HAProxy appends a count, as in "UP 1/3", until enough checks in a row have passed.
    private static bool IsHealthy(HaproxyServer server) =>
        server.State is HaproxyServerState.Up or HaproxyServerState.Drain or HaproxyServerState.Unchecked
        && server.Status != "NOLB" && !server.Status.Contains('/', StringComparison.Ordinal);

    private IEnumerable<ResourceSnapshot> HaproxyOf(ServerChange change) =>
        cluster.Groups.SelectMany(static group => group.Resources).Where(resource => resource.Id == change.Resource);

    private ServerIntent? IntentOf(ServerChange change) => HaproxyOf(change)
        .SelectMany(static haproxy => haproxy.ServerIntents ?? [])
        .FirstOrDefault(intent => (intent.Backend, intent.Server) == (change.Backend, change.Server));

    private IEnumerable<Message> FindObstacles(ServerChange change)
    {
        var nodes = HaproxyOf(change).SelectMany(static haproxy => haproxy.Nodes)
            .Where(static on => on.State == ResourceState.Started).Select(static on => on.Node)
            .Intersect(cluster.View?.Members ?? []).ToList();
        var (reports, owners) = (read(change, nodes), OwnersOf(change).Intersect(nodes).ToList());
        return nodes.Select(node => FindObstacle(
                change, node, reports.GetValueOrDefault(node), hasClients: owners.Count == 0 || owners.Contains(node)))
            .OfType<Message>();
    }

    // A server may admit only the node with the virtual IP.
    private IEnumerable<string> OwnersOf(ServerChange change)
    {
        var service = cluster.Services.FirstOrDefault(one => one.Id == ProxyNames.ServiceOf(change.Backend));
        return cluster.Groups.Where(group => group.Resources.Any(resource => resource.Vip is not null
            && service?.Listen.Any(port => port.Resource == resource.Id) != false))
            .SelectMany(static group => group.ActiveOn);
    }

    private Message? FindObstacle(ServerChange change, string node, ServerStateResponse? report, bool hasClients)
    {
        var (name, intent) = (NameOf(change), IntentOf(change));
        // An override outlives its server, and must remain revertible.
        if (report?.Server is not { } server)
        {
            return report is not null && change.Graceful != true && intent is null
                ? null : ServerMessages.ServerUnreported(name, node);
        }

        var state = intent?.State ?? HaproxyServerAdmin.Ready;
        if ((change.State is not null && server.Admin != state
                && (state, server.Admin) != (HaproxyServerAdmin.Drain, HaproxyServerAdmin.Maintenance))
            || (change.Weight is not null && intent?.Weight is { } weight && weight != (server.UserWeight ?? weight)))
            return ServerMessages.ServerDiffers(name, node, server.Status, server.UserWeight ?? server.Weight);
        if (change.IsDrain())
        {
            return server.Traffic.Sessions + server.Queued is > 0 and var open
                ? ServerMessages.ServerInUse(name, node, open) : null;
        }

        // The guard of the next drain relies on the cluster's list of failed servers.
        return change.Graceful != true || !hasClients || (IsHealthy(server) && !cluster.DownServers.Any(down =>
                (down.Node, down.Resource, down.Backend, down.Server)
                    == (node, change.Resource, change.Backend, change.Server))) ? null
            : ServerMessages.ServerUnhealthy(name, node, server.Status, server.Check?.Summarize() ?? "no check");
    }
}
