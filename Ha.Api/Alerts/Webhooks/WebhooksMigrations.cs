using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Alerts.Webhooks;

internal static class WebhooksMigrations
{
    public static readonly ImmutableArray<Migration> All =
    [
        new("0001_Webhooks", """
            CREATE TABLE "Webhooks" (
                "Id" TEXT NOT NULL CONSTRAINT "PK_Webhooks" PRIMARY KEY,
                "Url" TEXT NOT NULL,
                "Secret" TEXT NOT NULL,
                "Enabled" INTEGER NOT NULL,
                "DisabledReason" TEXT NULL,
                "MinimumSeverity" INTEGER NOT NULL,
                "Kinds" TEXT NOT NULL,
                "CreatedAtMicroseconds" INTEGER NOT NULL);
            CREATE TABLE "Deliveries" (
                "Id" INTEGER NOT NULL CONSTRAINT "PK_Deliveries" PRIMARY KEY AUTOINCREMENT,
                "WebhookId" TEXT NOT NULL,
                "MessageId" TEXT NOT NULL,
                "Body" TEXT NOT NULL,
                "State" INTEGER NOT NULL,
                "Attempts" INTEGER NOT NULL,
                "CreatedAtMicroseconds" INTEGER NOT NULL,
                "DeadlineMicroseconds" INTEGER NOT NULL,
                "LastAttemptMicroseconds" INTEGER NULL,
                "LastStatus" INTEGER NULL,
                "LastError" TEXT NULL);
            CREATE UNIQUE INDEX "IX_Deliveries_WebhookId_MessageId" ON "Deliveries" ("WebhookId", "MessageId");
            CREATE INDEX "IX_Deliveries_WebhookId_State_Id" ON "Deliveries" ("WebhookId", "State", "Id");
            CREATE TABLE "Marks" (
                "Id" INTEGER NOT NULL CONSTRAINT "PK_Marks" PRIMARY KEY,
                "Position" INTEGER NOT NULL,
                "EventId" TEXT NOT NULL);
            """),
        new("0002_SharedWebhooks", """
            ALTER TABLE "Webhooks" ADD COLUMN "ChangedAtMicroseconds" INTEGER NOT NULL DEFAULT 0;
            CREATE TABLE "RemovedWebhooks" (
                "Id" TEXT NOT NULL CONSTRAINT "PK_RemovedWebhooks" PRIMARY KEY,
                "AtMicroseconds" INTEGER NOT NULL);
            """),
        new("0003_Formats", """
            ALTER TABLE "Webhooks" ADD COLUMN "Format" INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE "Webhooks" ADD COLUMN "Troubles" TEXT NOT NULL DEFAULT '';
            """),
        new("0004_Stamps", """
            ALTER TABLE "Webhooks" ADD COLUMN "TargetAt" INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE "Webhooks" ADD COLUMN "SecretAt" INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE "Webhooks" ADD COLUMN "EnabledAt" INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE "Webhooks" ADD COLUMN "FilterAt" INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE "Webhooks" ADD COLUMN "Replaced" TEXT NOT NULL DEFAULT '';
            UPDATE "Webhooks" SET "TargetAt" = "ChangedAtMicroseconds", "SecretAt" = "ChangedAtMicroseconds",
                "EnabledAt" = "ChangedAtMicroseconds", "FilterAt" = "ChangedAtMicroseconds";
            """),
        new("0005_Names", """
            ALTER TABLE "Webhooks" ADD COLUMN "Name" TEXT NULL;
            ALTER TABLE "Webhooks" ADD COLUMN "NameAt" INTEGER NOT NULL DEFAULT 0;
            """),
        new("0006_ServiceWebhooks", """
            CREATE TABLE "ServiceWebhooks" (
                "Id" TEXT NOT NULL CONSTRAINT "PK_ServiceWebhooks" PRIMARY KEY,
                "Name" TEXT NULL,
                "Url" TEXT NOT NULL,
                "Secret" TEXT NOT NULL,
                "Format" INTEGER NOT NULL,
                "Troubles" TEXT NOT NULL,
                "Enabled" INTEGER NOT NULL,
                "DisabledReason" TEXT NULL,
                "MinimumSeverity" INTEGER NOT NULL,
                "Kinds" TEXT NOT NULL,
                "CreatedAtMicroseconds" INTEGER NOT NULL,
                "ChangedAtMicroseconds" INTEGER NOT NULL,
                "TargetAt" INTEGER NOT NULL,
                "SecretAt" INTEGER NOT NULL,
                "EnabledAt" INTEGER NOT NULL,
                "FilterAt" INTEGER NOT NULL,
                "NameAt" INTEGER NOT NULL,
                "Replaced" TEXT NOT NULL);
            """),
        new("0007_IncidentAlerts", """
            ALTER TABLE "Webhooks" ADD COLUMN "ChosenContent" INTEGER NULL;
            ALTER TABLE "Webhooks" ADD COLUMN "ContentAt" INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE "ServiceWebhooks" ADD COLUMN "ChosenContent" INTEGER NULL;
            ALTER TABLE "ServiceWebhooks" ADD COLUMN "ContentAt" INTEGER NOT NULL DEFAULT 0;
            ALTER TABLE "Deliveries" ADD COLUMN "Title" TEXT NULL;
            ALTER TABLE "Deliveries" ADD COLUMN "Origin" INTEGER NOT NULL DEFAULT 0;
            """),
    ];
}
