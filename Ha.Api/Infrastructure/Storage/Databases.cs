using Ha.Api.Infrastructure.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Infrastructure.Storage;

internal static class Databases
{
    /// <summary>Registers a context, and its file in the state directory.</summary>
    public static void AddDatabase<TContext>(
        this IServiceCollection parts, string name, ImmutableArray<Migration> migrations) where TContext : DbContext
    {
        // Callers log a storage fault once. EF Core would log each retry, with a stack trace.
        parts.AddPooledDbContextFactory<TContext>((provider, context) => context
            .UseSqlite(SqliteFile.ConnectionStringOf(PathOf(provider))).UseLoggerFactory(NullLoggerFactory.Instance));
        parts.AddSingleton(provider =>
        {
            var contexts = provider.GetRequiredService<IDbContextFactory<TContext>>();
            // The start builds the model, so that no alert or request waits for it.
            using (var context = contexts.CreateDbContext()) _ = context.Model;
            return new SqliteFile<TContext>(PathOf(provider), migrations, contexts,
                provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<ILogger<TContext>>());
        });

        string PathOf(IServiceProvider provider) => provider.GetRequiredService<ApiOptions>().OwnFile(name);
    }
}
