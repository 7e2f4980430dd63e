using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Access.Audit;

internal static class AuditMigrations
{
    public static readonly ImmutableArray<Migration> All =
    [
        new("0001_Audit", """
            CREATE TABLE "Entries" (
                "Id" INTEGER NOT NULL CONSTRAINT "PK_Entries" PRIMARY KEY AUTOINCREMENT,
                "AtMicroseconds" INTEGER NOT NULL,
                "Actor" TEXT NOT NULL,
                "From" TEXT NOT NULL,
                "For" TEXT NULL,
                "What" TEXT NOT NULL,
                "Reason" TEXT NULL,
                "Request" TEXT NOT NULL,
                "Status" INTEGER NOT NULL);
            """),
        new("0002_Targets", """
            ALTER TABLE "Entries" ADD COLUMN "TargetKind" TEXT NULL;
            ALTER TABLE "Entries" ADD COLUMN "TargetName" TEXT NULL;
            ALTER TABLE "Entries" ADD COLUMN "TargetId" TEXT NULL;
            ALTER TABLE "Entries" ADD COLUMN "Changes" TEXT NULL;
            """),
        // The row id is the tag of an entry of version 0.1.0, so a restored backup of that version yields the same keys
        // again. The trigger covers the entries that are written after a downgrade.
        new("0003_Replication", """
            ALTER TABLE "Entries" ADD COLUMN "Node" TEXT NULL;
            ALTER TABLE "Entries" ADD COLUMN "Tag" INTEGER NOT NULL DEFAULT 0;
            UPDATE "Entries" SET "Tag" = "Id";
            CREATE UNIQUE INDEX "IX_Entries_AtMicroseconds_Tag" ON "Entries" ("AtMicroseconds", "Tag");
            CREATE TRIGGER "TR_Entries_Tag" AFTER INSERT ON "Entries" WHEN NEW."Tag" = 0
            BEGIN
                UPDATE "Entries" SET "Tag" = NEW."Id" WHERE "Id" = NEW."Id";
            END;
            """),
    ];
}
