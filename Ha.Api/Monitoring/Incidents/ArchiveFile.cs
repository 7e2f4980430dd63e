using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>The stored copy of an <see cref="ArchiveContent"/>.</summary>
internal sealed class ArchiveFile(ApiOptions options, TimeProvider clock, ILogger<ArchiveFile> log)
    : SqliteFile(options.OwnFile("incidents.db"), IncidentsMigrations.All, clock, log)
{
    public ArchiveContent Load() => Run(static database => new ArchiveContent(
        database.Rows("SELECT Id, SeenAt, Json FROM Incidents").Select(RecordOf).OfType<IncidentRecord>()
            .ToImmutableDictionary(static record => record.Id),
        database.Rows("SELECT Id, Since FROM Starts")
            .Select(static row => new ObservationStart(row.GetString(0), row.GetInt64(1)))
            .ToImmutableDictionary(static start => start.Id)));

    /// <summary>Writes the difference between the stored content and the next one, in one transaction.</summary>
    public void Save(ArchiveContent stored, ArchiveContent next) => Run(database =>
    {
        using var transaction = database.BeginTransaction();
        foreach (var id in stored.Incidents.Keys.Where(id => !next.Incidents.ContainsKey(id)))
            database.Execute("DELETE FROM Incidents WHERE Id = $0", id);
        foreach (var record in next.Incidents.Values.Where(
            record => !ReferenceEquals(record, stored.Incidents.GetValueOrDefault(record.Id))))
        {
            database.Execute("REPLACE INTO Incidents (Id, SeenAt, Json) VALUES ($0, $1, $2)",
                record.Id, record.SeenAt, JsonSerializer.Serialize(record.Incident, HaJson.Default.Incident));
        }

        foreach (var id in stored.Starts.Keys.Where(id => !next.Starts.ContainsKey(id)))
            database.Execute("DELETE FROM Starts WHERE Id = $0", id);
        foreach (var start in next.Starts.Values.Except(stored.Starts.Values))
            database.Execute("REPLACE INTO Starts (Id, Since) VALUES ($0, $1)", start.Id, start.Since);
        transaction.Commit();
    });

    // Null if a later version wrote it and this one cannot read it.
    private static IncidentRecord? RecordOf(SqliteDataReader row) =>
        HaJson.Default.Incident.ParseOrDefault(row.GetString(2)) is { } incident && incident.Id == row.GetString(0)
            ? new(incident, row.GetInt64(1)) : null;
}
