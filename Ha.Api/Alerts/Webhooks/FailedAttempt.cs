using Ha.Api.Infrastructure.Hosting;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>An attempt that is to be repeated.</summary>
/// <param name="Failures">The number of failed attempts in a row, including this one.</param>
/// <param name="Elapsed">The part of the backoff that has already passed.</param>
internal sealed record FailedAttempt(
    AttemptResult Result, DeliveryOrigin Origin, int Failures, TimeSpan Elapsed = default)
{
    // An incident alert is urgent, so the wait grows less than that of an event.
    private const int MaxIncidentSeconds = 30;

    // Nothing announces the end of a network outage, and an attempt that gets no response burdens no receiver.
    private const int MaxIncidentSecondsWithoutResponse = 5;

    /// <summary>The wait until the next attempt.</summary>
    public TimeSpan Backoff(WebhookOptions options)
    {
        var limit = options.LongestRetrySeconds;
        if (Result.RetryAfter(TimeSpan.FromSeconds(limit)) is { } requested) return requested;
        if (Origin == DeliveryOrigin.Incident)
            limit = Math.Min(limit, Result.Response is null ? MaxIncidentSecondsWithoutResponse : MaxIncidentSeconds);
        var seconds = Math.Min(options.FirstRetryMs / 1000.0 * Math.Pow(2, Failures - 1), limit);
        // The jitter keeps nodes that are all failing from retrying at the same moment.
        seconds *= 1 - (Random.Shared.NextDouble() / 4);
        return TimeSpan.FromSeconds(Math.Max(0, seconds - Elapsed.TotalSeconds));
    }
}
