using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.ManagedFiles.Rollouts;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests.Certificates;

/// <summary>Two nodes in virtual time that share a file set. Rollouts end at once, and the test ends orders.</summary>
internal sealed class CertificateCluster : TimeProvider, IDisposable
{
    public static readonly GeneratedLayout Layout = new("/lb/ha-appliance");

    private readonly ConcurrentDictionary<string, Rollout> rollouts = new();

    public CertificateCluster()
    {
        Blobs = new(Folder.File("blobs"));
        File.WriteAllText(Folder.File("lego"), "");
        (S1, S2) = (new(Sources("s1")), new(Sources("s2")));
    }

    public TemporaryFolder Folder { get; } = new();
    public BlobStore Blobs { get; }
    public CertificateNode S1 { get; }
    public CertificateNode S2 { get; }
    public FileSetContent Content { get; private set; } = new("haproxy", new(), []);
    public DateTimeOffset Now { get; set; } = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);
    public string Leader { get; set; } = "s1";
    public bool RolloutsFail { get; set; }
    public bool RehearsalsFail { get; set; }
    public int Rollouts => rollouts.Count;
    public List<ServiceDefinition> Services { get; } = [];
    public ConcurrentQueue<string> Warnings { get; } = new();
    public Action? Changed { get; set; }
    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public static AcmeSettings Http { get; } =
        new() { Email = "admin@example.test", AcceptTerms = true, Directory = "https://127.0.0.1:1/dir" };

    public static CertificateSettings Acme(AcmeSettings? acme = null, string name = "shop.example.test") =>
        new() { Source = CertificateSource.Acme, Names = [name], Acme = acme ?? Http };

    public static ControlRequest Request(CertificateRequestMessage message) =>
        new() { Id = 1, Method = ControlMethod.Certificates, Certificates = message };

    public override DateTimeOffset GetUtcNow() => Now;

    public override long GetTimestamp() => Now.Ticks;

    public CertificateSources Sources(string node) => new()
    {
        Node = node, RuntimeDirectory = Folder.File(node), Blobs = Blobs, Committed = () => Content,
        LayoutOf = static _ => Layout, Submit = Submit, Find = id => rollouts.GetValueOrDefault(id),
        IsLeader = () => Leader == node, Services = () => Services, Warn = Warnings.Enqueue, Clock = this,
        IsCoordinator = () => Leader == node, LegoPaths = [Folder.File("lego")], UnusedServices = static () => [],
    };

    public string? Text(string path) => Content.Files.FirstOrDefault(file => file.Path == path) is { } found
        ? Encoding.UTF8.GetString(Blobs.Read(found.Hash)) : null;

    public string Issue(int days, int ageDays = 0)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = SelfSignedCertificate.Request(key, "issued", ["shop.example.test"])
            .CreateSelfSigned(Now.AddDays(-ageDays), Now.AddDays(days - ageDays));
        return $"{certificate.ExportCertificatePem()}\n{key.ExportPkcs8PrivateKeyPem()}\n";
    }

    public void Advance(TimeSpan time = default)
    {
        Now += time;
        foreach (var node in new[] { S1, S2, S1, S2 }) node.Step();
    }

    public void Dispose() => Folder.Dispose();

    private ChangeResult Submit(FileChange change)
    {
        var files = Content.Files.ToDictionary(static file => file.Path);
        var isWorse = RehearsalsFail && change.IsRehearsed
            && change.Edits.Any(static edit => edit.Path == Layout.Certificate("shop"));
        var fails = RolloutsFail || isWorse || change.Edits.Any(edit => edit.ExpectedHash is { } expected
            && expected != (files.GetValueOrDefault(edit.Path)?.Hash ?? FileEdit.Absent));
        foreach (var edit in change.Edits)
        {
            if (edit.File is null) files.Remove(edit.Path);
            else files[edit.Path] = edit.File;
        }

        if (!fails) Content = Content with { Files = [.. files.Values] };
        var id = Guid.NewGuid().ToString();
        rollouts[id] = new Rollout
        {
            Id = id, Set = change.Set, State = fails ? RolloutState.Rejected : RolloutState.Succeeded,
            Errors = !fails ? []
                : [new() { Node = "s2", Message = isWorse ? "worse" : "disk full", IsRegression = isWorse }],
        };
        Changed?.Invoke();
        return rollouts[id];
    }
}

/// <summary>The parts of one node without their threads. It is its own ACME client.</summary>
internal sealed class CertificateNode : IAcmeClient
{
    private readonly Renewals renewals;
    private readonly CertificateRequests requests;
    private readonly CertificateFindings findings;

    public CertificateNode(CertificateSources sources)
    {
        (Store, renewals) = (new(sources), new(sources, this));
        (requests, findings) = (new(sources, Store, renewals), new(sources, renewals));
        Declared = new(sources, Store, requests);
    }

    public CertificateStore Store { get; }
    public DeclaredCertificates Declared { get; }
    public List<AcmeOrder> Orders { get; } = [];
    public OrderResult? Result { get; set; }
    public ManagedCertificate[] All => [.. Send(CertificateAction.List).Certificates!.Value];
    public ManagedCertificate Only => Assert.Single(All);
    public IEnumerable<ServiceFinding> Problems => findings.Of(Store.Read()!);
    public string[] Findings => [.. Problems.Select(static finding => finding.Kind)];

    public ControlReply Send(CertificateAction action, CertificateSettings? settings = null, string? name = "shop") =>
        Send(new CertificateRequestMessage { Action = action, Name = name, Settings = settings });

    public ControlReply Send(CertificateRequestMessage message, bool? force = null) =>
        requests.Respond(CertificateCluster.Request(message) with { Force = force }, "alice");

    public void Step() => renewals.Step(Store.Read());

    public void Start(AcmeOrder order)
    {
        Orders.Add(order);
        Result = null;
    }

    public void Cancel() => Result = new(Pem: null);
}
