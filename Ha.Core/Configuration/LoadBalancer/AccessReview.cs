namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>Finds protected content that a client can reach without its protection.</summary>
/// <param name="services">With the content of their access lists.</param>
public sealed class AccessReview(IEnumerable<ServiceDefinition> services)
{
    private const int MaxWarnings = 5;

    private const string LateRevocation = "A client that loses access keeps its TCP and WebSocket connections, and can "
        + "send one more request on each idle HTTP connection, unless a list blocks its own address from all paths.";

    private readonly List<Entrance> entrances =
    [
        .. from backend in services.SelectMany(ServiceBackend.Of)
        from prefix in backend.Prefixes
        select new Entrance(backend, prefix),
    ];

    private ILookup<string, Entrance> ByService => field ??= entrances.ToLookup(static one => one.Service.Id);

    private ILookup<HostPort, (ServiceRoute Route, Entrance Entrance)> Routes => field ??= (
        from entrance in entrances
        from port in entrance.Ports
        from host in entrance.Hosts
        select (port, Value: (new ServiceRoute(host, entrance.Prefix, ""), entrance)))
        .ToLookup(static entry => entry.port, static entry => entry.Value);

    private ILookup<(HostPort Server, bool IsProtected), Entrance> ByServer => field ??= (
        from entrance in entrances from server in entrance.Servers select (server, entrance))
        .ToLookup(static entry => (entry.server, entry.entrance.Zone.IsProtected), static entry => entry.entrance);

    /// <summary>What a service exposes of protected ones, and what others expose of it.</summary>
    /// <param name="includesOtherHosts">Whether to name sites that a server may separate by their host names.</param>
    public IEnumerable<string> Exposures(string id, bool includesOtherHosts) => (
        from own in ByService[id]
        from other in own.Servers.SelectMany(server => ByServer[(server, !own.Zone.IsProtected)]).Distinct()
        let pair = own.Zone.IsProtected ? (Closed: own, Open: other) : (Closed: other, Open: own)
        from warning in Exposures(pair.Closed, pair.Open, includesOtherHosts).Take(1)
        select warning).Distinct().Take(MaxWarnings);

    /// <summary>The protection that a change removes, also by rerouting a path, and late revocations.</summary>
    public IEnumerable<string> LossesSince(AccessReview before) => (
        from entrance in ChangedSince(before).SelectMany(id => before.ByService[id].Concat(ByService[id]))
        from port in entrance.Ports
        from host in entrance.Hosts
        let old = before.Find(port, host, entrance.Prefix) ?? before.Counterpart(entrance)
        where old is not null
        let next = Find(port, host, entrance.Prefix)
        where next is { IsRedirect: false }
        select Loss(old, next, Show(port, host, entrance.Prefix))).OfType<string>().Distinct().Take(MaxWarnings);

    /// <summary>The ids of the services that are added, changed or removed.</summary>
    public IEnumerable<string> ChangedSince(AccessReview before) => ByService.Concat(before.ByService)
        .Select(static service => service.Key).Distinct().Where(id => !ServiceEquality.AreEqual(
            ByService[id].FirstOrDefault()?.Service, before.ByService[id].FirstOrDefault()?.Service));

    private static string Show(HostPort port, string host, string prefix) =>
        (host.Length == 0 ? $"{port}" : port.Port is 80 or 443 ? host : $"{host}:{port.Port}") + prefix.TrimEnd('/');

    private static string? Loss(Entrance earlier, Entrance next, string site)
    {
        var old = earlier.Zone;
        if (!old.IsProtected) return next.Zone.Access.Deny.Except(old.Access.Deny).Any() ? LateRevocation : null;
        if (!next.Zone.IsProtected)
            return $"This site becomes public: anyone can use {site} through service {next.Service.Id}.";
        var (before, after) = (old.Access, next.Zone.Access);
        var lost = before.HasCredentials() && !after.HasCredentials() ? "credentials"
            : !before.Allow.IsEmpty && after.Allow.IsEmpty ? "an allowed address"
            : before.Satisfy != SatisfyMode.Any && after.Satisfy == SatisfyMode.Any
                ? "more than " + (after with { AccessList = null }).Describe()
                    + (next.Zone.ClientAuthorities is null ? "" : ", besides their certificate")
            : old.ClientAuthorities is not null && next.Zone.ClientAuthorities is null ? "a certificate" : null;
        if (lost is not null) return $"Clients of {site} no longer need {lost}.";
        if (earlier.Service.TrustedProxies is not null && next.Service.TrustedProxies is null
            && after is not { Allow.IsEmpty: true, Deny.IsEmpty: true })
            return $"The address lists of {site} apply to a proxy itself, and no longer to its clients.";
        return Revokes(before, after) || (old.ClientAuthorities is { } known && known != next.Zone.ClientAuthorities)
            ? LateRevocation : null;
    }

