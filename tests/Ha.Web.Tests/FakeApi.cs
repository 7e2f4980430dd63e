using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Ha.Web.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using HttpResults = Microsoft.AspNetCore.Http.Results;

namespace Ha.Web.Tests;

/// <summary>
/// One node's API as the dashboard sees it: REST, hub and self-signed certificate, real ones, in this process.
/// </summary>
internal sealed partial class FakeApi : IAsyncDisposable
{
    public const string DefaultToken = "hunter2-hunter2-hunter2";

    private readonly WebApplication app;
    private readonly CancellationTokenSource stop = new();
    private readonly ConcurrentQueue<ReceivedCommand> commands = new();
    private volatile ClusterSnapshot snapshot;
    private volatile bool aliveSigns = true;
    private volatile X509Certificate2 certificate;
    private Task pulse = Task.CompletedTask;
    private bool stopped;

    private FakeApi(WebApplication app, ClusterSnapshot snapshot, string token, X509Certificate2 certificate)
    {
        this.app = app;
        Token = token;
        this.certificate = certificate;
        this.snapshot = snapshot;
    }

    /// <summary>Address to give to ha-web.</summary>
    public Uri Address { get; private set; } = default!;

    /// <summary>Commands received so far.</summary>
    public ImmutableArray<ReceivedCommand> Commands => [.. commands];

    /// <summary>Events that the history returns, newest first.</summary>
    public ImmutableArray<ClusterEvent> History { get; set; } = [];

    /// <summary>Who gets alerts.</summary>
    public ImmutableArray<Webhook> Webhooks { get; set; } = [];

    public ImmutableArray<WebhookStatus> WebhookStatus { get; set; } = [];

    /// <summary>What it has sent.</summary>
    public ImmutableArray<WebhookDelivery> Deliveries { get; set; } = [];

    /// <summary>Null makes the request fail.</summary>
    public AlertSettingsOverview? AlertSettings { get; set; } = new(new(SettingSource.Default, null),
        new(SettingSource.Default, "https://192.168.1.202:8080"), new() { State = DeadMansSwitchState.Off });

    /// <summary>The token that it accepts.</summary>
    public string Token { get; set; }

    /// <summary>Who has a token of their own.</summary>
    public ImmutableArray<Person> People { get; set; } = [];

    /// <summary>Ids of the sessions that a dashboard has reported as ended.</summary>
    public ConcurrentQueue<string> SignOuts { get; } = new();

    public bool AcceptsSignOuts { get; set; } = true;

    /// <summary>What was done over it.</summary>
    public ImmutableArray<AuditEntry> Audit { get; set; } = [];

    /// <summary>What the token may do; null: it does not tell.</summary>
    public Caller? Caller { get; set; }

    /// <summary>What this node reads of its own HAProxy.</summary>
    public ImmutableArray<HaproxyStatus> Haproxy { get; set; } = [];

    /// <summary>Where the files of HAProxy differ.</summary>
    public ImmutableArray<HaproxyDifference> Differences { get; set; } = [];

    /// <summary>How long the last moves of each group took.</summary>
    public ImmutableArray<GroupMove> Moves { get; set; } = [];

    /// <summary>How the last operations on each resource ended on this node.</summary>
    public ImmutableArray<ResourceResult> Results { get; set; } = [];

    /// <summary>The cluster configuration that holds, with its version.</summary>
    public (string Version, string Document) Configuration { get; set; } = ("2.0", "{}");

    public List<ObjectConflict> Conflicts { get; set; } = [];

    /// <summary>What a document is found to mean, by its text.</summary>
    public Func<string, ConfigurationCheck> OnCheck { get; set; } =
        _ => new ConfigurationCheck { Remarks = [], Differences = [] };

    /// <summary>What a simulation is answered with.</summary>
    public Func<SimulationRequest, IResult> OnSimulate { get; set; } = _ => HttpResults.StatusCode(500);

    /// <summary>Takeovers that were tried.</summary>
    public ImmutableArray<DrillReport> Drills { get; set; } = [];

    /// <summary>What the history answers instead of events; null: events.</summary>
    public Func<IResult>? HistoryFailure { get; set; }

    /// <summary>What a command is answered with.</summary>
    public Func<ReceivedCommand, IResult> OnCommand { get; set; } = _ => HttpResults.StatusCode(500);

    /// <summary>False: the process lives, but its agent hangs.</summary>
    public bool AliveSigns
    {
        get => aliveSigns;
        set => aliveSigns = value;
    }

    /// <summary>False: the API lives, but its agent does not run.</summary>
    public bool AgentRuns { get; set; } = true;

