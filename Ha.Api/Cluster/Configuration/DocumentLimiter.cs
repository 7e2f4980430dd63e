using Ha.Api.Rest.Problems;
using Ha.Core.Configuration.Reading;

namespace Ha.Api.Cluster.Configuration;

/// <summary>
/// Limits concurrent uploads: each can be megabytes in size, is copied several times, and may arrive slowly.
/// </summary>
internal sealed class DocumentLimiter : IDisposable
{
    public const int MaxConcurrent = 4;

    /// <summary>The timeout for receiving one upload.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly SemaphoreSlim turns = new(MaxConcurrent, MaxConcurrent);

    /// <summary>Acquires a slot, which the caller must release with <see cref="End"/>.</summary>
    public bool TryBegin() => turns.Wait(0);

    public void End() => turns.Release();

    public static ProblemResult Busy => new(ProblemType.Busy, $"{MaxConcurrent} uploads are already in progress.")
    {
        RetryAfter = TimeSpan.FromSeconds(2),
    };

    /// <exception cref="BadHttpRequestException">The upload timed out.</exception>
    public static async Task<ReadOnlyMemory<byte>> ReadAsync(HttpRequest request)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(request.HttpContext.RequestAborted);
        limit.CancelAfter(Limit);
        using var body = new MemoryStream();
        try
        {
            await request.Body.CopyToAsync(body, limit.Token);
        }
        catch (OperationCanceledException late) when (!request.HttpContext.RequestAborted.IsCancellationRequested)
        {
            throw new BadHttpRequestException(
                "The upload timed out.", StatusCodes.Status408RequestTimeout, late);
        }
        return body.GetBuffer().AsMemory(0, (int)body.Length);
    }

    /// <summary>Decodes first, so that masks are looked for in the same text that is validated.</summary>
    public static async Task<ReadOnlyMemory<byte>> ReadConfigurationAsync(HttpRequest request) =>
        ConfigurationReader.ToUtf8((await ReadAsync(request)).Span);

    public void Dispose() => turns.Dispose();
}
