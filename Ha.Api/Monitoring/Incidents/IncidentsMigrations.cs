using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Ha.Api.Monitoring.Incidents;

// Written by hand, without a model snapshot: a test compares their result with the model.
[DbContext(typeof(IncidentsContext)), Migration("0001_Incidents")]
internal sealed class IncidentsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.Sql(
        """
        CREATE TABLE "Incidents" (
            "Id" TEXT NOT NULL CONSTRAINT "PK_Incidents" PRIMARY KEY,
            "SeenAt" INTEGER NOT NULL,
            "Json" TEXT NOT NULL);
        CREATE TABLE "Starts" (
            "Id" TEXT NOT NULL CONSTRAINT "PK_Starts" PRIMARY KEY,
            "Since" INTEGER NOT NULL);
        """);
}
