using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;
using Polly;
using Polly.Retry;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Makes and repeats the attempts to deliver events and incident alerts, by webhook or by mail.</summary>
internal sealed class DeliveryAttempts(
    WebhookRequest request, MailRequest mail, WebhookOptions options, TimeProvider clock)
{
    private readonly ResiliencePipeline<FailedAttempt?> retries =
        new ResiliencePipelineBuilder<FailedAttempt?> { TimeProvider = clock }
            .AddRetry(new RetryStrategyOptions<FailedAttempt?>
            {
                MaxRetryAttempts = int.MaxValue, // the message's expiry is the limit
                ShouldHandle = static tried => ValueTask.FromResult(tried.Outcome.Result is not null),
                // Polly's own backoff has one upper limit, but here that depends on the message and the response.
                DelayGenerator = tried => ValueTask.FromResult(tried.Outcome.Result?.Backoff(options)),
            })
            .Build();

    /// <summary>Repeats an attempt, with backoff, until it returns no failure.</summary>
    public async Task RetryAsync(
        Func<CancellationToken, ValueTask<FailedAttempt?>> attempt, CancellationToken cancel) =>
        await retries.ExecuteAsync(attempt, cancel);

    /// <summary>Makes one attempt, within a time limit.</summary>
    /// <param name="sending">Awaited when the connection is ready, just before the message leaves.</param>
    /// <exception cref="OperationCanceledException">The caller canceled the attempt.</exception>
    public async Task<AttemptResult> SendAsync(
        WebhookRow webhook, string messageId, string body, CancellationToken cancel, Func<Task>? sending = null)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(options.AttemptSeconds), clock);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel, timeout.Token);
        try
        {
            var response = webhook.Format == WebhookFormat.Mail
                ? await mail.SendAsync(webhook.Url, messageId, body, limit.Token, sending)
                : await request.SendAsync(webhook, messageId, body, limit.Token, sending);
            return new(response, ErrorOf(response));
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException or IOException)
        {
            cancel.ThrowIfCancellationRequested();
            return new(null, error switch
            {
                OperationCanceledException => $"Timed out: no response within {options.AttemptSeconds} s.",
                MailException => error.Message,
                _ => CauseOf(error),
            });
        }
    }

    /// <summary>Why an HTTP request failed. An invalid response is not quoted: it may echo the URL's secret.</summary>
    public static string CauseOf(Exception error) =>
        error is HttpRequestException { HttpRequestError: HttpRequestError.InvalidResponse }
            ? "The response is not valid HTTP. Check the scheme and the port of the URL."
            : error.GetBaseException().Message;

    private static string? ErrorOf(WebhookResponse response) => response switch
    {
        { IsSuccess: true } => null,
        { MailReply: { } reply } => $"The mail server returned {response.Status} {reply}",
        { Remedy: { } remedy } => $"The receiver returned {response.Status}. {remedy}",
        _ => $"The receiver returned {response.Status}.",
    };
}

/// <param name="Response">The response; null if there was none.</param>
/// <param name="Error">Why the attempt failed; null if it succeeded.</param>
internal sealed record AttemptResult(WebhookResponse? Response, string? Error)
{
    /// <summary>After this many consecutive rejections a message is a dead letter, and blocks no others.</summary>
    public const int MaxRejections = 3;

    /// <summary>A receiver is failing after this many failed attempts in a row.</summary>
    public const int FailingAfter = 3;

    public bool IsSuccess => Error is null;

    public bool IsRejection => Response is { IsRefusal: true };

    public bool IsGone => Response is { IsGone: true };

    /// <summary>The delay that the receiver requests, up to a limit; null if it requests none.</summary>
    public TimeSpan? RetryAfter(TimeSpan limit) =>
        Response?.RetryAfter is { } wait && wait > TimeSpan.Zero ? wait < limit ? wait : limit : null;
}
