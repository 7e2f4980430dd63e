using static Ha.Core.Configuration.LoadBalancer.HaproxyWriter;

namespace Ha.Core.Configuration.LoadBalancer;

/// <summary>The lines of a backend that define its servers' health check.</summary>
internal sealed class CheckLines(ServiceDefinition service)
{
    public const string DefaultInterval = "2s", DefaultHttpTimeout = "5s";
    public const int DefaultRise = 2;

    // Servers are expected to be down during maintenance, which must raise no alarm.
    private readonly ServerCheck check = service.Maintenance == true ? new() { Type = ServerCheckType.None }
        : service.Check ?? new() { Type = ServerCheckType.Tcp };

    public bool UsesTls => check.Tls == true;

    /// <summary>The host name that the servers expect; null if the service has none.</summary>
    public string? Host => check.Host
        ?? service.RequestHeaders.FirstOrDefault(static header =>
            header.Name.Equals("Host", StringComparison.OrdinalIgnoreCase))?.Value
        ?? service.Hosts.FirstOrDefault(static host => host[0] != '*');

    private string HostHeader => Host ?? service.Listen[0][..service.Listen[0].LastIndexOf(':')];

    private bool AsksManager =>
        check is { Type: ServerCheckType.Http, Port: not null } && ServiceRenderer.UsesOneServer(service);

    private bool FindsPrimary => AsksManager || (check.Type != ServerCheckType.None && PrimaryCheck.TellsRoles(service)
        && service is
        {
            Mode: not (null or ServiceMode.Http), Balance: BalanceMethod.First, Writes: null or WritableServers.Primary,
        });

    /// <summary>
    /// A backend without clients that checks the servers' own ports; null if none is needed. A cluster manager responds
    /// alike for a replica and a stopped database. As a first step of the same check, the database would accept the
    /// connection, and count it as a failed handshake.
    /// </summary>
    public ServiceDefinition? PortCheck() => !AsksManager ? null : new()
    {
        Id = service.Id + ProxyNames.PortCheckSuffix, Mode = ServiceMode.Tcp,
        Check = new() { Type = ServerCheckType.Tcp, Interval = check.Interval, Rise = check.Rise, Fall = check.Fall },
        Servers = [.. service.Servers.Select(static server =>
            new ServiceServer { Address = server.Address, Name = server.Name })],
    };

    /// <summary>The options of a server that speaks HTTP/2. So does its check, unless that has another port.</summary>
    public string Http2Options(ServiceServer server)
    {
        var isHttp = check.Type == ServerCheckType.Http;
        // With TLS and 'proto h2', every HTTP check of HAProxy 2.6 times out.
        if (server.Tls is not (null or ServerTls.Off))
        {
            // Few servers accept WebSockets over HTTP/2.
            return (isHttp ? $" alpn h2 check-alpn {(check.Port is null ? "h2" : "http/1.1")}" : " alpn h2")
                + " ws h1";
        }

        return isHttp && (check.Port is not null || UsesTls) ? " proto h2 check-proto h1" : " proto h2";
    }

    public void Write(HaproxyWriter output)
    {
        if (FindsPrimary) output.Line(ServiceRenderer.RoleMark);
        if (PrimaryCheck.Asks(service.Writes, check)) new PrimaryCheck(check, service.CheckPassword, output).Write();
        // Without a user, mysql-check abandons the handshake, for which the database eventually blocks the node.
        else if (check is { Type: ServerCheckType.Mysql or ServerCheckType.Postgresql, User: { } user })
            output.Line($"option {(check.Type == ServerCheckType.Mysql ? "mysql" : "pgsql")}-check user {Quote(user)}");
        else if (check.Type == ServerCheckType.Redis) output.Line("option redis-check");
        if (check.Type == ServerCheckType.Http) WriteRequest(output);

        var defaults = check.Type == ServerCheckType.None ? ""
            : $" check inter {Duration(check.Interval ?? DefaultInterval)} rise {check.Rise ?? DefaultRise}"
                + $" fall {check.Fall ?? 3}" + (check.Port is { } port ? $" port {port}" : "");
        if (ServiceRenderer.UsesOneServer(service) || (service.Mode == ServiceMode.Tcp && defaults.Length > 0))
            defaults += " on-marked-down shutdown-sessions";
        if (defaults.Length > 0) output.Line($"default-server{defaults}");
    }

    private void WriteRequest(HaproxyWriter output)
    {
        output.Line("option httpchk");
        // Patroni logs a stack trace for each check that ends with a reset.
        if (AsksManager) output.Line("http-check connect default linger");
        output.Line($"http-check send meth GET uri {Quote(check.Path ?? "/")}"
            + $" ver HTTP/1.1 hdr Host {Literal(HostHeader)}");
        output.Line($"http-check expect status {check.Status ?? "200-399,401,403"}");
        if (check.Interval is null) output.Line($"timeout check {DefaultHttpTimeout}");
    }
}
