namespace Ha.Core.Contracts;

/// <summary>A cluster event. Events are journaled, replicated to peers and pushed to clients.</summary>
public sealed record ClusterEvent
{
    /// <summary>The permanent, cluster-wide unique id: <c>node/generation/number</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The node that reported the event.</summary>
    public required string Node { get; init; }

    /// <summary>That node's wall clock, UTC. The clock may jump; use ids to order one node's events.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>That node's monotonic clock in microseconds; comparable only within one boot.</summary>
    public required long MonotonicMicroseconds { get; init; }

    /// <summary>The kind of event.</summary>
    public required EventKind Kind { get; init; }

    /// <summary>The severity.</summary>
    public required EventSeverity Severity { get; init; }

    /// <summary>The name of the affected node, link, group or resource.</summary>
    public required string Subject { get; init; }

    /// <summary>The message for operators, including the evidence.</summary>
    public required string Sentence { get; init; }

    /// <summary>The transition that the event belongs to; null if none.</summary>
    public string? TransitionId { get; init; }

    /// <summary>
    /// The code of the message under <c>message</c>, and its facts, sorted by name; at most 32 entries.
    /// </summary>
    public ImmutableSortedDictionary<string, string> Data
    {
        get;
        init => field = value ?? ImmutableSortedDictionary<string, string>.Empty;
    } = ImmutableSortedDictionary<string, string>.Empty;
}

/// <summary>An event with its place in one node's journal.</summary>
/// <param name="Position">Increases by one with each event in this node's journal; the cursor for following.</param>
/// <param name="Event">The event.</param>
public sealed record JournalEntry(long Position, ClusterEvent Event)
{
    /// <summary>True for a past event that this node missed and received later.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WasMissed { get; init; }
}

/// <summary>The severity of an event.</summary>
public enum EventSeverity
{
    /// <summary>No action is needed.</summary>
    Info = 0,

    /// <summary>May need attention: redundancy is reduced, or a deadline is approaching.</summary>
    Warning = 1,

    /// <summary>A failure occurred.</summary>
    Error = 2,

    /// <summary>A service is down, or split-brain is possible.</summary>
    Critical = 3,
}
