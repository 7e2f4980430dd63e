using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Sends the incident alerts of one receiver. It has no queue: each step recomputes what is due, and it needs no
/// successful write to the disk.
/// </summary>
internal sealed class IncidentChannel(
    DueAlerts alerts, DeliveryLedger ledger, SyncWait sync, DeliveryAttempts attempts, DeliveryLog deliveries,
    WebhookOptions options, TimeProvider clock, ILogger<IncidentChannel> log)
{
    private readonly Lock gate = new();
    private volatile RetryState retries = RetryState.None;
    private volatile bool isReset;
    private volatile bool hasGainedContact;
    private CancellationTokenSource? doubtfulAttempt;
    private long? sentAt;
    private SharedWebhook? settings;
    private DateTimeOffset lastSuccess;
    private long lastAttempt;
    private string? listed;
    private bool hasStorageFault;

    public bool IsFailing => retries.IsFailing;

    private TimeSpan ResponseTime => TimeSpan.FromSeconds(options.AttemptSeconds) / 5;

    /// <summary>Retries everything that is due at the next step, including dead letters.</summary>
    public void Reset() => isReset = true;

    /// <summary>A partition has healed or a node has joined, so the next attempt has no backoff.</summary>
    public void OnContactGained()
    {
        hasGainedContact = true;
        lock (gate)
        {
            // A request that has just left is probably answered soon. Without that answer it would be repeated.
            var left = sentAt is { } at ? ResponseTime - clock.GetElapsedTime(at) : TimeSpan.Zero;
            if (left > TimeSpan.Zero) doubtfulAttempt?.CancelAfter(left);
            else CancelDoubtfulAttempt();
        }
    }

    /// <summary>Makes at most one attempt. Returns true if it succeeded. Steps must not overlap.</summary>
    public async Task<bool> StepAsync(WebhookRow receiver, string label, CancellationToken cancel)
    {
        // Before the alerts are derived, so that they reflect what arrived during the wait.
        var settled = sync.Settled();
        var due = alerts.For(receiver);
        if (due is not null) UpdateRetries(receiver, due);
        alerts.Renew(receiver);

        var queued = due is not null && alerts.IsLocalSender(receiver, label) ? WithoutDeadLetters(due) : [];
        await ListAsync(receiver, queued, cancel);
        if (settled is null || queued is not [var next, ..] || clock.GetElapsedTime(lastAttempt) < retries.Wait
            || !sync.HasTurn(SenderElection.PlaceOf(settled, alerts.SenderOf(receiver, label))))
            return false;
        var message = (await alerts.RenderAsync(receiver, [next], cancel))[0];
        var startedAt = clock.GetTimestamp();
        hasGainedContact = false;
        if (await AttemptAsync(receiver, message, SyncWait.IsIsolated(settled), cancel) is not { } result) return false;

        if (result.IsSuccess) alerts.NoteDelivered(receiver, label, next);
        retries = retries.After(message.Id, result, options);
        lastAttempt = result.Response is null ? startedAt : clock.GetTimestamp(); // a timeout counts as backoff
        var state = result.IsSuccess ? DeliveryState.Delivered
            : result.IsGone || retries.IsDeadLetter(message.Id) ? DeliveryState.Dead : DeliveryState.Pending;
        TryStore(() => deliveries.Record(receiver.Id, message.Id, result, state));
        return result.IsSuccess;
    }

    private void UpdateRetries(WebhookRow receiver, List<IncidentAlert> due)
    {
        var (current, success) = (SharedWebhook.Of(receiver), alerts.LastSuccess(receiver.Id)?.KeptUntil);
        if (isReset || due.Count == 0 || current != settings) (retries, isReset) = (RetryState.None, false);
        else if (success > lastSuccess) retries = retries.Recovered();
        else if (hasGainedContact) (retries, hasGainedContact) = (retries.WithoutWait(), false);
        retries = retries.Keeping(due.Select(static alert => alert.MessageId));
        (settings, lastSuccess) = (current, success ?? lastSuccess);
    }

    // Without its opening, the rest of an incident is not sent either.
    private List<IncidentAlert> WithoutDeadLetters(List<IncidentAlert> due) =>
    [
        .. due.Where(alert => !retries.IsDeadLetter(alert.MessageId)
            && !retries.IsDeadLetter((alert with { Stage = AlertStage.Opened }).MessageId)),
    ];

    private async Task ListAsync(WebhookRow receiver, List<IncidentAlert> queued, CancellationToken cancel)
    {
        string[] rejected = [.. retries.Rejections.Keys.Where(retries.IsDeadLetter)];
        var ids = $"{string.Join(' ', queued.Select(static alert => alert.MessageId))}|{string.Join(' ', rejected)}";
        if (ids == listed) return;
        var messages = await alerts.RenderAsync(receiver, queued, cancel);
        if (TryStore(() => deliveries.ListIncidentAlerts(receiver.Id, messages, rejected))) listed = ids;
    }

    private async Task<AttemptResult?> AttemptAsync(
        WebhookRow receiver, OutgoingMessage message, bool isIsolated, CancellationToken cancel)
    {
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        lock (gate) (doubtfulAttempt, sentAt) = (isIsolated || retries.Failures > 0 ? attempt : null, null);
        ledger.Received += CancelIfAnotherNodeDelivered;
        try
        {
            return sync.Settled() is null ? null
                : await attempts.SendAsync(receiver, message.Id, message.Body, attempt.Token, NoteSending);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return null;
        }
        finally
        {
            ledger.Received -= CancelIfAnotherNodeDelivered;
            lock (gate) doubtfulAttempt = null;
        }

        void NoteSending()
        {
            lock (gate) sentAt = clock.GetTimestamp();
        }

        // While all nodes are failing, all retry, and all would succeed when the network returns.
        void CancelIfAnotherNodeDelivered()
        {
            if (alerts.LastSuccess(receiver.Id)?.KeptUntil > lastSuccess) CancelDoubtfulAttempt();
        }
    }

    // Such an attempt is probably waiting for the network, and would deliver a stale alert when that returns. Other
    // attempts continue: the receiver may already have their message.
    private void CancelDoubtfulAttempt()
    {
        lock (gate) _ = doubtfulAttempt?.CancelAsync();
    }

    private bool TryStore(Action write)
    {
        try
        {
            write();
            hasStorageFault = false;
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            if (!hasStorageFault) log.DeliveriesNotStored(error.GetBaseException().Message);
            hasStorageFault = true;
        }

        return !hasStorageFault;
    }
}
