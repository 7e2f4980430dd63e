using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The lines of a backend that decide whether a client may use one of its zones.</summary>
internal sealed class AccessLines(ServiceBackend backend, int index, HaproxyWriter output)
{
    private const string ZoneVariable = "txn.ha_zone";
    private const int SerialsPerLine = 8;

    private readonly ServiceDefinition service = backend.Owner;
    private readonly ServiceZone zone = backend.Zones[index];
    private readonly string inZone = InZone(backend, index), suffix = index == 0 ? "" : $"{index}";

    private AccessRule Access => zone.Access;

    private ImmutableArray<string> Allowed => AddressSet.WithoutMappedIpv4(Access.Allow);

    public static string Reject(ServiceDefinition service, int status) => service.Mode is null or ServiceMode.Http
        ? $"http-request deny deny_status {status}" : "tcp-request content reject";

    /// <summary>The condition for the requests of a zone; empty if it has all.</summary>
    public static string InZone(ServiceBackend backend, int index) =>
        backend.Zones.Count == 1 ? "" : $"{{ var({ZoneVariable}) -m int {index} }}";

    /// <summary>Assigns requests to the zone, unless a later one takes them.</summary>
    public void WriteSelection()
    {
        if (inZone.Length == 0) return;
        output.Line($"http-request set-var({ZoneVariable}) int({index}){If(index == 0 ? "" : PathBegins(zone.Path))}");
    }

    /// <summary>The rules before the rate limit.</summary>
    public void WriteAdmission()
    {
        if (index == 0) BlockLines.Write(service, output);
        output.Networks($"ha_denied{suffix}", Access.Deny);
        if (ProxySenders.AreUnnamed(service)) ProxySenders.WriteCondition($"ha_denied{suffix}", Access.Deny, output);
        if (!Access.Deny.IsEmpty) Deny(RequestRule.DenyList, 403, $"ha_denied{suffix}");
        if (ProxySenders.AreUnnamed(service) && !Access.Allow.IsEmpty) WriteAllowedSender();
        else output.Networks($"ha_allowed{suffix}", Allowed);
        if (!Access.Allow.IsEmpty && !zone.AddressSuffices) Deny(RequestRule.AllowList, 403, $"!ha_allowed{suffix}");
        if (zone.ClientAuthorities is { } authorities) WriteClientCertificate(new(authorities));
    }

    /// <summary>The rules after the rate limit, which therefore also limits guesses.</summary>
    public void WriteCredentials(RenderContext context)
    {
        if (!Access.HasCredentials()) return;
        var needed = (zone.AddressSuffices && !Access.Allow.IsEmpty ? $"{inZone} !ha_allowed{suffix}" : inZone).Trim();
        if (Access.AllowPreflight == true)
        {
            output.Line($"http-request set-var({ResponseLines.PreflightVariable}) int(1)" + If(needed,
                "METH_OPTIONS { req.fhdr(origin) -m found } { req.fhdr(access-control-request-method) -m found }",
                "!{ req.hdr_val(content-length) gt 0 }",
                "!{ req.hdr_names -m reg 'upgrade|transfer|http.method|override' }"));
            needed = $"{needed} !{{ var({ResponseLines.PreflightVariable}) -m found }}".Trim();
        }

        output.Mark(Access.BasicAuth is null ? RequestRule.ForwardAuth : RequestRule.Password);
        if (Access.BasicAuth is null) new AuthServer(service, Access.ForwardAuth!).WriteRules(needed, context, output);
        else WritePassword(needed);
    }

    private static string Verdict(string words) => $"{{ var(txn.ha_verdict) -m str {words} }}";

    // The issuer precedes the first two dates.
    private static string IssuedBy(string issuer)
    {
        const string Validity = "30..(170D|180F)3";
        return $"ssl_c_der,bytes(0,2048),hex -m reg '^((?!{Validity})..)*?{issuer}{Validity}'";
    }

    private void Deny(RequestRule rule, int status, string condition)
    {
        output.Mark(rule, service.Mode);
        Deny(status, condition);
    }

    private void Deny(int status, string condition) => output.Line(Reject(service, status) + If(inZone, condition));

    // Without named proxies, a stated address must not admit a sender that the list itself would reject.
    private void WriteAllowedSender()
    {
        output.Networks($"ha_stated{suffix}", Allowed);
        ProxySenders.WriteCondition($"ha_stating{suffix}", Allowed, output);
        output.Line($"{RequestRules(service.Mode)} set-var(txn.ha_allowed{suffix}) int(1)"
            + If($"ha_stated{suffix}", $"ha_stating{suffix}"));
        output.Line($"acl ha_allowed{suffix} var(txn.ha_allowed{suffix}) -m found");
    }

    // A connection remembers the credentials that it has proved, which spares it the script (password-turns.lua).
    private void WritePassword(string needed)
    {
        var (users, proved) = (ProxyNames.Users(zone.Realm), $"sess.ha_credentials_{ProxyNames.Digest(zone.Realm)}");
        var unproved = If(needed, $"!{{ var(txn.ha_credentials),strcmp({proved}) eq 0 }}");
        var challenge = $"http-request auth realm {Quote(zone.Realm)}{unproved}";
        output.Line($"http-request set-var(txn.ha_credentials) req.fhdr(authorization,1),sha2(256),hex{If(needed)}");
        output.Line(".if feature(LUA)");
        output.Line(
            $"http-request lua.ha_await_turn {service.Id} {users}{unproved} {{ var(txn.ha_credentials) -m found }}");
        output.Line("http-request set-var(txn.ha_verdict) str(verified)"
            + If(inZone, Verdict("turn"), $"{{ http_auth({users}) }}"));
        output.Line($"http-request lua.ha_end_turn {service.Id} {users}{If(inZone, Verdict("turn verified"))}");
        Deny(429, Verdict("busy"));
        output.Line($"{challenge} !{Verdict("right verified")}");
        output.Line(".else");
        output.Line($"{challenge} !{{ http_auth({users}) }}");
        output.Line(".endif");
        output.Line($"http-request set-var({proved}) var(txn.ha_credentials){If(needed)}");
        output.Line($"http-request del-header Authorization{If(needed)}");
    }

    private void WriteClientCertificate(AuthorityFile authorities)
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
            Deny(RequestRule.Misdirected, 421, "!ha_own_name");
        }

        Deny(RequestRule.ClientCertificate, 403, "!{ ssl_c_used }");
        Deny(403, "!{ ssl_c_verify 0 }");
        if (authorities.HasIntermediate) WriteIssuers(authorities);
        WriteRevocations(authorities);
        if (service.Mode is null or ServiceMode.Http)
            output.Line($"http-request set-header X-Client-Subject '%[ssl_c_s_dn(,0,rfc2253)]'{If(inZone)}");
    }

    // The root also verifies the clients of its other intermediates.
    private void WriteIssuers(AuthorityFile authorities)
    {
        foreach (var issuer in authorities.Issuers) output.Line($"acl ha_issuer {IssuedBy(issuer)}");
        Deny(403, "!ha_issuer");
    }

    // HAProxy's crl-file would reject all clients once a list expires, and needs one from every authority of a chain.
    private void WriteRevocations(AuthorityFile authorities)
    {
        foreach (var (number, (issuer, serials)) in authorities.Revocations.Index())
        {
            foreach (var chunk in serials.Chunk(SerialsPerLine))
                output.Line($"acl ha_revoked{number} ssl_c_serial -m bin {string.Join(' ', chunk)}");
            Deny(403, $"ha_revoked{number} {{ {IssuedBy(issuer)} }}");
        }
    }
}
