using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Configuration.Reading.CommonShapes;

namespace Ha.Core.Configuration.Reading;

/// <summary>
/// The fields of a service. Their character sets are what keeps values from becoming HAProxy syntax: a value with
/// other characters than letters, digits and <c>._:/,[]-</c> must be quoted by the renderer. A value is secret,
/// and masked everywhere, unless its field is declared with <see cref="Public"/>.
/// </summary>
internal static class ServiceShapes
{
    public const int MaxServices = 1000;

    /// <summary>A page must fit into one of HAProxy's 16 KiB buffers, with its headers and the rewrite reserve.
    /// </summary>
    public const int MaxPageBytes = 14_000;

    private static readonly TextShape Id = Name("a valid service ID", "_-", 48);
    private static readonly TextShape ListId = Id with { What = "a valid access list ID" };
    private static readonly DurationShape Timeout = Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromDays(7));

    private static readonly TextShape Endpoint = MadeOf("an address with a port",
        "use the form `192.168.1.2:80` or `[fd00::2]:80`", "._:[]-", 260);

    private static readonly TextShape Host = MadeOf("a valid host name",
        "use a name such as `shop.example.com` or `*.example.com`, in ASCII and without a port", "*._-", 253);

    private static readonly TextShape Network = MadeOf("an IP address or network",
        "use the form `192.168.1.7`, `10.0.0.0/8` or `fd00::/64`", ".:/", 49);

    private static readonly TextShape UrlPath = new("a valid path",
        "begin with `/`, percent-encode spaces and other than ASCII characters, and use at most 255 characters",
        "^/[!-~]*$", 255, static text => text.StartsWith('/') && text.All(static c => c is > ' ' and <= '~'));

    private static readonly TextShape Line = new("a single line", "use 1 to 4,096 printable ASCII characters",
        "^[ -~]+$", 4096, static text => text.Length > 0 && text.All(static c => c is >= ' ' and <= '~'));

    private static readonly TextShape CheckPassword = new("a valid password", "use 1 to 256 printable ASCII characters",
        "^[ -~]+$", 256, static text => text.Length > 0 && text.All(static c => c is >= ' ' and <= '~'));

    private static readonly TextShape Page = new("a valid page", $"use 1 to {MaxPageBytes} bytes of HTML",
        @"^[^\u0000]+$", MaxPageBytes,
        static text => text.Length > 0 && !text.Contains('\0', StringComparison.Ordinal));

    private static readonly TextShape RedirectUrl = new("a URL to redirect to",
        "use at most 512 ASCII characters, without spaces", "^[!-~]+$", 512,
        static text => text.Length > 0 && text.All(static c => c is > ' ' and <= '~'));

    private static readonly TextShape Authorities =
        Page with { What = "PEM text", Advice = "use at most 32 KiB of certificates", MaxLength = 32 << 10 };

    private static readonly TextShape HeaderName = Name("a valid header name", "._-", 100);

    private static readonly ObjectShape Server = new("serviceServer", "A backend server of a service",
    [
        Public("address", Endpoint, "Address or DNS name, with a port", required: true),
        Public("name", Name("a valid server name", "._:-", ProxyNames.MaxServerLength),
            "Name in statistics and commands. Persistence follows it", "the address"),
        Public("weight", new NumberShape(0, 256), "Share of the traffic. With `0`, it gets no new clients", "`1`"),
        Public("backup", Flag, "Use the server only while all others are down", "`false`"),
        Public("tls", EnumShape.Of<ServerTls>(), "TLS to the server. `verified` trusts `serverAuthorities`",
            "`off`"),
        Public("tlsName", Name("a valid host name", "._-", 253), "Name to send by SNI and to verify",
            "the DNS name for `verified`, otherwise the client's host name"),
    ]);

    private static readonly ObjectShape Check = new("serverCheck", "The health check of a service's servers",
    [
        Public("type", EnumShape.Of<ServerCheckType>(), "Protocol of the check", required: true),
        Public("path", UrlPath, "For `http`: the path", "`/`"),
        Public("host", Name("a valid host name", "._:-", 260), "For `http`: the Host header. For `dns`: the name",
            "the service's first host"),
        Public("status", MadeOf("a list of HTTP statuses", "use the form `200,300-399`", ",-", 100),
            "For `http`: the healthy statuses, such as `200,300-399`", "`200-399,401,403`"),
        Public("user", Name("a valid user name", "._@-", 63),
            "User name: required for `postgresql`. Without it, `mysql` only connects, and `redis` uses `default`"),
        Public("tls", Flag, "Check with TLS. Without `port`, this is implied by a server's `tls`", "`false`"),
        Public("port", new NumberShape(1, 65535), "Port to check", "the server's"),
        Public("interval", Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromHours(1)),
            "Time between checks, and their timeout", "`2s`, with a timeout of `5s` for `http`"),
        Public("rise", new NumberShape(1, 100), "Consecutive successes until a server is up", "`2`"),
        Public("fall", new NumberShape(1, 100), "Consecutive failures until a server is down", "`3`"),
    ]);

    private static readonly ObjectShape Timeouts = new("serviceTimeouts", "The timeouts of a service",
    [
        Public("connect", Timeout, "For connecting to a server", "`5s`"),
        Public("client", Timeout, "For an idle client. A shared port uses the longest",
            "`1min` for HTTP; `24h` for forwarded TCP and `2min` for UDP; otherwise `1h`"),
        Public("server", Timeout, "For an idle server", "`client`"),
        Public("tunnel", Timeout, "For an idle WebSocket", "`1h`"),
    ]);

    private static readonly ListShape Headers = new(new ObjectShape("serviceHeader", "An HTTP header to set or remove",
    [
        Public("name", HeaderName, "Name of the header", required: true),
        new("value", Line, "Literal value", "the header is removed"),
    ]), 0, 32);

    private static readonly ObjectShape RateLimit = new("serviceRateLimit", "A limit for each client address",
    [
        Public("limit", new NumberShape(1, 1_000_000_000),
            "Maximum number of HTTP requests or TCP connections in a period", required: true),
        Public("period", Between(TimeSpan.FromSeconds(1), TimeSpan.FromDays(1)), "Length of the sliding period",
            "`10s`"),
    ]);

    private static readonly ObjectShape User = new("serviceUser", "A user of a password-protected service",
    [
        Public("name", Name("a valid user name", "._@-", 64), "User name", required: true),
        new("password", Line, "New password. Only a change of the service accepts it, and stores `passwordHash`"),
        new("passwordHash", Line, "Hash of the password, as `htpasswd -B` or `openssl passwd -6` prints it"),
    ]);

    private static readonly ObjectShape BasicAuth = new("basicAuthentication", "The password protection of a service",
        [new("users", new ListShape(User, 0, BasicAuthentication.MaxUsers), "Users; at least one")]);

    private static readonly ObjectShape Proxies = new("trustedProxies", "The proxies in front of a service",
    [
        Public("networks", new ListShape(Network, 0, 1000), "Addresses and networks of the proxies; at least one"),
        Public("header", HeaderName, "Header in which they name the client", "`X-Forwarded-For`"),
    ]);

    private static readonly ObjectShape ForwardAuth = new("forwardAuthentication", "An authentication server",
    [
        Public("url", RedirectUrl with { What = "a URL" }, "URL of the server, or of its endpoint", required: true),
        Public("provider", EnumShape.Of<AuthProvider>(), "Preset", "implied by the URL's path or port"),
        Public("identityHeaders", new ListShape(HeaderName, 0, 32), "Further headers to copy from its response"),
    ]);

    private static readonly MemberShape[] AccessMembers =
    [
        Public("accessList", ListId, "ID of a shared access list. Only `deny` can be combined with it"),
        new("forwardAuth", ForwardAuth, "Forward authentication"),
        Public("satisfy", EnumShape.Of<SatisfyMode>(), "With `any`, `allow` or credentials suffice", "`all`"),
        Public("allowPreflight", Flag, "Let CORS preflights pass without credentials", "`false`"),
    ];

    private static readonly ObjectShape Access = new("accessRule", "Who may use a path or a service",
    [
        Public("allow", new ListShape(Network, 0, 1000), "Allowed client addresses and networks"),
        Public("deny", new ListShape(Network, 0, 1000), "Denied client addresses and networks"),
        new("basicAuth", BasicAuth, "Password protection"),
        .. AccessMembers,
    ]);

    private static readonly ObjectShape Rule = new("pathRule", "The own settings of a path within a service",
    [
        Public("path", UrlPath, "Path prefix as clients send it", required: true),
        Public("public", Flag, "Inherit no allow list, credentials or client authorities", "`false`"),
        new("access", Access, "Replaces the inherited allow list or credentials, and adds to the deny list"),
        Public("clientAuthorities", Authorities, "PEM certificates of the authorities of client certificates"),
        Public("redirectTo", RedirectUrl, "URL or path that replaces the prefix in a redirect"),
        Public("redirectStatus", new NumberShape(301, 308), "Status of that redirect", "`308`"),
        Public("redirectExact", Flag, "Redirect without the rest of the path and the query", "`false`"),
        new("servers", new ListShape(Server, 0, 1000), "Own servers"),
        Public("stripPath", Flag, "Remove the prefix from the requests to its own servers", "`false`"),
        Public("checkPath", UrlPath, "Path of an HTTP check of its own servers", "the service's check"),
        Public("addPath", UrlPath, "Prefix to add after `stripPath`"),
    ]);

    private static readonly ObjectShape ErrorPage = new("errorPage", "The page for an error status",
    [
        Public("status", new NumberShape(400, 504), "400, 401, 403, 404, 429, 500, 502 or 504", required: true),
        Public("html", Page, "HTML of the page", required: true),
    ]);

    public static ObjectShape AccessList { get; } = new("accessList", "An access rule that services and paths share",
        [Public("id", ListId, "Unique ID", required: true), new("access", Access, "The rule", Required: true)]);

    public static ObjectShape Service { get; } = new("service", "A service that HAProxy balances over backend servers",
    [
        Public("id", Id, "Unique service ID", required: true),
        Public("mode", EnumShape.Of<ServiceMode>(), "Protocol. `passthrough` routes TLS without decrypting it, and the "
            + "kernel handles `forward`", "`http`"),
        Public("listen", new ListShape(Endpoint, 0, 16),
            "Virtual IPs with ports, or for `tcp` and `forward` port ranges; at least one"),
        Public("hosts", new ListShape(Host, 0, 100), "Host names. `*.` matches one label", "all other names"),
        Public("paths", new ListShape(UrlPath, 0, 32), "Path prefixes, matched by whole segments", "all other paths"),
        Public("certificates", new ListShape(Name("a valid certificate name", "._-", 253), 0, 1000),
            "Managed certificates with which TLS is terminated", "no TLS"),
        Public("redirectToHttps", Flag, "Redirect from port 80 of the same addresses", "`false`"),
        Public("plainHttp", Flag, "Also serve port 80 of the same addresses, without TLS", "`false`"),
        new("servers", new ListShape(Server, 0, 1000),
            "Backend servers; at least one, except with `maintenance`, `notFound` or a redirect"),
        Public("balance", EnumShape.Of<BalanceMethod>(), "Method of choosing a server", "`roundRobin`"),
        new("check", Check, "Health check of the servers", "`tcp`, or `udp` for that protocol"),
        Public("persistence", EnumShape.Of<SessionPersistence>(), "Method of keeping a client on its server", "`none`"),
        new("timeouts", Timeouts, "Timeouts"),
        new("requestHeaders", Headers, "Headers to set or remove in requests"),
        new("responseHeaders", Headers, "Headers to set or remove in the servers' responses"),
        Public("acceptProxy", Flag, "Require the PROXY protocol, and a sender in `trustedProxies`", "`false`"),
        Public("sendProxy", EnumShape.Of<ProxyProtocol>(), "Version of the PROXY protocol to send to the servers"),
        Public("allow", new ListShape(Network, 0, 1000), "Allowed client addresses and networks", "all"),
        Public("deny", new ListShape(Network, 0, 1000), "Denied client addresses and networks. Overrides `allow`"),
        new("rateLimit", RateLimit, "Limit for each client address"),
        Public("maintenance", Flag, "Respond with status 503, or close TCP connections", "`false`"),
        Public("notFound", Flag, "Respond to every request with status 404", "`false`"),
        Public("maintenancePage", Page, "HTML for status 503, in maintenance or if no server is up"),
        new("frontendLines", new ListShape(Line, 0, 100), "Raw HAProxy lines. They apply to all services on the port"),
        new("backendLines", new ListShape(Line, 0, 100), "Raw HAProxy lines for the backend"),
        Public("haproxy", Texts.Id, "ID of the `builtin:haproxy` resource", "the only one"),
        Public("redirectTo", RedirectUrl, "URL to which clients are redirected, with their path and query"),
        Public("redirectStatus", new NumberShape(301, 308), "Status of that redirect: 301, 302, 303, 307 or 308",
            "`308`"),
        Public("stripPath", Flag, "Remove the matching prefix of `paths` from each request", "`false`"),
        Public("addPath", UrlPath, "Prefix to add to each request's path, after `stripPath`"),
        Public("serverProtocol", EnumShape.Of<ServerProtocol>(), "HTTP version of the servers. gRPC needs `http2`",
            "`http1`"),
        new("basicAuth", BasicAuth, "Password protection"),
        Public("clientAuthorities", Authorities, "PEM certificates and revocation lists of the clients' authorities",
            "clients need no certificate"),
        new("trustedProxies", Proxies, "Proxies that may name the client, in headers or with `acceptProxy`"),
        Public("hsts", EnumShape.Of<HstsScope>(), "Names for which browsers must use HTTPS for one year", "none"),
        Public("requestLog", EnumShape.Of<RequestLogMode>(), "What the request log keeps. `on` masks query strings",
            "`on`"),
        .. AccessMembers,
        new("pathRules", new ListShape(Rule, 0, 32), "Paths with their own access rule, redirect or servers"),
        Public("redirectExact", Flag, "Redirect without the request's path and query", "`false`"),
        Public("restorePath", Flag, "Add the trailing slash of a stripped prefix, and correct `Location` and "
            + "WebDAV's `Destination`", "`true`"),
        Public("forwardHeaders", Flag, "Send `X-Real-IP`, `X-Forwarded-Host` and `X-Forwarded-Prefix`",
            "`true`"),
        Public("serverAuthorities", Authorities, "PEM certificates that verify the servers", "the system's"),
        Public("compression", Flag, "Compress text responses with gzip", "`false`"),
        new("errorPages", new ListShape(ErrorPage, 0, 8), "Pages for error statuses"),
        Public("protocol", EnumShape.Of<ForwardedProtocol>(), "For `forward`: the transport protocols", "`tcp`"),
        Public("mirror", Flag, "For `forward`: copy each connection to the standby", "`true`"),
        Public("preserveClientAddress", Flag, "For `forward`: show servers the client's address", "`false`"),
        Public("writes", EnumShape.Of<WritableServers>(), "Servers of a database that accept writes. With `primary`, "
            + "a `postgresql`, `mysql` or `redis` check passes only there"),
        new("checkPassword", CheckPassword, "Password with which a `postgresql` or `redis` check finds the primary"),
    ]);

    private static MemberShape Public(
        string name, Shape value, string meaning, string? defaultValue = null, bool required = false) =>
        new(name, value, meaning, defaultValue, required) { IsPublic = true };

    private static TextShape Name(string what, string others, int maxLength) => new(what,
        $"use at most {maxLength} letters, digits and characters of `{others}`, beginning with a letter or digit",
        $"^[A-Za-z0-9]{Class(others)}*$", maxLength,
        text => Texts.IsMadeOf(text, others) && char.IsAsciiLetterOrDigit(text[0]));

    private static TextShape MadeOf(string what, string advice, string others, int maxLength) =>
        new(what, advice, $"^{Class(others)}+$", maxLength, text => Texts.IsMadeOf(text, others));

    private static string Class(string others) =>
        $"[A-Za-z0-9{others.Replace("[]", @"\[\]", StringComparison.Ordinal)}]";
}
