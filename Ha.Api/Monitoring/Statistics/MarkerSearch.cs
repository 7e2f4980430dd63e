using Ha.Api.Cluster.History;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Monitoring.Incidents;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>Finds the markers of a period in the incident archive and the event history.</summary>
internal sealed class MarkerSearch(IncidentArchive archive, SqliteFile<HistoryContext> history)
{
    public const int MaxPerKind = 100;

    private const int MaxEvents = 1000;

    /// <summary>Every node reports a change, and a failure moves many groups: such markers count as one.</summary>
    private static readonly TimeSpan MergeWindow = TimeSpan.FromSeconds(5);

    public async Task<ImmutableArray<StatisticsMarker>> FindAsync(
        DateTimeOffset from, DateTimeOffset to, CancellationToken cancel) =>
    [
        .. (await IncidentsAsync(cancel)).SelectMany(Moves).Concat(Changes(from.ToMicroseconds()))
            .Where(marker => marker.At >= from && marker.At <= to).OrderBy(static marker => marker.At)
            .GroupBy(static marker => marker.Kind).SelectMany(static kind => Merge(kind).TakeLast(MaxPerKind))
            .OrderBy(static marker => marker.At),
    ];

    private static IEnumerable<StatisticsMarker> Moves(Incident incident)
    {
        var moves = incident.Outages
            .Where(static outage => outage is { Before: { } before, After: { } after } && before != after)
            .Select(outage => new StatisticsMarker(outage.From,
                outage.IsPlanned ? MarkerKind.Switchover : MarkerKind.Failover, incident.Title, incident.Id));
        // A switchover that clients did not notice has no outage.
        return incident.Kind == IncidentKind.Switchover
            ? moves.DefaultIfEmpty(new(incident.StartedAt, MarkerKind.Switchover, incident.Title, incident.Id)) : moves;
    }

    private static IEnumerable<StatisticsMarker> Merge(IEnumerable<StatisticsMarker> markers)
    {
        var last = DateTimeOffset.MinValue;
        foreach (var marker in markers)
        {
            if (marker.At - last < MergeWindow) continue;
            last = marker.At;
            yield return marker;
        }
    }

    private async Task<List<Incident>> IncidentsAsync(CancellationToken cancel)
    {
        try
        {
            return (await archive.ReadAsync(cancel))?.Incidents() ?? [];
        }
        catch (AgentUnavailableException)
        {
            return []; // the series are still useful
        }
    }

    // The addition keeps SQLite from scanning the events of all kinds in the index of times.
    private List<StatisticsMarker> Changes(long from) => history.Use(db => db.Events
        .Where(row => (row.Kind == EventKind.ConfigurationAdopted || row.Kind == EventKind.ServiceReloaded)
            && row.AtMicroseconds >= from)
        .OrderByDescending(static row => row.AtMicroseconds + 1).Take(MaxEvents)
        .Select(static row => new StatisticsMarker(
            UnixTime.FromMicroseconds(row.AtMicroseconds), MarkerKind.Configuration, row.Sentence, null)).ToList());
}
