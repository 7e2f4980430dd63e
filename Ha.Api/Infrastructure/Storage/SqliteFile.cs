using System.Collections.Concurrent;
using Ha.Api.Infrastructure.Hosting;
using Microsoft.Data.Sqlite;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>
/// A SQLite database that may be deleted or damaged while in use. Each use checks the file's identity, and recreates
/// the database if necessary.
/// </summary>
internal sealed class SqliteFile<TContext>(
    string path, Func<DbContextOptions<TContext>, TContext> create, TimeProvider clock, ILogger log)
    : IDisposable where TContext : DbContext
{
    private const int BusyTimeoutSeconds = 2;
    private const int MaxIdle = 8;

    private const string ForgetFrameworkLock =
        """
        CREATE TABLE IF NOT EXISTS "__EFMigrationsLock" ("Id" INTEGER PRIMARY KEY, "Timestamp" TEXT NOT NULL);
        DELETE FROM "__EFMigrationsLock";
        """;

    private readonly Lock gate = new();
    private readonly string connection = new SqliteConnectionStringBuilder
    {
        DataSource = path, DefaultTimeout = BusyTimeoutSeconds, Pooling = true,
    }.ToString();

    // Kept open, because EF Core's setup of a connection takes longer than most queries.
    private readonly ConcurrentQueue<(FileIdentity File, TContext Context)> idle = new();

    private FileIdentity? prepared;
    private DbContextOptions<TContext>? options;

    public string Path => path;

    /// <summary>The number of damaged databases that are retained for diagnosis.</summary>
    public int KeptDamagedFiles { get; init; } = 3;

    /// <summary>How often this instance has created an empty database.</summary>
    public int Creations { get; private set; }

    /// <summary>Runs one unit of work, waiting at most two seconds for another writer.</summary>
    /// <exception cref="SqliteException">The database cannot be used; damage is repaired before the next
    /// use.</exception>
    public T Use<T>(Func<TContext, T> work)
    {
        var file = EnsurePrepared();
        TContext? context = null;
        try
        {
            context = Take(file);
            var result = work(context);
            context.ChangeTracker.Clear();
            if (idle.Count < MaxIdle) idle.Enqueue((file, context));
            else context.Dispose();
            return result;
        }
        catch (Exception error)
        {
            context?.Dispose();
            if (!SqliteFault.IsDamage(error)) throw;
            lock (gate) MoveAside(error);
            throw;
        }
    }

    public void Use(Action<TContext> work) => Use(context =>
    {
        work(context);
        return 0;
    });

    /// <summary>Closing the connections checkpoints the write-ahead log.</summary>
    public void Dispose() => ReleaseConnections();

    private DbContextOptions<TContext> Options() =>
        options ??= new DbContextOptionsBuilder<TContext>().UseSqlite(connection).Options;

    private TContext Take(FileIdentity file)
    {
        while (idle.TryDequeue(out var found))
        {
            if (found.File == file) return found.Context;
            found.Context.Dispose();
        }

        var made = create(Options());
        made.Database.OpenConnection();
        return made;
    }

    private FileIdentity EnsurePrepared()
    {
        if (!gate.TryEnter(TimeSpan.FromSeconds(BusyTimeoutSeconds)))
            throw new IOException($"Database {path} is being made ready; that takes longer than usual.");
        try
        {
            var found = FileIdentity.Of(path);
            if (prepared is { } known && found == known) return known;
            if (prepared is not null) log.DatabaseGone(path);
            PrepareOrReplace(isNew: found is null);
            return prepared ?? throw new IOException($"Database {path} is gone again; something removes it.");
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
        // Two processes must not migrate at once; the framework's own lock survives a power loss and would hang the
        // next start.
        using var migrating =
            new FileStream(path + ".lock", FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        if (isNew) RemoveLogs();
        // SQLite gives its logs the mode that the database has when they are made.
        if (isNew) OwnerOnly.CreateFile(path);
        foreach (var name in new[] { path, path + "-wal", path + "-shm" }) OwnerOnly.Protect(name);
        using var context = create(Options());
        if (!isNew) context.Database.ExecuteSqlRaw(ForgetFrameworkLock);
        if (isNew || !AppliedMigrations.AreComplete(context)) context.Database.Migrate();
        context.Database.ExecuteSqlRaw("PRAGMA journal_mode = WAL");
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

    private void ReleaseConnections()
    {
        while (idle.TryDequeue(out var left)) left.Context.Dispose();
        using var pooled = new SqliteConnection(connection);
        SqliteConnection.ClearPool(pooled);
    }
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
