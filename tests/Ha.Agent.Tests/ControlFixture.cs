using System.Collections.Immutable;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Ha.Agent.Administration;
using Ha.Agent.Linux.Interop;
using Ha.Agent.Node.Control;
using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Configuration.Reading;
using Ha.Core.Configuration.Versions;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests;

/// <summary>
/// A real control socket over a list of events and a loop that the test plays: it takes a snapshot when one is wanted
/// and answers commands as <see cref="OnCommand"/> says.
/// </summary>
internal sealed class ControlFixture : IAsyncDisposable
{
    private static readonly ClusterFacts Facts =
        new(["s1", "s2"], TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(2));

    private readonly InputQueue inputs = new();
    private readonly PendingCommands commands;
    private readonly Thread loop;
    private readonly ControlServer server;
    private readonly Lock gate = new();
    private readonly List<string> log = [];
    private readonly List<OperatorCommand> arrived = [];
    private ImmutableArray<JournalEntry> events = [];
    private volatile bool ended;

    public ControlFixture(int eventCount = 0, TimeSpan? sendLimit = null, TimeSpan? freshLimit = null,
        TimeSpan? firstRequestLimit = null)
    {
        Publication = new Publication(freshLimit ?? TimeSpan.FromMinutes(1));
        events = [.. Enumerable.Range(1, eventCount).Select(static number => ExampleCluster.Entry(number))];
        commands = new PendingCommands(inputs);
        Publication.WakeLoop = inputs.Wake;
        Publication.Publish(Snapshot);
        Access = ControlAccess.OfThisMachine();
        Sources = new()
        {
            Routes = Route(), Publication = Publication, Lateness = new(), Messages = new(), Log = AddToLog,
            NewestEvent = () => events.Length, ReadEvents = (after, max) => [.. events.Skip((int)after).Take(max)],
            SendLimit = sendLimit ?? ControlSources.DefaultSendLimit,
            FirstRequestLimit = firstRequestLimit ?? TimeSpan.FromMinutes(10),
        };
        server = ControlServer.Start(RuntimeDirectory, Access, Sources);
        loop = new Thread(PlayLoop) { IsBackground = true };
        loop.Start();
    }

    public ControlAccess Access { get; }

    public ControlSources Sources { get; }

    public string RuntimeDirectory { get; } = Directory.CreateTempSubdirectory("hl-agent-").FullName;

    public string SocketPath => Path.Combine(RuntimeDirectory, ControlProtocol.SocketName);

    public Publication Publication { get; }

    public ClusterSnapshot Snapshot { get; set; } = ExampleCluster.Snapshot();

    /// <summary>What the agents of this node say about a configuration.</summary>
    public ImmutableArray<DocumentFinding> DocumentFindings { get; set; } = [];

    /// <summary>True: the loop takes no snapshots any more.</summary>
    public bool Hangs { get; set; }

    /// <summary>Whether a client was dropped because it took nothing.</summary>
    public bool Dropped => HasLogged("dropped");

    /// <summary>Commands that arrived, in order.</summary>
    public ImmutableArray<OperatorCommand> Commands
    {
        get
        {
            lock (gate) return [.. arrived];
        }
    }

    /// <summary>What the node's own HAProxies are found to do.</summary>
    public ImmutableArray<HaproxyStatus> Haproxies { get; set; } = [];

    /// <summary>What the last operations came to.</summary>
    public ImmutableArray<ResourceResults> Results { get; set; } = [];

    /// <summary>The retained incidents; null: the agent provides none.</summary>
    public RecentIncidents? Incidents { get; set; } = new([], null);

    /// <summary>What was measured; a test that asks for it says so.</summary>
    public JitterReport? Jitter { get; set; }

    /// <summary>A drill as it begins; null: it is refused.</summary>
    public DrillReport? Drill { get; set; }

    /// <summary>The resource whose results were asked for last.</summary>
    public string? ResultsAsked { get; private set; }

    public bool HasLogged(string text)
    {
        lock (gate) return log.Exists(line => line.Contains(text, StringComparison.Ordinal));
    }

    public Func<OperatorCommand, CommandAnswer> OnCommand { get; set; } = static command => new(command.Id, null);

    public void Add(int count)
    {
        events = [.. events, .. Enumerable.Range(events.Length + 1, count).Select(static n => ExampleCluster.Entry(n))];
        Publication.Announce();
    }

    public void Add(params ClusterEvent[] more)
    {
        events = [.. events, .. more.Select((one, at) => new JournalEntry(events.Length + at + 1, one))];
        Publication.Announce();
    }

    public void Publish(ClusterSnapshot snapshot)
    {
        Snapshot = snapshot;
        Publication.Publish(snapshot);
    }

    public BackupResult WriteBackup(string passphrase)
    {
        var path = Path.Combine(RuntimeDirectory, "backup");
        File.WriteAllText(path, passphrase);
        return new WrittenArchive(path);
    }

