using Ha.Api.Problems;
using Microsoft.AspNetCore.Http.Features;

namespace Ha.Api.Requests;

/// <summary>
/// Refuses what is too large or too much with an answer that arrives: a server that closes while the client still sends
/// is a broken pipe to it, and the answer is lost.
/// </summary>
internal static class LargeRequests
{
    /// <summary>Longest path with its query, bytes.</summary>
    public const int MaxTargetLength = 8 * 1024;

    private const long MaxSkipped = 64 * 1024 * 1024;
    private static readonly TimeSpan SkipLimit = TimeSpan.FromSeconds(10);

    public static void UseLargeRequests(this WebApplication app) => app.Use(static async (context, next) =>
    {
        if (context.Request.Path.Value!.Length + context.Request.QueryString.Value!.Length > MaxTargetLength)
        {
            await ProblemMapping.ForStatus(StatusCodes.Status414UriTooLong).ExecuteAsync(context);
        }
        else if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } body
            && context.Request.ContentLength > body.MaxRequestBodySize)
        {
            body.MaxRequestBodySize = MaxSkipped;
            await ProblemMapping.ForStatus(StatusCodes.Status413PayloadTooLarge).ExecuteAsync(context);
            await context.Response.CompleteAsync();
            // Who waits to be told to go on sends nothing after this answer.
            if (context.Request.Headers.Expect.Count == 0) await SkipAsync(context);
        }
        else
        {
            await next(context);
        }
    });

    private static async Task SkipAsync(HttpContext context)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        limit.CancelAfter(SkipLimit);
        try
        {
            await context.Request.Body.CopyToAsync(Stream.Null, limit.Token);
        }
        catch (Exception gone) when (gone is OperationCanceledException or IOException)
        {
            // It has its answer, or does not want it.
        }
    }
}
