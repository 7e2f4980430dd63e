using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks the fields of one service against each other. Empty texts have been reported already.</summary>
internal sealed class ServiceFieldChecks(string pointer, ServiceDefinition service, DocumentFindings findings)
    : FieldChecks(pointer, findings)
{
    private const string PrefixAdvice = "use a prefix such as `/api`, without a wildcard or query";

    // Changing them would let HAProxy and a server disagree on where a message ends.
    private static readonly string[] FramingHeaders = ["Content-Length", "Transfer-Encoding"];
    private static readonly string[] HeadersWithoutAddresses = [.. FramingHeaders, "Host", "Forwarded"];

    private readonly List<ServiceListener> listeners = [.. ServiceListener.Of(service)];

    public void Run()
    {
        if (service.Listen.IsEmpty)
            Error("/listen", "the service listens nowhere", "add a virtual IP and port, such as `192.168.1.100:80`");
        CheckEach("/listen", service.Listen, static text => ServiceListener.TryParse(text) is not null,
            "a virtual IP with a port", "use the form `192.168.1.100:80` or `[fd00::100]:80`, or a range of at most "
                + $"{ServiceListener.MaxRange} ports such as `192.168.1.100:5000-5010`");
        CheckEach("/hosts", service.Hosts, IsHost, "a valid host name",
            "use a name such as `shop.example.com`; a wildcard is a leading `*.`");
        CheckEach("/paths", service.Paths, IsPrefix, "a path prefix", PrefixAdvice);
        foreach (var (field, access) in AccessRules.In(service)) new AccessChecks(At + field, access, Findings).Run();
        CheckHeaders("/requestHeaders", service.RequestHeaders);
        CheckHeaders("/responseHeaders", service.ResponseHeaders);
        new ForwardChecks(At, service, Findings).Run();
        CheckMode();
        CheckRanges();
        CheckRedirect();
        CheckRewrite();
        foreach (var (index, rule) in service.PathRules.Index())
        {
            if (rule.Path.Length > 0) CheckRule(Pointer.To("/pathRules", index), rule, service.PathRules[..index]);
        }

        CheckTlsSettings();
        if (service.TrustedProxies is { } proxies) CheckProxies(proxies);
        if (service is { Servers.IsEmpty: true, BackendLines.IsEmpty: true, Maintenance: not true, RedirectTo: null }
            && service.NotFound != true)
            Error("/servers", "the service has no server", "add one, or turn on `maintenance`");
        CheckServers("/servers", service.Servers);
        if (service.Check is { } check && !Findings.Has(At + "/check/type")) CheckHealthCheck(check);
        CheckPrimary();
        CheckPages();
    }

    private void CheckPrimary()
    {
        RejectSet("`writes` `primary` and the check type `postgresql` or `redis`", ("/checkPassword",
            service.CheckPassword is not null && service is not
                { Writes: WritableServers.Primary, Check.Type: ServerCheckType.Postgresql or ServerCheckType.Redis }));
        if (service.Writes != WritableServers.Primary) return;
        if (!PrimaryCheck.TellsRoles(service))
        {
            Error("/check/type", "this health check cannot tell the primary from a replica",
                "use `postgresql`, `mysql` or `redis`, or an `http` check of the cluster manager's port");
        }

        if (service.Check is { Type: ServerCheckType.Mysql, User: null })
            Error("/check/user", "the check must log in to find the primary", "add a user without a password");
        if (service.Balance != BalanceMethod.First)
            Error("/balance", "after a failover, two servers can claim to be the primary", "use the method `first`");
    }

    private void CheckPages()
    {
        CheckSize("/maintenancePage", service.MaintenancePage ?? "");
        foreach (var (index, page) in service.ErrorPages.Index())
        {
            var at = Pointer.To("/errorPages", index);
            CheckSize(at + "/html", page.Html);
            if (!ErrorPage.Statuses.Contains(page.Status))
            {
                Error(at + "/status", "this status cannot have a page",
                    $"use one of {string.Join(", ", ErrorPage.Statuses)}, or `maintenancePage` for 503");
            }
            else if (service.ErrorPages[..index].Any(other => other.Status == page.Status))
                Error(at + "/status", $"duplicate page for status {page.Status}", "remove it");
        }

        void CheckSize(string field, string html)
        {
            if (Encoding.UTF8.GetByteCount(html) > ServiceShapes.MaxPageBytes)
                Error(field, $"the page exceeds {ServiceShapes.MaxPageBytes} bytes", "shorten it");
        }
    }

    private void CheckRule(string at, PathRule rule, ImmutableArray<PathRule> earlier)
    {
        if (!IsPrefix(rule.Path)) Error(at + "/path", $"{Quote(rule.Path)} is not a path prefix", PrefixAdvice);
        else if (!service.Paths.DefaultIfEmpty("/").Any(prefix => UrlPaths.IsWithin(rule.Path, prefix)))
            Error(at + "/path", "the service does not get this path", $"begin it with {Quote(service.Paths[0])}");
        else if (earlier.Any(other => UrlPaths.Prefix(other.Path) == UrlPaths.Prefix(rule.Path)))
            Error(at + "/path", $"duplicate rule for {Quote(rule.Path)}", "combine the rules");
        else if (earlier.Select(static other => other.Path).Concat(service.Paths)
            .FirstOrDefault(other => IsMisspelled(rule.Path, other) || IsMisspelled(other, rule.Path)) is { } rival)
            Error(at + "/path", $"a server may take this for a spelling of {Quote(rival)}", "spell both alike");
        if (rule is { Public: not true, ClientAuthorities: null, RedirectTo: null, Servers.IsEmpty: true }
            && rule.Access?.IsEmpty() != false)
            Error(at + "/path", "the rule has no effect", "give it an access rule, a redirect or servers");
        CheckTarget(at, rule);
        if (Redirects.Loops(service, rule))
            Error(at + "/redirectTo", "the redirects would never end", "use another target");
        CheckServers(at + "/servers", rule.Servers);
        RejectSet("own servers", (at + "/stripPath", rule is { StripPath: true, Servers.IsEmpty: true }),
            (at + "/checkPath", rule is { CheckPath: not null, Servers.IsEmpty: true }));
        RejectSet("`stripPath`", (at + "/addPath", rule is { AddPath: not null, StripPath: not true }));
        if (rule.AddPath is { } added && !IsPrefix(added))
            Error(at + "/addPath", $"{Quote(added)} is not a path prefix", PrefixAdvice);
        CheckClientAuthorities(at + "/clientAuthorities", rule.ClientAuthorities);

        static bool IsMisspelled(string path, string prefix) =>
            UrlPaths.ResolvesWithin(path, prefix) && !UrlPaths.IsWithin(path, prefix);
    }

    private void CheckMode()
    {
        if (service.Mode is null or ServiceMode.Http)
        {
            RejectSet("a mode other than `http`", ("/writes", service.Writes is not null));
            if (service.RedirectToHttps == true && service.Certificates.IsEmpty)
                Error("/redirectToHttps", "the service has no certificate", "add one, or turn off the redirect");
            RejectSet("a certificate", ("/plainHttp", service is { PlainHttp: true, Certificates.IsEmpty: true }));
            if (service is { PlainHttp: true, RedirectToHttps: true })
                Error("/plainHttp", "port 80 cannot both serve and redirect", "turn off this or `redirectToHttps`");
            return;
        }

        RejectSet("the mode `http`", ("/paths", !service.Paths.IsEmpty),
            ("/redirectToHttps", service.RedirectToHttps == true), ("/balance", service.Balance == BalanceMethod.Uri),
            ("/persistence", service.Persistence == SessionPersistence.Cookie),
            ("/timeouts/tunnel", service.Timeouts?.Tunnel is not null),
            ("/requestHeaders", !service.RequestHeaders.IsEmpty),
            ("/responseHeaders", !service.ResponseHeaders.IsEmpty),
            ("/maintenancePage", service.MaintenancePage is not null), ("/redirectTo", service.RedirectTo is not null),
            ("/stripPath", service.StripPath == true), ("/addPath", service.AddPath is not null),
            ("/serverProtocol", service.ServerProtocol is not null), ("/basicAuth", service.BasicAuth is not null),
            ("/trustedProxies/header", service is { AcceptProxy: true, TrustedProxies.Header: not null }),
            ("/hsts", service.Hsts is not null),
            ("/forwardAuth", service.ForwardAuth is not null), ("/allowPreflight", service.AllowPreflight == true),
            ("/pathRules", !service.PathRules.IsEmpty), ("/compression", service.Compression == true),
            ("/errorPages", !service.ErrorPages.IsEmpty), ("/plainHttp", service.PlainHttp == true),
            ("/notFound", service.NotFound == true));
        RejectSet("the mode `http`, or `acceptProxy`",
            ("/trustedProxies", service is { AcceptProxy: not true, TrustedProxies: not null }));
        if (service.Mode == ServiceMode.Passthrough)
            RejectSet("the mode `http` or `tcp`", ("/certificates", !service.Certificates.IsEmpty));
        else if (service.Certificates.IsEmpty && !service.Hosts.IsEmpty)
            Error("/hosts", "plain TCP carries no host name", "remove them, or use the mode `passthrough` for TLS");
    }

    private void CheckRanges()
    {
        if (listeners.Find(static listener => listener.IsRange) is not { } range) return;
        if (service.Mode is not (ServiceMode.Tcp or ServiceMode.Forward))
            Error(range.Field, "a port range requires the mode `tcp` or `forward`", "choose one, or name one port");
        // The PROXY protocol names the destination port, so a client could reach any port of the servers.
        RejectSet("single ports", ("/acceptProxy", service.AcceptProxy == true));
    }

    private void CheckRedirect()
    {
        CheckTarget("", new()
        {
            Path = "/", RedirectTo = service.RedirectTo, RedirectStatus = service.RedirectStatus,
            RedirectExact = service.RedirectExact, Servers = service.Servers,
        });
        if (service.RedirectTo is not { } target) return;
        if (Redirects.IsPath(target))
            Error("/redirectTo", "a whole service redirects to a URL", "add the scheme and host, or use a path rule");
        RejectSet("servers instead of `redirectTo`", ("/addPath", service.AddPath is not null),
            ("/serverProtocol", service.ServerProtocol is not null), ("/sendProxy", service.SendProxy is not null),
            ("/requestHeaders", !service.RequestHeaders.IsEmpty),
            ("/responseHeaders", !service.ResponseHeaders.IsEmpty));
    }

    private void CheckTarget(string at, PathRule redirect)
    {
        if (redirect.RedirectTo is not { } target)
        {
            RejectSet("`redirectTo`", (at + "/redirectStatus", redirect.RedirectStatus is not null),
                (at + "/redirectExact", redirect.RedirectExact == true));
            return;
        }

        if (redirect.RedirectStatus is not (null or 301 or 302 or 303 or 307 or 308))
            Error(at + "/redirectStatus", "this is not the status of a redirect", "use 301, 302, 303, 307 or 308");
        if (!redirect.Servers.IsEmpty)
            Error(at + "/servers", "a redirect has no servers", "remove them, or remove `redirectTo`");
        if (!Redirects.IsPath(target) && HttpUrl.TryParse(target) is null)
        {
            Error(at + "/redirectTo", $"{Quote(ServiceFields.Shown("redirectTo", target))} is not a URL to redirect to",
                "use the form `https://example.com` or `https://example.com/path`");
        }
        else if (redirect.RedirectExact != true && target.AsSpan().ContainsAny("?#"))
            Error(at + "/redirectTo", "a path cannot be appended to a query", "set `redirectExact`");
    }

    private void CheckRewrite()
    {
        if (service is { StripPath: true, Paths.IsEmpty: true })
            Error("/stripPath", "the service has no path prefix to remove", "add one to `paths`, or turn this off");
        if (service.AddPath is { } prefix && !IsPrefix(prefix))
            Error("/addPath", $"{Quote(prefix)} is not a path prefix", PrefixAdvice);
    }

    private void CheckTlsSettings()
    {
        RejectSet("a certificate", ("/hsts", service is { Hsts: not null, Certificates.IsEmpty: true }));
        CheckClientAuthorities("/clientAuthorities", service.ClientAuthorities);
        if (service.ServerAuthorities is { } pem) CheckAuthorities("/serverAuthorities", pem);
    }

    private void CheckClientAuthorities(string field, string? pem)
    {
        if (pem is null) return;
        RejectSet("a certificate", (field, service.Certificates.IsEmpty));
        CheckAuthorities(field, pem);
        if (pem.Trim() != ClientVerification.AuthoritiesOf(service)!.Trim())
            Error(field, "all paths of a service need the same authorities", "use the same text");
    }

    // Every user can read these fields.
    private void CheckAuthorities(string field, string pem)
    {
        if (pem.Contains("PRIVATE KEY", StringComparison.Ordinal))
            Error(field, "the text contains a private key", "include only the certificates");
        else if (!pem.Contains("-----BEGIN CERTIFICATE-----", StringComparison.Ordinal))
            Error(field, "the text contains no certificate", "use the authorities' certificates as PEM");
    }

    private void CheckProxies(TrustedProxies proxies)
    {
        if (proxies.Networks.IsEmpty)
            Error("/trustedProxies/networks", "no proxy is listed", "add their addresses, or remove `trustedProxies`");
        CheckNetworks("/trustedProxies/networks", proxies.Networks);
        if (HeadersWithoutAddresses.Contains(proxies.Header, StringComparer.OrdinalIgnoreCase))
        {
            Error("/trustedProxies/header", $"the header {Quote(proxies.Header!)} is not a list of addresses",
                "use one such as `X-Forwarded-For`, `X-Real-IP` or `CF-Connecting-IP`");
        }
    }

    private void CheckServers(string field, ImmutableArray<ServiceServer> servers)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        var own = listeners.FindAll(static listener => listener.RedirectPort is null);
        foreach (var (index, server) in servers.Index().Where(static entry => entry.Item.Address.Length > 0))
        {
            var at = Pointer.To(field, index);
            if (HostPort.TryParse(server.Address) is not { } address)
            {
                Error(at + "/address", $"{Quote(server.Address)} is not an address with a port",
                    "use the form `192.168.1.2:80`, `[fd00::2]:80` or `app.example.com:80`");
                continue;
            }

            if (own.Exists(listener => listener.Covers(address)))
                Error(at + "/address", "the service would forward to itself", "use the backend server's own address");
            if (own.Exists(static listener => listener.IsRange)
                && !own.Exists(listener => listener.Covers(listener.Address with { Port = address.Port })))
            {
                Error(at + "/address", "with a port range, each port leads to the same port of the servers",
                    "name one of the service's ports, which the health check then uses");
            }

            if (!names.Add(ProxyNames.Server(server)))
            {
                Error(at + (server.Name is null ? "/address" : "/name"),
                    $"duplicate server {Quote(ProxyNames.Server(server))}", "remove it, or give it another name");
            }

            if (service.Mode == ServiceMode.Passthrough && server.Tls is not (null or ServerTls.Off))
                Error(at + "/tls", "the traffic is already encrypted", "remove it; `check.tls` encrypts the checks");
            else if (server is { Tls: ServerTls.Verified, TlsName: null } && !address.IsName)
            {
                Error(at + "/tlsName", "verification needs a name",
                    "give the name in the server's certificate as `tls-name`, or use `tls=unverified`");
            }
        }
    }

    private void CheckHealthCheck(ServerCheck check)
    {
        if (check.Type != ServerCheckType.Http)
        {
            RejectSet("the check type `http`", ("/check/path", check.Path is not null),
                ("/check/host", check is { Host: not null, Type: not ServerCheckType.Dns }),
                ("/check/status", check.Status is not null));
        }
        else if (check.Status is { } status && !status.Split(',').All(IsStatusRange))
            Error("/check/status", $"{Quote(status)} is not a list of HTTP statuses", "use the form `200,300-399`");

        if (check.Type == ServerCheckType.Redis)
            RejectSet("`checkPassword`", ("/check/user", check.User is not null && service.CheckPassword is null));
        else if (check.Type is not (ServerCheckType.Mysql or ServerCheckType.Postgresql))
            RejectSet("the check type `mysql`, `postgresql` or `redis`", ("/check/user", check.User is not null));
        else if (check is { Type: ServerCheckType.Postgresql, User: null })
            Error("/check/user", "a PostgreSQL check needs a user name", "add one");
    }

    private void CheckHeaders(string field, ImmutableArray<ServiceHeader> headers)
    {
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var (index, header) in headers.Index().Where(static entry => entry.Item.Name.Length > 0))
        {
            if (FramingHeaders.Contains(header.Name, StringComparer.OrdinalIgnoreCase))
                Error($"{field}/{index}/name", $"HAProxy manages the header {Quote(header.Name)}", "remove it");
            else if (!names.Add(header.Name))
                Error($"{field}/{index}/name", $"duplicate header {Quote(header.Name)}", "combine the values");
        }
    }

    private static bool IsPrefix(string path) => path.AsSpan().IndexOfAny("?#*") < 0;

    private static bool IsHost(string text) =>
        HostPort.IsDnsName(text is ['*', '.', .. var domain] ? domain : text) || IpText.TryParseV4(text, out _);

    private static bool IsStatusRange(string text)
    {
        var bounds = text.Split('-', 2);
        return Unsigned.Parse<int>(bounds[0]) is >= 100 and var first
            && Unsigned.Parse<int>(bounds[^1]) is <= 599 and var last && first <= last;
    }
}
