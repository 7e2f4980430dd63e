using System.Diagnostics;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>Interrupts a slow query, such as a text search in a large table.</summary>
internal static class QueryLimit
{
    private const int Interrupted = 9;

    // SQLite VM instructions between clock checks: well below a millisecond.
    private const int StepsBetweenChecks = 1000;

    /// <summary>Null on timeout.</summary>
    public static T? Run<T>(DbContext context, TimeSpan limit, Func<T> query) where T : class
    {
        context.Database.OpenConnection();
        var connection = ((SqliteConnection)context.Database.GetDbConnection()).Handle;
        var began = Stopwatch.GetTimestamp();
        raw.sqlite3_progress_handler(
            connection, StepsBetweenChecks, _ => Stopwatch.GetElapsedTime(began) > limit ? 1 : 0, null);
        try
        {
            return query();
        }
        catch (SqliteException ended) when (ended.SqliteErrorCode == Interrupted)
        {
            return null;
        }
        finally
        {
            // The connection goes back to a pool.
            raw.sqlite3_progress_handler(connection, 0, null, null);
            context.Database.CloseConnection();
        }
    }
}
