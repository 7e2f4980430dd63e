namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>One HAProxy backend of a service: the main one, or that of a path with other servers.</summary>
/// <param name="Settings">The service's settings, with the id, the servers and the rewriting of this backend.</param>
/// <param name="Path">Null for the main backend.</param>
public sealed record ServiceBackend(ServiceDefinition Owner, ServiceDefinition Settings, string? Path = null)
{
    public string Name => ProxyNames.Backend(Settings);

    /// <summary>The zones that it serves. The first has the paths of no other.</summary>
    internal List<ServiceZone> Zones { get; init; } = ServiceZone.Of(Settings);

    /// <summary>The prefixes that lead to it or to one of its zones, each with a final slash.</summary>
    internal List<string> Prefixes { get; init; } = [UrlPaths.Prefix(Path ?? "/")];

    /// <summary>The backends with the application's servers. The main one is first.</summary>
    public static IEnumerable<ServiceBackend> Of(ServiceDefinition service)
    {
        var zones = ServiceZone.Of(service);
        var prefixes = service.Paths.DefaultIfEmpty("/").Concat(service.PathRules.Select(static rule => rule.Path))
            .Select(UrlPaths.Prefix).Distinct().ToLookup(prefix => ServiceZone.Find(zones, prefix).Target);
        return zones.GroupBy(static zone => zone.Target).Select(served =>
            new ServiceBackend(service, served.Key is { } rule ? SettingsOf(service, rule) : service, served.Key?.Path)
            {
                Zones = [.. served], Prefixes = [.. prefixes[served.Key]],
            });
    }

    /// <summary>All servers of a service, each with its JSON pointer.</summary>
    public static IEnumerable<(string Field, ServiceServer Server)> ServersIn(ServiceDefinition service) =>
        service.Servers.Select(static (server, index) => ($"/servers/{index}", server)).Concat(
            service.PathRules.SelectMany(static (rule, at) =>
                rule.Servers.Select((server, index) => ($"/pathRules/{at}/servers/{index}", server))));

    /// <summary>The prefix as the servers get it.</summary>
    internal string Rewrite(string prefix) => Settings.AddPath?.TrimEnd('/') + (Settings.StripPath != true ? prefix
        : prefix[Settings.Paths.Where(own => UrlPaths.IsWithin(prefix, own))
            .Select(static own => own.TrimEnd('/').Length).DefaultIfEmpty().Max()..]);

    internal ServiceZone ZoneOf(string prefix) => ServiceZone.Find(Zones, prefix);

    private static ServiceDefinition SettingsOf(ServiceDefinition service, PathRule rule) =>
        (rule.StripPath != true ? service
            : service with { Paths = [rule.Path], StripPath = true, AddPath = rule.AddPath }) with
        {
            Id = service.Id + ProxyNames.PathSuffix(rule.Path), Servers = rule.Servers, RedirectTo = null,
            PathRules = [],
            Check = rule.CheckPath is null ? service.Check
                : new() { Type = ServerCheckType.Http, Path = rule.CheckPath },
        };
}
