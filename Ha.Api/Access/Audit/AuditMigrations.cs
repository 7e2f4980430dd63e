using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Ha.Api.Access.Audit;

// Written by hand, without a model snapshot: a test compares its result with the model.
[DbContext(typeof(AuditContext)), Migration("0001_Audit")]
internal sealed class AuditMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.Sql(
        """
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
        """);
}

[DbContext(typeof(AuditContext)), Migration("0002_Targets")]
internal sealed class AuditTargetsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.Sql(
        """
        ALTER TABLE "Entries" ADD COLUMN "TargetKind" TEXT NULL;
        ALTER TABLE "Entries" ADD COLUMN "TargetName" TEXT NULL;
        ALTER TABLE "Entries" ADD COLUMN "TargetId" TEXT NULL;
        ALTER TABLE "Entries" ADD COLUMN "Changes" TEXT NULL;
        """);
}

// The row id is the tag of an entry of version 0.1.0, so a restored backup of that version yields the same keys again.
// The trigger covers the entries that are written after a downgrade.
[DbContext(typeof(AuditContext)), Migration("0003_Replication")]
internal sealed class AuditReplicationMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.Sql(
        """
        ALTER TABLE "Entries" ADD COLUMN "Node" TEXT NULL;
        ALTER TABLE "Entries" ADD COLUMN "Tag" INTEGER NOT NULL DEFAULT 0;
        UPDATE "Entries" SET "Tag" = "Id";
        CREATE UNIQUE INDEX "IX_Entries_AtMicroseconds_Tag" ON "Entries" ("AtMicroseconds", "Tag");
        CREATE TRIGGER "TR_Entries_Tag" AFTER INSERT ON "Entries" WHEN NEW."Tag" = 0
        BEGIN
            UPDATE "Entries" SET "Tag" = NEW."Id" WHERE "Id" = NEW."Id";
        END;
        """);
}
