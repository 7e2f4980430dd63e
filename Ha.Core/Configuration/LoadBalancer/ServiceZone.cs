namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The settings in effect for a part of a service's paths, after inheritance.</summary>
/// <param name="Path">A prefix that ends with a slash; empty for the paths without a rule.</param>
/// <param name="Realm">Names the owner of the passwords.</param>
internal sealed record ServiceZone(string Path, AccessRule Access, string Realm, string? ClientAuthorities)
{
    public PathRule? Rule { get; init; }

    /// <summary>The rule whose servers get the requests; null for those of the service.</summary>
    public PathRule? Target { get; init; }

    /// <summary>Whether an allowed address and credentials are alternatives.</summary>
    public bool AddressSuffices => Access.Satisfy == SatisfyMode.Any && Access.HasCredentials();

    /// <summary>Whether every unknown client is denied.</summary>
    public bool IsProtected => ClientAuthorities is not null
        || (Access.Allow.Any(static network => network.EndsWith("/0", StringComparison.Ordinal))
            ? Access.HasCredentials() && Access.Satisfy != SatisfyMode.Any
            : Access.HasCredentials() || !Access.Allow.IsEmpty);

    public bool DeniesEveryone => Access.Deny.Contains("0.0.0.0/0") && Access.Deny.Contains("::/0");

    /// <summary>The zones of a service, each after those that enclose it.</summary>
    public static List<ServiceZone> Of(ServiceDefinition service)
    {
        var access = AccessRules.Of(service);
        List<ServiceZone> zones = [new("", access, RealmOf(access, service.Id), service.ClientAuthorities)];
        foreach (var rule in service.PathRules.OrderBy(static rule => UrlPaths.Prefix(rule.Path).Length))
            zones.Add(Find(zones, UrlPaths.Prefix(rule.Path)).Refine(rule, service.Id));
        return zones;
    }

    public static ServiceZone Find(List<ServiceZone> zones, string prefix) =>
        zones.FindLast(zone => prefix.StartsWith(zone.Path, StringComparison.Ordinal))!;

    private static string RealmOf(AccessRule access, string own) => access.AccessList is { } id ? $"list.{id}" : own;

    private ServiceZone Refine(PathRule rule, string service)
    {
        var zone = rule.Public != true ? this
            : this with { Access = new() { Deny = Access.Deny }, ClientAuthorities = null };
        if (rule.Access is { } own) zone = zone.Restrict(own, service + ProxyNames.PathSuffix(rule.Path));
        return zone with
        {
            Path = UrlPaths.Prefix(rule.Path), Rule = rule, Target = rule.Servers.IsEmpty ? Target : rule,
            ClientAuthorities = rule.ClientAuthorities ?? zone.ClientAuthorities,
        };
    }

    // An inherited "any" would let the service's allowed addresses past the path's own password.
    private ServiceZone Restrict(AccessRule own, string realm) => this with
    {
        Realm = own.HasCredentials() ? RealmOf(own, realm) : Realm,
        Access = (own.HasCredentials() ? own : Access) with
        {
            Allow = own.Allow.IsEmpty ? Access.Allow : own.Allow, Deny = [.. Access.Deny, .. own.Deny],
            Satisfy = own.Satisfy ?? (own.HasCredentials() || !own.Allow.IsEmpty ? null : Access.Satisfy),
            AllowPreflight = own.AllowPreflight ?? (own.HasCredentials() ? null : Access.AllowPreflight),
        },
    };
}
