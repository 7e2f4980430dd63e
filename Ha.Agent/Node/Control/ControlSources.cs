using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>The dependencies that all control connections share.</summary>
internal sealed class ControlSources
{
    public static readonly TimeSpan DefaultSendLimit = TimeSpan.FromSeconds(10);

    public required INodeQueries Node { get; init; }

    public required Publication Publication { get; init; }

    public required PendingCommands Commands { get; init; }

    public required Lateness Lateness { get; init; }

    public required DocumentReader Documents { get; init; }

    /// <summary>Validates a proposed configuration against this node.</summary>
    public Func<ConfigurationDocument, Task<ImmutableArray<DocumentFinding>>> Validate { get; init; } =
        static _ => Task.FromResult<ImmutableArray<DocumentFinding>>([]);

    /// <summary>Names the configuration that a command may replace.</summary>
    public Func<OperatorCommand, OperatorCommand> Restrict { get; init; } = static command => command;

    public Action<Message> WarnOfDocument { get; init; } = static _ => { };

    public Action<string> Log { get; init; } = static _ => { };

    /// <summary>Writes a backup that is encrypted with a passphrase; blocks until it is done.</summary>
    public required Func<string, BackupResult> Backup { get; init; }

    /// <summary>Writes a support bundle; blocks until it is done.</summary>
    public required Func<BackupResult> SupportBundle { get; init; }

    /// <summary>Blocks until the agent may be killed for a planned restart.</summary>
    public Action PrepareRestart { get; init; } = static () => { };

    public Func<RecentIncidents> Incidents { get; init; } = static () => new([], null);

    public Action<AlertSender> ReportAlertSender { get; init; } = static _ => { };

    /// <summary>Responds to an actor's request about managed files; may block.</summary>
    public Func<ControlRequest, string, ControlReply> Files { get; init; } = Unsupported;

    /// <summary>Responds to an actor's request about services; may block before it awaits.</summary>
    public Func<ControlRequest, string, Task<ControlReply>> Services { get; init; } =
        static (request, actor) => Task.FromResult(Unsupported(request, actor));

    /// <summary>Responds to an actor's request about certificates; may block.</summary>
    public Func<ControlRequest, string, ControlReply> Certificates { get; init; } = Unsupported;

    /// <summary>Limits those requests to half of the thread pool, so that status and commands stay available.</summary>
    public TaskScheduler BlockingRequests { get; } =
        new ConcurrentExclusiveSchedulerPair(TaskScheduler.Default, maxConcurrencyLevel: 3).ConcurrentScheduler;

    public Func<ControlRequest, Task<ControlReply>> Agents { get; init; } =
        static request => Task.FromResult(Unsupported(request, ""));

    /// <summary>Messages from clients on other nodes.</summary>
    public PeerMessages Messages { get; init; } = new();

    /// <summary>A client that reads nothing for this long is dropped.</summary>
    public TimeSpan SendLimit { get; init; } = DefaultSendLimit;

    /// <summary>A new client that sends nothing for this long is dropped.</summary>
    public TimeSpan FirstRequestLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The journal position that a client means: a negative one counts from the end.</summary>
    public long Position(long after) => after < 0 ? Math.Max(0, Node.NewestEvent + after) : after;

    public string? PositionProblem(long? after) => after is { } position && position > Node.NewestEvent
        ? $"position {position} is after the newest event ({Node.NewestEvent}): the journal was recreated; "
            + "restart from position 0"
        : null;

    public AliveSign AliveSign()
    {
        var now = LoopClocks.Monotonic;
        return new AliveSign(DateTimeOffset.UtcNow, Publication.Current?.Snapshot.Version ?? 0,
            (long)Lateness.SinceLastRun(now).TotalMilliseconds, Lateness.WorstOfLastMinute(now).TotalMilliseconds);
    }

    /// <summary>Called when a connection ends abnormally.</summary>
    public void ConnectionEnded(ControlPeer peer, Exception why)
    {
        // Disconnects are routine; only dropped clients are logged.
        if (why is TimeoutException or State.StateException) Log($"control connection of {peer.Name}: {why.Message}");
    }

    private static ControlReply Unsupported(ControlRequest request, string actor) =>
        new() { Id = request.Id, Error = $"this agent does not support the method {request.Method}" };
}
