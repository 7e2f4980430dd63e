namespace Ha.Api.Infrastructure.Storage;

/// <summary>Reads the migration history with plain SQL, because EF Core builds an extra model to read it.</summary>
internal static class AppliedMigrations
{
    /// <summary>Whether the database has every migration of its context.</summary>
    public static bool AreComplete(DbContext context)
    {
        context.Database.OpenConnection();
        try
        {
            using var command = context.Database.GetDbConnection().CreateCommand();
            command.CommandText = "SELECT 1 FROM sqlite_master WHERE name = '__EFMigrationsHistory'";
            if (command.ExecuteScalar() is null) return false;
            command.CommandText = "SELECT MigrationId FROM __EFMigrationsHistory";
            var missing = context.Database.GetMigrations().ToHashSet(StringComparer.Ordinal);
            using var applied = command.ExecuteReader();
            while (applied.Read()) missing.Remove(applied.GetString(0));
            return missing.Count == 0;
        }
        finally
        {
            context.Database.CloseConnection();
        }
    }
}
