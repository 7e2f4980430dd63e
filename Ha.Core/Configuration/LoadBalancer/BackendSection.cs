using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

internal sealed class BackendSection(ServiceDefinition service, RenderContext context, HaproxyWriter output)
{
    public const string HttpTimeout = "1min";

    private const string StreamTimeout = "1h";
    private const string SourceLifetime = "30min";
    private const int NetworksPerLine = 8;

    // Servers are expected to be down during maintenance, which must raise no alarm.
    private readonly ServerCheck check = service.Maintenance == true ? new() { Type = ServerCheckType.None }
        : service.Check ?? new() { Type = ServerCheckType.Tcp };

    private bool IsHttp => service.Mode is null or ServiceMode.Http;

    public static string ClientTimeout(ServiceDefinition definition) =>
        definition.Timeouts?.Client ?? (definition.Mode is null or ServiceMode.Http ? HttpTimeout : StreamTimeout);

    public void Write()
    {
        output.Begin("backend", ProxyNames.Backend(service));
        if (!IsHttp) output.Line("mode tcp");
        WriteBalancing();
        if (service.Timeouts?.Connect is { } connect) output.Line($"timeout connect {Duration(connect)}");
        output.Line($"timeout server {Duration(service.Timeouts?.Server ?? ClientTimeout(service))}");
        if (IsHttp) output.Line($"timeout tunnel {Duration(service.Timeouts?.Tunnel ?? StreamTimeout)}");
        WriteAccessList("ha_denied", service.Deny, "if");
        WriteAccessList("ha_allowed", service.Allow, "unless");
        if (ServiceRenderer.HasTable(service)) WriteTable();
        WriteMaintenance();
        WriteHeaders("http-request", service.RequestHeaders);
        WriteHeaders("http-response", service.ResponseHeaders);
        WriteCheck();
        output.Line("load-server-state-from-file local");
        output.Line($"server-state-file-name {Quote(context.ServerStateFile)}");
        // Before the servers, so that a default-server line applies to them.
        foreach (var line in service.BackendLines) output.Line(line);
        foreach (var server in service.Servers) WriteServer(server);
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
        if (service.Balance is BalanceMethod.Source or BalanceMethod.Uri) output.Line("hash-type consistent");
        if (service.Servers.Count(static server => server.Backup == true) > 1) output.Line("option allbackups");
        if (service.Persistence != SessionPersistence.Cookie) return;
        var secure = service.Certificates.IsEmpty ? "" : " secure";
        output.Line($"cookie ha-{service.Id} insert indirect nocache httponly{secure}");
    }

    private string Reject(int status) =>
        IsHttp ? $"http-request deny deny_status {status}" : "tcp-request content reject";

    private void WriteAccessList(string acl, ImmutableArray<string> networks, string condition)
    {
        foreach (var chunk in networks.Chunk(NetworksPerLine)) output.Line($"acl {acl} src {string.Join(' ', chunk)}");
        if (!networks.IsEmpty) output.Line($"{Reject(403)} {condition} {acl}");
    }

    // A table of IPv6 addresses also stores IPv4 addresses. Counters 0 and 1 stay free for raw lines.
    private void WriteTable()
    {
        var period = service.RateLimit?.Period ?? "10s";
        var rate = IsHttp ? "http_req_rate" : "conn_rate";
        var sticks = service.Persistence == SessionPersistence.Source;
        var expiry = sticks ? Longest(period, SourceLifetime) : Duration(period);
        output.Line($"stick-table type ipv6 size 100k expire {expiry}"
            + (context.Peers.IsEmpty ? "" : $" peers {ProxyNames.Peers}")
            + (service.RateLimit is null ? "" : $" store {rate}({Duration(period)})"));
        if (sticks) output.Line("stick on src");
        if (service.RateLimit is not { } limit) return;
        output.Line($"{(IsHttp ? "http-request" : "tcp-request content")} track-sc2 src");
        output.Line($"{Reject(429)} if {{ sc_{rate}(2) gt {limit.Limit} }}");
    }

