using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Reports to the agent that this ha-api is running, and to which receivers it fails to deliver.</summary>
internal sealed class SenderReporter(
    SqliteFile<WebhooksContext> file, IncidentSender incidents, DueAlerts alerts, AgentClient agent,
    TimeProvider clock) : BackgroundService
{
    private static readonly TimeSpan StartPoll = TimeSpan.FromMilliseconds(200);

    /// <summary>The current report; null if the receivers are unreadable, so that another node is elected.</summary>
    public AlertSender? Report()
    {
        if (incidents.Receivers is not { } all) return null;
        return new(agent.State.Snapshot?.Node ?? "", all.Count(static receiver => receiver.Enabled),
            [.. all.Where(IsFailing).Select(row => SenderElection.LabelOf(row, all)).Order(StringComparer.Ordinal)]);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            var report = Report();
            try
            {
                if (report is not null)
                    await agent.RequestAsync(new(ControlMethod.AlertSender) { AlertSender = report }, stoppingToken);
            }
            catch (AgentUnavailableException)
            {
                // The agent is down.
            }

            var pause = report is null ? StartPoll : Polling.UntilNext(AlertSender.ReportInterval);
            await Task.Delay(pause, clock, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private bool IsFailing(WebhookRow receiver) => !receiver.Enabled ? receiver.DisabledReason is not null
        : receiver.Content == WebhookContent.Incidents ? incidents.IsFailing(receiver.Id) : EventsFail(receiver);

    private bool EventsFail(WebhookRow receiver)
    {
        // An edit or a successful test ends the failure, and so does a day without attempts.
        var tested = (alerts.LastSuccess(receiver.Id)?.KeptUntil ?? clock.GetUtcNow()) - LedgerEntry.MaxAlertAge;
        var since = Math.Max(receiver.ChangedAtMicroseconds, tested.ToMicroseconds());
        try
        {
            var last = file.Use(outbox => outbox.Deliveries
                .Where(row => row.WebhookId == receiver.Id && row.LastAttemptMicroseconds > since)
                .OrderByDescending(static row => row.LastAttemptMicroseconds)
                .Select(static row => new { row.State, row.Attempts }).FirstOrDefault());
            // Only the sender can deliver the next event, which ends the failure after a dead letter.
            return last is { State: DeliveryState.Pending, Attempts: >= AttemptResult.FailingAfter }
                || (last is { State: DeliveryState.Dead } && SenderElection.SendsEvents(agent.State));
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            return true; // events are sent from the database
        }
    }
}