    // HAProxy's old worker serves its connections by the old rules.
    private static bool Revokes(AccessRule before, AccessRule after) =>
        before.Allow.Except(after.Allow).Any() || after.Deny.Except(before.Deny).Any()
        || (before.BasicAuth?.Users ?? []).Except(after.BasicAuth?.Users ?? []).Any();

    private IEnumerable<string> Exposures(Entrance closed, Entrance open, bool includesOtherHosts)
    {
        var hosts = open.Hosts.FindAll(host => includesOtherHosts || host.Length == 0 || IsSameSite(host));
        if (hosts.Count == 0) return [];
        var (inner, outer) = (UrlPaths.Resolve(closed.ServerPath), UrlPaths.Resolve(open.ServerPath));
        var isWhole = inner.StartsWith(outer, StringComparison.Ordinal);
        if (!isWhole && !outer.StartsWith(inner, StringComparison.Ordinal)) return [];
        var path = isWhole ? open.Prefix + inner[outer.Length..] : open.Prefix;
        // A part that is open at its own URL is an intended exception.
        if (!isWhole && closed.Ports.All(port => closed.Hosts.All(host =>
            Find(port, host, closed.Prefix + outer[inner.Length..]) is { Zone.IsProtected: false }))) return [];
        return from port in open.Ports
            from host in hosts
            where path == open.Prefix || Find(port, host, path) is not { Zone.IsProtected: true }
            select $"Service {open.Service.Id} serves {Show(port, host, path)} to anyone, from the servers that "
                + $"service {closed.Service.Id} protects at {UrlPaths.Show(closed.Prefix)}. Protect it too"
                + (IsSameSite(host) ? "." : ", unless the servers separate the sites by host name.");

        bool IsSameSite(string host) =>
            closed.Hosts.Contains(host) || closed.Hosts is [""] || open.Service.Mode > ServiceMode.Http;
    }

    private Entrance? Find(HostPort port, string host, string path) => Routes[port]
        .Where(entry => entry.Route.Covers(host) && UrlPaths.ResolvesWithin(path, entry.Route.Path))
        .OrderBy(static entry => entry.Route.Match).ThenByDescending(static entry => entry.Route.Path.Length)
        .Select(static entry => entry.Entrance).FirstOrDefault();

    // The same change may have moved the service to another port or name.
    private Entrance? Counterpart(Entrance other) =>
        ByService[other.Service.Id].FirstOrDefault(own => own.Prefix == other.Prefix);

    private sealed class Entrance(ServiceBackend backend, string prefix)
    {
        public ServiceDefinition Service => backend.Owner;

        public string Prefix => prefix;

        public ServiceZone Zone => field ??= backend.ZoneOf(prefix);

        public bool IsRedirect => backend.Settings.RedirectTo is not null
            || (Zone.Rule is { RedirectTo: not null } rule && Redirects.InnerPath(Service, rule) is null);

        public string ServerPath => backend.Rewrite(prefix);

        public List<string> Hosts =>
            field ??= [.. Service.Hosts.Select(static host => host.ToLowerInvariant()).DefaultIfEmpty("")];

        public IEnumerable<HostPort> Ports => ServiceListener.Of(Service)
            .Where(static listener => listener.RedirectPort is null).Select(static listener => listener.Address);

        public IEnumerable<HostPort> Servers =>
            IsRedirect ? [] : backend.Settings.Servers.Select(static server => HostPort.Parse(server.Address));
    }
}
