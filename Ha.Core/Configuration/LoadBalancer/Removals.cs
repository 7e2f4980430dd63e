namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>A host name and path that a service no longer serves on some ports.</summary>
/// <param name="Host">Empty for any name, and a wildcard as it was configured.</param>
/// <param name="Path">The prefix, with a final slash.</param>
/// <param name="Sites">The URLs or ports, as clients write them.</param>
public sealed record Removal(string Service, string Host, string Path, ImmutableArray<string> Sites)
{
    /// <param name="requests">Those of the last day; null if they are unknown.</param>
    public ChangeRisk ToRisk(long? requests)
    {
        var (sites, name) = (NameList.Of(Sites).Text, Host + Path.TrimEnd('/'));
        var traffic = requests is not { } count ? "Its recent traffic is not recorded"
            : $"The log has {count.ToString("N0", CultureInfo.InvariantCulture)} request{(count == 1 ? "" : "s")} "
                + $"for {(name.Length > 0 ? name : "the service")} from the last day";
        return new(RiskKind.Removal, $"services/{Service}", "all clients", sites,
            $"Service {Service} will no longer serve {sites}. {traffic}.")
        {
            NeedsConfirmation = false, RecentRequests = requests,
        };
    }
}

/// <summary>
/// Finds what a change stops serving on purpose: the host names, ports and paths that its definitions no longer have.
/// One that another service takes over under the same name is not removed. One that only falls to another service's
/// wildcard or shorter path is.
/// </summary>
public sealed class Removals(AccessReview before, AccessReview after)
{
    public static Removals Between(ConfigurationDocument present, ConfigurationDocument next) =>
        new(new(new ServiceTopology(present).Services), new(new ServiceTopology(next).Services));

    public IEnumerable<Removal> Find() =>
        from old in after.ChangedSince(before).Select(before.ServiceOf).OfType<ServiceDefinition>()
        from host in old.Hosts.Select(static host => host.ToLowerInvariant()).DefaultIfEmpty("")
        from path in old.Paths.DefaultIfEmpty("/").Select(UrlPaths.Prefix)
        let sites = ServiceListener.Of(old).SelectMany(listener => SitesOf(listener, host, path)).Distinct().ToList()
        where sites.Count > 0
        select new Removal(old.Id, host, path, [.. sites]);

    /// <summary>Whether the change removes the route of a request over TCP.</summary>
    /// <param name="host">Without a port; empty for a request that names none.</param>
    public bool Includes(HostPort port, string host, string path) =>
        Includes(new AccessReview.Port(port, IsUdp: false), host.ToLowerInvariant(), path);

    private bool Includes(AccessReview.Port port, string host, string path) =>
        before.Route(port, host, path) is { } old && (after.Route(port, host, path) is not { } next
            || (next.Service.Id != old.Service.Id && Precedence(next, host, path) < Precedence(old, host, path)));

    // A path rule only divides what its service has claimed.
    private static int Precedence(Entrance route, string host, string path) =>
        ((route.Hosts.Contains(host) ? 2 : route.Hosts is [""] ? 0 : 1) << 16) + route.Service.Paths
            .Where(own => UrlPaths.IsWithin(path, own)).Select(static own => own.TrimEnd('/').Length)
            .DefaultIfEmpty().Max();

    private IEnumerable<string> SitesOf(ServiceListener listener, string host, string path) =>
        AccessReview.Port.Of(listener).Where(port => Includes(port, host, path))
            .GroupBy(static port => port.IsUdp, static port => port.Address)
            .SelectMany(lost => Ranges(lost).Select(range => Show(listener, range, lost.Key, host, path)));

    private static IEnumerable<(HostPort First, int Last)> Ranges(IEnumerable<HostPort> ascending) => ascending.Index()
        .GroupBy(static port => port.Item.Port - port.Index, static port => port.Item)
        .Select(static run => (run.First(), run.Last().Port));

    private string Show(
        ServiceListener listener, (HostPort First, int Last) ports, bool isUdp, string host, string path)
    {
        var first = ports.First;
        var range = $"{first}{(ports.Last > first.Port ? $"-{ports.Last}" : "")}";
        if (listener.Mode != ServiceMode.Http || listener.IsRange)
            return (host.Length > 0 ? $"{host} on " : "") + range + (isUdp ? " (UDP)" : "");
        var (scheme, usual) =
            listener.IsTls ? ("https", ServiceListener.HttpsPort) : ("http", ServiceListener.HttpPort);
        if (host.Length == 0) return $"{scheme}://{first}{path.TrimEnd('/')}";
        var url = $"{scheme}://{host}{(first.Port == usual ? "" : $":{first.Port}")}{path.TrimEnd('/')}";
        // After a change of the address, the URL still works for clients whose DNS has followed.
        return after.PortsOf(listener.Service.Id).Any(other => other.Address.Port == first.Port
            && after.Route(other, host, path)?.Service.Id == listener.Service.Id) ? $"{url} on {first.Host}" : url;
    }
}
