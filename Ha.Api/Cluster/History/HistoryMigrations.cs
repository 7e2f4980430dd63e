using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Cluster.History;

internal static class HistoryMigrations
{
    public static readonly ImmutableArray<Migration> All =
    [
        new("0001_Events", """
            CREATE TABLE "Events" (
                "RowId" INTEGER NOT NULL CONSTRAINT "PK_Events" PRIMARY KEY AUTOINCREMENT,
                "EventId" TEXT NOT NULL,
                "Node" TEXT NOT NULL,
                "AtMicroseconds" INTEGER NOT NULL,
                "MonotonicMicroseconds" INTEGER NOT NULL,
                "Kind" INTEGER NOT NULL,
                "Severity" INTEGER NOT NULL,
                "Subject" TEXT NOT NULL,
                "Sentence" TEXT NOT NULL,
                "TransitionId" TEXT NULL,
                "Data" TEXT NULL);
            CREATE UNIQUE INDEX "IX_Events_EventId" ON "Events" ("EventId");
            CREATE INDEX "IX_Events_Kind_RowId" ON "Events" ("Kind", "RowId");
            CREATE INDEX "IX_Events_Severity_RowId" ON "Events" ("Severity", "RowId");
            CREATE INDEX "IX_Events_Node_RowId" ON "Events" ("Node", "RowId");
            CREATE INDEX "IX_Events_Subject_RowId" ON "Events" ("Subject", "RowId");
            CREATE INDEX "IX_Events_AtMicroseconds" ON "Events" ("AtMicroseconds");
            CREATE TABLE "Marks" (
                "Id" INTEGER NOT NULL CONSTRAINT "PK_Marks" PRIMARY KEY,
                "Position" INTEGER NOT NULL,
                "EventId" TEXT NOT NULL,
                "Epoch" TEXT NOT NULL);
            """),
        // With these indexes a filtered page reads only the rows that it returns.
        new("0002_FiltersByTime", """
            DROP INDEX "IX_Events_Kind_RowId";
            DROP INDEX "IX_Events_Severity_RowId";
            DROP INDEX "IX_Events_Node_RowId";
            DROP INDEX "IX_Events_Subject_RowId";
            CREATE INDEX "IX_Events_Kind_AtMicroseconds" ON "Events" ("Kind", "AtMicroseconds");
            CREATE INDEX "IX_Events_Severity_AtMicroseconds" ON "Events" ("Severity", "AtMicroseconds");
            CREATE INDEX "IX_Events_Node_AtMicroseconds" ON "Events" ("Node", "AtMicroseconds");
            CREATE INDEX "IX_Events_Subject_AtMicroseconds" ON "Events" ("Subject", "AtMicroseconds");
            """),
    ];
}
