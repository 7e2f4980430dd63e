using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <param name="gate">Its id in <see cref="Gates"/>; null for a backend without the application's clients.</param>
internal sealed class BackendSection(
    ServiceBackend backend, RenderContext context, HaproxyWriter output, int? gate = null)
{
    public const string HttpTimeout = "1min";

    public const string StreamTimeout = "1h";
    private const string SourceLifetime = "30min";
    private const string LongestLifetime = "576h";
    private const string ServerInUse = $"ipv6({ProxyNames.ServerInUseKey})";
    private const string SniVariable = "txn.ha_sni";
    private const int MaxPasses = 10;
    private const int HstsSeconds = 365 * 24 * 60 * 60;

    /// <summary>The OID and the token id of an AP-REQ (RFC 4121). NTLM must keep its connection.</summary>
    private const string KerberosTicket = "F71201020201006E";

    /// <summary>Consistent hashing multiplies a server's id by 4,096, within 32 bits.</summary>
    private const int MaxServerId = (1 << 20) - 1;

    private readonly ServiceDefinition service = backend.Settings;
    // If path rules take all requests, the failure of these servers must raise no alarm.
    private readonly CheckLines check = new(backend.Prefixes.Count > 0 ? backend.Settings
        : backend.Settings with { Check = new() { Type = ServerCheckType.None } });
    private readonly ForwardingLines forwarding = new(backend, output);
    private readonly ResponseLines responses = new(backend, output);
    private readonly bool keepsPort = ServiceListener.Of(backend.Settings).Any(static listener => listener.IsRange);

    private bool IsHttp => service.Mode is null or ServiceMode.Http;

    private bool UsesOneServer => ServiceRenderer.UsesOneServer(service);

    private bool SticksBySource => service.Persistence == SessionPersistence.Source && !UsesOneServer;

    private bool IsHashed => service.Balance is BalanceMethod.Source or BalanceMethod.Uri;

    public static string ClientTimeout(ServiceDefinition definition) =>
        definition.Timeouts?.Client ?? (definition.Mode is null or ServiceMode.Http ? HttpTimeout : StreamTimeout);

    /// <summary>Writes a backend to which no client is routed.</summary>
    public static void WriteAlone(ServiceDefinition settings, RenderContext context, HaproxyWriter output) =>
        new BackendSection(new(settings, settings), context, output).Write(new([]), new([]), new([]), served: null);

    /// <param name="served">Null for a backend without the application's clients.</param>
    public void Write(GuardedPaths guarded, IdentityHeaders identities, ClientHeaders headers, ServedPorts? served)
    {
        output.Begin("backend", ProxyNames.Backend(service));
        if (!IsHttp) output.Line("mode tcp");
        WriteBalancing();
        if (service.Timeouts?.Connect is { } connect) output.Line($"timeout connect {Duration(connect)}");
        output.Line($"timeout server {Duration(service.Timeouts?.Server ?? ClientTimeout(service))}");
        if (IsHttp) output.Line($"timeout tunnel {Duration(service.Timeouts?.Tunnel ?? StreamTimeout)}");
        if (IsHttp && service.RequestLog == RequestLogMode.Full) output.Line(RequestLogFormat.ShowQuery);
        WriteAccess(guarded, identities, headers);
        WriteMaintenance();
        if (IsHttp) WriteHttp(served);
        output.ClearMark();
        check.Write(output);
        output.Line("load-server-state-from-file local");
        output.Line($"server-state-file-name {Quote(context.ServerStateFile)}");
        // Before the servers, so that a default-server line applies to them.
        foreach (var line in service.BackendLines) output.Line(line);
        if (UsesOneServer) WriteOneServer();
        // After the raw lines, which may change the host. An address is not a valid SNI name.
        if (IsHttp && service.Servers.Any(SendsClientName))
        {
            output.Line($"http-request set-var({SniVariable}) req.hdr(host),field(1,:),rtrim(.),lower "
                + "if { req.hdr(host) -m reg '^[^:[]*[A-Za-z]' }");
        }

        var ids = IsHashed ? StableIds() : [];
        foreach (var server in service.Servers) WriteServer(server, ids);
        if (check.PortCheck() is { } ports) WriteAlone(ports, context, output);
    }

    private static bool SendsClientName(ServiceServer server) => server is { Tls: ServerTls.Unverified, TlsName: null };

    // By default a server's id is its position, so removing one server would move the clients of the later ones.
    private Dictionary<string, int> StableIds()
    {
        var (ids, taken) = (new Dictionary<string, int>(StringComparer.Ordinal), new HashSet<int>());
        foreach (var name in service.Servers.Select(ProxyNames.Server).Order(StringComparer.Ordinal))
        {
            var id = (int)(Convert.ToInt64(ProxyNames.Digest(name), 16) % MaxServerId) + 1;
            while (!taken.Add(id)) id = (id % MaxServerId) + 1;
            ids[name] = id;
        }

        return ids;
    }

    private void WriteBalancing()
    {
        output.Line("balance " + (service.Balance ?? BalanceMethod.RoundRobin) switch
        {
            BalanceMethod.RoundRobin => "roundrobin",
            BalanceMethod.LeastConnections => "leastconn",
            BalanceMethod.Source => "source",
            BalanceMethod.Uri => "uri path-only",
            BalanceMethod.Random => "random(2)",
            BalanceMethod.First => "first",
        });
        if (IsHashed) output.Line("hash-type consistent");
        if (service.Servers.Count(static server => server.Backup == true) > 1) output.Line("option allbackups");
        if (service.Persistence != SessionPersistence.Cookie) return;
        var secure = service.Certificates.IsEmpty || service.PlainHttp == true ? "" : " secure";
        output.Line($"cookie ha-{service.Id.Replace(':', '.')} insert indirect nocache httponly{secure}");
    }

    // A table of IPv6 addresses also stores IPv4 addresses. Counters 0 and 1 stay free for raw lines.
    private void WriteTable()
    {
        var period = service.RateLimit?.Period ?? "10s";
        var rate = IsHttp ? "http_req_rate" : "conn_rate";
        var expiry = UsesOneServer ? LongestLifetime
            : SticksBySource ? Longest(period, SourceLifetime) : Duration(period);
        output.Line($"stick-table type ipv6 size 100k expire {expiry}"
            + (context.Peers.IsEmpty ? "" : $" peers {ProxyNames.Peers}")
            + (service.RateLimit is null ? "" : $" store {rate}({Duration(period)})"));
        if (SticksBySource) output.Line("stick on src");
        if (service.RateLimit is not { } limit) return;
        // An IPv6 host can use any address of its /64.
        output.Line($"{RequestRules(service.Mode)} track-sc2 src,ipmask(32,64)"
            + (backend.Path is null ? "" : $" table {ProxyNames.Backend(backend.Owner)}"));
        output.Mark(RequestRule.RateLimit, service.Mode);
        output.Line($"{AccessLines.Reject(service, 429)} if {{ sc_{rate}(2) gt {limit.Limit} }}");
    }

    // After the raw lines, because an accept ends the evaluation of rules.
    private void WriteOneServer()
    {
        output.Line($"stick on {ServerInUse}");
        // One failed connection must not move the service while its server has others.
        output.Line("no option redispatch");
        // A new worker accepts clients before the old one has sent it the table.
        output.Line("tcp-request inspect-delay 500ms");
        output.Line($"tcp-request content accept if {{ {ServerInUse},table_server_id gt 0 }} || WAIT_END");
    }

    private void WriteMaintenance()
    {
        if (service.MaintenancePage is { } page) responses.WritePage(503, page);
        if (service is { Maintenance: not true, NotFound: not true }) return;
        var (rule, status) =
            service.Maintenance == true ? (RequestRule.Maintenance, 503) : (RequestRule.NotFound, 404);
        output.Mark(rule, service.Mode);
        // Without a condition, HAProxy warns of every later rule.
        output.Line($"{AccessLines.Reject(service, status)} if TRUE");
    }

    private void WriteAccess(GuardedPaths guarded, IdentityHeaders identities, ClientHeaders headers)
    {
        ProxySenders.WriteRejection(backend.Owner, output);
        if (IsHttp)
        {
            forwarding.WriteClient(headers);
            guarded.Write(backend, output);
            identities.WriteRemoval(backend.Owner, output);
        }

        if (gate is { } id) output.Line(Gates.Rule(id, service.Mode));
        var zones = backend.Zones.Select((_, index) => new AccessLines(backend, index, output)).ToList();
        foreach (var zone in zones) zone.WriteSelection();
        foreach (var zone in zones) zone.WriteAdmission();
        if (ServiceRenderer.HasTable(service)) WriteTable();
        ProxySenders.WriteUnnamed(backend.Owner, output);
        foreach (var zone in zones) zone.WriteCredentials(context);
    }

    private void WriteHttp(ServedPorts? served)
    {
        WriteLoopLimit();
        forwarding.WriteHeaders();
        new RewriteLines(backend, output).Write();
        if (served is not null) new OriginLines(backend, output).Write(served);
        WriteHeaders("http-request", service.RequestHeaders);
        WriteKerberos();
        WriteHeaders("http-response", service.ResponseHeaders);
        responses.Write();
        if (context.MaySampleLog && backend.Owner.RequestLog != RequestLogMode.Off)
            foreach (var rule in RequestLogFormat.Sampling) output.Line(rule);
        if (service.Hsts is not { } scope) return;
        // Unlike http-response, this also applies to HAProxy's own responses.
        output.Line("http-after-response set-header Strict-Transport-Security "
            + Quote($"max-age={HstsSeconds}{(scope == HstsScope.Subdomains ? "; includeSubDomains" : "")}")
            + If(forwarding.IsSecure));
    }

    // A name can resolve to the virtual IP. One request would then use up the connections of all sites (RFC 8586).
    private void WriteLoopLimit()
    {
        if (!service.Servers.Any(static server => HostPort.Parse(server.Address).IsName)) return;
        output.Line($"http-request return status 508 if {{ req.hdr_cnt(CDN-Loop) ge {MaxPasses} }}");
        output.Line("http-request add-header CDN-Loop ha-appliance");
    }

    // A server may bind a Kerberos sign-in to its connection, which HAProxy keeps private only after a challenge.
    private void WriteKerberos()
    {
        if (service.Servers.IsEmpty
            || service.BackendLines.Any(static line => line.Trim() == "http-reuse never")) return;
        output.Line("http-request set-header Connection close" + If(
            $"{{ req.fhdr(authorization),bytes(10,200),b64dec,hex -m sub {KerberosTicket} }}",
            "!{ req.fhdr(upgrade) -m found }"));
    }

    private void WriteHeaders(string rule, ImmutableArray<ServiceHeader> headers)
    {
        foreach (var header in headers)
        {
            output.Line(header.Value is null ? $"{rule} del-header {header.Name}"
                : $"{rule} set-header {header.Name} {Literal(header.Value)}");
        }
    }

    private void WriteServer(ServiceServer server, Dictionary<string, int> ids)
    {
        var (name, address) = (ProxyNames.Server(server), HostPort.Parse(server.Address));
        var line = new StringBuilder($"server {name} {address}");
        if (keepsPort) KeepClientPort(line, server, address);
        if (ids.TryGetValue(name, out var id)) line.Append($" id {id}");
        if (server.Weight is { } weight) line.Append($" weight {weight}");
        // Persistence would keep clients on a backup server after the others have returned.
        var persists = server.Backup != true;
        if (!persists) line.Append(SticksBySource ? " backup non-stick" : " backup");
        if (persists && service.Persistence == SessionPersistence.Cookie)
            line.Append($" cookie {ProxyNames.Digest(name)}");
        if (service.SendProxy is { } proxy) line.Append(proxy == ProxyProtocol.V1 ? " send-proxy" : " send-proxy-v2");
        if (address.IsName)
        {
            // A lookup by libc would block the start while DNS is down. Servers may share an address.
            line.Append($" resolvers {ProxyNames.Resolvers} resolve-prefer ipv4 resolve-opts allow-dup-ip")
                .Append(" init-addr last,none");
        }

        AppendTls(line, server, server.TlsName ?? (address.IsName ? address.Host : null));
        if (service.ServerProtocol == ServerProtocol.Http2) line.Append(check.Http2Options(server));
        output.Line(line.ToString());
    }

    // The server's own port is left to the check, which with a port of its own inherits no other option.
    private void KeepClientPort(StringBuilder line, ServiceServer server, HostPort address)
    {
        line.Length -= $"{address.Port}".Length;
        line.Append("+0");
        if (service.Check?.Port is not null) return;
        line.Append($" port {address.Port}");
        if (service.SendProxy is not null) line.Append(" check-send-proxy");
        if (server.Tls is not (null or ServerTls.Off) && !check.UsesTls) line.Append(" check-ssl");
    }

    private void AppendTls(StringBuilder line, ServiceServer server, string? name)
    {
        var isOff = server.Tls is null or ServerTls.Off;
        if (isOff && !check.UsesTls) return;
        var clientName = !SendsClientName(server) ? null
            : IsHttp ? $"var({SniVariable}{(name is null ? "" : $",{name}")})"
            : service.Hosts.IsEmpty ? null : "ssl_fc_sni";
        var sni = clientName ?? (name is null ? null : $"str({name})");
        if (!isOff) line.Append(sni is null ? " ssl" : $" ssl sni {sni}");
        // HAProxy 2.6 prepends ca-base to @system-ca, and reads only the first certificate of each of its files.
        var authorities = service.ServerAuthorities is { } pem ? Quote(output.AddAuthorities(pem))
            : Quote(context.SystemAuthorities ?? "@system-ca");
        line.Append(server.Tls == ServerTls.Verified
            ? $" verify required ca-file {authorities} verifyhost {name}" : " verify none");
        if (check.UsesTls) line.Append(" check-ssl");
        var host = check.Host?.Split(':')[0];
        string?[] checkNames = clientName is null ? [name, host] : [host, name];
        if (Array.Find(checkNames, static text => text is not null && HostPort.IsDnsName(text)) is { } checkName)
            line.Append($" check-sni {checkName}");
    }
}
