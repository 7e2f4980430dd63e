namespace Ha.Web.Client;

/// <summary>
/// Reads from the APIs on behalf of one user. All pages with the same token share it, and responses are cached for <see
/// cref="CacheDuration"/>, so many open pages cause no more requests than one.
/// </summary>
public sealed class ApiReader
{
    public static readonly TimeSpan CacheDuration = TimeSpan.FromSeconds(1);

    private readonly ApiSession session;
    private readonly ImmutableArray<ApiEndpoint> apis;
    private readonly Func<ApiEndpoint> current;
    private readonly TimeProvider time;
    private readonly Lock gate = new();
    private readonly Dictionary<(string Api, string Path), (long At, Task Answer)> recent = [];

    internal ApiReader(
        ApiSession session, ImmutableArray<ApiEndpoint> apis, Func<ApiEndpoint> current, TimeProvider time)
    {
        this.session = session;
        this.apis = apis;
        this.current = current;
        this.time = time;
    }

    /// <summary>Host and port of each API, in the order in which they are tried.</summary>
    public IEnumerable<string> Apis => apis.Select(api => api.Name);

    public Task<ApiResponse<T>> OfOneAsync<T>(string api, string path)
        where T : class
    {
        lock (gate)
        {
            foreach (var old in recent.Where(pair => time.GetElapsedTime(pair.Value.At) >= CacheDuration).ToList())
                recent.Remove(old.Key);

            if (recent.TryGetValue((api, path), out var known) && known.Answer is Task<ApiResponse<T>> response)
                return response;

            // Other pages may share the request, so only the connection's timeouts cancel it.
            response = session.ReadAsync<T>(apis.First(other => other.Name == api), path, CancellationToken.None);
            recent[(api, path)] = (time.GetTimestamp(), response);
            return response;
        }
    }

    /// <summary>Reads from one node, bypassing the shared answers.</summary>
    public Task<ApiResponse<T>> FreshOfOneAsync<T>(string api, string path, CancellationToken cancellationToken)
        where T : class => session.ReadAsync<T>(apis.First(other => other.Name == api), path, cancellationToken);

    /// <summary>Reads cluster-wide data from the API that feeds the page, or from the next one if that fails.</summary>
    /// <param name="body">For a query that does not fit in a URL. The request must have no side effects.</param>
    public Task<ApiResponse<T>> OfAnyAsync<T>(string path, CancellationToken cancellationToken, object? body = null)
        where T : class => WithFailoverAsync(api => session.ReadAsync<T>(api, path, cancellationToken, body));

    /// <summary>Sends a change or its preview, with the same failover as a read.</summary>
    public Task<ApiResponse<T>> SendAsync<T>(ChangeRequest request, CancellationToken cancellationToken)
        where T : class => WithFailoverAsync(api => session.ChangeAsync<T>(api, request, cancellationToken));

    private async Task<ApiResponse<T>> WithFailoverAsync<T>(Func<ApiEndpoint, Task<ApiResponse<T>>> send)
        where T : class
    {
        var first = current();
        var response = await send(first);
        foreach (var api in apis.Where(api => api != first))
        {
            if (response.Fault is not { Kind: ApiFaultKind.Unreachable or ApiFaultKind.NotReady }) break;
            response = await send(api);
        }

        return response;
    }
}

/// <summary>The response or fault of one API.</summary>
/// <param name="Api">Its host and port.</param>
/// <param name="Value">The response; null if the request failed.</param>
public sealed record ApiResponse<T>(string Api, T? Value, ApiFault? Fault)
    where T : class
{
    public string? Node { get; init; }

    /// <summary>The version of the response; null if it has none.</summary>
    public string? Version { get; init; }
}