    public ControlClient Connect() => ControlClient.Connect(RuntimeDirectory);

    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        ended = true;
        inputs.Wake();
        loop.Join();
        Publication.Dispose();
        inputs.Dispose();
        Directory.Delete(RuntimeDirectory, recursive: true);
    }

    private FeatureRoutes Route()
    {
        var routes = new FeatureRoutes();
        using var backups = new BackupFeature(
            WriteBackup, () => WriteBackup("bundle"), static _ => { }, _ => WriteBackup("import"));
        backups.Register(routes);
        var requests = new CommandRequests(commands, new(Facts, static () => null),
            new(Publication, static () => ConfigurationHistory.Empty), (_, _) => Task.FromResult(DocumentFindings),
            static command => command, static (_, _) => null, (message, _) => AddToLog(message.Text));
        routes.OnRequestAsync(ControlMethod.Command, requests.RespondAsync);
        routes.OnRequestAsync(ControlMethod.Situation, async call =>
            await Publication.StateAsync(call.Cancellation) is { } state
                ? call.Reply with { Situation = ExampleCluster.Situation(state) } : call.Fail("the loop hangs"));
        foreach (var method in (ControlMethod[])[ControlMethod.Configuration, ControlMethod.ConfigurationHistory])
        {
            routes.OnRequest(method, static call =>
                ConfigurationReplies.Of(call.Request, new(ConfigurationHistory.Empty, ConfigurationHistory.Empty)));
        }

        routes.OnRequest(ControlMethod.Haproxy, call => call.Reply with { Haproxy = Haproxies });
        routes.OnRequest(ControlMethod.HaproxyReload, static call => call.Fail("there is no HAProxy here"));
        routes.OnRequest(ControlMethod.Power, static call => call.Reply with { Power = [] });
        routes.OnRequest(ControlMethod.PrepareRestart, static call => call.Reply);
        routes.OnRequest(ControlMethod.SendToPeers, static call => call.Fail("this agent has no other nodes"));
        routes.OnRequest(ControlMethod.Incidents, call => call.Reply with { Incidents = Incidents });
        routes.OnRequest(ControlMethod.Jitter, call => call.Reply with { Jitter = Jitter });
        routes.OnRequest(ControlMethod.Drill, call => Drill is not null ? call.Reply with { Drill = Drill }
            : call.Refuse(new(RejectionCode.NoOtherNode, "no other node could take over web")));
        routes.OnRequest(ControlMethod.Results, call =>
        {
            ResultsAsked = call.Request.Resource;
            return call.Reply with { Results = Results };
        });
        return routes;
    }

    private void AddToLog(string line)
    {
        lock (gate) log.Add(line);
    }

    private void PlayLoop()
    {
        Span<PollEntry> wait = [new() { Descriptor = inputs.Descriptor, Events = Libc.PollIn }];
        while (!ended)
        {
            LoopCalls.Poll(wait, TimeSpan.FromSeconds(1));
            inputs.Awake();
            while (inputs.TryTake(out var input))
            {
                if (input is not OperatorCommanded commanded) continue;
                lock (gate) arrived.Add(commanded.Command);
                commands.Complete(new RespondToCommand(commanded.Ticket, OnCommand(commanded.Command)));
            }

            if (!Hangs && (Publication.TakeFreshWanted() | Publication.TakeStateWanted()))
                Publication.Publish(Snapshot with { TakenAt = DateTimeOffset.UtcNow }, ExampleCluster.State());
        }
    }
}

/// <summary>A client that writes and reads whatever it likes.</summary>
internal sealed class RawClient : IDisposable
{
    private readonly Socket socket = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly LineBuffer lines = new();

    public RawClient(string path)
    {
        socket.Connect(new UnixDomainSocketEndPoint(path));
        socket.ReceiveTimeout = socket.SendTimeout = 60_000;
    }

    public void Send(string text) => socket.Send(Encoding.UTF8.GetBytes(text));

    /// <summary>The next line; null when the connection has ended.</summary>
    public string? Line()
    {
        ReadOnlyMemory<byte> line;
        while (!lines.TryTake(out line))
        {
            int count;
            try
            {
                count = socket.Receive(lines.Free.Span);
            }
            catch (SocketException e) when (e.SocketErrorCode == SocketError.ConnectionReset)
            {
                return null;
            }

            if (count == 0) return null;
            lines.Added(count);
        }

        return Encoding.UTF8.GetString(line.Span);
    }

    public ControlReply Reply() => JsonSerializer.Deserialize(Line()!, HaJson.Default.ControlReply)!;

    public ControlPush Push() => JsonSerializer.Deserialize(Line()!, HaJson.Default.ControlPush);

    public void Dispose() => socket.Dispose();
}
