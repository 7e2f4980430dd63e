using Ha.Agent.Node.Features;
using Ha.Agent.Node.Loop;
using Ha.Agent.Node.State;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>The dependencies that all control connections share.</summary>
internal sealed class ControlSources
{
    public static readonly TimeSpan DefaultSendLimit = TimeSpan.FromSeconds(10);

    /// <summary>The owners of all methods except <see cref="ControlConnection.OwnMethods"/>.</summary>
    public required FeatureRoutes Routes { get; init; }

    public required Publication Publication { get; init; }

    public required Lateness Lateness { get; init; }

    /// <summary>The position of the newest journal entry.</summary>
    public required Func<long> NewestEvent { get; init; }

    /// <summary>At most a number of journal entries after a position, oldest first.</summary>
    public required Func<long, int, ImmutableArray<JournalEntry>> ReadEvents { get; init; }

    public required Action<string> Log { get; init; }

    /// <summary>Messages from clients on other nodes.</summary>
    public required PeerMessages Messages { get; init; }

    /// <summary>A client that reads nothing for this long is dropped.</summary>
    public TimeSpan SendLimit { get; init; } = DefaultSendLimit;

    /// <summary>A new client that sends nothing for this long is dropped.</summary>
    public TimeSpan FirstRequestLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The journal position that a client means: a negative one counts from the end.</summary>
    public long Position(long after) => after < 0 ? Math.Max(0, NewestEvent() + after) : after;

    public string? PositionProblem(long? after) => after is { } position && position > NewestEvent()
        ? $"position {position} is after the newest event ({NewestEvent()}): the journal was recreated; "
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
        if (why is TimeoutException or StateException) Log($"control connection of {peer.Name}: {why.Message}");
    }
}
