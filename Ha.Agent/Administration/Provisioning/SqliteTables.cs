using SQLitePCL;
using static SQLitePCL.raw;

namespace Ha.Agent.Administration.Provisioning;

/// <summary>Reads another program's SQLite database. Only this loads the library, which ha-api brings.</summary>
internal static class SqliteTables
{
    private const int MaxRows = 100_000;

    /// <summary>The rows of those tables that exist, with every value as text.</summary>
    /// <exception cref="InvalidDataException">The file is no database, or is damaged.</exception>
    public static ILookup<string, Dictionary<string, string>> Read(string path, IEnumerable<string> tables)
    {
        SetProvider(new SQLite3Provider_e_sqlite3());
        // SQLite replays a log by writing to the database, and the original may be read-only or in use.
        var folder = Directory.CreateTempSubdirectory("ha-import-");
        try
        {
            var copy = Path.Join(folder.FullName, "database");
            foreach (var suffix in ((string[])["", "-wal", "-journal"]).Where(suffix => File.Exists(path + suffix)))
            {
                File.Copy(path + suffix, copy + suffix);
                File.SetUnixFileMode(copy + suffix, UnixFileMode.UserRead | UnixFileMode.UserWrite);
            }

            var result = sqlite3_open_v2(copy, out var opened, SQLITE_OPEN_READWRITE, null);
            using var database = opened;
            Check(database, result, SQLITE_OK);
            if (Query(database, "PRAGMA quick_check(1)")[0].Values.Single() != "ok")
                throw new InvalidDataException("it is damaged");
            return Query(database, "SELECT name FROM sqlite_master WHERE type = 'table'")
                .Select(static table => table["name"]).Intersect(tables)
                .SelectMany(name => Query(database, $"SELECT * FROM \"{name}\""), static (name, row) => (name, row))
                .ToLookup(static entry => entry.name, static entry => entry.row);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static List<Dictionary<string, string>> Query(sqlite3 database, string sql)
    {
        Check(database, sqlite3_prepare_v2(database, sql, out var prepared), SQLITE_OK);
        using var statement = prepared;
        List<Dictionary<string, string>> rows = [];
        int result;
        while ((result = sqlite3_step(statement)) == SQLITE_ROW)
        {
            if (rows.Count == MaxRows) throw new InvalidDataException($"a table has more than {MaxRows} rows");
            rows.Add(Enumerable.Range(0, sqlite3_column_count(statement)).ToDictionary(
                column => sqlite3_column_name(statement, column).utf8_to_string(),
                column => sqlite3_column_text(statement, column).utf8_to_string() ?? ""));
        }

        Check(database, result, SQLITE_DONE);
        return rows;
    }

    private static void Check(sqlite3 database, int result, int expected)
    {
        if (result != expected) throw new InvalidDataException(sqlite3_errmsg(database).utf8_to_string());
    }
}
