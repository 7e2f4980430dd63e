using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using System.Threading.Channels;

namespace Ha.Api.Tests;

/// <summary>Speaks the agent's side of the control protocol on a real unix socket.</summary>
internal sealed class FakeAgent : IAsyncDisposable
{
    private readonly Lock gate = new();
    private readonly List<Channel<string>> subscribers = [];
    private readonly CancellationTokenSource stop = new();
    private readonly Socket listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly Task accepting;
    private readonly string path;
    private ClusterSnapshot snapshot = Sample.Cluster();
    private ImmutableList<JournalEntry> journal = [];
    private RecentIncidents incidents = new([], null);
    private ImmutableList<AlertSender> alertSenderReports = [];

    public FakeAgent(
        string runtimeDirectory, ImmutableList<JournalEntry>? journal = null, ClusterSnapshot? snapshot = null)
    {
        if (snapshot is not null) this.snapshot = snapshot;
        if (journal is not null) this.journal = journal;
        Directory.CreateDirectory(runtimeDirectory);
        path = Path.Combine(runtimeDirectory, ControlProtocol.SocketName);
        File.Delete(path);
        listener.Bind(new UnixDomainSocketEndPoint(path));
        listener.Listen();
        accepting = AcceptAsync();
    }

    /// <summary>Commands that arrived, in order.</summary>
    public List<OperatorCommand> Commands { get; } = [];

    /// <summary>What a command is answered with; null: no answer at all.</summary>
    public Func<OperatorCommand, CommandAnswer?> Answer { get; set; } = command => new($"op/{command.Id}", null);

    /// <summary>What the node's own HAProxies are found to do.</summary>
    public ImmutableArray<HaproxyStatus> Haproxies { get; set; } = [];

    /// <summary>What an HAProxy runs whose file has changed.</summary>
    public string? LoadedHaproxyText { get; set; }

    /// <summary>Which HAProxy was reloaded, and for whom.</summary>
    public List<(string Resource, string? Actor)> Reloads { get; } = [];

    /// <summary>What is in the way of a reload; null: nothing.</summary>
    public string? ReloadProblem { get; set; }

    /// <summary>What the last operations came to.</summary>
    public ImmutableArray<ResourceResults> Results { get; set; } = [];

    /// <summary>How punctual heartbeats are; null: it does not say.</summary>
    public JitterReport? Jitter { get; set; }

    /// <summary>What a drill is answered with; null: a refusal.</summary>
    public Func<DrillRequest, DrillReport?> OnDrill { get; set; } = static _ => null;

    /// <summary>What a request for a backup is answered with.</summary>
    public Func<BackupRequest, BackupResult> OnBackup { get; set; } =
        static _ => new ArchiveFailure("no backup is prepared");

    /// <summary>The response to a request for a support bundle.</summary>
    public static SettingsChange Invitation { get; } = new()
    {
        Id = "c1", Node = "s1", Title = "Add the node s3", Actor = "anna", RequestedAt = DateTimeOffset.UnixEpoch,
        State = CommandState.Running, JoinCommand = "ha-agent setup --join 192.168.1.202 --code 7K3QX",
    };

    public BackupResult SupportBundle { get; set; } = new ArchiveFailure("no bundle is prepared");

    /// <summary>Responds to requests about files, services and certificates; by default as an older agent.</summary>
    public Func<ControlRequest, Task<ControlReply>> OnLoadBalancer { get; set; } =
        static _ => Task.FromResult(new ControlReply { Id = 0, Error = "not a control request" });

    /// <summary>Completes the reply to the poll for interrupted changes.</summary>
    public Func<ControlReply, ControlReply> OnResume { get; set; } = static reply => reply;

    /// <summary>Responds to requests about agents and to tests of fence devices; by default as an older agent.
    /// </summary>
    public Func<ControlRequest, ControlReply> OnAgents { get; set; } =
        static _ => new ControlReply { Id = 0, Error = "not a control request" };

    /// <summary>What decisions are made from.</summary>
    public ClusterSituation? Situation { get; set; }

    /// <summary>Why the nodes would reject a configuration.</summary>
    public Func<OperatorCommand, CommandRejection?> OnCheck { get; set; } = static _ => null;

