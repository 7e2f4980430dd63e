using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Journal;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.History;

/// <summary>Copies each journal event into the history once, and applies the age and count limits.</summary>
internal sealed class HistoryProjection(SqliteFile<HistoryContext> file, ApiOptions options, TimeProvider clock)
    : IJournalSink
{
    private const int RemovedAtOnce = 10_000;
    private static readonly TimeSpan RetentionInterval = TimeSpan.FromMinutes(1);
    private const int RetentionAfterEvents = 1000;
    private long? retentionDoneAt;
    private int sinceRetention;
    private bool hasMark;

    public static void AddTo(IServiceCollection parts)
    {
        parts.AddSingleton(provider => new SqliteFile<HistoryContext>(
            provider.GetRequiredService<ApiOptions>().OwnFile("history.db"), options => new HistoryContext(options),
            provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<ILogger<HistoryContext>>()));
        parts.AddSingleton<HistoryProjection>();
        parts.AddSingleton<IHostedService>(provider => new JournalFollower(provider.GetRequiredService<AgentClient>(),
            provider.GetRequiredService<HistoryProjection>(), provider.GetRequiredService<TimeProvider>(),
            provider.GetRequiredService<ILogger<JournalFollower>>()));
    }

    public string Name => "the event history";

    public JournalMark ReadMark()
    {
        var mark = file.Use(history => history.Marks.AsNoTracking().SingleOrDefault());
        hasMark = mark is not null;
        return mark?.ToMark() ?? JournalMark.Beginning;
    }

    public void Take(IReadOnlyList<JournalEntry> entries)
    {
        if (entries.Count > 0) file.Use(history => Append(history, entries));
        sinceRetention += entries.Count;
        if (sinceRetention < RetentionAfterEvents && retentionDoneAt is { } done
            && clock.GetElapsedTime(done) < RetentionInterval) return;
        (retentionDoneAt, sinceRetention) = (clock.GetTimestamp(), 0);
        file.Use(RemoveOld);
    }

    private void Append(HistoryContext history, IReadOnlyList<JournalEntry> entries)
    {
        var mark = history.Marks.SingleOrDefault();
        // The follower retries from the start of the journal. Going on would leave out all earlier events.
        if (mark is null && hasMark) throw new IOException("The history was deleted while events were being read.");
        var present = Present(history, [.. entries.Select(entry => entry.Event.Id)]).ToHashSet();
        history.Events.AddRange(
            entries.Where(entry => present.Add(entry.Event.Id)).Select(entry => EventRow.Of(entry.Event)));
        if (mark is null)
        {
            mark = new HistoryMark
            {
                Id = HistoryMark.TheOne, Position = 0, EventId = "", Epoch = Guid.NewGuid().ToString("N")[..8],
            };
            history.Marks.Add(mark);
        }
        (mark.Position, mark.EventId) = JournalMark.Of(entries[^1]);
        history.SaveChanges(); // one transaction: events and mark
        hasMark = true;
    }

    internal static IQueryable<string> Present(HistoryContext history, string[] ids) =>
        history.Events.Where(row => ids.Contains(row.EventId)).Select(row => row.EventId);

    // Bounded per call, so that a shortened retention does not lock the database for long.
    private void RemoveOld(HistoryContext history)
    {
        TooOld(history, clock.GetUtcNow().AddDays(-options.HistoryDays)).ExecuteDelete();
        Surplus(history, options.HistoryEvents).ExecuteDelete();
    }

    internal static IQueryable<EventRow> TooOld(HistoryContext history, DateTimeOffset oldest)
    {
        var since = oldest.ToMicroseconds();
        return history.Events.Where(row => row.AtMicroseconds < since).OrderBy(row => row.AtMicroseconds)
            .Take(RemovedAtOnce);
    }

    // Row ids are nearly contiguous; counting would scan the whole table each time.
    internal static IQueryable<EventRow> Surplus(HistoryContext history, int kept)
    {
        var last = (history.Events.Max(row => (long?)row.RowId) ?? 0) - kept;
        return history.Events.Where(row => row.RowId <= last).OrderBy(row => row.RowId).Take(RemovedAtOnce);
    }
}
