using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.EntityFrameworkCore.Migrations;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>The statistics database. Plain SQL saves the memory of a model and of compiled queries.</summary>
internal sealed class StatisticsContext(DbContextOptions<StatisticsContext> options) : DbContext(options)
{
    public SqliteConnection Connection => (SqliteConnection)Database.GetDbConnection();

    /// <summary>Runs a statement with the parameters $0, $1, …, and returns the number of changed rows.</summary>
    public int Execute(string sql, params object[] arguments)
    {
        using var command = Command(sql, arguments);
        return command.ExecuteNonQuery();
    }

    /// <summary>The first value of a query; null if there is none.</summary>
    public long? Number(string sql, params object[] arguments)
    {
        using var command = Command(sql, arguments);
        return command.ExecuteScalar() as long?;
    }

    /// <summary>The reader of a query, positioned on each row in turn.</summary>
    public IEnumerable<SqliteDataReader> Rows(string sql, params object[] arguments)
    {
        using var command = Command(sql, arguments);
        using var reader = command.ExecuteReader();
        while (reader.Read()) yield return reader;
    }

    private SqliteCommand Command(string sql, object[] arguments)
    {
        var command = Connection.CreateCommand();
        command.CommandText = sql;
        for (var i = 0; i < arguments.Length; i++) command.Parameters.AddWithValue($"${i}", arguments[i]);
        return command;
    }
}

[DbContext(typeof(StatisticsContext)), Migration("0001_Statistics")]
internal sealed class StatisticsMigration : Migration
{
    protected override void Up(MigrationBuilder migrationBuilder) => migrationBuilder.Sql(
        """
        CREATE TABLE Frames (
            Id INTEGER PRIMARY KEY,
            Origin TEXT NOT NULL,
            Step INTEGER NOT NULL,
            Time INTEGER NOT NULL,
            Coverage BLOB NOT NULL,
            IsProvisional INTEGER NOT NULL,
            UNIQUE (Origin, Step, Time)) STRICT;
        CREATE TABLE Blocks (
            Frame INTEGER NOT NULL,
            FirstSubject TEXT NOT NULL,
            Data BLOB NOT NULL,
            UNIQUE (Frame, FirstSubject)) STRICT;
        CREATE TRIGGER DeleteBlocks AFTER DELETE ON Frames BEGIN DELETE FROM Blocks WHERE Frame = old.Id; END;
        """);
}
