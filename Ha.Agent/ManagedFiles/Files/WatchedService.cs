using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;

namespace Ha.Agent.ManagedFiles.Files;

/// <summary>A service that a change must not take down.</summary>
/// <param name="Address">One of its virtual IPs.</param>
/// <param name="Url">A request that leads to it; null unless it speaks HTTP.</param>
internal sealed record WatchedService(string Id, string Address, string? Url)
{
    public static ImmutableArray<WatchedService> Of(IEnumerable<ServiceDefinition> services) =>
    [
        .. from service in services
        where service.Maintenance != true
        let port = ServiceListener.Of(service).First().Address
        let host = port with { Host = service.Hosts.FirstOrDefault()?.Replace('*', 'x') ?? port.Host }
        select new WatchedService(service.Id, port.Host, service.Mode is not (null or ServiceMode.Http) ? null
            : $"{(service.Certificates.IsEmpty ? "http" : "https")}://{host}{service.Paths.FirstOrDefault("/")}"),
    ];

    /// <summary>
    /// The services that a configuration leaves alone, those on changed ports first. Only raw frontend lines reach
    /// beyond their own service, so there are none unless such lines change.
    /// </summary>
    public static ImmutableArray<WatchedService> Of(ConfigurationDocument before, ConfigurationDocument after)
    {
        var untouched = ServiceEquality.Unchanged(before, after);
        var (old, next) = (RawLines(before), RawLines(after));
        old.SymmetricExceptWith(next);
        var ports = old.Select(static raw => raw.Port).ToHashSet();
        return ports.Count == 0 ? [] : Of(untouched.Values.OrderBy(service => !service.Listen.Any(ports.Contains)));

        static HashSet<(string Port, string Line)> RawLines(ConfigurationDocument document) =>
            [.. from service in document.Services
                from port in service.Listen
                from line in service.FrontendLines
                select (port, line)];
    }
}
