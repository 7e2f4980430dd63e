using Ha.Api.Alerts.Settings;
using Ha.Api.Alerts.Webhooks;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Setup;

/// <summary>Retries queued mail when the mail server changes, because the next retry may be 15 minutes away.</summary>
internal sealed class QueuedMailRetry(
    AlertSettingsStore settings, SqliteFile<WebhooksContext> file, WebhookSender events, IncidentSender incidents)
    : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        settings.MailServerChanged += Retry;
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        settings.MailServerChanged -= Retry;
        return Task.CompletedTask;
    }

    private void Retry(object? source, EventArgs change)
    {
        try
        {
            var receivers = file.Use(static outbox => outbox.Webhooks
                .Where(static row => row.Format == WebhookFormat.Mail).Select(static row => row.Id).ToList());
            receivers.ForEach(events.Restart);
            receivers.ForEach(incidents.Retry);
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            // The next regular retry uses the new server.
        }
    }
}
