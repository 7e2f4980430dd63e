using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Monitoring.Incidents;

internal static class IncidentsMigrations
{
    public static readonly ImmutableArray<Migration> All =
    [
        new("0001_Incidents", """
            CREATE TABLE "Incidents" (
                "Id" TEXT NOT NULL CONSTRAINT "PK_Incidents" PRIMARY KEY,
                "SeenAt" INTEGER NOT NULL,
                "Json" TEXT NOT NULL);
            CREATE TABLE "Starts" (
                "Id" TEXT NOT NULL CONSTRAINT "PK_Starts" PRIMARY KEY,
                "Since" INTEGER NOT NULL);
            """),
    ];
}
