using System.Net.Http.Headers;
using Ha.Api.Alerts.Webhooks;

namespace Ha.Api.Alerts.CheckIns;

/// <summary>One call to the URL of the dead man's switch. It uses GET, which all common monitors accept.</summary>
internal sealed class CheckInRequest(TargetGuard guard, TimeProvider clock) : IDisposable
{
    public static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(10);
    private const int MaxBodyBytes = 32;
    private const string CheckUrl = "Check the URL, and that the monitor exists and is not paused.";

    // Healthchecks and old versions of Uptime Kuma return these with status 200 for a call that they ignore.
    private static readonly string[] IgnoredBodies = ["OK (not found)", "OK (rate limited)", "{\"ok\":false"];

    private readonly HttpClient client = new(new SocketsHttpHandler
    {
        ConnectCallback = guard.ConnectAsync,
        AllowAutoRedirect = false,
        UseCookies = false,
        UseProxy = false,
        PooledConnectionLifetime = TimeSpan.Zero, // a firewall may silently drop a connection that idles for a minute
    })
    {
        DefaultRequestHeaders =
        {
            UserAgent = { new ProductInfoHeaderValue("ha-api", "1") },
            CacheControl = new() { NoCache = true },
        },
    };

    /// <summary>The HTTP status, and the error if the call failed. The error never contains the URL's path.</summary>
    public async Task<(int? Status, string? Error)> SendAsync(string url, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(TimeLimit, clock);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            using var response = await client.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            var status = (int)response.StatusCode;
            return (status, status switch
            {
                >= 200 and < 300 => await WasIgnoredAsync(response.Content, limit.Token)
                    ? $"The monitor ignored the call. {CheckUrl}" : null,
                >= 300 and < 400 => $"The monitor returned {status}. Redirects are not followed; set the final URL.",
                _ => $"The monitor returned {status}. {CheckUrl}",
            });
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return (null, $"Timed out: no response within {TimeLimit.TotalSeconds:0} s.");
        }
        catch (Exception error) when (error is HttpRequestException or IOException)
        {
            return (null, DeliveryAttempts.CauseOf(error));
        }
    }

    public void Dispose() => client.Dispose();

    private static async Task<bool> WasIgnoredAsync(HttpContent content, CancellationToken cancel)
    {
        await using var stream = await content.ReadAsStreamAsync(cancel);
        var buffer = new byte[MaxBodyBytes];
        var length = await stream.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancel);
        var body = Encoding.UTF8.GetString(buffer, 0, length);
        return IgnoredBodies.Any(start => body.StartsWith(start, StringComparison.Ordinal));
    }
}
