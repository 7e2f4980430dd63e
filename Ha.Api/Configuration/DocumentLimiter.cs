using Ha.Api.Problems;

namespace Ha.Api.Configuration;

/// <summary>
/// Lets a few documents in at a time: each may have megabytes, is held several times on its way, and may come slowly.
/// </summary>
internal sealed class DocumentLimiter : IDisposable
{
    /// <summary>Documents at a time.</summary>
    public const int MaxConcurrent = 4;

    /// <summary>How long one may take to arrive.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly SemaphoreSlim turns = new(MaxConcurrent, MaxConcurrent);

    /// <summary>Takes a turn; false when all are taken. The caller gives it back with <see cref="End"/>.</summary>
    public bool TryBegin() => turns.Wait(0);

    /// <summary>Gives a turn back.</summary>
    public void End() => turns.Release();

    /// <summary>What is answered when all turns are taken.</summary>
    public static ProblemResult Busy => new(ProblemType.Busy, $"{MaxConcurrent} uploads are already in progress.")
    {
        RetryAfter = TimeSpan.FromSeconds(2),
    };

    /// <summary>Reads a document.</summary>
    /// <exception cref="BadHttpRequestException">It came too slowly.</exception>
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

    public void Dispose() => turns.Dispose();
}
