using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Journal;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Cluster.History;

/// <summary>Copies each journal event into the history once, and applies the age and count limits.</summary>
internal sealed class HistoryProjection(SqliteFile<HistoryContext> file, ApiOptions options, TimeProvider clock)
    : IJournalSink
{
    // Each removal is bounded, so that a shortened retention does not lock the database for long.
    internal const string TooOld =
        "SELECT RowId FROM Events WHERE AtMicroseconds < $0 ORDER BY AtMicroseconds LIMIT 10000";

    // Row ids are nearly contiguous; counting would scan the whole table each time.
    internal const string Surplus =
        "SELECT RowId FROM Events WHERE RowId <= (SELECT max(RowId) FROM Events) - $0 ORDER BY RowId LIMIT 10000";

    private static readonly TimeSpan RetentionInterval = TimeSpan.FromMinutes(1);
    private const int RetentionAfterEvents = 1000;
    private long? retentionDoneAt;
    private int sinceRetention;
    private bool hasMark;

    public static void AddTo(IServiceCollection parts)
    {
        parts.AddDatabase<HistoryContext>("history.db", HistoryMigrations.All);
        parts.AddSingleton<HistoryProjection>();
        parts.AddSingleton<IHostedService>(provider => new JournalFollower(provider.GetRequiredService<AgentClient>(),
            provider.GetRequiredService<HistoryProjection>(), provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<JournalFollower>>()));
    }

    public string Name => "the event history";

    public JournalMark ReadMark()
    {
        var mark = file.Use(static history => history.Marks.AsNoTracking().SingleOrDefault());
        hasMark = mark is not null;
        return mark is null ? JournalMark.Beginning : new(mark.Position, mark.EventId);
    }

    public void Take(IReadOnlyList<JournalEntry> entries)
    {
        if (entries.Count > 0) file.Use(history => Append(history, entries));
        sinceRetention += entries.Count;
        if (sinceRetention < RetentionAfterEvents && retentionDoneAt is { } done
            && clock.GetElapsedTime(done) < RetentionInterval) return;
        (retentionDoneAt, sinceRetention) = (clock.GetTimestamp(), 0);
        file.Run(RemoveOld);
    }

    internal static IQueryable<string> Present(HistoryContext history, string[] ids) =>
        history.Events.Select(static row => row.EventId).Where(id => ids.Contains(id));

    private void Append(HistoryContext history, IReadOnlyList<JournalEntry> entries)
    {
        using var transaction = history.Database.BeginTransaction();
        var mark = history.Marks.SingleOrDefault();
        // The follower retries from the start of the journal. Going on would leave out all earlier events.
        if (hasMark && mark is null) throw new IOException("The history was deleted while events were being read.");
        var present = Present(history, [.. entries.Select(static entry => entry.Event.Id)]).ToHashSet();
        history.Events.AddRange(
            entries.Where(entry => present.Add(entry.Event.Id)).Select(static entry => EventRow.Of(entry.Event)));
        mark ??= history.Marks.Add(new() { Id = 1, Epoch = Guid.NewGuid().ToString("N")[..8] }).Entity;
        (mark.Position, mark.EventId) = JournalMark.Of(entries[^1]);
        history.SaveChanges();
        transaction.Commit();
        hasMark = true;
    }

    private int RemoveOld(SqliteConnection history) =>
        history.Execute($"DELETE FROM Events WHERE RowId IN ({TooOld})",
            clock.GetUtcNow().AddDays(-options.HistoryDays).ToMicroseconds())
        + history.Execute($"DELETE FROM Events WHERE RowId IN ({Surplus})", options.HistoryEvents);
}
