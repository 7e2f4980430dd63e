namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>A service's use of one address and port, or of a range of ports.</summary>
/// <param name="Address">With a range, its first port.</param>
/// <param name="Field">The JSON pointer, within the service, of the field that asks for it.</param>
/// <param name="RedirectPort">The HTTPS port to which it redirects; null if it leads to the servers.</param>
public sealed record ServiceListener(ServiceDefinition Service, HostPort Address, string Field, int? RedirectPort)
{
    /// <summary>The port of redirects and of ACME's HTTP-01 challenge.</summary>
    public const int HttpPort = 80;

    public const int HttpsPort = 443;

    /// <summary>HAProxy needs a socket for each port.</summary>
    internal const int MaxRange = 1000;

    /// <summary>The number of ports.</summary>
    public int Ports { get; init; } = 1;

    public bool IsRange => Ports > 1;

    public IEnumerable<HostPort> Addresses =>
        Enumerable.Range(Address.Port, Ports).Select(port => Address with { Port = port });

    public bool UsesTcp => Service.Protocol != ForwardedProtocol.Udp;

    public bool UsesUdp => Service.Protocol is ForwardedProtocol.Udp or ForwardedProtocol.Both;

    internal ServiceMode Mode => Service.Mode ?? ServiceMode.Http;

    internal bool IsPassthrough => Mode == ServiceMode.Passthrough;

    /// <summary>Whether it serves a service that has certificates without TLS.</summary>
    internal bool IsPlain { get; private init; }

    public bool IsTls => RedirectPort is null && !IsPlain && !Service.Certificates.IsEmpty;

    /// <summary>
    /// A trusted proxy that has ended TLS is served on the port of the redirect, unless it would bypass raw lines.
    /// </summary>
    internal bool ReachesBackend =>
        RedirectPort is null || Service is { TrustedProxies: not null, FrontendLines.IsEmpty: true };

    /// <summary>The listeners of a service. Invalid addresses are skipped.</summary>
    public static IEnumerable<ServiceListener> Of(ServiceDefinition service)
    {
        var direct = new List<ServiceListener>();
        foreach (var (index, text) in service.Listen.Index())
        {
            if (TryParse(text) is var (address, ports))
                direct.Add(new(service, address, $"/listen/{index}", RedirectPort: null) { Ports = ports });
        }

        if (service is { RedirectToHttps: not true, PlainHttp: not true } or { Certificates.IsEmpty: true })
            return direct;
        return direct.Concat(direct.Select(static listener => listener.Address)
            .OrderBy(static address => address.Port != HttpsPort).DistinctBy(static address => address.Host)
            .Select(ServiceListener (address) => service.PlainHttp == true
                ? new(service, address with { Port = HttpPort }, "/plainHttp", RedirectPort: null) { IsPlain = true }
                : new(service, address with { Port = HttpPort }, "/redirectToHttps", address.Port)));
    }

    /// <summary>The listeners that occupy TCP ports.</summary>
    public static IEnumerable<ServiceListener> OnTcp(ServiceDefinition service) =>
        Of(service).Where(static listener => listener.UsesTcp);

    public bool Covers(HostPort other) =>
        other.Host == Address.Host && other.Port >= Address.Port && other.Port < Address.Port + Ports;

    /// <summary>Reads <c>IP:PORT</c> or <c>IP:FIRST-LAST</c>; null if it is invalid.</summary>
    internal static (HostPort First, int Ports)? TryParse(string text)
    {
        var parts = text.Split('-', 2);
        if (HostPort.TryParse(parts[0]) is not { IsName: false } first) return null;
        if (parts.Length == 1) return (first, 1);
        return Unsigned.Parse<ushort>(parts[1]) - first.Port + 1 is > 1 and <= MaxRange and var ports
            ? (first, ports) : null;
    }

    internal IEnumerable<ServiceRoute> Routes() => Routes([.. ServiceBackend.Of(Service)]);

    internal IEnumerable<ServiceRoute> Routes(List<ServiceBackend> backends) => (
        from host in Service.Hosts.DefaultIfEmpty("")
        from backend in backends
        from prefix in backend.Prefixes
        select new ServiceRoute(host.ToLowerInvariant(), prefix,
            ReachesBackend ? backend.Name : ProxyNames.Redirect(RedirectPort!.Value))).Distinct();
}

/// <summary>The requests that go to a backend.</summary>
/// <param name="Host">A host name, a wildcard name, or empty for any.</param>
/// <param name="Path">A path prefix that ends with a slash.</param>
internal sealed record ServiceRoute(string Host, string Path, string Backend)
{
    public HostMatch Match =>
        Host switch { "" => HostMatch.Any, ['*', ..] => HostMatch.Wildcard, _ => HostMatch.Exact };

    /// <summary>The host without its wildcard label.</summary>
    public string Domain => Match == HostMatch.Wildcard ? Host[2..] : Host;

    public bool HasPath => Path != "/";

    public bool IsDefault => Match == HostMatch.Any && !HasPath;

    /// <summary>Whether it matches every name that another route's host matches.</summary>
    public bool Covers(string host) => Host.Length == 0 || Host == host || Host == CertificateChoice.WildcardOf(host);
}

/// <summary>How a route matches the host name, in order of precedence.</summary>
internal enum HostMatch
{
    Exact,
    Wildcard,
    Any,
}
