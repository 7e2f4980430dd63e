namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// The names of the generated sections. All begin with <c>ha.</c>. A service's id has no dot or colon, so its backend
/// cannot clash with another generated proxy.
/// </summary>
public static class ProxyNames
{
    public const string Peers = "ha.shared.tables";

    /// <summary>The key under which a backend's table holds its one server in use. No client has this address.
    /// </summary>
    public const string ServerInUseKey = "::";

    /// <summary>Follows a backend's name in that of the backend which only checks its servers' ports.</summary>
    public const string PortCheckSuffix = ":ports";

    /// <summary>Follows a frontend's name in that of the backend which responds to the cluster's probes.</summary>
    public const string ProbeSuffix = ":probes";

    /// <summary>Follows a frontend's name in that of the backend which leads to <see cref="TlsSuffix"/>.</summary>
    public const string RelaySuffix = ":relay";

    /// <summary>Follows a frontend's name in that of the frontend which terminates TLS beside passthrough.</summary>
    public const string TlsSuffix = ":tls";

    /// <summary>Follows a backend's name in that of the backend with the authentication server.</summary>
    public const string AuthSuffix = ":auth";

    /// <summary>Follows a backend's name in that of the frontend which leads to <see cref="AuthSuffix"/>.</summary>
    public const string AuthRelaySuffix = ":auth-relay";

    /// <summary>The request header that marks the cluster's probes.</summary>
    public const string ProbeHeader = "X-Ha-Probe";

    internal const string Defaults = "ha.service.defaults";
    internal const string Resolvers = "ha.system.dns";
    internal const string NotFound = "ha.not.found";
    internal const string Misdirected = "ha.other.connection";
    internal const int MaxServerLength = 100;

    internal const string SignInSuffix = ":sign-in";
    private const string Prefix = "ha.", PathMark = ":path.";
    private const int MaxPathLength = 40, DigestLength = 12;

    public static string Backend(ServiceDefinition service) => Prefix + service.Id;

    public static bool IsGenerated(string proxy) => proxy.StartsWith(Prefix, StringComparison.Ordinal);

    /// <summary>The id of the service that has a backend; null for any other backend.</summary>
    public static string? ServiceOf(string backend)
    {
        if (!IsGenerated(backend)) return null;
        var end = backend.IndexOfAny(['.', ':'], Prefix.Length) is >= 0 and var found ? found : backend.Length;
        return backend[end..] is "" or AuthSuffix or SignInSuffix || backend.AsSpan(end).StartsWith(PathMark)
            ? backend[Prefix.Length..end] : null;
    }

    /// <summary>Like <see cref="ServiceOf"/>, but null for the backends of paths and of authentication.</summary>
    public static string? WholeServiceOf(string backend) =>
        backend.Contains(':', StringComparison.Ordinal) ? null : ServiceOf(backend);

    /// <summary>For people: the service, with the path if a path rule has the backend, as in <c>blog/api</c>.</summary>
    public static string? SiteOf(string backend) =>
        ServiceOf(backend) is { } id && backend.Split(PathMark) is [_, var path]
        ? $"{id}/{(path.Length == DigestLength && path.All(char.IsAsciiHexDigitLower) ? "…" : path.Replace('.', '/'))}"
        : WholeServiceOf(backend);

    public static string Frontend(HostPort listen) => $"ha.{listen.Host}:{listen.Port}";

    /// <summary>The address of a generated frontend; null for any other proxy.</summary>
    public static HostPort? AddressOf(string frontend)
    {
        var text = IsGenerated(frontend) ? frontend[Prefix.Length..].Replace(TlsSuffix, "") : "";
        var colon = text.LastIndexOf(':');
        return colon > 0 && IpText.Canonical(text[..colon]) is { } address
            && Unsigned.TryParse(text.AsSpan(colon + 1), out ushort port) ? new HostPort(address, port) : null;
    }

    /// <summary>The frontends that lead or redirect to a service.</summary>
    public static ImmutableArray<string> Frontends(ServiceDefinition service) =>
        [.. ServiceListener.Of(service).Select(FrontendOf)];

    /// <summary>A UDP service has a frontend only in the status, and may share its port.</summary>
    public static string FrontendOf(ServiceListener listener) =>
        Frontend(listener.Address) + (listener.UsesTcp ? "" : ":udp");

    /// <summary>A server's name. It does not depend on other servers, so persistence survives their changes.</summary>
    public static string Server(ServiceServer server)
    {
        if (server.Name is { } given) return given;
        var address = HostPort.Parse(server.Address);
        var name = $"{address.Host}:{address.Port}";
        return name.Length <= MaxServerLength ? name : $"{name[..(MaxServerLength / 2)]}-{Digest(name)}";
    }

    internal static string Users(string realm) => $"{Prefix}{realm}:users";

    internal static string PathSuffix(string path) => PathMark + (path.TrimEnd('/') is ['/', .. var rest]
        && rest.Length <= MaxPathLength && rest.All(static c => char.IsAsciiLetterOrDigit(c) || c is '/' or '-' or '_')
            ? rest.Replace('/', '.') : Digest(path));

    internal static string Redirect(int port) => $"ha.redirect:{port}";

    internal static string Digest(string text) => ConfigurationText.Hash(Encoding.UTF8.GetBytes(text))[..DigestLength];
}
