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
        Starts.AsNoTracking().AsEnumerable().ToImmutableDictionary(static start => start.Id));

    /// <summary>Writes the difference between the stored content and the next one, in one transaction.</summary>
    public void Save(ArchiveContent stored, ArchiveContent next)
    {
        using var transaction = Database.BeginTransaction();
        foreach (var id in stored.Incidents.Keys.Where(id => !next.Incidents.ContainsKey(id)))
            Database.ExecuteSql($"DELETE FROM Incidents WHERE Id = {id}");
        foreach (var record in next.Incidents.Values.Where(
            record => !ReferenceEquals(record, stored.Incidents.GetValueOrDefault(record.Id))))
        {
            var json = JsonSerializer.Serialize(record.Incident, HaJson.Default.Incident);
            Database.ExecuteSql(
                $"REPLACE INTO Incidents (Id, SeenAt, Json) VALUES ({record.Id}, {record.SeenAt}, {json})");
        }

        foreach (var id in stored.Starts.Keys.Where(id => !next.Starts.ContainsKey(id)))
            Database.ExecuteSql($"DELETE FROM Starts WHERE Id = {id}");
        foreach (var start in next.Starts.Values.Except(stored.Starts.Values))
            Database.ExecuteSql($"REPLACE INTO Starts (Id, Since) VALUES ({start.Id}, {start.Since})");
        transaction.Commit();
    }
}

/// <summary>An <see cref="IncidentRecord"/> in the database.</summary>
internal sealed record IncidentRow(string Id, long SeenAt, string Json)
{
    /// <summary>The record; null if a later version wrote it and this one cannot read it.</summary>
    public IncidentRecord? ToRecord() =>
        HaJson.Default.Incident.ParseOrDefault(Json) is { } incident && incident.Id == Id
            ? new(incident, SeenAt) : null;
}
