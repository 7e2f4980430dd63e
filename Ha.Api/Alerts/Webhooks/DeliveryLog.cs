using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Records messages and their attempts in the database, for the list of deliveries and the status.</summary>
internal sealed class DeliveryLog(
    SqliteFile<WebhooksContext> file, SharedWebhooks shared, TimeProvider clock, ILogger<DeliveryLog> log)
{
    private const int KeptEach = 1000;

    // An unreachable receiver is retried every few seconds, so later failures are logged only at this interval.
    private const int LoggedAttempts = 50;

    /// <summary>Records an attempt, and disables a receiver that no longer exists.</summary>
    public void Record(string webhookId, string messageId, AttemptResult result, DeliveryState state)
    {
        var whyGone = result.Response is { IsDeleted: true } ? result.Error! : "The receiver returned 410 Gone.";
        var now = clock.GetUtcNow().ToMicroseconds();
        var attempts = file.Use(outbox =>
        {
            using var transaction = outbox.Database.BeginTransaction(); // no merge between reading and writing
            var row = outbox.Deliveries
                .SingleOrDefault(one => one.WebhookId == webhookId && one.MessageId == messageId);
            if (row is null) return 0; // the webhook was deleted meanwhile
            row.Attempts++;
            (row.State, row.LastAttemptMicroseconds) = (state, now);
            (row.LastStatus, row.LastError) = (result.Response?.Status, result.Error);
            if (result.IsGone && outbox.Webhooks.Find(webhookId) is { } disabled)
                WebhookRecord.Edit(disabled, now, own => own with { Enabled = false, DisabledReason = whyGone });
            outbox.SaveChanges();
            transaction.Commit();
            return row.Attempts;
        });
        if (result.IsGone)
        {
            shared.Announce();
            log.WebhookGone(webhookId, whyGone);
        }
        else if (state == DeliveryState.Dead) log.WebhookDead(webhookId, messageId, result.Error ?? "");
        else if (state == DeliveryState.Pending && (attempts < LoggedAttempts || attempts % LoggedAttempts == 0))
            log.WebhookFailed(webhookId, messageId, attempts, result.Error ?? "");
    }

    /// <summary>Makes the undelivered incident alerts of a receiver match the given ones.</summary>
    /// <param name="queued">The alerts that this node is going to send.</param>
    /// <param name="rejected">The ids of the dead letters that are still due.</param>
    public void ListIncidentAlerts(string webhookId, IReadOnlyList<OutgoingMessage> queued, string[] rejected) =>
        file.Use(outbox =>
        {
            var ids = queued.Select(static message => message.Id).ToArray();
            var rows = outbox.Deliveries.Where(row => row.WebhookId == webhookId);
            var stored = rows.Where(row => ids.Contains(row.MessageId)
                || (row.Origin == DeliveryOrigin.Incident && row.State != DeliveryState.Delivered)).ToList();
            foreach (var row in stored.Where(static row => row.Origin == DeliveryOrigin.Incident))
            {
                if (ids.Contains(row.MessageId)) row.State = DeliveryState.Pending;
                else if (!rejected.Contains(row.MessageId)) outbox.Deliveries.Remove(row);
            }

            var now = clock.GetUtcNow();
            foreach (var message in queued.ExceptBy(stored.Select(static row => row.MessageId), static one => one.Id))
            {
                outbox.Deliveries.Add(
                    DeliveryRow.Of(webhookId, message, DeliveryOrigin.Incident, now, now + LedgerEntry.MaxAlertAge));
            }

            if (outbox.SaveChanges() > 0) RemoveOld(outbox, webhookId);
        });

    /// <summary>Keeps the most recent delivered messages and dead letters of a receiver.</summary>
    public static void RemoveOld(WebhooksContext outbox, string webhookId)
    {
        foreach (var state in new[] { DeliveryState.Delivered, DeliveryState.Dead })
        {
            var rows = outbox.Deliveries.Where(row => row.WebhookId == webhookId && row.State == state);
            var edge = rows.OrderByDescending(row => row.Id).Skip(KeptEach).Select(row => row.Id).FirstOrDefault();
            if (edge > 0) rows.Where(row => row.Id <= edge).ExecuteDelete();
        }
    }
}
