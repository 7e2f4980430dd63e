namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>Finds the protection of each URL, and protected content that a client can reach without it.</summary>
/// <param name="services">With the content of their access lists.</param>
public sealed class AccessReview(IEnumerable<ServiceDefinition> services)
{
    private const int MaxWarnings = 5;

    private const string ClosedConnections =
        "Open WebSocket and TCP connections of the clients that may lose access are closed.";

    private readonly List<Entrance> entrances =
    [
        .. from backend in services.SelectMany(ServiceBackend.Of)
        from prefix in backend.Prefixes
        select new Entrance(backend, prefix),
    ];

    internal IEnumerable<ServiceDefinition> Services => ByService.Select(static all => all.First().Service);

    private ILookup<string, Entrance> ByService => field ??= entrances.ToLookup(static one => one.Service.Id);

    private ILookup<(Port Port, string Host), (Entrance Entrance, bool ReachesBackend)> BySite => field ??= (
        from entrance in entrances
        from listener in ServiceListener.Of(entrance.Service)
        from port in Port.Of(listener)
        from host in entrance.Hosts
        select (Site: (port, host), Value: (entrance, listener.ReachesBackend)))
        .ToLookup(static entry => entry.Site, static entry => entry.Value);

    private ILookup<Port, string> Hosts =>
        field ??= BySite.ToLookup(static site => site.Key.Port, static site => site.Key.Host);

    private ILookup<(HostPort Server, bool IsProtected), Entrance> ByServer => field ??= (
        from entrance in entrances from server in entrance.Servers select (server, entrance))
        .ToLookup(static entry => (entry.server, entry.entrance.Zone.IsProtected), static entry => entry.entrance);

    /// <summary>What a service exposes of protected ones, and what others expose of it.</summary>
    /// <param name="includesOtherHosts">Whether to name sites that a server may separate by their host names.</param>
    public IEnumerable<string> Exposures(string id, bool includesOtherHosts) =>
        Exposures(ByService[id], includesOtherHosts, static (_, _, _) => true).Select(static risk => risk.Text);

    /// <summary>The warning for a change that takes access away; empty for any other.</summary>
    public IEnumerable<string> RevocationsSince(AccessReview before) => ChangedSince(before)
        .SelectMany(id => ByService[id])
        .Any(next => before.Counterpart(next) is { } old && Revokes(old.Zone, next.Zone)) ? [ClosedConnections] : [];

    /// <summary>The ids of the services that are added, changed or removed.</summary>
    public IEnumerable<string> ChangedSince(AccessReview before) => ByService.Concat(before.ByService)
        .Select(static service => service.Key).Distinct()
        .Where(id => !ServiceEquality.AreEqual(ServiceOf(id), before.ServiceOf(id)));

    /// <summary>The exposures of content that was not open at that service before.</summary>
    internal IEnumerable<ChangeRisk> ExposuresSince(AccessReview before, string id)
    {
        // A rewrite can point a protected prefix elsewhere, and leave its former content to an open one.
        var left = before.ByService[id].Where(old => old.Zone.IsProtected
            && Counterpart(old) is { Zone.IsProtected: true } now && now.ServerPath != old.ServerPath);
        return Exposures(ByService[id].Concat(left), includesOtherHosts: true, (closed, open, host) =>
            !before.ByService[open.Service.Id].Any(old => !old.Zone.IsProtected
                && (old.Hosts is [""] || old.Hosts.Contains(host)) && old.Servers.Intersect(closed.Servers).Any()
                && (before.Leads(old, host, closed.ServerPath) || (before.Leads(old, host, open.ServerPath)
                    && UrlPaths.ResolvesWithin(open.ServerPath, closed.ServerPath)))));
    }

    internal ServiceDefinition? ServiceOf(string id) => ByService[id].FirstOrDefault()?.Service;

    internal IEnumerable<Port> PortsOf(string id) =>
        ServiceOf(id) is { } service ? ServiceListener.Of(service).SelectMany(Port.Of) : [];

    internal IEnumerable<string> HostsOn(Port port) => Hosts[port];

    internal IEnumerable<string> PrefixesOf(Port port, string host) =>
        Patterns(host).SelectMany(pattern => BySite[(port, pattern)]).Select(static route => route.Entrance.Prefix);

    /// <summary>Null if no service takes the request, or it is only redirected to HTTPS.</summary>
    internal Entrance? Serving(Port port, string host, string path) =>
        Matches(port, host, path, UrlPaths.IsWithin).FirstOrDefault() is ({ } entrance, true) ? entrance : null;

