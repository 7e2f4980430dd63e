namespace Ha.Core.Contracts;

/// <summary>
/// How punctual heartbeats are, as one node has measured it since its agent was started, and what that means for the
/// deadtime.
/// </summary>
public sealed record JitterReport
{
    /// <summary>The node that has measured.</summary>
    public required string Node { get; init; }

    /// <summary>When this was written, UTC.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>For how long it has measured, in seconds.</summary>
    public required long MeasuredSeconds { get; init; }

    /// <summary>Time between two heartbeats as configured, ms.</summary>
    public required long KeepaliveMs { get; init; }

    /// <summary>Silence after which a node is dead, as configured on this node, ms.</summary>
    public required long DeadtimeMs { get; init; }

    /// <summary>The smallest deadtime with which no living node would have been called dead so far, ms.</summary>
    public required long SafeDeadtimeMs { get; init; }

    /// <summary>
    /// How often a year the configured deadtime would call a living node dead, if all goes on as measured; null while
    /// too little was measured to say.
    /// </summary>
    public double? FalseFailoversPerYear { get; init; }

    /// <summary>
    /// A deadtime with which that would be once a year, ms; as long as too little was measured to say, twice the
    /// longest silence.
    /// </summary>
    public required long AdvisedDeadtimeMs { get; init; }

    /// <summary>Why the configured deadtime is too short, and what to do; null when it is not.</summary>
    public string? Warning { get; init; }

    /// <summary>
    /// Time between two heartbeats of each other node as they came in: first over whichever medium was first, then over
    /// each. Pauses of this node itself are in it: it reads late what has come in time.
    /// </summary>
    public required ImmutableArray<HeartbeatGapsOfNode> Gaps { get; init; }

    /// <summary>Pauses of this node's own heartbeat loop, from 1 ms on.</summary>
    public required DelayHistogram Pauses { get; init; }

    /// <summary>How often the agent has collected garbage; the heartbeat loop stands still meanwhile.</summary>
    public long GarbageCollections { get; init; }

    /// <summary>How long all of these took together, ms.</summary>
    public double GarbagePausesMs { get; init; }
}

/// <summary>Time between two heartbeats of a node.</summary>
/// <param name="Node">Whose heartbeats.</param>
/// <param name="Medium">The line of ha.cf by which they came; null: whichever was first.</param>
/// <param name="Histogram">How long it was, and how often.</param>
public sealed record HeartbeatGapsOfNode(string Node, string? Medium, DelayHistogram Histogram);

/// <summary>How often something took about how long.</summary>
public sealed record DelayHistogram
{
    /// <summary>From the shortest to the longest; empty ones are left out.</summary>
    public required ImmutableArray<DelayBucket> Buckets { get; init; }

    /// <summary>The longest time, ms; 0 when there is none.</summary>
    public required double LongestMs { get; init; }

    /// <summary>When that ended, UTC; null when there is none.</summary>
    public DateTimeOffset? LongestAt { get; init; }

    /// <summary>
    /// How often it took longer than a second and twice the deadtime: an outage, for which failovers are made. These
    /// are in none of the other figures.
    /// </summary>
    public required long Outages { get; init; }
}

/// <summary>One range of a <see cref="DelayHistogram"/>.</summary>
/// <param name="UpToMs">Its upper end, ms; it begins where the range below it ends.</param>
/// <param name="Count">How often.</param>
public sealed record DelayBucket(double UpToMs, long Count);
