using Ha.Api.Infrastructure.Hosting;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>
/// A SQLite database that may be deleted or damaged while in use. Each use checks the file's identity, and recreates
/// the database if necessary.
/// </summary>
internal class SqliteFile(string path, ImmutableArray<Migration> migrations, TimeProvider clock, ILogger log)
    : IDisposable
{
    /// <summary>Marks a database as this release's. Releases up to 0.4.0 left the id at 0.</summary>
    public const string SetApplicationId = "PRAGMA application_id = 1";

    private const int BusyTimeoutSeconds = 2;

    private readonly Lock gate = new();
    private readonly string connectionString = ConnectionStringOf(path);
    private FileIdentity? prepared;

    public string Path => path;

    /// <summary>The number of damaged databases that are retained for diagnosis.</summary>
    public int KeptDamagedFiles { get; init; } = 3;

    /// <summary>How often this instance has created an empty database.</summary>
    public int Creations { get; private set; }

    public static string ConnectionStringOf(string path) => new SqliteConnectionStringBuilder
    {
        DataSource = path, DefaultTimeout = BusyTimeoutSeconds, Pooling = true,
    }.ToString();

    /// <summary>Runs one unit of work, waiting at most two seconds for another writer.</summary>
    /// <exception cref="SqliteException">The database cannot be used; damage is repaired before the next
    /// use.</exception>
    public T Run<T>(Func<SqliteConnection, T> work) => Guarded(() =>
    {
        using var database = Open();
        return work(database);
    });

    /// <summary>Closing the connections checkpoints the write-ahead log.</summary>
    public void Dispose() => ReleaseConnections();

    protected T Guarded<T>(Func<T> work)
    {
        EnsurePrepared();
        try
        {
            return work();
        }
        catch (Exception error) when (SqliteFault.IsDamage(error))
        {
            lock (gate) MoveAside(error);
            throw;
        }
    }

    private void ReleaseConnections()
    {
        using var pooled = new SqliteConnection(connectionString);
        SqliteConnection.ClearPool(pooled);
    }

    private SqliteConnection Open()
    {
        var database = new SqliteConnection(connectionString);
        database.Open();
        return database;
    }

    private void EnsurePrepared()
    {
        if (!gate.TryEnter(TimeSpan.FromSeconds(BusyTimeoutSeconds)))
            throw new IOException($"Database {path} is being made ready; that takes longer than usual.");
        try
        {
            var found = FileIdentity.Of(path);
            if (prepared is { } known && found == known) return;
            if (prepared is not null) log.DatabaseGone(path);
            PrepareOrReplace(isNew: found is null);
            if (prepared is null) throw new IOException($"Database {path} is gone again; something removes it.");
        }
        finally
        {
            gate.Exit();
        }
    }

    private void PrepareOrReplace(bool isNew)
    {
        try
        {
            Prepare(isNew);
        }
        catch (SqliteException error) when (SqliteFault.IsDamage(error))
        {
            MoveAside(error);
            Prepare(isNew: true);
        }
    }

    private void Prepare(bool isNew)
    {
        prepared = null;
        ReleaseConnections();
        OwnerOnly.CreateDirectory(System.IO.Path.GetDirectoryName(path)!);
        // Two processes must not migrate at once.
        using var migrating =
            new FileStream(path + ".lock", FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        if (isNew) RemoveLogs();
        // SQLite gives its logs the mode that the database has when they are made.
        if (isNew) OwnerOnly.CreateFile(path);
        foreach (var name in new[] { path, path + "-wal", path + "-shm" }) OwnerOnly.Protect(name);
        using var database = Open();
        database.Execute("PRAGMA journal_mode = WAL");
        if (isNew) database.Execute(SetApplicationId);
        Migration.Apply(database, migrations);
        prepared = FileIdentity.Of(path);
        if (!isNew) return;
        Creations++;
        log.DatabaseCreated(path);
    }

    private void MoveAside(Exception damage)
    {
        prepared = null;
        ReleaseConnections();
        var aside = $"{path}.damaged-{clock.GetUtcNow():yyyyMMdd'T'HHmmssfff}";
        if (File.Exists(path)) File.Move(path, aside);
        RemoveLogs();
        var directory = new DirectoryInfo(System.IO.Path.GetDirectoryName(path)!);
        foreach (var old in directory.GetFiles(System.IO.Path.GetFileName(path) + ".damaged-*")
            .OrderByDescending(file => file.Name, StringComparer.Ordinal).Skip(KeptDamagedFiles)) old.Delete();
        log.DatabaseDamaged(path, damage.GetBaseException().Message, aside);
    }

    // A write-ahead log that belongs to another database file would be played into the new one.
    private void RemoveLogs()
    {
        File.Delete(path + "-wal");
        File.Delete(path + "-shm");
    }
}

/// <summary>The database of an EF Core context.</summary>
internal sealed class SqliteFile<TContext>(
    string path, ImmutableArray<Migration> migrations, IDbContextFactory<TContext> contexts, TimeProvider clock,
    ILogger log) : SqliteFile(path, migrations, clock, log) where TContext : DbContext
{
    /// <inheritdoc cref="SqliteFile.Run{T}"/>
    public T Use<T>(Func<TContext, T> work) => Guarded(() =>
    {
        using var context = contexts.CreateDbContext();
        context.Database.OpenConnection(); // all statements use the same file, even if it is replaced meanwhile
        return work(context);
    });

    public void Use(Action<TContext> work) => Use(context =>
    {
        work(context);
        return 0;
    });
}

internal static class SqliteFault
{
    private const int Corrupt = 11;
    private const int NotADatabase = 26;

    public static bool IsDamage(Exception error) =>
        error.GetBaseException() is SqliteException { SqliteErrorCode: Corrupt or NotADatabase };

    /// <summary>A possibly transient fault: the database is full, locked, read-only or being recreated.</summary>
    public static bool IsStorageFault(Exception error) =>
        error is SqliteException or DbUpdateException or IOException or UnauthorizedAccessException;
}
