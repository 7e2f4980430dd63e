using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Sends the incident alerts of one receiver. It has no queue: each attempt recomputes what is due, and it needs
/// no successful write to the disk.
/// </summary>
internal sealed class IncidentChannel(
    DueAlerts alerts, DeliveryLedger ledger, SyncWait sync, DeliveryAttempts attempts, DeliveryLog deliveries,
    WebhookOptions options, TimeProvider clock, ILogger<IncidentChannel> log)
{
    private const int MinPollMs = 50;
    private const int MaxPollMs = 1000;

    /// <summary>A connection that takes this long has probably needed a second SYN or ARP request.</summary>
    private static readonly TimeSpan SlowConnection = TimeSpan.FromMilliseconds(900);

    private readonly Lock gate = new();
    private volatile FailureCounts retries = FailureCounts.None;
    private volatile bool isReset;
    private volatile bool hasGainedContact;
    private CancellationTokenSource? doubtfulAttempt;
    private CancellationTokenSource? backoff;
    private long? sentAt;
    private long? dueSince;
    private SharedWebhook? settings;
    private DateTimeOffset lastSuccess;
    private string? listed;
    private bool hasStorageFault;

    public bool IsFailing => retries.IsFailing;

    private TimeSpan ResponseTime => TimeSpan.FromSeconds(options.AttemptSeconds) / 5;

    public static TimeSpan UntilNextPoll(WebhookOptions options) =>
        Polling.UntilNext(TimeSpan.FromMilliseconds(Math.Clamp(options.FirstRetryMs, MinPollMs, MaxPollMs)));

    /// <summary>Retries everything that is due at once, including dead letters.</summary>
    public void Reset()
    {
        isReset = true;
        EndBackoff();
    }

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

    /// <summary>Sends until no alert is due from this node. Calls must not overlap.</summary>
    /// <param name="latest">Reads the receiver again; null once it is deleted.</param>
    public async Task SendAsync(LabelledReceiver receiver, Func<LabelledReceiver?> latest, CancellationToken cancel)
    {
        for (var current = receiver; await NextAsync(current, cancel) is not null; current = latest())
        {
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            lock (gate) backoff = ended;
            try
            {
                await RetryAsync(latest, ended.Token, cancel);
            }
            catch (OperationCanceledException) when (ended.IsCancellationRequested && !cancel.IsCancellationRequested)
            {
                // The next attempt follows at once.
            }
            finally
            {
                lock (gate) backoff = null;
            }
        }
    }

    // Ending the backoff does not cancel an attempt, because the receiver may already have its message.
    private async Task RetryAsync(Func<LabelledReceiver?> latest, CancellationToken ended, CancellationToken cancel)
    {
        using var exclusive = new SemaphoreSlim(1);
        var retrying = attempts.RetryAsync(_ => StepAsync(mayAttempt: true), ended);
        // During a backoff, the list of deliveries stays current, and a change can end the wait.
        while (await Task.WhenAny(retrying, Task.Delay(UntilNextPoll(options), clock, ended)) != retrying
            && !ended.IsCancellationRequested) await StepAsync(mayAttempt: false);
        await retrying;

        async ValueTask<FailedAttempt?> StepAsync(bool mayAttempt)
        {
            await exclusive.WaitAsync(CancellationToken.None); // at most for the time limit of one attempt
            try
            {
                return await NextAsync(latest(), cancel) is { } next && mayAttempt && !ended.IsCancellationRequested
                    ? await DeliverAsync(next, cancel) : null;
            }
            finally
            {
                exclusive.Release();
            }
        }
    }

    /// <summary>Lists what is due, and returns the message that this node may send now, if any.</summary>
    private async Task<NextAlert?> NextAsync(LabelledReceiver? current, CancellationToken cancel)
    {
        if (current is not var (receiver, label))
        {
            EndBackoff();
            return null;
        }

        // Before the alerts are derived, so that they reflect what arrived during the wait.
        var settled = sync.Settled();
        var due = alerts.For(receiver);
        if (due is not null) UpdateRetries(receiver, due);
        alerts.Renew(receiver);
        // Every node counts the group wait, so that a new sender does not begin it again.
        dueSince = due is [_, ..] ? dueSince ?? clock.GetTimestamp() : null;

        var queued = due is not null && alerts.IsLocalSender(receiver, label) ? WithoutDeadLetters(due) : [];
        await ListAsync(receiver, queued, cancel);
        return settled is not null && queued is [var next, ..]
            && clock.GetElapsedTime(dueSince!.Value) >= next.Wait(options)
            && sync.HasTurn(SenderElection.PlaceOf(settled, alerts.SenderOf(receiver, label)))
                ? new(current, next, SyncWait.MayBeIsolated(settled)) : null;
    }

    private async Task<FailedAttempt?> DeliverAsync(NextAlert next, CancellationToken cancel)
    {
        var (receiver, label) = next.Receiver;
        var message = (await alerts.RenderAsync(receiver, [next.Group], cancel))[0];
        var startedAt = clock.GetTimestamp();
        hasGainedContact = false;
        if (await AttemptAsync(receiver, message, next.IsIsolated, cancel) is not { } result) return null;

        if (result.IsSuccess)
        {
            alerts.NoteDelivered(receiver, label, next.Group);
            dueSince = null;
        }

        retries = retries.After(message.Id, result);
        TryStore(() => deliveries.Record(receiver.Id, message.Id, result, retries.StateOf(message.Id, result)));
        return result.IsSuccess ? null : new(result, DeliveryOrigin.Incident, retries.Failures,
            result.Response is null ? clock.GetElapsedTime(startedAt) : TimeSpan.Zero); // a timeout counts as backoff
    }

    private void UpdateRetries(WebhookRow receiver, List<AlertGroup> due)
    {
        var (current, success) = (SharedWebhook.Of(receiver), alerts.LastSuccess(receiver.Id)?.KeptUntil);
        var endsBackoff = true;
        if (isReset || due.Count == 0 || current != settings) (retries, isReset) = (FailureCounts.None, false);
        else if (success > lastSuccess) retries = retries.Recovered();
        else if (hasGainedContact) hasGainedContact = false;
        else endsBackoff = false;
        retries = retries.Keeping(due.Select(static group => group.MessageId));
        (settings, lastSuccess) = (current, success ?? lastSuccess);
        if (endsBackoff) EndBackoff();
    }

    private void EndBackoff()
    {
        lock (gate) _ = backoff?.CancelAsync();
    }

    // Without its opening, the rest of an incident is not sent either.
    private List<AlertGroup> WithoutDeadLetters(List<AlertGroup> due) =>
    [
        .. due.Where(group => !retries.IsDeadLetter(group.MessageId)
            && !retries.IsDeadLetter((group.Alerts[0] with { Stage = AlertStage.Opened }).MessageId)),
    ];

    private async Task ListAsync(WebhookRow receiver, List<AlertGroup> queued, CancellationToken cancel)
    {
        string[] rejected = [.. retries.Rejections.Keys.Where(retries.IsDeadLetter)];
        var ids = $"{string.Join(' ', queued.Select(static group => group.MessageId))}|{string.Join(' ', rejected)}";
        if (ids == listed) return;
        var messages = await alerts.RenderAsync(receiver, queued, cancel);
        if (TryStore(() => deliveries.ListIncidentAlerts(receiver.Id, messages, rejected))) listed = ids;
    }

    private async Task<AttemptResult?> AttemptAsync(
        WebhookRow receiver, OutgoingMessage message, bool isIsolated, CancellationToken cancel)
    {
        using var attempt = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        lock (gate) (doubtfulAttempt, sentAt) = (isIsolated || retries.Failures > 0 ? attempt : null, null);
        var startedAt = clock.GetTimestamp();
        ledger.Received += CancelIfAnotherNodeDelivered;
        try
        {
            return sync.Settled() is null ? null
                : await attempts.SendAsync(receiver, message.Id, message.Body, attempt.Token, PrepareSendingAsync);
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

        // A returning network can reach the receiver before the first heartbeat, which cancels this attempt.
        async Task PrepareSendingAsync()
        {
            if (isIsolated && (retries.Failures > 0 || clock.GetElapsedTime(startedAt) >= SlowConnection))
            {
                var wait = TimeSpan.FromMilliseconds(Math.Min(options.SyncWaitMs, ResponseTime.TotalMilliseconds));
                await Task.Delay(wait, clock, attempt.Token);
            }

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

    private sealed record NextAlert(LabelledReceiver Receiver, AlertGroup Group, bool IsIsolated);
}

/// <param name="Label">The receiver's name in the reports of the nodes.</param>
internal sealed record LabelledReceiver(WebhookRow Row, string Label);
