namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>Predicts what the rules of a <see cref="BackendSection"/> do with a request, in their order.</summary>
internal sealed class BackendRouting(ServiceBackend backend, ServiceListener listener, TestedRequest request)
{
    private ServiceDefinition Service => backend.Settings;

    private ServiceZone Zone => backend.ZoneOf(request.Path + "/");

    private bool IsHttp => listener.Mode == ServiceMode.Http;

    private bool IsStrippedWhole =>
        Service.StripPath == true && Service.Paths.Any(prefix => prefix.TrimEnd('/') == request.Path);

    private string Rewritten => backend.Rewrite(request.Path) + (IsStrippedWhole ? "/" : "") + request.Query;

    public UrlRoute Apply(UrlRoute route, Func<ServiceServer, bool> takesClients)
    {
        route = route with { PathRule = Zone.Rule?.Path };
        if (request.IsFrom(Zone.Access.Deny)) return Stop(route, RequestRule.DenyList, 403);

        var isAllowed = request.IsFrom(Zone.Access.Allow);
        if (!Zone.Access.Allow.IsEmpty && !isAllowed && !Zone.AddressSuffices)
            return Stop(route, RequestRule.AllowList, 403);

        route = route with { Needs = [.. Needs(isAllowed)] };
        if (Service.Maintenance == true) return Stop(route, RequestRule.Maintenance, 503);
        if (Service.NotFound == true) return Stop(route, RequestRule.NotFound, 404);
        if (FindRedirect() is { } redirect)
            return Stop(route, RequestRule.Redirect, redirect.Status) with { Location = redirect.Location };

        var usable = Service.Servers.Where(takesClients).GroupBy(static server => server.Backup == true)
            .MinBy(static servers => servers.Key);
        return usable is null ? Stop(route, RequestRule.NoServer, 503) : route with
        {
            // Other modes stay with the server in use, which may be any of them.
            Servers = [.. usable.Take(IsHttp && Service.Balance == BalanceMethod.First ? 1 : int.MaxValue)
                .Select(AddressOf)],
            ServerPath = IsHttp ? Rewritten : null,
        };
    }

    private UrlRoute Stop(UrlRoute route, RequestRule rule, int status) =>
        route with { Rule = rule, Status = IsHttp ? status : null };

    private string AddressOf(ServiceServer server) => ServiceListener.Of(Service).Any(static port => port.IsRange)
        ? (HostPort.Parse(server.Address) with { Port = request.Address.Port }).ToString() : server.Address;

    private IEnumerable<RequestRule> Needs(bool isAllowed)
    {
        if (Zone.ClientAuthorities is not null) yield return RequestRule.ClientCertificate;
        if (Zone.Access.HasCredentials() && !(isAllowed && Zone.AddressSuffices))
            yield return Zone.Access.BasicAuth is null ? RequestRule.ForwardAuth : RequestRule.Password;
    }

    private (int Status, string Location)? FindRedirect()
    {
        if (Zone.Rule is { RedirectTo: { } target } rule && LocationOf(rule, target) is { } location)
            return (rule.RedirectStatus ?? 308, location);
        if (Service.RedirectTo is { } url)
            return (Service.RedirectStatus ?? 308, Service.RedirectExact == true ? url : url.TrimEnd('/') + Rewritten);
        return IsStrippedWhole && Service.RestorePath != false ? (302, $"{request.Path}/{request.Query}") : null;
    }

    private string? LocationOf(PathRule rule, string target)
    {
        var rest = request.Path[rule.Path.TrimEnd('/').Length..];
        if (Redirects.InnerPath(backend.Owner, rule) is not null) return rest is "" or "/" ? target : null;
        if (rule.RedirectExact == true) return target;
        return (target == "/" ? "/" + rest.TrimStart('/', '\\') : target.TrimEnd('/') + rest) + request.Query;
    }
}
