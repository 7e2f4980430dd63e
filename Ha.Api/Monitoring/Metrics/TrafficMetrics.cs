using Ha.Api.LoadBalancing.Requests;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>The requests and servers of the services, as this node's HAProxy has them.</summary>
internal static class TrafficMetrics
{
    // In the order of HaproxyTraffic.Responses.
    private static readonly string[] StatusClasses = ["1xx", "2xx", "3xx", "4xx", "5xx", "other"];

    public static void Write(MetricsText text, ImmutableArray<HaproxyStatus> haproxies, ResponseTimes times)
    {
        var backends = (
            from backend in haproxies.SelectMany(static haproxy => haproxy.Backends).DistinctBy(static one => one.Name)
            let service = ProxyNames.ServiceOf(backend.Name)
            where service is not null
            select (Service: service, Backend: backend)).ToList();
        if (backends.Count == 0) return;

        // The request to an authentication server belongs to one that is counted already.
        var services = backends.Where(static one => one.Backend.Mode == "http"
                && !one.Backend.Name.EndsWith(ProxyNames.AuthSuffix, StringComparison.Ordinal))
            .ToLookup(static one => one.Service, static one => one.Backend.Traffic.Responses);
        text.Counter("ha_service_requests_total",
            "HTTP requests of the service on this node, by status class. A reload of HAProxy resets it.");
        foreach (var service in services)
        {
            foreach (var (index, status) in StatusClasses.Index())
                text.Value(service.Sum(counts => counts[index]), ("service", service.Key), ("status", status));
        }

        text.Histogram("ha_service_response_duration_seconds",
            "Time until a server's response began, in seconds, from the request log of this node.");
        times.ReadTotals(services.Select(static service => service.Key),
            (service, total) => text.Distribution(total, ("service", service)));

        text.Family("ha_server_state", "State of the service's server in the HAProxy of this node.");
        foreach (var (service, backend) in backends)
        {
            // A replica fails the check for the primary, and is healthy.
            foreach (var server in backend.Servers)
            {
                text.State(server.IsReplica ? HaproxyServerState.Up : server.State,
                    ("service", service), ("backend", backend.Name), ("server", server.Name));
            }
        }
    }
}
