namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// Finds a service that publishes the dashboard or the API. They see only HAProxy's address, which they admit.
/// </summary>
public static class PublishedManagement
{
    private const int DashboardPort = 8080, ApiPort = 8443;

    /// <param name="clusterAddresses">The virtual IPs and the addresses of the nodes.</param>
    public static IEnumerable<string> Warnings(ServiceDefinition service, IEnumerable<string> clusterAddresses) =>
        service.Mode == ServiceMode.Forward || ServiceZone.Of(service).All(static zone => !zone.Access.Allow.IsEmpty)
            ? [] : ServiceBackend.ServersIn(service).Select(static entry => HostPort.Parse(entry.Server.Address))
                .Where(server => server.Port is DashboardPort or ApiPort
                    && (server.IsHostLocal || clusterAddresses.Contains(server.Host)))
                .Take(1).Select(server => $"{server} is the usual address of a node's dashboard or API, which would "
                    + $"admit every client of {service.Id}, whatever networks are named. Add an allow list.");
}
