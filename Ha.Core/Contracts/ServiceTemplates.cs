namespace Ha.Core.Contracts;

/// <summary>The starting points that the dashboard and the command line offer for a new service.</summary>
public static class ServiceTemplates
{
    /// <summary>The idle timeout of the template <c>database</c>.</summary>
    public const string DatabaseTimeout = "8h";

    /// <summary>All templates, in the order in which they are offered.</summary>
    public static ImmutableArray<ServiceTemplate> All { get; } =
    [
        new()
        {
            Name = "web",
            Title = "Web application",
            Description = "HTTP with a health check of / and cookie persistence.",
            Port = 80,
            Service = new()
            {
                Id = "web",
                Mode = ServiceMode.Http,
                Check = new() { Type = ServerCheckType.Http, Path = "/" },
                Persistence = SessionPersistence.Cookie,
            },
        },
        new()
        {
            Name = "kubernetes",
            Title = "Kubernetes API",
            Description = "TCP with an HTTPS health check of /readyz, and long timeouts for watches.",
            Port = 6443,
            Service = new()
            {
                Id = "kubernetes",
                Mode = ServiceMode.Tcp,
                Balance = BalanceMethod.LeastConnections,
                Check = new() { Type = ServerCheckType.Http, Path = "/readyz", Status = "200", Tls = true },
                Timeouts = new() { Client = "4h", Server = "4h" },
            },
        },
        new()
        {
            Name = "database",
            Title = "Database",
            Description = "TCP to one server at a time. Several servers need a check that finds the primary.",
            Port = 5432,
            Service = new()
            {
                Id = "database",
                Mode = ServiceMode.Tcp,
                Balance = BalanceMethod.First,
                Check = new() { Type = ServerCheckType.Tcp },
                Timeouts = new() { Client = DatabaseTimeout, Server = DatabaseTimeout },
            },
        },
        new()
        {
            Name = "tcp",
            Title = "Plain TCP",
            Description = "Any TCP protocol, to the server with the fewest connections.",
            Service = new() { Id = "tcp", Mode = ServiceMode.Tcp, Balance = BalanceMethod.LeastConnections },
        },
        new()
        {
            Name = "grpc",
            Title = "gRPC",
            Description = "HTTP/2 to the servers, with long timeouts for streams.",
            Port = 50051,
            Service = new()
            {
                Id = "grpc",
                ServerProtocol = ServerProtocol.Http2,
                Balance = BalanceMethod.LeastConnections,
                Timeouts = new() { Client = "1h", Server = "1h" },
            },
        },
        new()
        {
            Name = "dns",
            Title = "DNS",
            Description = "Forwarded UDP and TCP. Exempt the virtual IP from the servers' rate limit for clients.",
            Port = 53,
            Service = new()
            {
                Id = "dns",
                Mode = ServiceMode.Forward,
                Protocol = ForwardedProtocol.Both,
                Timeouts = new() { Client = "15s" },
            },
        },
        new()
        {
            Name = "syslog",
            Title = "Syslog",
            Description = "Forwarded UDP. Each sender keeps its server, which sees the sender's address.",
            Port = 514,
            Service = new()
            {
                Id = "syslog",
                Mode = ServiceMode.Forward,
                Protocol = ForwardedProtocol.Udp,
                Balance = BalanceMethod.Source,
                PreserveClientAddress = true,
            },
        },
    ];
}
