namespace Ha.Web.Tests;

/// <summary>Services, certificates and files of the reference cluster.</summary>
internal static class SampleLoadBalancer
{
    public const string MainFile = "/etc/haproxy/haproxy.cfg";
    public const string KeyFile = "/etc/haproxy/legacy.pem";
    public const string GeneratedFile = "/etc/haproxy/ha-appliance/services.cfg";

    public const string MainText = """
        global
            log /dev/log local0
            maxconn 2000

        # Old clients still use this port.
        listen legacy
            bind 192.168.1.100:8000
            timeout server 30s
            balanse roundrobin
            http-request set-header X-Client %[src] if { path_beg "/api" }
            server web1 192.168.2.11:8080 check

        """;

    private static readonly DateTimeOffset Now = DateTimeOffset.UtcNow;

    public static ImmutableArray<ServiceStatus> Services =>
    [
        Status(Service("shop", 443, 2) with { Hosts = ["shop.example.com"], Certificates = ["shop"] })
            with { Warnings = ["Certificate shop does not cover shop.example.com, so clients will reject it."] },
        Status(Service("api", 80, 6) with { Hosts = ["api.example.com"], Paths = ["/v2"] }),
        Status(Service("kubernetes", 6443, 3) with { Mode = ServiceMode.Tcp }),
        Status(Service("wiki", 80, 1) with { Hosts = ["wiki.example.com"], Maintenance = true }),
    ];

    public static ImmutableArray<ManagedCertificate> Certificates =>
    [
        Certificate("shop", CertificateState.Valid, 71) with { Services = ["shop"], IsDashboard = true },
        Certificate("blog", CertificateState.Failing, 24) with { Problem = "No A record for blog.example.com." },
        Certificate("intranet", CertificateState.Expiring, 9) with
        {
            Source = CertificateSource.Upload, LacksChain = true,
        },
    ];

    public static FileSet Set => new()
    {
        Name = "haproxy", Version = 3, Definition = new() { Resource = "haproxy", Directories = ["/etc/haproxy"] },
        Files =
        [
            new() { Path = GeneratedFile, Hash = "a", Size = 3100, Origin = FileOrigin.Services },
            new() { Path = MainFile, Hash = "b", Size = 280 },
            new() { Path = KeyFile, Hash = "c", Size = 5200, IsSecret = true },
        ],
        Nodes =
        [
            new() { Node = "s1", State = FileSetState.Current, Version = 3 },
            new() { Node = "s2", State = FileSetState.Current, Version = 3 },
        ],
        Unmanaged = ["/etc/haproxy/errors/503.http"],
    };

    public static ImmutableArray<FileSetVersion> History =>
    [
        new() { Version = 3, At = Now.AddHours(-1), Author = "anna", Reason = "Add web3", Changed = [MainFile] },
        new() { Version = 2, At = Now.AddDays(-2), Author = "ben", Reason = "", Changed = [MainFile, KeyFile] },
    ];

    public static FileDifference Difference => new() { Path = MainFile, Lines = SampleHaproxy.Changed("s1").Lines };

    public static ServicePreview Preview => new()
    {
        Path = GeneratedFile, Generated = "backend app\n    balance roundrobin\n", Lines = Difference.Lines,
        NewVirtualIps = ["192.168.1.101"],
        Servers = [SampleHaproxy.Server("10.0.0.11:80"), SampleHaproxy.Server("10.0.0.12:80", HaproxyServerState.Down)],
    };

    public static Rollout Rollout(RolloutState state, StepState last) => new()
    {
        Id = "r1", Set = "haproxy", State = state, Version = 4,
        Steps =
        [
            new() { Node = "s1", Action = RolloutAction.Validate, State = StepState.Succeeded },
            new() { Node = "s2", Action = RolloutAction.Validate, State = StepState.Succeeded },
            new() { Node = "s2", Action = RolloutAction.Apply, State = StepState.Succeeded },
            new() { Node = "s1", Action = RolloutAction.Apply, State = last },
        ],
    };

    public static ServiceDefinition Service(string id, int port, int servers) => new()
    {
        Id = id, Listen = [$"192.168.1.100:{port}"],
        Servers =
            [.. Enumerable.Range(11, servers).Select(host => new ServiceServer { Address = $"10.0.0.{host}:80" })],
    };

    public static ServiceStatus Status(ServiceDefinition service) => new()
    {
        Service = service, Tag = "t1", Resource = "haproxy", Backend = $"ha.{service.Id}",
        ServerNames = [.. service.Servers.Select(server => server.Address)],
    };

    /// <summary>A node's statistics, in which the server with one address is down.</summary>
    public static HaproxyStatus On(string node, IEnumerable<ServiceStatus> services, string down = "10.0.0.16:80") =>
        SampleHaproxy.On(node) with
        {
            Backends =
            [
                .. services.Select(status => SampleHaproxy.Backend(status.Backend,
                [
                    .. status.ServerNames.Select(name =>
                        SampleHaproxy.Server(name, name == down ? HaproxyServerState.Down : HaproxyServerState.Up)),
                ])),
            ],
        };

    private static ManagedCertificate Certificate(string name, CertificateState state, int daysLeft) => new()
    {
        Name = name, Source = CertificateSource.Acme, State = state, Names = [$"{name}.example.com"],
        Path = $"/etc/haproxy/ha-appliance/certs/{name}.pem", Issuer = "Example CA R3", Fingerprint = new('a', 64),
        NotBefore = Now.AddDays(daysLeft - 90), NotAfter = Now.AddDays(daysLeft),
    };
}
