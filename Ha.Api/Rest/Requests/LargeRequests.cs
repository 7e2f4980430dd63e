using Ha.Api.Rest.Problems;
using Microsoft.AspNetCore.Http.Features;

namespace Ha.Api.Rest.Requests;

/// <summary>
/// Rejects oversized requests so that the response arrives: closing while the client is still sending would give it a
/// broken pipe instead.
/// </summary>
internal static class LargeRequests
{
    /// <summary>The limit of path and query together, in bytes.</summary>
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
            // A client that waits for 100 Continue sends no body after this response.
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
            // The client has the response or has disconnected.
        }
    }
}
