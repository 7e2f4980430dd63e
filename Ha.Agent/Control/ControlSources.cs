using Ha.Agent.Loop;

namespace Ha.Agent.Control;

/// <summary>What the control socket tells and takes, for all its connections.</summary>
internal sealed class ControlSources
{
    /// <summary>Default of <see cref="SendLimit"/>.</summary>
    public static readonly TimeSpan DefaultSendLimit = TimeSpan.FromSeconds(10);

    /// <summary>What the parts of this node answer.</summary>
    public required INodeQueries Node { get; init; }

    /// <summary>The latest snapshot.</summary>
    public required Publication Publication { get; init; }

    /// <summary>Commands for the engine.</summary>
    public required PendingCommands Commands { get; init; }

    /// <summary>How the loop keeps its times.</summary>
    public required Lateness Lateness { get; init; }

    /// <summary>Reads a configuration that is to hold next.</summary>
    public required DocumentReader Documents { get; init; }

    /// <summary>Writes a backup that is encrypted with a passphrase; blocks until it is done.</summary>
    public required Func<string, BackupResult> Backup { get; init; }

    /// <summary>Writes a support bundle; blocks until it is done.</summary>
    public required Func<BackupResult> SupportBundle { get; init; }

    /// <summary>Blocks until the agent may be killed for a planned restart.</summary>
    public Action PrepareRestart { get; init; } = static () => { };

    /// <summary>The incidents that this node retains.</summary>
    public Func<RecentIncidents> Incidents { get; init; } = static () => new([], null);

    /// <summary>Takes the report of the local ha-api.</summary>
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

    /// <summary>Responds to a request about resource agents, fence agents or a test of a fence device.</summary>
    public Func<ControlRequest, Task<ControlReply>> Agents { get; init; } =
        static request => Task.FromResult(Unsupported(request, ""));

    /// <summary>What clients on other nodes have said.</summary>
    public PeerMessages Messages { get; init; } = new();

    /// <summary>A client that takes nothing for so long is dropped.</summary>
    public TimeSpan SendLimit { get; init; } = DefaultSendLimit;

    /// <summary>A client that has not asked anything yet is dropped when nothing comes for so long.</summary>
    public TimeSpan FirstRequestLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The journal position that a client means: a negative one counts from the end.</summary>
    public long Position(long after) => after < 0 ? Math.Max(0, Node.NewestEvent + after) : after;

    /// <summary>Why a position cannot be followed from; null when it can.</summary>
    public string? PositionProblem(long? after) => after is { } position && position > Node.NewestEvent
        ? $"position {position} is after the newest event ({Node.NewestEvent}): the journal was recreated; "
            + "restart from position 0"
        : null;

    /// <summary>A sign of life of the loop.</summary>
    public AliveSign AliveSign()
    {
        var now = LoopClocks.Monotonic;
        return new AliveSign(DateTimeOffset.UtcNow, Publication.Current?.Snapshot.Version ?? 0,
            (long)Lateness.SinceLastRun(now).TotalMilliseconds, Lateness.WorstOfLastMinute(now).TotalMilliseconds);
    }

    /// <summary>A connection ended other than by the client's good-bye.</summary>
    public void ConnectionEnded(ControlPeer peer, Exception why)
    {
        // A client that just goes away is everyday life; one that was dropped should be found in the log.
        if (why is TimeoutException or State.StateException)
            Node.Log($"control connection of {peer.Name}: {why.Message}");
    }

    private static ControlReply Unsupported(ControlRequest request, string actor) =>
        new() { Id = request.Id, Error = $"this agent does not support the method {request.Method}" };
}
