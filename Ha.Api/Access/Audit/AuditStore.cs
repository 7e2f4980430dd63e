using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Access.Audit;

/// <summary>Stores the audit log entries of all nodes in the order of their keys, and applies the retention.</summary>
internal sealed class AuditStore(SqliteFile<AuditContext> file, ApiOptions options, TimeProvider clock)
{
    private const int PruneEvery = 100;

    // Age is measured from this newest entry at the latest, so that a forward jump of the clock deletes nothing.
    private const int AgeReference = 100;

    /// <summary>The limit for the accepted changes of all nodes together.</summary>
    public int MaxEntries { get; init; } = 100_000;

    /// <summary>The separate limit for minor entries, so that they never evict an accepted change.</summary>
    public int MaxMinorEntries { get; init; } = 10_000;

    /// <summary>Stores an entry of this node.</summary>
    public void Add(AuditRow row) => file.Use(audit =>
    {
        audit.Entries.Add(row);
        audit.SaveChanges();
        if (row.Id % PruneEvery == 0) Prune(audit);
    });

    /// <summary>Stores those entries of another node that are new and within the retention.</summary>
    public void Merge(IReadOnlyCollection<AuditRow> rows)
    {
        if (rows.Count == 0) return;
        file.Use(audit =>
        {
            using var transaction = audit.Database.BeginTransaction();
            foreach (var row in rows.DistinctBy(static row => row.Key).OrderBy(static row => row.AtMicroseconds))
            {
                if (!audit.Entries.Any(known => known.AtMicroseconds == row.AtMicroseconds && known.Tag == row.Tag))
                    audit.Entries.Add(row);
            }

            if (audit.SaveChanges() > 0) Prune(audit);
            transaction.Commit();
        });
    }

    public void Prune() => file.Use(Prune);

    /// <summary>The lowest key that the retention allows in a class.</summary>
    public AuditKey Floor(bool isMinor) => file.Use(audit => Floor(audit, isMinor));

    /// <summary>The newest entries of a range, newest first.</summary>
    public List<AuditRow> Newest(AuditRange range, int limit) =>
        file.Use(audit => NewestFirst(In(audit, range)).Take(limit).ToList());

    /// <summary>A filtered page, by descending id.</summary>
    public List<AuditRow> PageByArrival(long before, int limit, AuditFilter filter) =>
        file.Use(audit => filter.Apply(audit.Entries.AsNoTracking()).Where(row => row.Id < before)
            .OrderByDescending(static row => row.Id).Take(limit).ToList());

    /// <summary>A filtered page, newest first.</summary>
    public List<AuditRow> PageByTime(AuditKey before, int limit, AuditFilter filter) =>
        file.Use(audit => NewestFirst(filter.Apply(Between(audit, AuditKey.Start, before))).Take(limit).ToList());

    /// <summary>The key of the n-th newest entry of a range; null if it has fewer entries.</summary>
    public AuditKey? NthNewest(AuditRange range, int n) => file.Use(audit => NthNewest(audit, range, n));

    // The time is part of the sum, because the tags of version 0.1.0 are the same small numbers on every node.
    public AuditDigest Digest(AuditRange range) => file.Use(audit => In(audit, range).GroupBy(static _ => 1)
        .Select(static all => new
        {
            Count = all.Count(), Sum = all.Sum(row => (row.AtMicroseconds + row.Tag) % AuditKey.TagLimit),
        }).SingleOrDefault()) is { } found ? new(range, found.Count, found.Sum) : new(range, 0, 0);

    private void Prune(AuditContext audit)
    {
        foreach (var isMinor in (bool[])[false, true])
            In(audit, new(AuditKey.Start, Floor(audit, isMinor), isMinor)).ExecuteDelete();
    }

    private AuditKey Floor(AuditContext audit, bool isMinor)
    {
        var kept = new AuditRange(AuditKey.Start, AuditKey.End, isMinor);
        if (NthNewest(audit, kept, AgeReference) is { } reference)
        {
            var latest = Math.Min(clock.GetUtcNow().ToMicroseconds(), reference.At);
            kept = kept with { From = new(latest - (options.HistoryDays * TimeSpan.MicrosecondsPerDay), 0) };
        }

        return NthNewest(audit, kept, isMinor ? MaxMinorEntries : MaxEntries) ?? kept.From;
    }

    private static AuditKey? NthNewest(AuditContext audit, AuditRange range, int n) => NewestFirst(In(audit, range))
        .Skip(n - 1).Select(static row => (AuditKey?)new AuditKey(row.AtMicroseconds, row.Tag)).FirstOrDefault();

    private static IQueryable<AuditRow> In(AuditContext audit, AuditRange range) => range.IsMinor
        ? Between(audit, range.From, range.To).Where(static row => row.Tag >= AuditKey.FirstMinorTag)
        : Between(audit, range.From, range.To).Where(static row => row.Tag < AuditKey.FirstMinorTag);

    // The first two conditions let SQLite read only that part of the index.
    private static IQueryable<AuditRow> Between(AuditContext audit, AuditKey from, AuditKey to)
    {
        var ((fromAt, fromTag), (toAt, toTag)) = (from, to);
        return audit.Entries.AsNoTracking().Where(row => row.AtMicroseconds >= fromAt && row.AtMicroseconds <= toAt
            && (row.AtMicroseconds != fromAt || row.Tag >= fromTag) && (row.AtMicroseconds != toAt || row.Tag < toTag));
    }

    private static IQueryable<AuditRow> NewestFirst(IQueryable<AuditRow> rows) =>
        rows.OrderByDescending(static row => row.AtMicroseconds).ThenByDescending(static row => row.Tag);
}
