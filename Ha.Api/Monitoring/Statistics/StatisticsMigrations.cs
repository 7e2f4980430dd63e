using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Monitoring.Statistics;

internal static class StatisticsMigrations
{
    public static readonly ImmutableArray<Migration> All =
    [
        new("0001_Statistics", """
            CREATE TABLE Frames (
                Id INTEGER PRIMARY KEY,
                Origin TEXT NOT NULL,
                Step INTEGER NOT NULL,
                Time INTEGER NOT NULL,
                Coverage BLOB NOT NULL,
                IsProvisional INTEGER NOT NULL,
                UNIQUE (Origin, Step, Time)) STRICT;
            CREATE TABLE Blocks (
                Frame INTEGER NOT NULL,
                FirstSubject TEXT NOT NULL,
                Data BLOB NOT NULL,
                UNIQUE (Frame, FirstSubject)) STRICT;
            CREATE TRIGGER DeleteBlocks AFTER DELETE ON Frames BEGIN DELETE FROM Blocks WHERE Frame = old.Id; END;
            """),
    ];
}
