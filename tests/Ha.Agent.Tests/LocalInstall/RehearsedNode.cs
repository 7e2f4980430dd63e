using System.Collections.Immutable;
using System.Text;
using Ha.Agent.Linux.Programs;
using Ha.Agent.LoadBalancing.Certificates;
using Ha.Agent.LoadBalancing.LocalInstall;
using Ha.Agent.LoadBalancing.Requests;
using Ha.Agent.ManagedFiles.Files;
using Ha.Agent.Tests.Haproxy;
using Ha.Agent.Tests.Hosts;
using Ha.Agent.Tests.Service;
using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Configuration.Rehearsals;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Model;

namespace Ha.Agent.Tests.LocalInstall;

/// <summary>
/// A node that rehearses changes with a real HAProxy, which is also the servers: a site on 9101 and 9102, an API on
/// 9111, a site with TLS on 9553, a further one on 9877, on 9666 one that fails every second request, on 9302 one that
/// redirects to a page of its own, on 9310 one that redirects for ever, and on 9444 one that does not respond.
/// </summary>
internal sealed class RehearsedNode : IDisposable
{
    public const string Vip = "127.0.0.100";

    public static readonly PrivateAuthority Authority = new(), Stranger = new();

    /// <summary>The certificates for shop.test, besides the one of that name. Clients accept only the first.</summary>
    public static readonly ImmutableArray<string> Replacements = ["renewed", "chainless", "self-signed", "stranger"];

    private static readonly ImmutableDictionary<string, string> Pems = new Dictionary<string, string>
    {
        ["shop.test"] = Authority.Issue("shop.test"), ["renewed"] = Authority.Issue("shop.test"),
        ["chainless"] = Authority.Issue("shop.test", withChain: false), ["stranger"] = Stranger.Issue("shop.test"),
        ["self-signed"] = SelfSignedCertificate.CreateFile(["shop.test"], DateTimeOffset.UtcNow, isPlaceholder: false),
        ["other.test"] = SelfSignedCertificate.CreateFile(["other.test"], DateTimeOffset.UtcNow, isPlaceholder: false),
    }.ToImmutableDictionary();

    private readonly TemporaryFolder store = new();
    private readonly BlobStore blobs;
    private readonly LocalServices host;
    private readonly LocalFiles local;
    private readonly ImmutableArray<ServiceDefinition> services;
    private readonly FileSetContent installed;

    public RehearsedNode(ImmutableArray<ServiceDefinition> services)
    {
        Bench.Host.Execute("mount", "-t", "tmpfs", "tmpfs", "/run");
        File.WriteAllText(Bench.File("server.pem"), Pems["other.test"]);
        File.WriteAllText(Bench.Config, $$"""
            global
              maxconn 1000
              nbthread 1
            frontend servers
              mode http
              timeout client 10s
              bind 127.0.0.1:9101-9102,127.0.0.1:9111,127.0.0.1:9666,127.0.0.1:9877
              bind 127.0.0.1:9302,127.0.0.1:9310,127.0.0.1:9444
              timeout tarpit 10s
              bind 127.0.0.1:9553 ssl crt {{Bench.File("server.pem")}}
              option disable-h2-upgrade
              http-request set-var(proc.turn) var(proc.turn,0),add(1) if { dst_port 9666 }
              http-request return status 500 if { dst_port 9666 } { var(proc.turn),even }
              http-request tarpit if { dst_port 9444 }
              http-request redirect location /v2/ if { dst_port 9302 } { path / }
              http-request redirect location %[path]a/ if { dst_port 9310 }
              http-request return status 200 if { path / } !{ dst_port 9111 }
              http-request return status 200 if { path_beg /api/ /admin/ /v2/ } || { path /health }
              http-request return status 404

            """);
        blobs = new(store.File("blobs"));
        host = new("s1", Bench.Instances, new ProgramRun(null, null), ["LANG=C"],
            static () => ProbedCluster.Configured(), static () => null);
        local = new(host, blobs, store.File("journals"), Send);
        Assert.Equal(OperationOutcome.Succeeded, Bench.Run(OperationKind.Start).Outcome);
        installed = Render(this.services = services, Pems);
        Assert.Empty(Bench.Host.Run(() => local.Apply(previous: null, installed)));
        local.Complete(installed);
    }

    public HaproxyBench Bench { get; } = new();

    /// <summary>By default, the requests are sent one after the other, without a child process.</summary>
    public Func<PlannedRequest[], IEnumerable<UrlObservation>> SendHere { get; set; } =
        static plans => plans.Select(static plan => new RequestAttempt(plan).Run());

