using Ha.Api.Infrastructure.Storage;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Logging.Abstractions;

namespace Ha.Api.Tests;

internal static class DatabaseFiles
{
    /// <summary>A database without a host.</summary>
    public static SqliteFile<T> At<T>(string path, ImmutableArray<Migration> migrations, TimeProvider clock)
        where T : DbContext
    {
        var options = new DbContextOptionsBuilder<T>().UseSqlite(SqliteFile.ConnectionStringOf(path)).Options;
        return new(path, migrations, new PooledDbContextFactory<T>(options), clock, NullLogger.Instance);
    }
}
