using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks the fields of one service against each other. Empty texts have been reported already.</summary>
internal sealed class ServiceFieldChecks(string pointer, ServiceDefinition service, DocumentFindings findings)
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
        CheckNetworks("/allow", service.Allow);
        CheckNetworks("/deny", service.Deny);
        CheckHeaders("/requestHeaders", service.RequestHeaders);
        CheckHeaders("/responseHeaders", service.ResponseHeaders);
        CheckMode();
        CheckRanges();
        CheckRedirect();
        CheckRewrite();
        CheckUsers();
        CheckTlsSettings();
        if (service.TrustedProxies is { } proxies) CheckProxies(proxies);
        CheckServers();
        if (service.Check is { } check && !findings.Has(pointer + "/check/type")) CheckHealthCheck(check);
        if (Encoding.UTF8.GetByteCount(service.MaintenancePage ?? "") > ServiceShapes.MaxPageBytes)
            Error("/maintenancePage", $"the page exceeds {ServiceShapes.MaxPageBytes} bytes", "shorten it");
    }

    private void CheckMode()
    {
        if (service.Mode is null or ServiceMode.Http)
        {
            if (service.RedirectToHttps == true && service.Certificates.IsEmpty)
                Error("/redirectToHttps", "the service has no certificate", "add one, or turn off the redirect");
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
            ("/trustedProxies", service.TrustedProxies is not null), ("/hsts", service.Hsts is not null));
        if (service.Mode == ServiceMode.Passthrough)
            RejectSet("the mode `http` or `tcp`", ("/certificates", !service.Certificates.IsEmpty));
        else if (service.Certificates.IsEmpty && !service.Hosts.IsEmpty)
            Error("/hosts", "plain TCP carries no host name", "remove them, or use the mode `passthrough` for TLS");
    }

    private void CheckRanges()
    {
        if (listeners.Find(static listener => listener.IsRange) is not { } range) return;
        if (service.Mode != ServiceMode.Tcp)
            Error(range.Field, "a port range requires the mode `tcp`", "choose that mode, or name one port");
        // The PROXY protocol names the destination port, so a client could reach any port of the servers.
        RejectSet("single ports", ("/acceptProxy", service.AcceptProxy == true));
    }

    private void CheckRedirect()
    {
        if (service.RedirectTo is null)
        {
            RejectSet("`redirectTo`", ("/redirectStatus", service.RedirectStatus is not null));
            return;
        }

        if (service.RedirectStatus is not (null or 301 or 302 or 307 or 308))
            Error("/redirectStatus", "this is not the status of a redirect", "use 301, 302, 307 or 308");
        if (!service.Servers.IsEmpty)
            Error("/servers", "a service that redirects has no servers", "remove them, or remove `redirectTo`");
        RejectSet("servers instead of `redirectTo`", ("/addPath", service.AddPath is not null),
            ("/serverProtocol", service.ServerProtocol is not null), ("/sendProxy", service.SendProxy is not null),
            ("/requestHeaders", !service.RequestHeaders.IsEmpty),
            ("/responseHeaders", !service.ResponseHeaders.IsEmpty));
        if (RedirectTarget.TryParse(service.RedirectTo) is not { } target)
        {
            Error("/redirectTo", $"{Quote(service.RedirectTo)} is not a URL to redirect to",
                "use the form `https://example.com` or `https://example.com/path`, without a query");
        }
        else if (service.StripPath != true && listeners.Exists(target.LeadsTo))
            Error("/redirectTo", "the service would redirect to itself", "use a URL that another service serves");
    }

    private void CheckRewrite()
    {
        if (service is { StripPath: true, Paths.IsEmpty: true })
            Error("/stripPath", "the service has no path prefix to remove", "add one to `paths`, or turn this off");
        if (service.AddPath is { } prefix && !IsPrefix(prefix))
            Error("/addPath", $"{Quote(prefix)} is not a path prefix", PrefixAdvice);
    }

    // No error quotes a password or a hash.
    private void CheckUsers()
    {
        if (service.BasicAuth is not { Users: var users }) return;
        if (users.IsEmpty) Error("/basicAuth/users", "no user could sign in", "add one, or remove `basicAuth`");
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var (index, user) in users.Index().Where(static entry => entry.Item.Name.Length > 0))
        {
            var at = Pointer.To("/basicAuth/users", index);
            if (!names.Add(user.Name)) Error(at + "/name", $"duplicate user {Quote(user.Name)}", "remove it");
            if (user.Password is not null)
            {
                Error(at + "/password", "the configuration stores no password",
                    "use `passwordHash`, or set the password with `ha-agent service set` or the dashboard");
            }
            else if (user.PasswordHash is null) Error(at + "/password", "the user has no password", "enter one");
            else if (user.PasswordHash != SecretParameters.Hidden && !PasswordHashes.IsValid(user.PasswordHash))
            {
                Error(at + "/passwordHash", "this is not a SHA-256, SHA-512, bcrypt or yescrypt hash of crypt(3)",
                    "create one with `htpasswd -B` or `openssl passwd -6`, or set `password`");
            }
        }
    }

    private void CheckTlsSettings()
    {
        if (service.Certificates.IsEmpty)
        {
            RejectSet("a certificate", ("/hsts", service.Hsts is not null),
                ("/clientAuthorities", service.ClientAuthorities is not null));
        }

        // Every user can read this field.
        if (service.ClientAuthorities?.Contains("PRIVATE KEY", StringComparison.Ordinal) == true)
            Error("/clientAuthorities", "the text contains a private key", "include only the certificates");
        else if (service.ClientAuthorities?.Contains("-----BEGIN CERTIFICATE-----", StringComparison.Ordinal) == false)
            Error("/clientAuthorities", "the text contains no certificate", "use the authorities' certificates as PEM");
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

    private void CheckServers()
    {
        if (service is { Servers.IsEmpty: true, BackendLines.IsEmpty: true, Maintenance: not true, RedirectTo: null })
            Error("/servers", "the service has no server", "add one, or turn on `maintenance`");
        var names = new HashSet<string>(StringComparer.Ordinal);
        var own = listeners.FindAll(static listener => listener.RedirectPort is null);
        foreach (var (index, server) in service.Servers.Index().Where(static entry => entry.Item.Address.Length > 0))
        {
            var at = Pointer.To("/servers", index);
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
                Error(at + "/tlsName", "verification needs a name", "add the name in the server's certificate");
        }
    }

    private void CheckHealthCheck(ServerCheck check)
    {
        if (check.Type != ServerCheckType.Http)
        {
            RejectSet("the check type `http`", ("/check/path", check.Path is not null),
                ("/check/host", check.Host is not null), ("/check/status", check.Status is not null));
        }
        else if (check.Status is { } status && !status.Split(',').All(IsStatusRange))
            Error("/check/status", $"{Quote(status)} is not a list of HTTP statuses", "use the form `200,300-399`");

        if (check.Type is not (ServerCheckType.Mysql or ServerCheckType.Postgresql))
            RejectSet("the check type `mysql` or `postgresql`", ("/check/user", check.User is not null));
        else if (check is { Type: ServerCheckType.Postgresql, User: null })
            Error("/check/user", "a PostgreSQL check needs a user name", "add one; no password is needed");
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

    private void CheckNetworks(string field, ImmutableArray<string> networks) => CheckEach(field, networks, IsNetwork,
        "an IP address or network", "use the form `192.168.1.7`, `10.0.0.0/8` or `fd00::/64`");

    private void CheckEach(
        string field, ImmutableArray<string> values, Func<string, bool> isValid, string what, string advice)
    {
        foreach (var (index, value) in values.Index())
        {
            if (value.Length > 0 && !isValid(value)) Error($"{field}/{index}", $"{Quote(value)} is not {what}", advice);
        }
    }

    private void RejectSet(string requirement, params ReadOnlySpan<(string Field, bool IsSet)> fields)
    {
        foreach (var (field, isSet) in fields)
        {
            if (isSet) Error(field, $"this setting requires {requirement}", "remove it");
        }
    }

    private void Error(string field, string problem, string advice)
    {
        if (!findings.IsFull && !findings.Has(pointer + field)) findings.Error(pointer + field, problem, advice);
    }

    private static bool IsPrefix(string path) => path.AsSpan().IndexOfAny("?#*") < 0;

    private static bool IsHost(string text) =>
        HostPort.IsDnsName(text is ['*', '.', .. var domain] ? domain : text) || IpText.TryParseV4(text, out _);

    // HAProxy would read a leading zero as octal, and try to resolve anything else as a name.
    private static bool IsNetwork(string text)
    {
        var parts = text.Split('/', 2);
        var isV4 = IpText.TryParseV4(parts[0], out var address) && IpText.ShowV4(address) == parts[0];
        return (isV4 || IpText.CanonicalV6(parts[0]) is not null)
            && (parts.Length == 1 || Unsigned.Parse<int>(parts[1]) <= (isV4 ? 32 : 128));
    }

    private static bool IsStatusRange(string text)
    {
        var bounds = text.Split('-', 2);
        return Unsigned.Parse<int>(bounds[0]) is >= 100 and var first
            && Unsigned.Parse<int>(bounds[^1]) is <= 599 and var last && first <= last;
    }
}