    public static ServiceDefinition Site(string id, int port, params int[] servers) => new()
    {
        Id = id, Listen = [$"{Vip}:{port}"], Hosts = [$"{id}.test"],
        Servers = [.. servers.Select(InstalledServices.Server)],
    };

    public RehearsalPlan? Plan(ImmutableArray<ServiceDefinition> next) =>
        RehearsalPlan.Of(services, next, hasUserFiles: false, static _ => false);

    /// <summary>The errors that need no installation.</summary>
    public ImmutableArray<FileError> Foresee(ImmutableArray<ServiceDefinition> next) =>
        Plan(next) is { } plan ? Bench.Host.Run(() => local.Foresee(installed.Definition, plan)) : [];

    /// <summary>Installs and rehearses other services, and then restores the first ones.</summary>
    /// <param name="meanwhile">Runs before that, unless there are errors.</param>
    public ImmutableArray<FileError> Try(ImmutableArray<ServiceDefinition> next, Action? meanwhile = null) =>
        Try(Render(next, Pems), Plan(next), meanwhile);

    /// <summary>The same for another file of a certificate.</summary>
    public ImmutableArray<FileError> Replace(string certificate, string replacement) =>
        Try(Render(services, Pems.SetItem(certificate, Pems[replacement])),
            RehearsalPlan.Of(services, services, hasUserFiles: false, name => name == certificate), meanwhile: null);

    /// <summary>All that a node does for a plan that passes, without the installation.</summary>
    public void Rehearse(RehearsalPlan plan) => Assert.False(Bench.Host.Run(() =>
    {
        var rehearsal = new Rehearsal(plan, host, Bench.Instances.Find(HaproxyBench.Id)!, Send);
        rehearsal.Begin(isActive: false);
        return rehearsal.FindsWorse();
    }));

    /// <summary>Installs and rehearses an edit of the user's own file.</summary>
    public ImmutableArray<FileError> Edit(string old, string next)
    {
        var text = Encoding.ASCII.GetBytes(File.ReadAllText(Bench.Config).Replace(old, next, StringComparison.Ordinal));
        var file = new ManagedFile { Path = Bench.Config, Hash = blobs.Add(text), Size = text.Length };
        return Bench.Host.Run(() => local.Apply(installed, installed with { Files = installed.Files.Add(file) },
            RehearsalPlan.Of(services, services, hasUserFiles: true, static _ => false)));
    }

    public void Dispose()
    {
        Bench.Dispose();
        store.Dispose();
    }

    private ImmutableArray<FileError> Try(FileSetContent target, RehearsalPlan? plan, Action? meanwhile)
    {
        var errors = Bench.Host.Run(() => local.Apply(installed, target, plan));
        if (errors.IsEmpty) meanwhile?.Invoke();
        Assert.Empty(Bench.Host.Run(() => local.Restore(target, installed)));
        local.Complete(installed);
        return errors;
    }

    private ImmutableArray<UrlObservation> Send(
        IReadOnlyList<UrlRequest> requests, ImmutableArray<ServiceDefinition> ports)
    {
        var planner = new RequestPlanner(ports);
        return [.. requests.Select(request => planner.Plan(request).Plan!).Chunk(RequestProcess.MaxRequests)
            .SelectMany(SendHere)];
    }

    private FileSetContent Render(ImmutableArray<ServiceDefinition> all, ImmutableDictionary<string, string> pems)
    {
        var layout = Bench.Settings.Generated;
        var rendered = ServiceRenderer.Render(all, new(layout.Directory, layout.Certificate, layout.ServerStateFile)
        {
            HasTestSockets = true,
            Certificates = Pems.ToImmutableDictionary(static pem => pem.Key, static pem =>
                new ServedCertificate([Replacements.Contains(pem.Key) ? "shop.test" : pem.Key], default, false, false)),
        });
        var files = rendered.Files.Add(layout.ServicesFile, rendered.ToText())
            .AddRange(pems.Select(pem => KeyValuePair.Create(layout.Certificate(pem.Key), pem.Value)));
        return new(HaproxyBench.Id, new() { Resource = HaproxyBench.Id, Directories = [.. Bench.Settings.Directories] },
        [
            .. files.Select(file => new ManagedFile
            {
                Path = file.Key, Hash = blobs.Add(Encoding.ASCII.GetBytes(file.Value)), Size = file.Value.Length,
                Origin = FileOrigin.Services,
            }),
        ]);
    }
}
