namespace Ha.Core.Monitoring.Incidents;

/// <summary>The state that nodes exchange and store. A message may be partial; the receiver merges it.</summary>
/// <param name="ObservedFrom">When a node first saw a group being served; null if none has.</param>
/// <param name="EvictedUntil">The latest end of an incident that is no longer retained.</param>
public sealed record IncidentState(ImmutableArray<NodeTimeline> Timelines, ImmutableArray<Incident> Incidents,
    DateTimeOffset? ObservedFrom, DateTimeOffset EvictedUntil);

/// <summary>One node's observations of the service. Only that node changes them.</summary>
/// <param name="Gaps">The periods in which the node saw a group not being served.</param>
/// <param name="Led">
/// The periods in which the node led the tracking. Within them, it vouches that groups were served outside its gaps.
/// </param>
/// <param name="CompleteFrom">Earlier entries may have been dropped.</param>
public sealed record NodeTimeline(string Node, long Generation, DateTimeOffset ObservedUntil,
    ImmutableArray<ServiceOutage> Gaps, ImmutableArray<Period> Led, ImmutableArray<Period> Drills,
    DateTimeOffset CompleteFrom)
{
    /// <summary>The recent periods in which the node may not have been the only holder of a group.</summary>
    public ImmutableArray<Holding> Held { get; init => field = value.IsDefault ? [] : value; } = [];

    /// <summary>The period in which the node still led at its last observation; null if it did not.</summary>
    internal Period? Term => Led is [.., var last] && last.To == ObservedUntil ? last : null;

    /// <summary>Without what was recorded for later times, by a clock that was ahead.</summary>
    internal NodeTimeline Until(DateTimeOffset now) => this with
    {
        ObservedUntil = now,
        Gaps = [.. Gaps.Where(gap => gap.From <= now && !(gap.To > now))],
        Led = [.. Led.Where(period => period.To <= now)],
        Drills = [.. Drills.Where(period => period.From <= now)],
        Held = [.. Held.Where(held => held.To <= now)],
        CompleteFrom = Period.Earlier(CompleteFrom, now),
    };
}

/// <summary>The state that a node needs to continue after a restart.</summary>
/// <param name="Node">The node that stored the state. After a restore it can be another node.</param>
/// <param name="Served">The groups that were being served.</param>
/// <param name="HasLeft">Whether the node was shutting down gracefully.</param>
public sealed record StoredIncidents(string Node, IncidentState State, ImmutableArray<string> Served, bool HasLeft);
