namespace Ha.Web.Client;

/// <summary>The dashboard's current data and its freshness. Replaced as a whole on every change.</summary>
public sealed record ClusterView
{
    public required FeedState State { get; init; }

    /// <summary>In failover order.</summary>
    public required ImmutableArray<ApiTrial> Apis { get; init; }

    /// <summary>The API that is connected or being tried.</summary>
    public required string Api { get; init; }

    /// <summary>The last snapshot; null until one arrives.</summary>
    public ClusterSnapshot? Snapshot { get; init; }

    /// <summary>The last liveness report of the agent behind the API; null until one arrives.</summary>
    public AliveSign? Alive { get; init; }

    /// <summary>Whether the user may reach only some services. It is known with the first snapshot.</summary>
    public bool IsLimited { get; init; }

    /// <summary>Local monotonic time of the last snapshot or liveness report.</summary>
    public long? LastSignTimestamp { get; init; }

    /// <summary>When <see cref="State"/> last changed, by the monotonic clock of this process.</summary>
    public required long StateSinceTimestamp { get; init; }

    /// <summary>The source node's clock minus the local clock, as of the last liveness report.</summary>
    public TimeSpan ClockOffset { get; init; }

    /// <summary>
    /// The newest events, newest first, at most <see cref="EventList.MaxEvents"/>; null while none were read.
    /// </summary>
    public ImmutableArray<ClusterEvent>? Events { get; init; }

    /// <summary>True if every API rejects the token, so the user must sign in again.</summary>
    public bool TokenRefused =>
        State != FeedState.Live && Apis.All(api => api.Fault?.Kind == ApiFaultKind.TokenRefused);
}

/// <param name="Name">Host and port.</param>
/// <param name="Fault">The last fault; null if the API works or is untried.</param>
public sealed record ApiTrial(string Name, ApiFault? Fault);

public enum FeedState
{
    /// <summary>Trying the API named in the view.</summary>
    Connecting,

    /// <summary>Connected: snapshots, events and liveness reports are arriving.</summary>
    Live,

    /// <summary>All APIs have failed; backing off before the next round.</summary>
    Waiting,
}

public abstract record ApiMessage
{
    private ApiMessage()
    {
    }

    public sealed record SnapshotReceived(ClusterSnapshot Snapshot) : ApiMessage;

    public sealed record AliveReceived(LiveSign Sign) : ApiMessage;

    public sealed record EventsReceived(ImmutableArray<ClusterEvent> Events) : ApiMessage;
}

/// <summary>The newest events of the cluster, from any node's journal, each once.</summary>
public static class EventList
{
    public const int MaxEvents = 200;

    /// <summary>
    /// Merges by event id, which is unique in the cluster. Sorts newest first by the reporting node's clock, then by
    /// event number.
    /// </summary>
    public static ImmutableArray<ClusterEvent> Merge(
        ImmutableArray<ClusterEvent> known, ImmutableArray<ClusterEvent> more) =>
    [
        .. known.Concat(more)
            .DistinctBy(logged => logged.Id)
            .OrderByDescending(logged => logged.At)
            .ThenBy(logged => logged.Node, StringComparer.Ordinal)
            .ThenByDescending(Number)
            .Take(MaxEvents),
    ];

    /// <summary>Last part of <c>node/generation/number</c>.</summary>
    private static long Number(ClusterEvent one) =>
        long.TryParse(one.Id.AsSpan(one.Id.LastIndexOf('/') + 1), out var number) ? number : 0;
}
