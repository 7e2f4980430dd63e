using Microsoft.Data.Sqlite;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>Plain SQL with the parameters $0, $1, …</summary>
internal static class Statements
{
    /// <returns>The number of changed rows.</returns>
    public static int Execute(this SqliteConnection database, string sql, params object?[] arguments)
    {
        using var command = Command(database, sql, arguments);
        return command.ExecuteNonQuery();
    }

    /// <summary>The first value of a query; null if there is none.</summary>
    public static long? Number(this SqliteConnection database, string sql, params object?[] arguments)
    {
        using var command = Command(database, sql, arguments);
        return command.ExecuteScalar() as long?;
    }

    /// <summary>The reader of a query, positioned on each row in turn.</summary>
    public static IEnumerable<SqliteDataReader> Rows(
        this SqliteConnection database, string sql, params object?[] arguments)
    {
        using var command = Command(database, sql, arguments);
        using var reader = command.ExecuteReader();
        while (reader.Read()) yield return reader;
    }

    private static SqliteCommand Command(SqliteConnection database, string sql, object?[] arguments)
    {
        var command = database.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < arguments.Length; i++)
            command.Parameters.AddWithValue($"${i}", arguments[i] ?? DBNull.Value);
        return command;
    }
}
