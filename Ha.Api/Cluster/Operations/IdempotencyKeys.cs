using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Rest.Requests;
using Ha.Core.Contracts;

namespace Ha.Api.Cluster.Operations;

/// <summary>Maps idempotency keys to their requests for at least a day.</summary>
internal sealed class IdempotencyKeys(
    SqliteFile<OperationsContext> file, TimeProvider clock, ILogger<IdempotencyKeys> log)
{
    private const int RemovedAtOnce = 1000;
    private static readonly TimeSpan KeptFor = TimeSpan.FromDays(2);

    /// <summary>Stores the key and returns its earlier use, if any.</summary>
    public EarlierRequest Remember(string key, string fingerprint)
    {
        try
        {
            return file.Use(kept => Remember(kept, key, fingerprint));
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            // A full disk must not block a switchover; the agent still executes each id only once.
            log.IdempotencyNotKept(error.GetBaseException().Message);
            return EarlierRequest.None;
        }
    }

    public void Complete(string key, string resultId)
    {
        try
        {
            file.Use(kept => kept.Keys.Where(row => row.Key == key)
                .ExecuteUpdate(update => update.SetProperty(row => row.ResultId, resultId)));
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            log.IdempotencyNotKept(error.GetBaseException().Message);
        }
    }

    private EarlierRequest Remember(OperationsContext kept, string key, string fingerprint)
    {
        var now = clock.GetUtcNow();
        var oldest = (now - KeptFor).ToMicroseconds();
        kept.Keys.Where(row => row.CreatedAtMicroseconds < oldest).Take(RemovedAtOnce).ExecuteDelete();
        // Of concurrent requests with the same key, the first write wins.
        kept.Database.ExecuteSql(
            $"""
             INSERT OR IGNORE INTO "Keys" ("Key", "Fingerprint", "CreatedAtMicroseconds")
             VALUES ({key}, {fingerprint}, {now.ToMicroseconds()})
             """);
        var row = kept.Keys.AsNoTracking().Single(found => found.Key == key);
        return new EarlierRequest(row.Fingerprint != fingerprint, row.ResultId);
    }
}

/// <summary>The earlier use of an idempotency key.</summary>
/// <param name="OtherRequest">The key belongs to a request with another path or body.</param>
/// <param name="ResultId">The id that the same request created earlier; null if unknown.</param>
internal readonly record struct EarlierRequest(bool OtherRequest, string? ResultId)
{
    public static readonly EarlierRequest None = new(OtherRequest: false, null);
}

/// <summary>The idempotency key of a request, if it has one.</summary>
/// <param name="Hash">Includes the actor, so that each actor has separate keys.</param>
/// <param name="Fingerprint">Hash of path and body.</param>
internal readonly record struct KeyReading(string? Hash, string? Fingerprint, ProblemError? Error)
{
    private const string Header = TakesIdempotencyKey.Header;
    private const int MaxLength = 255;

    public static readonly KeyReading None = new(null, null, null);

    public static KeyReading From(HttpRequest request, string actor, string content)
    {
        if (!request.Headers.TryGetValue(Header, out var values)) return None;
        return values is [{ Length: >= 1 and <= MaxLength } key] && key.All(c => c is > ' ' and <= '~')
            ? new(Secrets.HashOf($"{actor}\n{key}"), Secrets.HashOf(content), null)
            : new(null, null, new(Header, $"Must be one key of 1 to {MaxLength} visible ASCII characters."));
    }
}
