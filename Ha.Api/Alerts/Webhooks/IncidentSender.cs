using System.Collections.Concurrent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Sharing;
using Ha.Api.Infrastructure.Storage;
using Ha.Api.Monitoring.Incidents;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Runs one <see cref="IncidentChannel"/> for each receiver, so that a slow one delays no other.</summary>
internal sealed class IncidentSender(
    SqliteFile<WebhooksContext> file, IncidentFeed feed, SyncWait sync, Func<IncidentChannel> newChannel,
    WebhookOptions options) : BackgroundService
{
    /// <summary>While no incident changes, the receivers are read less often. Each attempt reads its own.</summary>
    private const int QuietPolls = 5;

    private readonly Signal changed = new();
    private readonly ConcurrentDictionary<string, (IncidentChannel Channel, Task Step)> channels = new();
    private volatile List<WebhookRow>? receivers;

    /// <summary>The receivers as last read; null if they could never be read.</summary>
    public IReadOnlyList<WebhookRow>? Receivers => receivers;

    public bool IsFailing(string webhookId) => channels.TryGetValue(webhookId, out var own) && own.Channel.IsFailing;

    /// <summary>Retries the undelivered alerts of a receiver immediately.</summary>
    public void Retry(string webhookId)
    {
        if (channels.TryGetValue(webhookId, out var own)) own.Channel.Reset();
        changed.Raise();
    }

    public override void Dispose()
    {
        changed.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        feed.Changed += changed.Raise;
        sync.Started += OnContactGained;
        for (var (poll, seen) = (0L, feed.Current); !stoppingToken.IsCancellationRequested; poll++)
        {
            if (receivers is null || !ReferenceEquals(seen, feed.Current) || poll % QuietPolls == 0)
                (seen, receivers) = (feed.Current, ReadReceivers());
            await StartStepsAsync(receivers ?? [], stoppingToken);
            await changed.WaitAsync(IncidentChannel.UntilNextPoll(options), stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        feed.Changed -= changed.Raise;
        sync.Started -= OnContactGained;
        await Task.WhenAll(channels.Values.Select(static own => own.Step));
    }

    private void OnContactGained()
    {
        foreach (var (channel, _) in channels.Values) channel.OnContactGained();
    }

    private List<WebhookRow>? ReadReceivers()
    {
        try
        {
            return file.Use(static known => known.Webhooks.AsNoTracking().ToList());
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            return receivers; // the last list stays in use, and WebhookSender logs the fault
        }
    }

    private LabelledReceiver? Latest(string id) =>
        ReadReceivers() is { } all && all.Find(receiver => receiver.Id == id) is { } found
            ? new(found, SenderElection.LabelOf(found, all)) : null;

    private async Task StartStepsAsync(List<WebhookRow> all, CancellationToken stop)
    {
        foreach (var (id, (_, step)) in channels)
            if (step.IsCompleted && !all.Exists(receiver => receiver.Id == id)) channels.TryRemove(id, out _);
        foreach (var receiver in all)
        {
            var (channel, step) = channels.GetOrAdd(receiver.Id, _ => (newChannel(), Task.CompletedTask));
            if (!step.IsCompleted) continue;
            await step; // a defect must not pass unnoticed
            var labelled = new LabelledReceiver(receiver, SenderElection.LabelOf(receiver, all));
            channels[receiver.Id] =
                (channel, Task.Run(() => SendAsync(channel, labelled, stop), CancellationToken.None));
        }
    }

    private async Task SendAsync(IncidentChannel channel, LabelledReceiver receiver, CancellationToken stop)
    {
        try
        {
            await channel.SendAsync(receiver, () => Latest(receiver.Row.Id), stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            // The next sender finds the alert still due.
        }
    }
}
