using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Journal;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Cluster.History;

/// <summary>Copies each journal event into the history once, and applies the age and count limits.</summary>
internal sealed class HistoryProjection(ModelledFile<HistoryContext> file, ApiOptions options, TimeProvider clock)
    : IJournalSink
{
    // Each removal is bounded, so that a shortened retention does not lock the database for long.
    internal const string TooOld =
        "SELECT RowId FROM Events WHERE AtMicroseconds < $0 ORDER BY AtMicroseconds LIMIT 10000";

    // Row ids are nearly contiguous; counting would scan the whole table each time.
    internal const string Surplus =
        "SELECT RowId FROM Events WHERE RowId <= (SELECT max(RowId) FROM Events) - $0 ORDER BY RowId LIMIT 10000";

    // An ignored conflict would use up a row id.
    internal const string Insert =
        """
        INSERT INTO Events (EventId, Node, AtMicroseconds, MonotonicMicroseconds, Kind, Severity, Subject, Sentence,
            TransitionId, Data)
        SELECT $0, $1, $2, $3, $4, $5, $6, $7, $8, $9 WHERE NOT EXISTS (SELECT 1 FROM Events WHERE EventId = $0)
        """;

    private static readonly TimeSpan RetentionInterval = TimeSpan.FromMinutes(1);
    private const int RetentionAfterEvents = 1000;
    private long? retentionDoneAt;
    private int sinceRetention;
    private bool hasMark;

    public static void AddTo(IServiceCollection parts)
    {
        ModelledFile<HistoryContext>.AddTo(parts, "history.db", HistoryMigrations.All);
        parts.AddSingleton<HistoryProjection>();
        parts.AddSingleton<IHostedService>(provider => new JournalFollower(provider.GetRequiredService<AgentClient>(),
            provider.GetRequiredService<HistoryProjection>(), provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<JournalFollower>>()));
    }

    public string Name => "the event history";

    public JournalMark ReadMark()
    {
        var mark = file.Run(JournalMarks.Read);
        hasMark = mark is not null;
        return mark ?? JournalMark.Beginning;
    }

    public void Take(IReadOnlyList<JournalEntry> entries)
    {
        if (entries.Count > 0) file.Run(history => Append(history, entries));
        sinceRetention += entries.Count;
        if (sinceRetention < RetentionAfterEvents && retentionDoneAt is { } done
            && clock.GetElapsedTime(done) < RetentionInterval) return;
        (retentionDoneAt, sinceRetention) = (clock.GetTimestamp(), 0);
        file.Run(RemoveOld);
    }

    private void Append(SqliteConnection history, IReadOnlyList<JournalEntry> entries)
    {
        using var transaction = history.BeginTransaction();
        // The follower retries from the start of the journal. Going on would leave out all earlier events.
        if (hasMark && JournalMarks.Read(history) is null)
            throw new IOException("The history was deleted while events were being read.");
        foreach (var row in entries.Select(static entry => EventRow.Of(entry.Event)))
        {
            history.Execute(Insert, row.EventId, row.Node, row.AtMicroseconds, row.MonotonicMicroseconds,
                (int)row.Kind, (int)row.Severity, row.Subject, row.Sentence, row.TransitionId, row.Data);
        }

        var (position, eventId) = JournalMark.Of(entries[^1]);
        history.Execute(
            """
            INSERT INTO Marks (Id, Position, EventId, Epoch) VALUES (1, $0, $1, $2)
            ON CONFLICT (Id) DO UPDATE SET Position = $0, EventId = $1
            """, position, eventId, Guid.NewGuid().ToString("N")[..8]);
        transaction.Commit();
        hasMark = true;
    }

    private void RemoveOld(SqliteConnection history)
    {
        history.Execute($"DELETE FROM Events WHERE RowId IN ({TooOld})",
            clock.GetUtcNow().AddDays(-options.HistoryDays).ToMicroseconds());
        history.Execute($"DELETE FROM Events WHERE RowId IN ({Surplus})", options.HistoryEvents);
    }
}
