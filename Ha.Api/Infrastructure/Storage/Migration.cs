using Microsoft.Data.Sqlite;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>One step of a database's schema.</summary>
internal sealed record Migration(string Id, string Sql)
{
    // EF Core's table, because existing databases record their steps in it.
    private const string CreateHistory =
        """
        CREATE TABLE IF NOT EXISTS "__EFMigrationsHistory" (
            "MigrationId" TEXT NOT NULL CONSTRAINT "PK___EFMigrationsHistory" PRIMARY KEY,
            "ProductVersion" TEXT NOT NULL)
        """;

    /// <summary>Applies the steps that a database lacks, each in a transaction.</summary>
    public static void Apply(SqliteConnection database, IEnumerable<Migration> steps)
    {
        database.Execute(CreateHistory);
        var applied = database.Rows("SELECT MigrationId FROM __EFMigrationsHistory")
            .Select(static row => row.GetString(0)).ToHashSet(StringComparer.Ordinal);
        foreach (var (id, sql) in steps.Where(step => !applied.Contains(step.Id)))
        {
            using var transaction = database.BeginTransaction();
            database.Execute(sql);
            database.Execute("INSERT INTO __EFMigrationsHistory VALUES ($0, '10.0.0')", id);
            transaction.Commit();
        }
    }
}
