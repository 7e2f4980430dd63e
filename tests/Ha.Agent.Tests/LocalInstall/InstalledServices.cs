using System.Collections.Immutable;
using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.LocalInstall;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.Tests.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Service;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>
/// An HTTPS service with two certificates, installed as by a rollout. The ports 9100 to 9199 are healthy servers.
/// </summary>
internal sealed class InstalledServices : IDisposable
{
    public static readonly ImmutableArray<string> Hosts = ["a.test", "b.test"];

    private readonly TemporaryFolder store = new();
    private readonly BlobStore blobs;
    private readonly LocalFiles local;
    private FileSetContent? installed;

    public InstalledServices()
    {
        Bench.WriteConfiguration(more: "bind 127.0.0.1:9100-9199");
        blobs = new(store.File("blobs"));
        local = new(new("s1", Bench.Instances, new ProgramRun(null, null), ["LANG=C"],
            static () => ProbedCluster.Configured(), static () => null), blobs, store.File("journals"),
            static (_, _) => []);
        foreach (var host in Hosts) Renew(host);
        for (var count = 0; count < 3; count++) Rotate();
        Assert.Equal(OperationOutcome.Succeeded, Bench.Run(OperationKind.Start).Outcome);
        Install();
    }

    public HaproxyBench Bench { get; } = new();

    public GeneratedLayout Layout => Bench.Settings.Generated;

    public Dictionary<string, string> Files { get; } = [];

    public ServiceDefinition Service { get; set; } = new()
    {
        Id = "shop", Listen = ["127.0.0.1:443"], Hosts = Hosts, Certificates = Hosts, Servers = [Server(9100)],
        Check = new() { Type = ServerCheckType.Tcp, Interval = "100ms" },
    };

    public ImmutableArray<ServiceDefinition> Others { get; set; } = [];

    public ImmutableArray<HaproxyServer> Servers =>
        Bench.AwaitStatus().Backends.FirstOrDefault(static backend => backend.Name == "ha.shop")?.Servers ?? [];

    public static ServiceServer Server(int port) => new() { Address = $"127.0.0.1:{port}" };

    public void Renew(string host) => Files[Layout.Certificate(host)] =
        SelfSignedCertificate.CreateFile([host], DateTimeOffset.UtcNow, isPlaceholder: false);

    public void Rotate() => Files[Layout.TicketKeysFile] = string.Join('\n',
        Files.GetValueOrDefault(Layout.TicketKeysFile, "").Split('\n').TakeLast(3))
        + Convert.ToBase64String(System.Security.Cryptography.RandomNumberGenerator.GetBytes(80)) + "\n";

    public ImmutableArray<FileError> Validate() => Bench.Host.Run(() => local.Validate(installed, Render()));

    /// <returns>Whether HAProxy was reloaded.</returns>
    public bool Install(bool isUndone = false)
    {
        var (worker, next) = (Bench.FindWorker(), Render());
        Assert.Empty(Validate());
        Assert.Empty(Bench.Host.Run(() => local.Apply(installed, next)));
        if (isUndone) Assert.Empty(Bench.Host.Run(() => local.Restore(next, installed)));
        else installed = next;
        local.Complete(installed!);
        return Bench.FindWorker() != worker;
    }

    /// <summary>The servers once their checks agree with their ports.</summary>
    public ImmutableArray<HaproxyServer> AwaitChecks()
    {
        ImmutableArray<HaproxyServer> servers = [];
        Wait.Until(() => (servers = Servers) is [_, ..] && servers.All(static server => server.Check is null
                || (server.Address.Contains(":91") ? server.Status is "UP" or "DRAIN" : server.Status == "DOWN")),
            () => string.Join(", ", servers.Select(static server => (server.Name, server.Status))));
        return servers;
    }

    /// <summary>The checked servers, their pools, the certificates and the keys.</summary>
    public List<string> ReadState()
    {
        var servers = AwaitChecks();
        return
        [
            .. servers.Select(static server =>
                $"{(server.Name, server.Address, server.Weight, server.IsBackup, server.Admin, server.Check is null)}")
                .Order(StringComparer.Ordinal),
            .. Rows("show servers conn ha.shop").Select(static row => $"purge {row[5]}, limit {row[11]}"),
            .. Rows("show tls-keys *").Select(static row => row[1]),
            .. Hosts.Add("other.test").Select(Fingerprint),
        ];
    }

    public void Dispose()
    {
        Bench.Dispose();
        store.Dispose();
    }

    private IEnumerable<string[]> Rows(string command) => Bench.Query(command)
        .Split('\n').Where(static line => line is [not '#', ..]).Select(static line => line.Split(' '));

    private string Fingerprint(string host) => Bench.Host.Run(() =>
    {
        using var client = new TcpClient("127.0.0.1", 443);
        using var tls = new SslStream(client.GetStream(), false, static (_, served, _, _) => served is not null);
        tls.AuthenticateAsClient(new SslClientAuthenticationOptions { TargetHost = host, AllowTlsResume = false });
        return tls.RemoteCertificate!.GetCertHashString();
    });

    private FileSetContent Render()
    {
        var layout = Layout;
        var context = new RenderContext(layout.Directory, layout.Certificate, layout.ServerStateFile)
        {
            TicketKeys = layout.TicketKeysFile,
            Certificates = Hosts.ToImmutableDictionary(
                static host => host, static host => new ServedCertificate([host], default, false, false)),
        };
        var rendered = ServiceRenderer.Render([Service, .. Others], context);
        return new(HaproxyBench.Id, new() { Resource = HaproxyBench.Id, Directories = [.. Bench.Settings.Directories] },
        [
            .. rendered.Files.Add(layout.ServicesFile, rendered.ToText()).AddRange(Files).Select(file => new ManagedFile
            {
                Path = file.Key, Hash = blobs.Add(Encoding.ASCII.GetBytes(file.Value)), Size = file.Value.Length,
                Origin = FileOrigin.Services,
            }),
        ]);
    }
}