    private LiveSign Sign => AgentRuns
        ? new(true, 20, new AliveSign(DateTimeOffset.UtcNow, snapshot.Version, 3, 0.4))
        {
            IsLimited = Caller?.Limit is null ? null : true,
        }
        : new(false, 60_000, null);

    private IHubContext<FakeHub> Hub => app.Services.GetRequiredService<IHubContext<FakeHub>>();

    /// <summary>Starts it on a port that the kernel chooses.</summary>
    public static Task<FakeApi> StartAsync(ClusterSnapshot snapshot) =>
        StartAsync(snapshot, new IPEndPoint(IPAddress.Loopback, 0), DefaultToken, NewCertificate());

    public static async Task<FakeApi> StartAsync(
        ClusterSnapshot snapshot, IPEndPoint endpoint, string token, X509Certificate2 certificate)
    {
        var reference = new FakeApiReference();
        var builder = WebApplication.CreateBuilder();
        builder.Logging.ClearProviders();
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.Zero);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(endpoint, listen =>
            listen.UseHttps(https => https.ServerCertificateSelector = (_, _) => reference.Api!.certificate)));
        builder.Services.AddSignalR().AddJsonProtocol(json => json.PayloadSerializerOptions = ApiSession.Json);
        builder.Services.AddSingleton(reference);
        var program = builder.Build();
        var api = new FakeApi(program, snapshot, token, certificate);
        reference.Api = api;
        api.Map();
        await program.StartAsync();
        var addresses = program.Services.GetRequiredService<Microsoft.AspNetCore.Hosting.Server.IServer>()
            .Features.Get<IServerAddressesFeature>()!.Addresses;
        api.Address = new Uri(addresses.First());
        api.pulse = api.PulseAsync();
        return api;
    }

    /// <summary>From now on it is another program, as far as its certificate tells.</summary>
    public void ShowAnotherCertificate() => certificate = NewCertificate();

    /// <summary>Takes a new picture and pushes it.</summary>
    public Task SetAsync(ClusterSnapshot snapshot)
    {
        this.snapshot = snapshot;
        return Hub.Clients.All.SendAsync("Snapshot", snapshot);
    }

    /// <summary>Tells clients that events were left out.</summary>
    public Task ResyncAsync() => Hub.Clients.All.SendAsync("Resync", "events were left out");

    public Task PushAsync(ClusterEvent happened)
    {
        History = [happened, .. History];
        return Hub.Clients.All.SendAsync("EventAppended", new JournalEntry(History.Length, happened));
    }

    /// <summary>Dies: connections are cut at once.</summary>
    public async ValueTask DisposeAsync()
    {
        if (stopped)
        {
            return;
        }

        stopped = true;
        await stop.CancelAsync();
        await pulse;
        await app.StopAsync(new CancellationToken(canceled: true));
        await app.DisposeAsync();
        stop.Dispose();
    }

    public static X509Certificate2 NewCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=ha-api test", key, HashAlgorithmName.SHA256);
        using var made = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        return X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pkcs12), null);
    }

    public static IResult Problem(
        int status, string title, string detail, params ImmutableArray<ProblemError> errors) => HttpResults.Json(
        new Problem
        {
            Type = "/problems/test",
            Title = title,
            Status = status,
            Code = "test",
            Detail = detail,
            Instance = "/",
            TraceId = "0af7651916cd43dd",
            Retryable = false,
            Errors = errors,
        },
        ApiSession.Json, "application/problem+json", status);

    public static IResult Accepted(CommandSnapshot operation) =>
        HttpResults.Json(operation, ApiSession.Json, statusCode: 202);

    private async Task PulseAsync()
    {
        // More often than a real one: a busy machine brings some late, and three seconds without make the page stale.
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(250));
        while (!stop.IsCancellationRequested)
        {
            if (AliveSigns)
            {
                await Hub.Clients.All.SendAsync("Alive", Sign, CancellationToken.None);
            }

            Task tick = timer.WaitForNextTickAsync(stop.Token).AsTask();
            await tick.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public sealed record ReceivedCommand(string What, JsonElement Body, string Key);

    internal sealed class FakeApiReference
    {
        public FakeApi? Api { get; set; }
    }

    internal sealed class FakeHub(FakeApiReference reference) : Hub
    {
        public override async Task OnConnectedAsync()
        {
            await Clients.Caller.SendAsync("Snapshot", reference.Api!.snapshot);
            if (reference.Api.AliveSigns)
            {
                await Clients.Caller.SendAsync("Alive", reference.Api.Sign);
            }
        }
    }
}
