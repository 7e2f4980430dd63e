using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Keeps an event from being delivered twice after a takeover. Signed webhooks are exempt: their receivers drop
/// duplicates by id.
/// </summary>
internal sealed class DuplicateFilter(DeliveryLedger ledger, SyncWait wait, TimeProvider clock)
{
    /// <summary>Whether a node has delivered the message. Waits for the ledger if that may be incomplete.</summary>
    public async Task<bool> IsDeliveredAsync(WebhookRow webhook, DeliveryRow delivery, CancellationToken cancel)
    {
        if (!Applies(webhook, delivery)) return false;
        await wait.WaitAsync(cancel);
        return ledger.Find(webhook.Id, delivery.MessageId) is not null;
    }

    public void NoteDelivered(WebhookRow webhook, DeliveryRow delivery)
    {
        ledger.NoteResult(webhook);
        if (Applies(webhook, delivery))
            ledger.Add([new(webhook.Id, delivery.MessageId, clock.GetUtcNow() + LedgerEntry.MaxAlertAge)]);
    }

    private static bool Applies(WebhookRow webhook, DeliveryRow delivery) =>
        webhook.Format != WebhookFormat.Signed && delivery.Origin == DeliveryOrigin.Event;
}
