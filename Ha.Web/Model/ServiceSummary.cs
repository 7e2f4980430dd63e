using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Web.Model;

/// <summary>A service in plain words.</summary>
public static class ServiceSummary
{
    /// <summary>The URL at which a browser reaches it; null unless it is an HTTP service.</summary>
    public static string? SiteUrl(ServiceDefinition service)
    {
        if (service is not { Mode: null or ServiceMode.Http, Listen: [var first, ..] }) return null;
        var (scheme, usual) = service.Certificates.IsEmpty ? ("http", ":80") : ("https", ":443");
        var listen = service.Listen.FirstOrDefault(address => address.EndsWith(usual, StringComparison.Ordinal), first);
        var port = listen[listen.LastIndexOf(':')..];
        var host = service.Hosts.FirstOrDefault(static name => name[0] != '*')
            ?? service.Hosts.FirstOrDefault(listen[..^port.Length]);
        return $"{scheme}://{host}{(port == usual ? "" : port)}{service.Paths.FirstOrDefault()}";
    }

    /// <summary>Its URL, or else its addresses.</summary>
    public static string Entrance(ServiceDefinition service) => SiteUrl(service)
        ?? (service.Hosts is [var host, ..] ? $"{host} on {FormText.Join(service.Listen)}"
            : FormText.Join(service.Listen));

    /// <summary>For example <c>https://shop.example.test to 2 servers</c>.</summary>
    public static string Of(ServiceDefinition service)
    {
        var others = service.Hosts.Length switch
        {
            < 2 => "",
            2 => " and 1 more name",
            var names => $" and {names - 1} more names",
        };
        return Entrance(service) + others + service switch
        {
            { Maintenance: true } => " is in maintenance",
            { NotFound: true } => " responds with the status 404",
            { RedirectTo: { } url } => $" redirects to {url}",
            { Servers: [var only] } => $" to {only.Address}",
            _ => $" to {service.Servers.Length} servers",
        };
    }

    /// <summary>A sentence for each setting that decides who may use it.</summary>
    public static IEnumerable<string> Access(ServiceDefinition service)
    {
        if (service.RedirectToHttps == true) yield return "HTTP on port 80 redirects to HTTPS.";
        if (service.PlainHttp == true) yield return "It is also served on port 80, without TLS.";
        if (service is { RedirectTo: not null, RedirectExact: not true })
            yield return "The redirect appends each request's path and query.";
        if (Needs(AccessRules.Of(service), service.ClientAuthorities) is [_, ..] needs)
            yield return $"Clients need {needs}.";
        if (!service.Deny.IsEmpty) yield return "Clients on its deny list are rejected.";
        if (service.RateLimit is { } rate)
            yield return $"Each client has a rate limit of {rate.Limit} in {rate.Period ?? "10s"}.";
        foreach (var rule in service.PathRules)
        {
            if (Needs(rule.Access, rule.ClientAuthorities) is [_, ..] own) yield return $"{rule.Path} needs {own}.";
            else if (rule.Public == true) yield return $"{rule.Path} is public.";
            if (rule.RedirectTo is { } url) yield return $"{rule.Path} redirects to {url}.";
            if (!rule.Servers.IsEmpty)
                yield return $"{rule.Path} goes to {FormText.Join(rule.Servers.Select(static one => one.Address))}.";
        }

        if (service.Hsts is not null) yield return "Browsers will refuse plain HTTP for these names for one year.";
    }

    /// <summary>A label for the list.</summary>
    public static string Protection(ServiceDefinition service)
    {
        var isProtected = Needs(AccessRules.Of(service), service.ClientAuthorities).Length > 0;
        var isMixed = service.PathRules.Any(rule => Needs(rule.Access, rule.ClientAuthorities).Length > 0
            ? !isProtected : isProtected && rule.Public == true);
        return isMixed ? "partly restricted" : isProtected ? "restricted"
            : service.Deny.IsEmpty ? "public" : "deny list";
    }

    private static string Needs(AccessRule? access, string? authorities) => string.Join(", and ",
        ((string?[])[authorities is null ? null : "a certificate", access?.Describe()])
        .Where(static need => !string.IsNullOrEmpty(need)));
}
