namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>What the documentation of an authentication server requires of a proxy.</summary>
/// <param name="Endpoint">The path that decides on a request.</param>
/// <param name="Identity">The headers in which it names the user, in lower case.</param>
internal sealed record AuthPreset(string Endpoint, string? HealthPath, ImmutableArray<string> Identity)
{
    private static readonly AuthPreset Oauth2Proxy = new("/oauth2/auth", "/ping",
        Headers("x-auth-request-", "user email groups preferred-username access-token"))
    {
        PublicPath = "/oauth2/", SignIn = "/oauth2/start?rd=", QueryRestricts = true,
    };

    private static readonly AuthPreset Authelia =
        new("/api/authz/forward-auth", "/api/health", Headers("remote-", "user groups name email"))
        {
            NeedsHttps = true,
        };

    private static readonly AuthPreset Authentik = new("/outpost.goauthentik.io/auth/traefik",
        "/outpost.goauthentik.io/ping", Headers("x-authentik-", "username groups entitlements email name uid jwt "
            + "meta-jwks meta-outpost meta-provider meta-app meta-version"))
    {
        PublicPath = "/outpost.goauthentik.io/",
    };

    private static readonly AuthPreset Generic =
        new("/", null, [.. Oauth2Proxy.Identity, .. Authelia.Identity, "x-forwarded-user"]);

    /// <summary>The prefix of the protected site at which browsers must reach the server.</summary>
    public string? PublicPath { get; init; }

    /// <summary>Where a browser goes after status 401, followed by the requested path.</summary>
    public string? SignIn { get; init; }

    /// <summary>Whether the server rejects the requests of a site without HTTPS.</summary>
    public bool NeedsHttps { get; init; }

    /// <summary>Whether a query can only add conditions, such as a group.</summary>
    public bool QueryRestricts { get; init; }

    /// <summary>The path and query to request.</summary>
    public string TargetOf(HttpUrl url) =>
        CorrectEndpoint(url) ?? (url.Path.Length == 0 ? Endpoint + url.Target.TrimStart('/') : url.Target);

    /// <summary>
    /// The statuses that admit a request, as a pattern of Lua. Before 7.15.2, oauth2-proxy can respond with 200 to
    /// anyone who has the user agent of a health check.
    /// </summary>
    public string Admission(HttpUrl url) =>
        Endpoint == Oauth2Proxy.Endpoint || url.Path == Oauth2Proxy.Endpoint ? "202" : "2..";

    /// <summary>
    /// The endpoint to use in place of one for Envoy or nginx; null if the URL names no such one. Those read the
    /// requested URL from elsewhere, so they would reject every request, or judge it as one for the site's root.
    /// </summary>
    public static string? CorrectEndpoint(HttpUrl url) => url.Path.Split('/') switch
    {
        ["", "api", "authz", "ext-authz" or "auth-request", ..] => Authelia.Endpoint,
        ["", "outpost.goauthentik.io", "auth", "nginx" or "envoy", ..] => Authentik.Endpoint,
        _ => null,
    };

    /// <summary>Null if the URL implies none. A guess could select a start page, which admits everyone.</summary>
    public static AuthPreset? Of(AuthProvider? provider, HttpUrl url) => (provider ?? Implied(url)) switch
    {
        AuthProvider.Oauth2Proxy => Oauth2Proxy,
        AuthProvider.Authelia => Authelia,
        AuthProvider.Authentik => Authentik,
        AuthProvider.Generic => Generic,
        null => null,
    };

    private static AuthProvider? Implied(HttpUrl url) => (url.Path.Split('/'), url.Address.Port) switch
    {
        (["", "oauth2", ..], _) or ([""], 4180) => AuthProvider.Oauth2Proxy,
        (["", "api", "authz", ..], _) or ([""], 9091) => AuthProvider.Authelia,
        (["", "outpost.goauthentik.io", ..], _) => AuthProvider.Authentik,
        ([""], _) => null,
        _ => AuthProvider.Generic,
    };

    private static ImmutableArray<string> Headers(string prefix, string names) =>
        [.. names.Split(' ').Select(name => prefix + name)];
}
