using System.Runtime.CompilerServices;

namespace Ha.Web.Client;

/// <summary>The periodic reads of one token. Its pages together send one request per path and interval.</summary>
public sealed class SharedReads
{
    /// <summary>An answer that no page has refreshed for this long is not shown while the next one loads.</summary>
    public static readonly TimeSpan MaxOverdue = TimeSpan.FromSeconds(20);

    private static readonly ConditionalWeakTable<ApiReader, SharedReads> OfReader = [];

    private readonly ApiReader reader;
    private readonly Lock gate = new();
    private readonly Dictionary<(string? Api, string Path), Entry> entries = [];

    private SharedReads(ApiReader reader) => this.reader = reader;

    public static SharedReads Of(ApiReader reader) => OfReader.GetValue(reader, static reader => new(reader));

    /// <summary>Returns the latest answer, and refreshes it in the background. Only a first read is pending.</summary>
    /// <param name="path">The API path. Its answer is retained, so it must not contain user input.</param>
    /// <param name="interval">The minimum time between two requests.</param>
    /// <param name="api">The API to read from; null for cluster-wide data.</param>
    public Task<ApiResponse<T>> LatestAsync<T>(string path, DateTimeOffset now, TimeSpan interval, string? api = null)
        where T : class
    {
        lock (gate)
        {
            var entry = entries.GetValueOrDefault((api, path));
            var age = (now - entry?.StartedAt)?.Duration();
            if (entry is null || (entry.Read.IsCompleted && age >= interval))
            {
                // Other pages may wait for the request, so closing one page does not cancel it.
                var read = api is null ? reader.OfAnyAsync<T>(path, CancellationToken.None)
                    : reader.FreshOfOneAsync<T>(api, path, CancellationToken.None);
                entries[(api, path)] = entry = new(now, read, age < interval + MaxOverdue ? entry!.Read : null);
            }

            return (Task<ApiResponse<T>>)(entry.Read.IsCompleted ? entry.Read : entry.Previous ?? entry.Read);
        }
    }

    private sealed record Entry(DateTimeOffset StartedAt, Task Read, Task? Previous);
}
