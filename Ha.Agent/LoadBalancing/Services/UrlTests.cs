using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using static Ha.Core.Catalog.UrlTestMessages;

namespace Ha.Agent.LoadBalancing.Services;

/// <summary>Tests a URL against the services in use, and the states of their servers on the active node.</summary>
internal sealed class UrlTests(ServiceHost host, ServiceGenerator files)
{
    public ControlReply Respond(UrlTest? test, ConfigurationDocument document, ControlReply reply)
    {
        if (test?.Url is null) return reply with { Error = "action testUrl needs the field test with a url" };

        var (request, error) = TestedRequest.Read(test);
        return request is not null ? reply with { Routes = Routes(request, document) } : reply with
        {
            Rejection = new() { Kind = ChangeRejectionKind.Invalid, Detail = "the test is invalid", Errors = [error!] },
        };
    }

    private ImmutableArray<UrlRoute> Routes(TestedRequest request, ConfigurationDocument document)
    {
        var topology = new ServiceTopology(files.Migrated(document));
        var states = host.States().ToLookup(static state => state.Id);
        var (cluster, local) = (host.Cluster(), host.Statuses());
        var routing = new UrlRouting(topology.Services, files.CertificatesOf(topology), TakesClients);
        return [.. routing.Test(request).Select(WithHealth)];

        bool TakesClients(ServiceBackend backend, ServiceServer server)
        {
            var (name, node) = (ProxyNames.Server(server), states[backend.Owner.Id].FirstOrDefault()?.Node);
            var intent = cluster?.Groups.SelectMany(static group => group.Resources)
                .SelectMany(static resource => resource.ServerIntents ?? [])
                .FirstOrDefault(one => one.Backend == backend.Name && one.Server == name);
            // A database's replica is healthy, so only HAProxy knows that it gets no clients.
            var isReplica = local.SelectMany(static haproxy => haproxy.Backends)
                .Any(one => one.Name == backend.Name && one.Servers.Any(its => its.Name == name && its.IsReplica));
            return (intent?.Weight ?? server.Weight) != 0 && intent?.State is null or HaproxyServerAdmin.Ready
                && !isReplica && cluster?.DownServers.Any(down =>
                    down.Node == node && down.Backend == backend.Name && down.Server == name) != true;
        }

        UrlRoute WithHealth(UrlRoute route) => states[route.Service ?? ""].FirstOrDefault()
            is { State: not (ServiceState.Online or ServiceState.Maintenance) } health
            ? route with { Warnings = route.Warnings.Add(UrlServiceHealth(health.State, health.Cause).Text) }
            : route;
    }
}
