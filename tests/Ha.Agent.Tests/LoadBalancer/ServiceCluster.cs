using System.Collections.Immutable;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.Services;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Node.State;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Tests;

namespace Ha.Agent.Tests.LoadBalancer;

/// <summary>The services of a warm cluster whose engine adopts each submission immediately.</summary>
internal sealed class ServiceCluster : IDisposable
{
    public const string Vip = "127.0.0.100";
    public const string Set = "haproxy";

    private const string Warm = """
        { "resources": [ { "id": "haproxy", "type": "builtin:haproxy" },
            { "id": "vip", "type": "builtin:vip", "parameters": { "address": "127.0.0.100", "lease": "1" } } ],
          "clones": [ { "id": "haproxies", "resource": "haproxy" } ],
          "locations": [ { "id": "preferred", "resource": "vip", "node": "s1", "score": 100 } ],
          "colocations": [ { "id": "together", "resource": "vip", "with": "haproxies" } ] }
        """;

    private readonly ServiceRequests requests;
    private readonly ConfigurationStore store;

    public ServiceCluster(TimeProvider? clock = null)
    {
        store = new(Directory.CreateDirectory(StateDirectory).FullName, ConfigurationHistory.Empty, static _ => { })
        {
            FullView = new("", ""), Attempted = static () => { },
        };
        Layout = new(Folder.File(GeneratedLayout.DirectoryName));
        File.WriteAllText(MainFile, "global\n nbthread 1\n maxconn 200\n log stdout local0 emerg\n");
        Adopt(ConfigurationText.Read(Encoding.UTF8.GetBytes(Warm)));
        Host = new()
        {
            Node = "s1", Blobs = new(Folder.File("blobs")), Committed = _ => Content, Listeners = () => Listeners,
            Haproxy = _ => new(new() { Config = MainFile, Binary = "haproxy", Socket = MasterSocket }, Layout, []),
            Validate = _ => [.. ValidationErrors], Unavailable = static () => null,
            RolloutOf = static (set, version) => new() { Id = $"{version}", Set = set, State = RolloutState.Running },
            FindRollout = static _ => null, Check = static (_, _) => [], Submit = Commit,
            Configurations = () => store.State,
            CheckNewAddress = static address => address.GetAddressBytes()[0] == 10 ? "outside the subnets" : null,
            CheckServers = (_, service, _) => [.. service.Servers.Select(server => CheckedServer(server.Address))],
            UdpListeners = () => Listeners,
            SelinuxDirectory = Folder.File("selinux"), Http2Names = _ => Http2Names,
            States = () => [.. DownServers.Select(static down =>
                new ServiceHealth(ProxyNames.ServiceOf(down.Backend)!, ServiceState.Degraded) { Node = "s1" })],
            Cluster = () => ExampleCluster.Pair() with { DownServers = DownServers },
            NodeAddresses = static () => [IPAddress.Parse("192.0.2.202"), IPAddress.Parse("fd00::202")],
        };
        Generator = new(Host,
            static (_, _) => [new("s1", "s1", "127.0.0.1:10694"), new("s2", "s2", "127.0.0.2:10694")]);
        Planner = new(Host, Generator, Facts);
        Editor = new(() => store.State, (command, proposed, _) => Task.FromResult(Submit(command, proposed)),
            () => Snapshot, clock ?? TimeProvider.System)
        {
            Timeout = TimeSpan.FromMinutes(2),
        };
        requests = new(Host, Generator, Planner, Editor);
    }

    public static ClusterFacts Facts { get; } = new(["s1", "s2"], TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(0.5));

    public TemporaryFolder Folder { get; } = new();

    public string MainFile => Folder.File("haproxy.cfg");

    public string MasterSocket { get; set; } = "";

    public string StateDirectory => Folder.File("state");

    public bool? IsStored => store.IsStored;

    public ClusterSnapshot? Snapshot { get; private set; }

    public GeneratedLayout Layout { get; }

    public ServiceHost Host { get; }

    public ServiceGenerator Generator { get; }

    public ServicePlanner Planner { get; }

    public ConfigurationEditor Editor { get; }

    public ConfigurationDocument Document => Editor.Current;

    public FileSetContent Content { get; private set; } = new(Set, new(), []);

    public RenderContext Context => Generator.ContextOf(new(Document), Host.Haproxy(Set)!, Content);

    public ImmutableArray<DownServer> DownServers { get; set; } = [];

    public List<FileChange> Submitted { get; } = [];

    public List<IPEndPoint> Listeners { get; } = [];

    public List<string> Http2Names { get; } = [];

    public List<FileError> ValidationErrors { get; } = [];

