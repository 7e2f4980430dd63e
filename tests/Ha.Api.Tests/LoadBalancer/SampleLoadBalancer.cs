using Ha.Core.Appliance;

namespace Ha.Api.Tests.LoadBalancer;

/// <summary>An agent's files, services and certificates, with a canary wherever a secret can be.</summary>
internal static class SampleLoadBalancer
{
    public const string MainFile = "/etc/haproxy/haproxy.cfg";
    public const string KeyFile = "/etc/haproxy/shop.pem";

    public static readonly byte[] Content = [0, 0xff, .. "kanarContent\r\n"u8];

    public static readonly ServiceDefinition Shop = new()
    {
        Id = "shop", Listen = ["192.168.1.100:80"], Servers = [new() { Address = "192.168.1.2:80" }],
        RequestHeaders = [new() { Name = "X-Site", Value = "kanarRequest" }, new() { Name = "X-Debug" }],
        ResponseHeaders = [new() { Name = "X-Pool", Value = "kanarResponse" }],
        FrontendLines = ["acl ok urlp(sig) kanarFrontend"], BackendLines = ["# kanarBackend"],
        BasicAuth = new() { Users = [new() { Name = "anna", PasswordHash = "$6$kanarSalt$kanarDigest" }] },
        MaintenancePage = "<style>p::before{}</style>Upgrading... See https://status.example.com/shop",
    };

    public static readonly Rollout Running = new() { Id = "r1", Set = "haproxy", State = RolloutState.Running };

    public static readonly Rollout Rejected = Running with
    {
        State = RolloutState.Rejected,
        Errors = [new() { Node = "s2", Path = MainFile, Line = 12, Message = "unknown keyword kanarError" }],
    };

    private static readonly ManagedFile Main = new() { Path = MainFile, Hash = "kanarHash", Size = Content.Length };
    private static readonly ComparedLine Line = new(null, 3, "    http-request set-header X-Site kanarLine");

    private static readonly FileReply Files = new()
    {
        Sets =
        [
            new()
            {
                Name = "haproxy", Version = 3, Files = [Main], Rollout = Rejected,
                Definition = new() { Validate = ["check", "kanarValidate"], Reload = ["reload", "kanarReload"] },
                Nodes = [new() { Node = "s2", State = FileSetState.Failed, Problem = "kanarProblem" }],
            },
        ],
        File = Main, Content = Content, Errors = Rejected.Errors,
        History = [new() { Version = 3, At = Sample.Noon, Author = "anna", Reason = "" }],
        Differences = [new() { Path = MainFile, Lines = [Line] }],
    };

    private static readonly ManagedCertificate Certificate = new()
    {
        Name = "shop", Source = CertificateSource.Acme, State = CertificateState.Failing, Path = KeyFile,
        Issuer = "Test CA", NotBefore = Sample.Noon, NotAfter = DateTimeOffset.FromUnixTimeSeconds(1_900_000_000),
        Fingerprint = "ab", Problem = "kanarLego",
        Acme = new() { Email = "a@example.com", Directory = "https://ca.example.com/kanarDirectory" },
    };

    public static Task<ControlReply> RespondAsync(ControlRequest request)
    {
        if (request.Appliance is not null)
        {
            return Task.FromResult(new ControlReply
            {
                Id = request.Id, Applied = new([], [], []),
                Appliance = DeclaredConfiguration.Export(new() { Services = [Shop] }),
            });
        }

        var reply = new ControlReply { Id = request.Id };
        return Task.FromResult(request switch
        {
            { Method: ControlMethod.Changes } => reply with
            {
                Changes =
                [
                    new("3.0", default, "ben", "", "ben changed service shop", ["service shop: changed"]),
                    new("haproxy@2", default, "undoer", "", "undoer added certificate shop", []),
                ],
            },
            { Blocks: ListBlocks } => reply with { Blocks = new([new("203.0.113.7", default, "ben", "scans")], 1) },
            { Blocks: not null } => reply with { BlockOutcome = new(1, 0) },
            { Files.Action: FileAction.Rollout } => reply with { Rollout = Rejected },
            { Files: { Action: FileAction.Get, Path: KeyFile } } =>
                reply with { Files = Files with { File = Main with { IsSecret = true } } },
            { Files.Action: <= FileAction.Validate } => reply with { Files = Files },
            { Services.Action: ServiceAction.List } => reply with
            {
                Services = [new() { Service = Shop, Tag = "t1", Resource = "haproxy", Backend = "ha.shop" }],
            },
            { Services: { Preview: true, Restricted: true } } => reply with
            {
                Preview = new() { Path = MainFile, Generated = "http-request set-header X-Site '***'" },
            },
            { Services.Preview: true } => reply with
            {
                Preview = new()
                {
                    Path = MainFile, Generated = $"backend ha.shop\n{Line.Text}", Lines = [Line],
                    Errors = Rejected.Errors,
                },
            },
            { Certificates.Action: CertificateAction.List } => reply with { Certificates = [Certificate] },
            _ => reply with { Rollout = Running },
        });
    }
}
