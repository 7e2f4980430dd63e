using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>The undelivered messages of one webhook on one node.</summary>
/// <param name="Id">The webhook id.</param>
/// <param name="Pending">The number of queued messages.</param>
/// <param name="Error">Why the oldest queued message failed; null if it has not.</param>
internal sealed record OutboxSummary(string Id, int Pending, int DeadLetters, string? Error)
{
    private const int MaxError = 300;

    /// <summary>Summarizes the webhooks that have undelivered messages.</summary>
    public static ImmutableArray<OutboxSummary> Read(WebhooksContext outbox)
    {
        // One query: between two, a pending message could become a dead letter and count twice.
        var counts = outbox.Deliveries.Where(row => row.State != DeliveryState.Delivered)
            .GroupBy(row => row.WebhookId, (id, rows) => new
            {
                Id = id, All = rows.Count(), Pending = rows.Count(row => row.State == DeliveryState.Pending),
            }).ToList();
        return [.. counts.Select(count =>
            new OutboxSummary(count.Id, count.Pending, count.All - count.Pending, ErrorOf(outbox, count.Id)))];
    }

    private static string? ErrorOf(WebhooksContext outbox, string id) => outbox.Deliveries
        .Where(row => row.WebhookId == id && row.State == DeliveryState.Pending).OrderBy(row => row.Id)
        .Select(row => row.LastError == null ? null : row.LastError.Substring(0, MaxError)).FirstOrDefault();
}
