using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Drains the outbox with one worker per receiver. Messages are sent in order, each until it is delivered or abandoned,
/// or the webhook changes.
/// </summary>
internal sealed class WebhookSender(
    SqliteFile<WebhooksContext> file, DeliveryAttempts attempts, DeliveryLog deliveries, DuplicateFilter duplicates,
    OutboxSignal signal, AgentClient agent, TimeProvider clock, ILogger<WebhookSender> log) : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan AfterStorageFault = TimeSpan.FromSeconds(1);

    private readonly Lock gate = new();
    private readonly Dictionary<string, Worker> workers = [];

    /// <summary>Retries a changed webhook's pending messages immediately, with the new settings.</summary>
    public void Restart(string webhookId)
    {
        lock (gate)
            if (workers.TryGetValue(webhookId, out var worker)) worker.Restart.Cancel();
        signal.Raise();
    }

    public bool IsSending(string webhookId)
    {
        lock (gate) return workers.TryGetValue(webhookId, out var worker) && !worker.Work.IsCompleted;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                foreach (var receiver in file.Use(Waiting)) StartWorker(SharedWebhook.Of(receiver), stoppingToken);
            }
            catch (Exception error) when (SqliteFault.IsStorageFault(error))
            {
                log.WebhooksHeldUp(error.GetBaseException().Message);
            }
            await signal.WaitAsync(Polling.UntilNext(PollInterval), stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        Task[] last;
        lock (gate) last = [.. workers.Values.Select(worker => worker.Work)];
        await Task.WhenAll(last);
    }

    private static List<WebhookRow> Waiting(WebhooksContext outbox) =>
    [
        .. outbox.Webhooks.AsNoTracking().Where(receiver => receiver.Enabled && outbox.Deliveries.Any(row =>
            row.WebhookId == receiver.Id && row.State == DeliveryState.Pending
            && row.Origin != DeliveryOrigin.Incident)),
    ];

    private void StartWorker(SharedWebhook settings, CancellationToken stop)
    {
        lock (gate)
        {
            if (workers.TryGetValue(settings.Id, out var worker))
            {
                // An edit on another node ends the backoff too.
                if (worker.Settings.Differs(settings)) worker.Restart.Cancel();
                if (!worker.Work.IsCompleted) return;
                worker.Restart.Dispose();
            }
            var restart = CancellationTokenSource.CreateLinkedTokenSource(stop);
            workers[settings.Id] =
                new(settings, Task.Run(() => WorkAsync(settings.Id, restart.Token), CancellationToken.None), restart);
        }
    }

    private async Task WorkAsync(string webhookId, CancellationToken cancel)
    {
        try
        {
            while (!cancel.IsCancellationRequested && file.Use(outbox => Next(outbox, webhookId)) is { } next)
                await DeliverAsync(next.Webhook, next.Delivery, cancel);
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            signal.Raise(); // changed, not finished: the next worker begins at once
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            log.WebhooksHeldUp(error.GetBaseException().Message);
            await Task.Delay(AfterStorageFault, clock, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static (WebhookRow Webhook, DeliveryRow Delivery)? Next(WebhooksContext outbox, string webhookId)
    {
        var webhook = outbox.Webhooks.AsNoTracking().SingleOrDefault(row => row.Id == webhookId && row.Enabled);
        if (webhook is null) return null;
        return outbox.Deliveries.AsNoTracking()
            .Where(row => row.WebhookId == webhookId && row.State == DeliveryState.Pending
                && row.Origin != DeliveryOrigin.Incident)
            .OrderBy(row => row.Id).FirstOrDefault() is { } delivery ? (webhook, delivery) : null;
    }

    private Task DeliverAsync(WebhookRow webhook, DeliveryRow delivery, CancellationToken cancel)
    {
        var deadline = UnixTime.FromMicroseconds(delivery.DeadlineMicroseconds);
        var counts = FailureCounts.None;
        return attempts.RetryAsync(async attempt =>
        {
            // A copy of a node has the node's queue. A machine that turns out to be the node sends it later.
            while (agent.State.Snapshot?.Nodes.Any(static node => node.IsRejected) == true)
                await Task.Delay(PollInterval, clock, attempt);
            var isDelivered = await duplicates.IsDeliveredAsync(webhook, delivery, attempt);
            if (WasChanged(webhook)) Restart(webhook.Id); // cancels this attempt
            if (isDelivered)
            {
                file.Use(outbox => outbox.Deliveries.Where(row => row.Id == delivery.Id).ExecuteDelete());
                return null;
            }

            var result = await attempts.SendAsync(webhook, delivery.MessageId, delivery.Body, attempt);
            if (result.IsSuccess) duplicates.NoteDelivered(webhook, delivery);
            else attempt.ThrowIfCancellationRequested();
            counts = counts.After(delivery.MessageId, result);
            var state = counts.StateOf(delivery.MessageId, result);
            if (state == DeliveryState.Pending && clock.GetUtcNow() >= deadline) state = DeliveryState.Dead;
            deliveries.Record(webhook.Id, delivery.MessageId, result, state);
            return state == DeliveryState.Pending ? new(result, delivery.Origin, counts.Failures) : null;
        }, cancel);
    }

    // Another node may have deleted the webhook, or replaced its address or key, since the last attempt.
    private bool WasChanged(WebhookRow webhook)
    {
        try
        {
            return file.Use(outbox => outbox.Webhooks.AsNoTracking().SingleOrDefault(row => row.Id == webhook.Id))
                is not { } stored || SharedWebhook.Of(stored).Differs(SharedWebhook.Of(webhook));
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            return false; // a storage fault must not hold back an alert
        }
    }

    private sealed record Worker(SharedWebhook Settings, Task Work, CancellationTokenSource Restart);
}
