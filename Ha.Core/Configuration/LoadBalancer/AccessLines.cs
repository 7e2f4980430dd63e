using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The lines of a backend that decide who the client is, and whether it may use the service.</summary>
internal sealed class AccessLines(ServiceDefinition service, HaproxyWriter output)
{
    /// <summary>The X-Forwarded-Proto that arrived, before the frontend has replaced it.</summary>
    public const string ProtocolVariable = "txn.ha_protocol";

    private const string ForwardedFor = "X-Forwarded-For";

    /// <summary>The longest chain of trusted proxies. HAProxy has no loops.</summary>
    private const int MaxProxies = 4;

    private static readonly string[] ForwardingHeaders =
        ["Forwarded", "X-Forwarded-Host", "X-Forwarded-Port", "X-Real-IP"];

    private bool IsHttp => service.Mode is null or ServiceMode.Http;

    public string Reject(int status) =>
        IsHttp ? $"http-request deny deny_status {status}" : "tcp-request content reject";

    /// <summary>The section that precedes the backend of a password-protected service.</summary>
    public void WriteUsers()
    {
        if (service.BasicAuth is not { } auth) return;
        output.Begin("userlist", ProxyNames.Users(service));
        foreach (var user in auth.Users) output.Line($"user {Quote(user.Name)} password {Quote(user.PasswordHash!)}");
    }

    /// <summary>The rules before the rate limit.</summary>
    public void WriteAdmission()
    {
        if (service.TrustedProxies is { } proxies) WriteTrustedProxies(proxies);
        WriteAccessList("ha_denied", service.Deny, "if");
        WriteAccessList("ha_allowed", service.Allow, "unless");
        if (service.ClientAuthorities is not null) WriteClientCertificate();
    }

    /// <summary>The rules after the rate limit, which therefore also limits guesses.</summary>
    public void WritePassword()
    {
        if (service.BasicAuth is null) return;
        // A hash takes milliseconds, so a connection remembers the credentials that it has proved.
        var proved = $"sess.ha_credentials_{ProxyNames.Digest(service.Id)}";
        output.Line("http-request set-var(txn.ha_credentials) req.fhdr(authorization,1),sha2(256),hex");
        output.Line($"http-request auth realm {Quote(service.Id)} unless "
            + $"{{ var(txn.ha_credentials),strcmp({proved}) eq 0 }} || {{ http_auth({ProxyNames.Users(service)}) }}");
        output.Line($"http-request set-var({proved}) var(txn.ha_credentials)");
        output.Line("http-request del-header Authorization");
    }

    private void WriteAccessList(string acl, ImmutableArray<string> networks, string condition)
    {
        output.Networks(acl, networks);
        if (!networks.IsEmpty) output.Line($"{Reject(403)} {condition} {acl}");
    }

    private void WriteTrustedProxies(TrustedProxies proxies)
    {
        var header = proxies.Header ?? ForwardedFor;
        output.Networks("ha_proxy", proxies.Networks);
        foreach (var name in ForwardingHeaders.Union([header], StringComparer.OrdinalIgnoreCase))
            output.Line($"http-request del-header {name} unless ha_proxy");
        output.Line($"http-request set-header X-Forwarded-Proto %[var({ProtocolVariable})] "
            + $"if ha_proxy {{ var({ProtocolVariable}) -m str http https }}");
        // From the right, for as long as the sender is trusted and has named an address. The rest may be forged.
        var named = "";
        for (var hop = 1; hop <= MaxProxies; hop++)
        {
            output.Line($"http-request set-src req.hdr_ip({header},-{hop}) if ha_proxy{named}");
            named += $" {{ req.hdr_ip({header},-{hop}) -m found }}";
        }

        // The frontend's option forwardfor then adds the client.
        output.Line($"http-request del-header {ForwardedFor}");
    }

    private void WriteClientCertificate()
    {
        if (!ClientVerification.TakesAnyName(service))
        {
            foreach (var host in service.Hosts.Select(static host => host.ToLowerInvariant()))
            {
                output.Line(host is ['*', '.', .. var domain]
                    ? $"acl ha_own_name ssl_fc_sni,lower,field(2,.,0) -m str {Quote(domain)}"
                    : $"acl ha_own_name ssl_fc_sni,lower -m str {Quote(host)}");
            }

            // The handshake for another name had other authorities, or none. A browser then opens a new connection.
            output.Line($"{Reject(421)} unless ha_own_name");
        }

        output.Line($"{Reject(403)} unless {{ ssl_c_used }} {{ ssl_c_verify 0 }}");
        if (IsHttp) output.Line("http-request set-header X-Client-Subject '%[ssl_c_s_dn(,0,rfc2253)]'");
    }
}