    /// <summary>The entrance that takes a request, even if only to redirect it to HTTPS.</summary>
    internal Entrance? Route(Port port, string host, string path) =>
        Matches(port, host, path, UrlPaths.IsWithin).FirstOrDefault().Entrance;

    /// <summary>Whether a service has a route for a request, even one that another route overrides.</summary>
    internal bool Routes(string id, Port port, string host, string path) => Matches(port, host, path, UrlPaths.IsWithin)
        .Any(route => route.ReachesBackend && route.Entrance.Service.Id == id);

    /// <summary>The entrance of the same service for that prefix; its first one if it had other paths.</summary>
    internal Entrance? Counterpart(Entrance other) => ByService[other.Service.Id]
        .Where(own => UrlPaths.IsWithin(other.Prefix, own.Prefix)).MaxBy(static own => own.Prefix.Length)
        ?? ByService[other.Service.Id].FirstOrDefault();

    // In order of precedence.
    private static IEnumerable<string> Patterns(string host) =>
        new[] { host, CertificateChoice.WildcardOf(host), "" }.Distinct();

    // HAProxy's old worker serves its connections by the old rules.
    private static bool Revokes(ServiceZone old, ServiceZone next)
    {
        var (before, after) = (old.Access, next.Access);
        return after.Deny.Except(before.Deny).Any() || (old.IsProtected && next.IsProtected
            && (before.Allow.Except(after.Allow).Any()
                || (before.BasicAuth?.Users ?? []).Except(after.BasicAuth?.Users ?? []).Any()
                || (old.ClientAuthorities is { } known && known != (next.ClientAuthorities ?? known))));
    }

    private IEnumerable<ChangeRisk> Exposures(
        IEnumerable<Entrance> owns, bool includesOtherHosts, Func<Entrance, Entrance, string, bool> counts) => (
        from own in owns
        from other in own.Servers.SelectMany(server => ByServer[(server, !own.Zone.IsProtected)]).Distinct()
        let pair = own.Zone.IsProtected ? (Closed: own, Open: other) : (Closed: other, Open: own)
        from risk in Exposures(pair.Closed, pair.Open, includesOtherHosts, counts).Take(1)
        select risk).Distinct().Take(MaxWarnings);

    private IEnumerable<ChangeRisk> Exposures(
        Entrance closed, Entrance open, bool includesOtherHosts, Func<Entrance, Entrance, string, bool> counts)
    {
        var hosts = open.Hosts.FindAll(host =>
            (includesOtherHosts || host.Length == 0 || IsSameSite(host)) && counts(closed, open, host));
        if (hosts.Count == 0 || open.Zone.DeniesEveryone) return [];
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
            let site = Entrance.Show(port, host, path)
            select new ChangeRisk(RiskKind.ExposedServers, $"services/{open.Service.Id}", "anyone", site,
                $"Service {open.Service.Id} serves {site} to anyone, from the servers that service {closed.Service.Id} "
                + $"protects at {UrlPaths.Show(closed.Prefix)}. Protect it too"
                + (IsSameSite(host) ? "." : ", unless the servers separate the sites by host name."));

        bool IsSameSite(string host) =>
            closed.Hosts.Contains(host) || closed.Hosts is [""] || open.Service.Mode > ServiceMode.Http;
    }

    /// <summary>Whether an entrance leads to a path of its servers at a URL that no other one protects.</summary>
    private bool Leads(Entrance open, string host, string serverPath)
    {
        var (inner, outer) = (UrlPaths.Resolve(serverPath), UrlPaths.Resolve(open.ServerPath));
        return inner.StartsWith(outer, StringComparison.Ordinal) && open.Ports.Any(port =>
            Find(port, host, open.Prefix + inner[outer.Length..]) is not { Zone.IsProtected: true });
    }

    private Entrance? Find(HostPort port, string host, string path) =>
        Matches(new(port, IsUdp: false), host, path, UrlPaths.ResolvesWithin).FirstOrDefault().Entrance;

    private IEnumerable<(Entrance Entrance, bool ReachesBackend)> Matches(
        Port port, string host, string path, Func<string, string, bool> isWithin) => Patterns(host).SelectMany(
        pattern => BySite[(port, pattern)].Where(route => isWithin(path, route.Entrance.Prefix))
            .OrderByDescending(static route => route.Entrance.Prefix.Length));

    internal sealed record Port(HostPort Address, bool IsUdp)
    {
        public static IEnumerable<Port> Of(ServiceListener listener) =>
            listener.Addresses.SelectMany(static address => new Port[] { new(address, false), new(address, true) })
                .Where(port => port.IsUdp ? listener.UsesUdp : listener.UsesTcp);
    }
}
