using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Requests the outbox summaries of the other nodes through the agents, and answers their requests.</summary>
internal sealed class PeerOutboxes(
    SqliteFile<WebhooksContext> file, AgentClient agent, TimeProvider clock, ILogger<PeerOutboxes> log)
    : BackgroundService
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock gate = new();
    private Round? round;

    /// <summary>The summaries that arrive in time, by node. Concurrent callers share one request.</summary>
    public async Task<Dictionary<string, ImmutableArray<OutboxSummary>>> CollectAsync(
        ImmutableHashSet<string> peers, CancellationToken cancel)
    {
        if (peers.IsEmpty) return [];
        Round current;
        lock (gate)
        {
            if (round is null || round.Finished.IsCompleted || !round.Peers.SetEquals(peers))
            {
                var next = round = new Round(peers);
                next.Finished = Task.Run(() => RequestAsync(next), CancellationToken.None);
            }

            current = round;
        }

        await current.Finished.WaitAsync(cancel);
        lock (gate) return new(current.Replies);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        agent.ServePeersAsync(PeerTopics.WebhookStatus, ReceiveAsync, poll: null, stoppingToken);

    private async Task RequestAsync(Round request)
    {
        using var timeout = new CancellationTokenSource(ReplyTimeout, clock);
        try
        {
            await SendAsync(null, new OutboxMessage(request.Id, null), timeout.Token);
            await request.Complete.Task.WaitAsync(timeout.Token);
        }
        catch (Exception error) when (error is OperationCanceledException or AgentUnavailableException)
        {
            // The nodes without a reply are shown as such.
        }
    }

    private async Task ReceiveAsync(PeerMessage message, CancellationToken cancel)
    {
        if (message.Node is not { } peer
            || JsonSerializer.Deserialize(message.Text, ApiJson.Shared.OutboxMessage) is not { } received) return;
        if (received.Summaries is not { } summaries)
        {
            try
            {
                await SendAsync(peer, received with { Summaries = file.Use(OutboxSummary.Read) }, cancel);
            }
            catch (Exception error) when (SqliteFault.IsStorageFault(error))
            {
                log.WebhooksHeldUp(error.GetBaseException().Message);
            }

            return;
        }

        lock (gate)
        {
            if (round is null || round.Id != received.Request || !round.Peers.Contains(peer)) return;
            round.Replies[peer] = summaries;
            if (round.Replies.Count == round.Peers.Count) round.Complete.TrySetResult();
        }
    }

    private async Task SendAsync(string? node, OutboxMessage message, CancellationToken cancel)
    {
        var text = JsonSerializer.Serialize(message, ApiJson.Shared.OutboxMessage);
        await agent.SendToPeersAsync(PeerTopics.WebhookStatus.Message(text, node), cancel);
    }

    private sealed class Round(ImmutableHashSet<string> peers)
    {
        public string Id { get; } = Guid.NewGuid().ToString("N");

        public ImmutableHashSet<string> Peers => peers;

        public Dictionary<string, ImmutableArray<OutboxSummary>> Replies { get; } = [];

        public TaskCompletionSource Complete { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Finished { get; set; } = Task.CompletedTask;
    }
}

/// <summary>A request for outbox summaries, or the reply to it.</summary>
/// <param name="Request">The id of the request.</param>
/// <param name="Summaries">The reply; null in a request.</param>
internal sealed record OutboxMessage(string Request, ImmutableArray<OutboxSummary>? Summaries);