    /// <summary>Versions of the cluster configuration with their documents, newest first.</summary>
    public ImmutableArray<ConfigurationView> Versions { get; set; } = [];

    /// <summary>The differences between any two versions; null: one that names the versions.</summary>
    public ImmutableArray<ConfigurationDifference>? Differences { get; set; }

    /// <summary>The agents of the other nodes, which hear what clients of this one say.</summary>
    public ConcurrentBag<FakeAgent> Peers { get; } = [];

    public ImmutableList<JournalEntry> Journal => journal;

    /// <summary>The retained incidents, newest first. Setting them pushes a snapshot that announces the change.
    /// </summary>
    public ImmutableArray<Incident> Incidents
    {
        get => incidents.Incidents;
        set => Announce(recent => recent with { Incidents = value });
    }

    /// <summary>When the cluster first had a service to observe. Setting it pushes a snapshot.</summary>
    public DateTimeOffset? ObservedFrom
    {
        get => incidents.ObservedFrom;
        set => Announce(recent => recent with { ObservedFrom = value });
    }

    /// <summary>The error with which requests for the incidents are refused; null to answer them.</summary>
    public string? IncidentsRefusal { get; set; }

    /// <summary>What ha-api has reported about its ability to deliver alerts, in order.</summary>
    public ImmutableList<AlertSender> AlertSenderReports => alertSenderReports;

    public int Subscribers
    {
        get
        {
            lock (gate) return subscribers.Count;
        }
    }

    /// <summary>Messages to the other nodes are lost from now on.</summary>
    public void Partition()
    {
        lock (gate) Peers.Clear();
    }

    public void Show(ClusterSnapshot next)
    {
        lock (gate)
        {
            snapshot = next.IncidentsVersion < snapshot.IncidentsVersion
                ? next with { IncidentsVersion = snapshot.IncidentsVersion } : next;
            Push(new SnapshotPush(snapshot));
        }
    }

    private void Announce(Func<RecentIncidents, RecentIncidents> change)
    {
        lock (gate)
        {
            incidents = change(incidents);
            Show(snapshot with { Version = snapshot.Version + 1, IncidentsVersion = snapshot.IncidentsVersion + 1 });
        }
    }

    public void Append(params ReadOnlySpan<ClusterEvent> events) => Append(events, wasMissed: false);

    /// <summary>What the node fetched from another one when it came back.</summary>
    public void AppendMissed(params ReadOnlySpan<ClusterEvent> events) => Append(events, wasMissed: true);

    private void Append(ReadOnlySpan<ClusterEvent> events, bool wasMissed)
    {
        lock (gate)
        {
            foreach (var happened in events)
            {
                var entry = new JournalEntry((journal.LastOrDefault()?.Position ?? 0) + 1, happened)
                {
                    WasMissed = wasMissed,
                };
                journal = journal.Add(entry);
                Push(new EntryPush(entry));
            }
        }
    }

    // Not under the gate of the one that speaks: two may speak to each other at once.
    private void Receive(PeerMessage reported) => _ = Task.Run(() =>
    {
        lock (gate) Push(new MessagePush(reported));
    });

    public void ReplaceJournal(params ReadOnlySpan<ClusterEvent> events)
    {
        lock (gate)
        {
            journal = [];
            Append(events);
        }
    }

    public void SignalAlive(long lastLoopMs = 1)
    {
        lock (gate) Push(new AlivePush(new AliveSign(Sample.Noon, snapshot.Version, lastLoopMs, 0.5)));
    }

    /// <summary>Sends subscribers something that is no push.</summary>
    public void SendLine(string line)
    {
        lock (gate)
            foreach (var subscriber in subscribers) subscriber.Writer.TryWrite(line);
    }

    // The gate is held.
    private void Push(ControlPush push)
    {
        foreach (var subscriber in subscribers) subscriber.Writer.TryWrite(Line(push));
    }

    private static string Line(ControlPush push) => JsonSerializer.Serialize(push, HaJson.Default.ControlPush);

    private async Task AcceptAsync()
    {
        var serving = new List<Task>();
        try
        {
            while (true) serving.Add(ServeAsync(await listener.AcceptAsync(stop.Token)));
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(serving);
        }
    }

