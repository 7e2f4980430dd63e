using System.Collections.Concurrent;
using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Infrastructure.Storage;

/// <summary>
/// A database with an EF Core model. The first <see cref="Use{T}"/> builds that, which takes a second and 30 MB, so
/// work that an idle node does uses <see cref="SqliteFile.Run{T}"/>.
/// </summary>
internal sealed class ModelledFile<TContext>(
    string path, ImmutableArray<Migration> migrations, TimeProvider clock, ILogger log)
    : SqliteFile(path, migrations, clock, log) where TContext : DbContext
{
    private const int MaxIdle = 8;

    // Kept open, because EF Core's setup of a connection takes longer than most queries.
    private readonly ConcurrentQueue<IdleContext> idle = new();

    public static void AddTo(IServiceCollection parts, string name, ImmutableArray<Migration> migrations) =>
        parts.AddSingleton(provider => new ModelledFile<TContext>(
            provider.GetRequiredService<ApiOptions>().OwnFile(name), migrations,
            provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<ILogger<TContext>>()));

    /// <inheritdoc cref="SqliteFile.Run{T}"/>
    public T Use<T>(Func<TContext, T> work) => Guarded(file =>
    {
        var context = Take(file);
        try
        {
            var result = work(context);
            context.ChangeTracker.Clear();
            if (idle.Count < MaxIdle) idle.Enqueue(new(file, context));
            else context.Dispose();
            return result;
        }
        catch
        {
            context.Dispose();
            throw;
        }
    });

    public void Use(Action<TContext> work) => Use(context =>
    {
        work(context);
        return 0;
    });

    protected override void ReleaseConnections()
    {
        while (idle.TryDequeue(out var left)) left.Context.Dispose();
        base.ReleaseConnections();
    }

    private TContext Take(FileIdentity file)
    {
        while (idle.TryDequeue(out var found))
        {
            if (found.File == file) return found.Context;
            found.Context.Dispose();
        }

        var options = new DbContextOptionsBuilder<TContext>().UseSqlite(ConnectionString).Options;
        var made = (TContext)Activator.CreateInstance(typeof(TContext), options)!;
        made.Database.OpenConnection();
        return made;
    }

    private sealed record IdleContext(FileIdentity File, TContext Context);
}
