namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>A path prefix of a service, with its protection and its servers.</summary>
internal sealed class Entrance(ServiceBackend backend, string prefix)
{
    public ServiceDefinition Service => backend.Owner;

    public ServiceBackend Backend => backend;

    public string Prefix => prefix;

    public ServiceZone Zone => field ??= backend.ZoneOf(prefix);

    public Admission Admission => field ??= new(Service, Zone);

    public bool IsRedirect => backend.Settings.RedirectTo is not null
        || (Zone.Rule is { RedirectTo: not null } rule && Redirects.InnerPath(Service, rule) is null);

    public string ServerPath => backend.Rewrite(prefix);

    public List<string> Hosts =>
        field ??= [.. Service.Hosts.Select(static host => host.ToLowerInvariant()).DefaultIfEmpty("")];

    /// <summary>Without the ports that only redirect to HTTPS.</summary>
    public IEnumerable<HostPort> Ports => ServiceListener.Of(Service)
        .Where(static listener => listener.RedirectPort is null).Select(static listener => listener.Address);

    public IEnumerable<HostPort> Servers =>
        IsRedirect ? [] : backend.Settings.Servers.Select(static server => HostPort.Parse(server.Address));

    public static string Show(HostPort port, string host, string prefix) =>
        (host.Length == 0 ? $"{port}" : port.Port is 80 or 443 ? host : $"{host}:{port.Port}") + prefix.TrimEnd('/');
}