    private async Task ServeAsync(Socket socket)
    {
        await using var stream = new NetworkStream(socket, ownsSocket: true);
        using var reader = new StreamReader(stream, Encoding.UTF8);
        try
        {
            while (await reader.ReadLineAsync(stop.Token) is { } line)
            {
                var request = JsonSerializer.Deserialize(line, HaJson.Default.ControlRequest)!;
                if (request.Method == ControlMethod.Subscribe) await SubscribeAsync(stream, request);
                else if (await ReplyAsync(request) is { } reply)
                    await WriteAsync(stream, JsonSerializer.Serialize(reply, HaJson.Default.ControlReply));
                else await Task.Delay(Timeout.Infinite, stop.Token);
            }
        }
        catch (Exception error) when (error is OperationCanceledException or IOException)
        {
            // The client left, or the test ends.
        }
    }

    private async Task<ControlReply?> ReplyAsync(ControlRequest request) =>
        request.Appliance is { Resume: true } ? OnResume(new() { Id = request.Id })
        : request.Method is ControlMethod.Files or ControlMethod.Services or ControlMethod.Certificates
            or ControlMethod.Appliance or ControlMethod.SendUrlTest or ControlMethod.Changes or ControlMethod.Blocks
            or ControlMethod.LimitedServices
            ? await OnLoadBalancer(request).WaitAsync(stop.Token) : Reply(request);

    private ControlReply? Reply(ControlRequest request)
    {
        lock (gate)
        {
            switch (request.Method)
            {
                case ControlMethod.Snapshot:
                    return new ControlReply { Id = request.Id, Snapshot = snapshot };
                case ControlMethod.Events:
                    var after = request.After < 0 ? journal.LastOrDefault()?.Position + request.After : request.After;
                    return new ControlReply
                    {
                        Id = request.Id,
                        Entries =
                            [.. journal.Where(entry => entry.Position > after).Take(request.Limit ?? 100)],
                    };
                case ControlMethod.Command:
                    Commands.Add(request.Command!);
                    return Answer(request.Command!) is { } response
                        ? new ControlReply { Id = request.Id, Answer = response } : null;
                case ControlMethod.Haproxy:
                    return new ControlReply { Id = request.Id, Haproxy = Haproxies };
                case ControlMethod.HaproxyTexts:
                    return new ControlReply { Id = request.Id, HaproxyTexts = [.. Haproxies.Select(TextsOf)] };
                case ControlMethod.HaproxyReload:
                    Reloads.Add((request.Resource!, request.Actor));
                    return new ControlReply { Id = request.Id, Error = ReloadProblem };
                case ControlMethod.ConfigurationHistory:
                    return new ControlReply
                    {
                        Id = request.Id, History = [.. Versions.Select(one => one with { Document = null })],
                    };
                case ControlMethod.Configuration:
                    return new ControlReply
                    {
                        Id = request.Id,
                        Configuration = Versions.First(
                            one => request.Version is null || one.Version == request.Version),
                    };
                case ControlMethod.ConfigurationDifferences when Differences is { } differences:
                    return new ControlReply { Id = request.Id, Differences = differences };
                case ControlMethod.ConfigurationDifferences:
                    return new ControlReply
                    {
                        Id = request.Id,
                        Differences =
                            [new("/options/batchLimit", request.Version ?? "before", request.ToVersion ?? "now")],
                    };
                case ControlMethod.ConfigurationConflicts:
                    return new ControlReply
                    {
                        Id = request.Id, Conflicts = [new("services/shop", "s1", "s2", Differences ?? [])],
                    };
                case ControlMethod.CheckConfiguration:
                    return new ControlReply { Id = request.Id, Answer = new(null, OnCheck(request.Command!)) };
                case ControlMethod.Situation:
                    return new ControlReply { Id = request.Id, Situation = Situation };
                case ControlMethod.Results:
                    return new ControlReply
                    {
                        Id = request.Id, Results = [.. Results.Where(one => one.Resource == request.Resource)],
                    };
                case ControlMethod.ResourceAgents or ControlMethod.FenceAgents or ControlMethod.TestFenceDevice:
                    return OnAgents(request);
                case ControlMethod.Jitter:
                    return new ControlReply { Id = request.Id, Jitter = Jitter };
                case ControlMethod.Counters:
                    return new ControlReply { Id = request.Id }; // disables sampling
                case ControlMethod.Drill:
                    return OnDrill(request.Drill!) is { } begun
                        ? new ControlReply { Id = request.Id, Drill = begun with { Actor = request.Actor! } }
                        : new ControlReply
                        {
                            Id = request.Id, Answer = new CommandAnswer(
                                null, new(RejectionCode.NoOtherNode, "no other node could take over web")),
                        };
                case ControlMethod.Backup:
                    return new ControlReply { Id = request.Id, Backup = OnBackup(request.Backup!) };
                case ControlMethod.Settings:
                    return request.Settings is null ? new() { Id = request.Id, Settings = new([], [], [Invitation]) }
                        : new() { Id = request.Id, SettingsChange = Invitation };
                case ControlMethod.SupportBundle or ControlMethod.ImportNpm:
                    return new ControlReply { Id = request.Id, Backup = SupportBundle };
                case ControlMethod.Incidents:
                    return IncidentsRefusal is { } refusal ? new ControlReply { Id = request.Id, Error = refusal }
                        : new ControlReply { Id = request.Id, Incidents = incidents };
                case ControlMethod.AlertSender:
                    alertSenderReports = alertSenderReports.Add(request.AlertSender!);
                    return new ControlReply { Id = request.Id };
                case ControlMethod.SendToPeers:
                    var reported = request.Message! with { Node = snapshot.Node };
                    foreach (var peer in Peers.Where(peer =>
                        request.Message.Node is null || request.Message.Node == peer.snapshot.Node))
                        peer.Receive(reported);
                    return new ControlReply { Id = request.Id };
                case ControlMethod.Subscribe:
                default:
                    throw new InvalidOperationException($"{request.Method} is not answered here.");
            }
        }
    }

