using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>
/// Removes the headers from which servers take a client's address, scheme or identity. A frontend does so before its
/// raw lines, which may set them. It spares every proxy that a service of the port trusts, so the others remove those.
/// </summary>
internal sealed class ClientHeaders(IEnumerable<ServiceDefinition> services)
{
    private const string SparedVariable = "txn.ha_spared";

    private const string Addresses = "forwarded(-for(-ip)?)?|x-forwarded(-.*)?|x-original-forwarded-.*|remote-addr"
        + "|(x-|true-|x-true-|x-cluster-|x-azure-|fastly-|fly-|proxy-|wl-proxy-)?client-?ip|(cf|do)-connecting-ip(v6)?"
        + "|x-(real|remote|originating|proxyuser|appengine-user)-ip|x-(remote|appengine-remote)-addr|cf-pseudo-ipv4"
        + "|x-envoy-external-address|x-azure-socketip|cloudfront-viewer-address";

    private const string Schemes = "x-(url-)?scheme|front-end-https|x-arr-ssl|cf-visitor|cloudfront-forwarded-proto";

    // Not all of x-authentik-*: the pages of Authentik itself send X-Authentik-CSRF.
    private const string Identities = "(x-)?remote-(user|groups?|name|email)|x-webauth-.*|tailscale-user-.*"
        + "|x-auth-request-(user|email|groups|preferred-username|access-token)"
        + "|x-authentik-(username|groups|entitlements|email|name|uid|jwt|meta-.*)|x-ms-client-principal.*"
        + "|x-goog-authenticated-user-.*|x-amzn-oidc-identity|cf-access-authenticated-user-email"
        + "|(x-)?ssl-client-.*|(x-)?client-cert(-chain)?|x-client-(subject|verify|dn)|x-arr-clientcert";

    private const string All = $"{Addresses}|{Schemes}|{Identities}";

    // The frontend replaces X-Forwarded-Proto.
    private static readonly string Names = "(?!x-forwarded-proto$)" + Spellings(All);

    // One search in the list of a request's headers costs less than one in each. It also finds longer names.
    private static readonly string MayBePresent =
        $"{{ req.hdr_names -m reg {Quote($"(^|,){Spellings(All).TrimEnd('$')}")} }}";

    private readonly Dictionary<HostPort, HashSet<string>> proxies = services.SelectMany(ServiceListener.Of)
        .GroupBy(static listener => listener.Address).ToDictionary(static port => port.Key,
            static port => ProxiesOf(port).ToHashSet(StringComparer.Ordinal));

    /// <summary>A header's name as a pattern for <see cref="RemovalOf"/>.</summary>
    public static string PatternOf(string name) => name.ToLowerInvariant().Replace('_', '-').Replace('.', '-');

    /// <summary>The rule that removes the matching headers in all their spellings.</summary>
    public static string RemovalOf(string pattern) => Removal(Spellings(pattern));

    public static void WriteFrontend(ImmutableArray<ServiceListener> listeners, HaproxyWriter output)
    {
        ImmutableArray<string> trusted = [.. ProxiesOf(listeners).Distinct()];
        output.Networks("ha_proxy", trusted);
        output.Line(Removal(Names) + If(trusted.IsEmpty ? "" : "!ha_proxy", MayBePresent));
        if (trusted.IsEmpty) return;
        output.Line($"http-request set-var({SparedVariable}) int(1) if ha_proxy");
        output.Line($"http-request set-var({ForwardingLines.ProtocolVariable}) req.hdr(x-forwarded-proto) if ha_proxy");
    }

    /// <summary>A proxy passes on a client's X_Forwarded_For, which CGI would put before the real one.</summary>
    public static void WriteOtherSpellings(HaproxyWriter output) => output.Line(Removal($"(?=.*[^-a-z0-9]){Names}"));

    /// <summary>Needs the condition <c>ha_proxy</c> if the service trusts any.</summary>
    public void WriteBackend(ServiceDefinition service, HaproxyWriter output)
    {
        var own = service.TrustedProxies?.Networks ?? [];
        if (ServiceListener.Of(service).All(port => proxies.GetValueOrDefault(port.Address)?.IsSubsetOf(own) != false))
            return;
        output.Line(Removal(Names) + If($"{{ var({SparedVariable}) -m found }}", own.IsEmpty ? "" : "!ha_proxy"));
    }

    // CGI gives X-Real-IP and X_Real_IP the same variable.
    private static string Spellings(string pattern) =>
        $"({pattern.Replace("-", "[^a-z0-9]", StringComparison.Ordinal)})$";

    private static string Removal(string regex) => $"http-request del-header {Quote($"^{regex}")} -m reg";

    private static IEnumerable<string> ProxiesOf(IEnumerable<ServiceListener> listeners) =>
        listeners.SelectMany(static listener => listener.Service.TrustedProxies?.Networks ?? []);
}
