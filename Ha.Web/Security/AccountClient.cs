using System.Threading.RateLimiting;

namespace Ha.Web.Security;

/// <summary>Passes sign-ins and changes of the own account to an API, which alone verifies them.</summary>
internal sealed class AccountClient(ImmutableArray<ApiEndpoint> apis, TimeProvider time) : IDisposable
{
    // The API limits failures. This keeps one browser from using up the request rate that all browsers share there.
    private const int RequestsPerMinute = 60;
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MethodsKept = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();

    private readonly PartitionedRateLimiter<string> limiter = PartitionedRateLimiter.Create<string, string>(
        static address => RateLimitPartition.GetFixedWindowLimiter(
            address, static _ => new() { PermitLimit = RequestsPerMinute, Window = TimeSpan.FromMinutes(1) }));

    private Task<SignInMethods?>? methods;
    private long methodsAt;

    // Asked first, so that a dead node delays no sign-in.
    private volatile ApiEndpoint responsive = apis[0];

    public static string AddressOf(HttpContext context) =>
        context.Connection.RemoteIpAddress is { IsIPv4MappedToIPv6: true } mapped ? $"{mapped.MapToIPv4()}"
            : $"{context.Connection.RemoteIpAddress}";

    /// <summary>The ways to sign in; null if no API reports them.</summary>
    public Task<SignInMethods?> MethodsAsync()
    {
        lock (gate)
        {
            if (methods is null || (methods.IsCompleted && time.GetElapsedTime(methodsAt) >= MethodsKept))
            {
                methodsAt = time.GetTimestamp();
                methods = FirstAsync<SignInMethods>(ApiSession.Anonymous, "auth/v1/methods");
            }

            return methods;
        }
    }

    /// <summary>The cluster's further networks; null if no API reports them.</summary>
    public Task<AdmittedNetworks?> NetworksAsync() =>
        FirstAsync<AdmittedNetworks>(ApiSession.Anonymous, "auth/v1/networks");

    /// <summary>The holder of a token; null if no API reports one.</summary>
    public Task<Caller?> CallerAsync(string token) => FirstAsync<Caller>(new(token), "api/v1/session");

    /// <summary>Sends a step of a sign-in: a POST if it has a body.</summary>
    public Task<ApiResponse<T>> SignInAsync<T>(HttpContext context, string step, object? body = null)
        where T : class => SendAsync<T>(ApiSession.Anonymous, context,
        new(body is null ? HttpMethod.Get : HttpMethod.Post, $"auth/v1/{step}", body));

    /// <summary>Sends a request about the signed-in user's account.</summary>
    public Task<ApiResponse<T>> OwnAccountAsync<T>(HttpContext context, HttpMethod method, string path, object? body)
        where T : class =>
        SendAsync<T>(new(Session.Token(context.User)), context, new(method, $"api/v1/account{path}", body));

    public void Dispose() => limiter.Dispose();

    private async Task<ApiResponse<T>> SendAsync<T>(ApiSession session, HttpContext context, ClusterCommand request)
        where T : class
    {
        using var lease = limiter.AttemptAcquire(AddressOf(context));
        if (!lease.IsAcquired)
            return new("", null, new(ApiFaultKind.RateLimited, "Too many requests", "Wait a minute and retry."));
        List<ApiResponse<T>> failures = [];
        var first = responsive;
        foreach (var api in apis.OrderBy(api => api != first))
        {
            var response = await session.SendAsync<T>(
                api, request with { For = AddressOf(context) }, context.RequestAborted);
            // A node that has not replicated the user yet rejects the session with 401.
            if (response.Fault is not
                { Status: null or HttpStatusCode.Unauthorized or HttpStatusCode.ServiceUnavailable }) return response;
            failures.Add(response);
        }

        return failures.MaxBy(static response => (int?)response.Fault!.Status ?? 0)!;
    }

    // Requests that are still in progress at the end continue until their own timeout.
    private async Task<T?> FirstAsync<T>(ApiSession session, string path)
        where T : class
    {
        var first = WaitAsync();
        await Task.WhenAny(first.WaitAsync(MaxWait, time));
        return first.IsCompleted ? await first : null;

        async Task<T?> WaitAsync()
        {
            await foreach (var request in Task.WhenEach(
                apis.Select(api => session.ReadAsync<T>(api, path, CancellationToken.None))))
            {
                if (await request is not { Value: { } value } response) continue;
                responsive = apis.First(api => api.Name == response.Api);
                return value;
            }

            return null;
        }
    }
}