    private void WriteMaintenance()
    {
        if (service.MaintenancePage is { } page)
        {
            // The digest makes a changed page visible in the configuration's diff.
            var path = output.AddFile($"pages/{service.Id}-{ProxyNames.Digest(page)}.html", page);
            output.Line($"http-error status 503 content-type 'text/html; charset=utf-8' file {Quote(path)} "
                + "hdr Cache-Control no-store");
        }

        if (service.Maintenance != true) return;
        // The cluster's service probes would report a 503 as an outage.
        if (IsHttp) output.Line("http-request return status 200 if { req.fhdr(user-agent) -m str ha-agent }");
        output.Line(Reject(503));
    }

    private void WriteHeaders(string rule, ImmutableArray<ServiceHeader> headers)
    {
        foreach (var header in headers)
        {
            output.Line(header.Value is null ? $"{rule} del-header {header.Name}"
                : $"{rule} set-header {header.Name} {Literal(header.Value)}");
        }
    }

    private void WriteCheck()
    {
        if (check.Type == ServerCheckType.None) return;
        var user = check.User is null ? "" : $" user {Quote(check.User)}";
        if (check.Type == ServerCheckType.Mysql) output.Line($"option mysql-check{user}");
        if (check.Type == ServerCheckType.Postgresql) output.Line($"option pgsql-check{user}");
        if (check.Type == ServerCheckType.Redis) output.Line("option redis-check");
        if (check.Type == ServerCheckType.Http)
        {
            output.Line("option httpchk");
            output.Line($"http-check send meth GET uri {Quote(check.Path ?? "/")}"
                + (CheckHost is { } host ? $" ver HTTP/1.1 hdr Host {Literal(host)}" : ""));
            output.Line($"http-check expect status {check.Status ?? "200-399"}");
        }

        output.Line($"default-server check inter {Duration(check.Interval ?? "2s")} rise {check.Rise ?? 2} "
            + $"fall {check.Fall ?? 3}{(check.Port is { } port ? $" port {port}" : "")}");
    }

    private string? CheckHost => check.Host ?? service.Hosts.FirstOrDefault(static host => host[0] != '*');

    private void WriteServer(ServiceServer server)
    {
        var (name, address) = (ProxyNames.Server(server), HostPort.Parse(server.Address));
        var line = new StringBuilder($"server {name} {address}");
        if (server.Weight is { } weight) line.Append($" weight {weight}");
        if (server.Backup == true) line.Append(" backup");
        if (service.Persistence == SessionPersistence.Cookie) line.Append($" cookie {ProxyNames.Digest(name)}");
        if (service.SendProxy is { } proxy) line.Append(proxy == ProxyProtocol.V1 ? " send-proxy" : " send-proxy-v2");
        if (address.IsName)
        {
            // A lookup by libc would block the start while DNS is down. Servers may share an address.
            line.Append($" resolvers {ProxyNames.Resolvers} resolve-prefer ipv4 resolve-opts allow-dup-ip")
                .Append(" init-addr last,none");
        }

        AppendTls(line, server.Tls ?? ServerTls.Off, server.TlsName ?? (address.IsName ? address.Host : null));
        output.Line(line.ToString());
    }

    private void AppendTls(StringBuilder line, ServerTls tls, string? name)
    {
        if (tls == ServerTls.Off && check.Tls != true) return;
        if (tls != ServerTls.Off) line.Append(name is null ? " ssl" : $" ssl sni str({name})");
        line.Append(
            tls == ServerTls.Verified ? $" verify required ca-file @system-ca verifyhost {name}" : " verify none");
        if (check.Tls == true) line.Append(" check-ssl");
        if ((name ?? CheckHost) is { } sni && HostPort.IsDnsName(sni)) line.Append($" check-sni {sni}");
    }
}
