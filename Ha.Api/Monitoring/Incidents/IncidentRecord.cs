using System.Text.Json.Serialization;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>An archived incident, exactly as an agent reported it.</summary>
/// <param name="Incident">The newest known revision.</param>
/// <param name="SeenAt">The last minute in which an agent listed it, microseconds since 1970; 0 once closed.</param>
internal sealed record IncidentRecord(Incident Incident, long SeenAt) : IReplicated
{
    private const long MicrosecondsPerMinute = 60_000_000;

    [JsonIgnore]
    public string Id => Incident.Id;

    /// <summary>The end of the incident or, while it has none, the last time at which it is known to have lasted.
    /// </summary>
    [JsonIgnore]
    public DateTimeOffset KnownUntil => Incident.EndedAt ?? Incident.Outages
        .Select(static outage => outage.To ?? outage.From)
        .Concat(Incident.Problems.Select(static problem => problem.EndedAt ?? problem.StartedAt))
        .Append(Incident.StartedAt).Append(UnixTime.FromMicroseconds(SeenAt)).Max();

    // Whole minutes, so that all nodes make the same record and have nothing to exchange.
    public static IncidentRecord Of(Incident incident, DateTimeOffset now) =>
        new(incident, incident.IsClosed ? 0 : now.ToMicroseconds() / MicrosecondsPerMinute * MicrosecondsPerMinute);

    /// <summary>Merges two copies, with the same result in either order; this instance if it is that result.</summary>
    public IncidentRecord Merge(IncidentRecord other)
    {
        var newest = Compare(other.Incident, Incident) > 0 ? other.Incident : Incident;
        var seenAt = newest.IsClosed ? 0 : Math.Max(SeenAt, other.SeenAt);
        return ReferenceEquals(newest, Incident) && seenAt == SeenAt ? this : new(newest, seenAt);
    }

    /// <summary>
    /// The incident as it is shown when the agent does not list it as open: ended when it was last seen. That is never
    /// stored, so a later revision from an agent still replaces it.
    /// </summary>
    public Incident Closed()
    {
        if (Incident.IsClosed) return Incident;
        var end = KnownUntil;
        return Incident with
        {
            EndedAt = end,
            IsClosed = true,
            Remedy = null,
            Problems = [.. Incident.Problems.Select(problem => problem with { EndedAt = problem.EndedAt ?? end })],
            Outages = [.. Incident.Outages.Select(outage => outage with { To = outage.To ?? end })],
        };
    }

    // Both sides of a partition can reach the same revision with different content.
    private static int Compare(Incident left, Incident right) =>
        (left.Revision, left.IsClosed).CompareTo((right.Revision, right.IsClosed)) is var order and not 0 ? order
        : ReferenceEquals(left, right) ? 0
        : string.CompareOrdinal(JsonSerializer.Serialize(left, HaJson.Default.Incident),
            JsonSerializer.Serialize(right, HaJson.Default.Incident));
}
