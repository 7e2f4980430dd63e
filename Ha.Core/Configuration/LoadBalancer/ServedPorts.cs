namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The ports and host names at which services respond with more than a redirect to HTTPS.</summary>
internal sealed class ServedPorts(IEnumerable<ServiceDefinition> services)
{
    private readonly Dictionary<HostPort, HashSet<string>> hosts = services.SelectMany(ServiceListener.OnTcp)
        .Where(static listener => listener.RedirectPort is null)
        .SelectMany(static listener => listener.Addresses, static (listener, address) => (listener.Service, address))
        .GroupBy(static used => used.address).ToDictionary(static port => port.Key, static port => port
            .SelectMany(static used => used.Service.Hosts.DefaultIfEmpty(""))
            .ToHashSet(StringComparer.OrdinalIgnoreCase));

    /// <summary>Whether a client of the service may be served under the same name on that port.</summary>
    public bool Includes(ServiceDefinition service, int port) => ServiceListener.Of(service).Any(listener =>
        hosts.TryGetValue(listener.Address with { Port = port }, out var names)
        && (names.Contains("") || service.Hosts.IsEmpty || service.Hosts.Any(host =>
            host[0] == '*' || names.Contains(host) || names.Contains(CertificateChoice.WildcardOf(host)))));
}
