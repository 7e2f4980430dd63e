using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Core.Configuration.Rehearsals;

/// <summary>Finds the request with which a browser follows a redirect to one of the services.</summary>
public sealed class RedirectTargets(IEnumerable<ServiceDefinition> services)
{
    /// <summary>More count as a loop, which also finds one whose path grows.</summary>
    public const int MaxRedirects = 10;

    private readonly ILookup<(string Host, int Port), string> addresses = (
        from service in services
        from listener in ServiceListener.OnTcp(service)
        from host in service.Hosts.DefaultIfEmpty("")
        select (Host: host.ToLowerInvariant(), listener.Address))
        .ToLookup(static site => (site.Host, site.Address.Port), static site => site.Address.Host);

    /// <summary>Null if the response leads elsewhere, or has a query, which observations mask.</summary>
    public RehearsedRequest? Follow(RehearsedRequest request, UrlObservation seen)
    {
        if (seen.Location is not { } location || location.Contains('?', StringComparison.Ordinal)) return null;
        var asked = new Uri(request.Url);
        if (!Uri.TryCreate(asked, location, out var target)
            || target is not { Scheme: "http" or "https", UserInfo: "" }) return null;
        var (host, port) = (target.Host.Trim('[', ']'), target.Port);
        // A service without host names takes any name, but only these are known to lead to its address.
        var address = addresses[(host, port)].Concat(addresses[(CertificateChoice.WildcardOf(host), port)])
            .Concat(addresses[("", port)]
                .Where(one => one == host || (one == request.Address && target.Host == asked.Host)))
            .OrderBy(one => one != request.Address).FirstOrDefault();
        return address is null ? null : request with { Url = target.AbsoluteUri, Address = address };
    }
}
