using System.Numerics;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>Stores the frames of all nodes within a size limit. Each method can throw a storage fault.</summary>
internal sealed class FrameStore(ApiOptions options, TimeProvider clock, ILogger<FrameStore> log) : IDisposable
{
    private const int MaxDeletedFrames = 50;

    // Serial use needs only one connection and one page cache.
    private readonly Lock gate = new();
    private readonly SqliteFile file =
        new(options.OwnFile("statistics.db"), StatisticsMigrations.All, clock, log) { KeptDamagedFiles = 1 };

    public long MaxBytes { get; init; } = 450_000_000;

    /// <summary>With less free disk space, the database stops growing: other state is more important.</summary>
    public long ReservedDiskBytes { get; init; } = 200_000_000;

    /// <summary>Changes when a lost or damaged database is replaced.</summary>
    public int Creations => file.Creations;

    public List<string> Origins() => Use(static db =>
        db.Rows("SELECT DISTINCT Origin FROM Frames").Select(static row => row.GetString(0)).ToList());

    /// <summary>The time of the first frame at or after a time; null if there is none.</summary>
    public long? First(string origin, Tier tier, long from) => Use(db => db.Number(
        "SELECT min(Time) FROM Frames WHERE Origin = $0 AND Step = $1 AND Time >= $2", origin, tier.Step, from));

    /// <summary>The time of the last frame before a time; null if there is none.</summary>
    public long? Last(string origin, Tier tier, long to, bool withProvisional = true) => Use(db => db.Number(
        "SELECT max(Time) FROM Frames WHERE Origin = $0 AND Step = $1 AND Time < $2 AND IsProvisional <= $3",
        origin, tier.Step, to, withProvisional));

    /// <summary>Adds or replaces a frame atomically, without its malformed blocks.</summary>
    public void Write(Frame frame, IReadOnlyList<byte[]> blocks) => Use(db =>
    {
        // A power failure may lose the last frames, but no sample waits for the disk.
        db.Execute("PRAGMA synchronous = NORMAL");
        using var transaction = db.BeginTransaction();
        db.Execute("DELETE FROM Frames WHERE Origin = $0 AND Step = $1 AND Time = $2",
            frame.Origin, frame.Step, frame.Time);
        MakeRoom(db, blocks.Count);
        var id = db.Number("INSERT INTO Frames VALUES (NULL, $0, $1, $2, $3, $4); SELECT last_insert_rowid()",
            frame.Origin, frame.Step, frame.Time, frame.Coverage.ToByteArray(), frame.IsProvisional)!.Value;
        foreach (var block in blocks)
        {
            if (Blocks.FirstSubject(block) is { } first)
                db.Execute("REPLACE INTO Blocks VALUES ($0, $1, $2)", id, first, block);
        }

        transaction.Commit();
        return id;
    });

    /// <summary>Adds the subjects of each frame in a period to the table that the caller selects for it.</summary>
    /// <returns>The end of the last frame; the start of the period if it has none.</returns>
    public long Read(
        string origin, Tier tier, (long From, long To) period, SubjectRange subjects, Func<Frame, AmountTable> tableOf)
    {
        const string Sql =
            """
            SELECT Time, Coverage, Data FROM Frames LEFT JOIN Blocks ON Frame = Id AND FirstSubject <= $5
                AND FirstSubject >= (SELECT coalesce(max(b.FirstSubject), '') FROM Blocks b
                    WHERE b.Frame = Id AND b.FirstSubject <= $4)
            WHERE Origin = $0 AND Step = $1 AND Time >= $2 AND Time < $3 ORDER BY Time
            """;
        return Use(db =>
        {
            var end = period.From;
            foreach (var row in db.Rows(Sql, origin, tier.Step, period.From, period.To, subjects.First, subjects.Last))
            {
                var frame = FrameOf(row, origin, tier);
                var table = tableOf(frame);
                if (row[2] is byte[] block) Blocks.AddTo(table, block, subjects);
                end = frame.Time + tier.Step;
            }

            return end;
        });
    }

    /// <summary>The blocks from a position on, until they reach a size.</summary>
    public List<FramePart> ReadParts(string origin, FramePosition from, long to, int bytes) => Use(db =>
    {
        const string Sql =
            """
            SELECT Time, Coverage, Data,
                (SELECT count(*) FROM Blocks b WHERE b.Frame = Id AND b.FirstSubject < Blocks.FirstSubject) AS Part,
                (SELECT count(*) FROM Blocks b WHERE b.Frame = Id)
            FROM Frames CROSS JOIN Blocks ON Frame = Id
            WHERE Origin = $0 AND Step = $1 AND Time >= $2 AND Time < $3 AND (Time > $2 OR Part >= $4)
            ORDER BY Time, FirstSubject
            """;
        List<FramePart> parts = [];
        foreach (var row in db.Rows(Sql, origin, from.Step, from.Time, to, from.Part))
        {
            var position = new FramePosition(from.Step, row.GetInt64(0), row.GetInt32(3));
            parts.Add(new(position, row.GetInt32(4), (byte[])row[1], (byte[])row[2]));
            bytes -= parts[^1].Data.Length + FramePart.OverheadBytes;
            if (bytes <= 0) break;
        }

        return parts;
    });

    /// <summary>Deletes some of the frames before a time.</summary>
    public void Expire(string origin, Tier tier, long before) => Use(db => db.Execute(
        """
        DELETE FROM Frames WHERE Id IN
            (SELECT Id FROM Frames WHERE Origin = $0 AND Step = $1 AND Time < $2 ORDER BY Time LIMIT $3)
        """, origin, tier.Step, before, MaxDeletedFrames));

    public void Dispose() => file.Dispose();

    private static Frame FrameOf(SqliteDataReader row, string origin, Tier tier) =>
        new(origin, tier.Step, row.GetInt64(0), new BigInteger(row[1] as byte[] ?? [], isUnsigned: true));

    private void MakeRoom(SqliteConnection db, int blocks)
    {
        var pages = db.Number("PRAGMA page_count");
        var limit = new DriveInfo(options.OwnDirectory).AvailableFreeSpace < ReservedDiskBytes
            ? pages : MaxBytes / db.Number("PRAGMA page_size");
        for (var i = 0; i < MaxDeletedFrames && pages - db.Number("PRAGMA freelist_count") + blocks > limit; i++)
            db.Execute("DELETE FROM Frames WHERE Id = (SELECT Id FROM Frames ORDER BY Time + Step, Step LIMIT 1)");
    }

    private T Use<T>(Func<SqliteConnection, T> work)
    {
        lock (gate) return file.Run(work);
    }
}
