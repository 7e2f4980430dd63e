using Ha.Core.Monitoring.Observations;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>The state that nodes exchange and store. A message may be partial; the receiver merges it.</summary>
/// <param name="ObservedFrom">When a node first saw a group running; null if none has.</param>
/// <param name="EvictedUntil">The latest end of an incident that is no longer retained.</param>
public sealed record IncidentState(
    ImmutableArray<Incident> Incidents, DateTimeOffset? ObservedFrom, DateTimeOffset EvictedUntil)
{
    /// <summary>In a message the sender's observations, and on disk those of all nodes.</summary>
    public ImmutableArray<Track> Tracks { get; init => field = value.IsDefault ? [] : value; } = [];
}

/// <summary>The state that a node needs to continue after a restart.</summary>
/// <param name="Node">The node that stored the state. After a restore it can be another node.</param>
public sealed record StoredIncidents(string Node, IncidentState State);