    /// <summary>The result of a preview's health check for a server's address.</summary>
    public Func<string, HaproxyServer> CheckedServer { get; set; } =
        static address => Service.HaproxySamples.WithServers("UP").Backends[0].Servers[0] with { Name = address };

    /// <summary>Changes by other nodes; one overtakes each submission.</summary>
    public Queue<ServiceDefinition> Rivals { get; } = [];

    /// <summary>A service whose servers are ports of <see cref="RunningServices"/>.</summary>
    public static ServiceDefinition Site(string id, int port = 80, params int[] servers) => new()
    {
        Id = id, Listen = [$"{Vip}:{port}"],
        Servers = [.. servers.DefaultIfEmpty(9001)
            .Select(static to => new ServiceServer { Address = $"127.0.0.1:{to}" })],
    };

    public void Adopt(ConfigurationDocument document, string reason = "", string actor = "test") =>
        store.Store(store.Current.Adopt(store.Current.Next(document), actor, DateTimeOffset.UnixEpoch, reason));

    /// <summary>Makes this node run the configuration of s2, which derives from an own version.</summary>
    public void Diverge(ConfigurationRecord basis, ConfigurationDocument other)
    {
        var sides = new ConfigurationSides("s1", store.Current, "s2", other,
            new(other.Version, ConfigurationText.Hash(other), [new(basis.Version, basis.Hash)]));
        store.Store(store.Current, sides);
        Snapshot = ExampleCluster.Pair() with { HasConfigurationConflict = true };
    }

    /// <summary>Confirms any risk.</summary>
    public ControlReply Send(ServiceRequest request) => Send(request, new());

    public ControlReply Send(ServiceRequest request, Confirmation? confirmation) => Task.Run(() =>
        requests.RespondAsync(new(ControlMethod.Services) { Services = request, Confirmation = confirmation }, "test"))
        .Result;

    public ImmutableArray<UrlRoute> Test(string url, string? client = null) =>
        Send(new() { Action = ServiceAction.TestUrl, Test = new(url, client) }).Routes!.Value;

    public ChangeRejection? TryPut(ServiceDefinition service, bool restricted = false) =>
        Send(new() { Action = ServiceAction.Put, Service = service, Restricted = restricted }).Rejection;

    public void Put(params IEnumerable<ServiceDefinition> services) =>
        Assert.All(services, service => Assert.Null(TryPut(service)));

    public void AddFile(string path, string text, FileOrigin origin = FileOrigin.Certificates)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        Content = FileEdits.Apply(Content,
            [new(path, new() { Path = path, Hash = Host.Blobs.Add(bytes), Size = bytes.Length, Origin = origin })]);
    }

    public void AddCertificate(string name) => AddCertificate(name, [name]);

    public void AddCertificate(string name, string[] names, bool isPlaceholder = false) => AddFile(
        Layout.Certificate(name), SelfSignedCertificate.CreateFile(names, DateTimeOffset.UtcNow, isPlaceholder));

    public void AddRsaCertificate(string name, string covered, int days = 30)
    {
        using var key = RSA.Create(2048);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(covered);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
        {
            CertificateExtensions = { names.Build() },
        };
        var now = DateTimeOffset.UtcNow;
        using var certificate = request.CreateSelfSigned(now.AddDays(-2), now.AddDays(days));
        AddFile(Layout.Certificate(name), $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n");
    }

    public string TextOf(string path) =>
        Encoding.UTF8.GetString(Host.Blobs.Read(Content.Files.Single(file => file.Path == path).Hash));

    /// <summary>Generates the files, and commits them.</summary>
    public Generation Generate()
    {
        var generation = Generator.Generate(Document, Content);
        if (generation.Errors.IsEmpty)
            Content = Content with { Files = Content.Files.RemoveAll(static old => old.Origin == FileOrigin.Services) };
        foreach (var file in generation.Files)
            AddFile(file.Path, Encoding.UTF8.GetString(file.Content), FileOrigin.Services);
        return generation;
    }

    public void Dispose()
    {
        requests.Dispose();
        store.Dispose();
        Folder.Dispose();
    }

    private ChangeResult Commit(FileChange change)
    {
        Content = FileEdits.Apply(Content, change.Edits);
        Submitted.Add(change);
        return new Rollout { Id = "files", Set = Set, State = RolloutState.Succeeded };
    }

    private CommandAnswer Submit(OperatorCommand command, ProposedConfiguration proposed)
    {
        Assert.Equal(Document.Version.ToString(), command.ExpectedVersion);
        Adopt(Rivals.TryDequeue(out var rival)
            ? Document with { Services = Document.Services.Add(rival) } : proposed.Reading.Document!,
            command.Reason, command.Actor);
        Snapshot = null;
        return new(command.Id, null);
    }
}
