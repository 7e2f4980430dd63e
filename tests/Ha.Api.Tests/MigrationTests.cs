using Ha.Api.Access.Audit;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Cluster.History;
using Ha.Api.Cluster.Operations;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Monitoring.Incidents;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace Ha.Api.Tests;

public sealed class MigrationTests
{
    [Fact]
    public void HandWrittenMigrations_MakeWhatTheModelSays()
    {
        Compare<HistoryContext>(options => new(options), HistoryMigrations.All);
        Compare<OperationsContext>(options => new(options), OperationsMigrations.All);
        Compare<AuditContext>(options => new(options), AuditMigrations.All);
        Compare<IncidentsContext>(options => new(options), IncidentsMigrations.All);
        Compare<WebhooksContext>(options => new(options), WebhooksMigrations.All);
    }

    // Earlier versions can corrupt a database in WAL mode that has several connections.
    [Fact]
    public void BundledSqlite_HasTheFixForTheWalReset()
    {
        using var database = Open();

        var version = database.Rows("SELECT sqlite_version()").Select(static row => row.GetString(0)).Single();

        Assert.True(Version.Parse(version) >= new Version(3, 51, 3), version);
    }

    [Fact]
    public void Migration_RunsOnce_AndOneThatFailsChangesNothing()
    {
        using var database = Open();
        Migration first = new("1", "CREATE TABLE A (X); INSERT INTO A VALUES (1)");
        Migration.Apply(database, [first]);

        Assert.Throws<SqliteException>(
            () => Migration.Apply(database, [first, new("2", "INSERT INTO A VALUES (2); INSERT INTO B VALUES (1)")]));
        Migration.Apply(database, [first, new("2", "INSERT INTO A VALUES (3)")]);

        Assert.Equal([1, 3], database.Rows("SELECT X FROM A").Select(static row => row.GetInt32(0)));
    }

    [Fact]
    public void AppliedMigrations_AreVisibleToEfCore_WhichOlderReleasesMigrateWith()
    {
        using var database = Open();
        Migration.Apply(database, HistoryMigrations.All);

        using var context = new HistoryContext(OptionsOf<HistoryContext>(database));

        Assert.Equal(["0001_Events", "0002_FiltersByTime"], context.Database.GetAppliedMigrations());
    }

    private static SqliteConnection Open()
    {
        var database = new SqliteConnection("Data Source=:memory:");
        database.Open();
        return database;
    }

    private static DbContextOptions<T> OptionsOf<T>(SqliteConnection database) where T : DbContext =>
        new DbContextOptionsBuilder<T>().UseSqlite(database).Options;

    private static void Compare<T>(Func<DbContextOptions<T>, T> create, IEnumerable<Migration> migrations)
        where T : DbContext
    {
        using SqliteConnection migrated = Open(), modelled = Open();
        Migration.Apply(migrated, migrations);
        using var context = create(OptionsOf<T>(modelled));
        context.Database.EnsureCreated();
        Assert.NotEmpty(context.Model.GetEntityTypes());
        Assert.All(context.Model.GetEntityTypes().Select(static entity => entity.GetTableName()!),
            table => Assert.Equal(Shape(modelled, table), Shape(migrated, table)));
    }

    private static List<string> Shape(SqliteConnection database, string table) =>
    [
        .. database.Rows(
            """
            SELECT name || ' ' || type || ' ' || "notnull" || ' ' || pk FROM pragma_table_info($0)
            UNION ALL
            SELECT m.name || ' (' || group_concat(i.name) || ')'
            FROM sqlite_master m JOIN pragma_index_info(m.name) i
            WHERE m.type = 'index' AND m.tbl_name = $0 AND m.name NOT LIKE 'sqlite_%' GROUP BY m.name
            ORDER BY 1
            """, table).Select(static row => row.GetString(0)),
    ];
}