    private async Task SubscribeAsync(NetworkStream stream, ControlRequest request)
    {
        var pushes = Channel.CreateUnbounded<string>();
        lock (gate)
        {
            pushes.Writer.TryWrite(Line(new SnapshotPush(snapshot)));
            foreach (var entry in journal.Where(entry => entry.Position > (request.After ?? long.MaxValue)))
                pushes.Writer.TryWrite(Line(new EntryPush(entry)));
            subscribers.Add(pushes);
        }
        try
        {
            await WriteAsync(stream,
                JsonSerializer.Serialize(new ControlReply { Id = request.Id }, HaJson.Default.ControlReply));
            // More often than a real one: a busy machine brings some late, and three seconds without are too many.
            using (var alive = new PeriodicTimer(ControlProtocol.AliveInterval / 4))
            {
                var tick = alive.WaitForNextTickAsync(stop.Token).AsTask();
                var push = pushes.Reader.ReadAsync(stop.Token).AsTask();
                while (true)
                {
                    if (await Task.WhenAny(tick, push) == push)
                    {
                        await WriteAsync(stream, await push);
                        push = pushes.Reader.ReadAsync(stop.Token).AsTask();
                        continue;
                    }
                    if (!await tick) return;
                    SignalAlive();
                    tick = alive.WaitForNextTickAsync(stop.Token).AsTask();
                }
            }
        }
        finally
        {
            lock (gate) subscribers.Remove(pushes);
        }
    }

    private async Task WriteAsync(NetworkStream stream, string line) =>
        await stream.WriteAsync(Encoding.UTF8.GetBytes(line + "\n"), stop.Token);

    public async ValueTask DisposeAsync()
    {
        if (accepting.IsCompleted) return;
        await stop.CancelAsync();
        await accepting;
        listener.Dispose();
        File.Delete(path);
        stop.Dispose();
    }

    private HaproxyTexts TextsOf(HaproxyStatus status)
    {
        var file = status.Configuration.Path;
        return new(status.Node, status.Resource, status.Configuration,
            new(File.Exists(file) ? [new(file, File.ReadAllText(file))] : []),
            LoadedHaproxyText is { } loaded ? new([new(file, loaded)]) : null);
    }
}
