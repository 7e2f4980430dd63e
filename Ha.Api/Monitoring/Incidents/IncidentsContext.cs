using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>The stored copy of an <see cref="ArchiveContent"/>.</summary>
internal sealed class IncidentsContext(DbContextOptions<IncidentsContext> options) : DbContext(options)
{
    public DbSet<IncidentRow> Incidents => Set<IncidentRow>();

    public DbSet<ObservationStart> Starts => Set<ObservationStart>();

    public ArchiveContent Load() => new(
        Incidents.AsNoTracking().AsEnumerable().Select(static row => row.ToRecord()).OfType<IncidentRecord>()
            .ToImmutableDictionary(static record => record.Id),
        Starts.AsNoTracking().ToImmutableDictionary(static start => start.Id));

    /// <summary>Writes the difference between the stored content and the next one, in one transaction.</summary>
    public void Save(ArchiveContent stored, ArchiveContent next)
    {
        var incidents = next.Incidents.Values
            .Where(record => !ReferenceEquals(record, stored.Incidents.GetValueOrDefault(record.Id))).ToList();
        var starts = next.Starts.Values.Except(stored.Starts.Values).ToList();
        string[] oldIncidents =
            [.. stored.Incidents.Keys.Except(next.Incidents.Keys), .. incidents.Select(static record => record.Id)];
        string[] oldStarts =
            [.. stored.Starts.Keys.Except(next.Starts.Keys), .. starts.Select(static start => start.Id)];

        using var transaction = Database.BeginTransaction();
        // Each list is one parameter, because SQLite limits their number.
        Incidents.Where(row => EF.Parameter(oldIncidents).Contains(row.Id)).ExecuteDelete();
        Starts.Where(row => EF.Parameter(oldStarts).Contains(row.Id)).ExecuteDelete();
        Incidents.AddRange(incidents.Select(IncidentRow.Of));
        Starts.AddRange(starts);
        SaveChanges();
        transaction.Commit();
    }
}

internal sealed record IncidentRow(string Id, long SeenAt, string Json)
{
    public static IncidentRow Of(IncidentRecord record) =>
        new(record.Id, record.SeenAt, JsonSerializer.Serialize(record.Incident, HaJson.Default.Incident));

    /// <summary>Null if a later version wrote it and this one cannot read it.</summary>
    public IncidentRecord? ToRecord() =>
        HaJson.Default.Incident.ParseOrDefault(Json) is { } incident && incident.Id == Id
            ? new(incident, SeenAt) : null;
}
