using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Api.LoadBalancing.Requests;

/// <summary>This node's request log, and its copies of the other nodes' logs. Thread-safe.</summary>
internal sealed class RequestStore(ApiOptions options, TimeProvider clock) : IDisposable
{
    private const string Own = "own", CopyPrefix = "copy-";

    /// <summary>A copy has this fraction of the size limit.</summary>
    private const int CopyShare = 8;

    private readonly string directory = options.OwnFile("requests");
    private readonly Lock gate = new();
    private readonly Dictionary<string, RequestFiles> logs = new(StringComparer.Ordinal);
    private volatile string? writeError;

    private TimeSpan MaxAge => TimeSpan.FromDays(options.RequestLogDays);

    /// <param name="peer">The node that has served the requests; null for this one.</param>
    public void Append(string? peer, ReadOnlySpan<byte> lines)
    {
        try
        {
            lock (gate) Log(NameOf(peer)).Append(lines);
            writeError = null;
        }
        catch (Exception error) when (IsStorageError(error))
        {
            writeError = error.Message;
        }
    }

    /// <summary>Searches this node's own log, or its copy of a peer's.</summary>
    public RequestLogPage Search(RequestLogQuery query, string node, string? peer, CancellationToken cancel)
    {
        var (oldest, error) = (clock.GetUtcNow() - MaxAge, peer is null ? writeError : null);
        var page = new RequestLogPage();
        try
        {
            page = new RequestSearch(query.From > oldest ? query : query with { From = oldest }, peer ?? node)
                .Run(Log(NameOf(peer)), cancel);
        }
        catch (Exception failure) when (IsStorageError(failure))
        {
            error = failure.Message;
        }

        return error is null ? page
            : page with { Warnings = [RequestLogMessages.RequestLogStorageFailed(node, error).Text] };
    }

    /// <summary>Applies the limits to all logs, including those of nodes that have left the cluster.</summary>
    public void Prune()
    {
        try
        {
            foreach (var path in Directory.Exists(directory) ? Directory.GetDirectories(directory) : [])
                Log(Path.GetFileName(path)).Prune();
        }
        catch (Exception error) when (IsStorageError(error))
        {
            writeError = error.Message;
        }
    }

    public void Dispose()
    {
        lock (gate)
        {
            foreach (var log in logs.Values) log.Dispose();
        }
    }

    private static bool IsStorageError(Exception error) => error is IOException or UnauthorizedAccessException;

    private static string NameOf(string? peer) => peer is null ? Own : CopyPrefix + Uri.EscapeDataString(peer);

    private RequestFiles Log(string name)
    {
        var maxBytes = ((long)options.RequestLogMegabytes << 20) / (name == Own ? 1 : CopyShare);
        lock (gate)
        {
            return logs.TryGetValue(name, out var log) ? log
                : logs[name] = new(Path.Join(directory, name), maxBytes, MaxAge, clock);
        }
    }
}
