using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Api.Infrastructure.Storage;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Requests the outbox summaries of the other nodes through the agents, and answers their requests.</summary>
internal sealed class PeerOutboxes(SqliteFile<WebhooksContext> file, AgentClient agent, ILogger<PeerOutboxes> log)
    : BackgroundService
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock gate = new();
    private (ImmutableHashSet<string> Peers, Task<PeerResponses<OutboxMessage>> Responses)? round;

    /// <summary>The summaries that arrive in time, by node. Concurrent callers share one request.</summary>
    public async Task<Dictionary<string, ImmutableArray<OutboxSummary>>> CollectAsync(
        ImmutableHashSet<string> peers, CancellationToken cancel)
    {
        Task<PeerResponses<OutboxMessage>> current;
        lock (gate)
        {
            if (round is not { Responses.IsCompleted: false } open || !open.Peers.SetEquals(peers))
                round = (peers, QueryAsync(peers));
            current = round.Value.Responses;
        }

        return (await current.WaitAsync(cancel)).Received
            .ToDictionary(static reply => reply.Key, static reply => reply.Value.Summaries!.Value);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        agent.ServePeersAsync(PeerTopics.WebhookStatus, RespondAsync, poll: null, stoppingToken);

    private static OutboxMessage? Parse(string text) => JsonSerializer.Deserialize(text, ApiJson.Shared.OutboxMessage);

    private static PeerMessage Message(OutboxMessage content, string? to = null) =>
        PeerTopics.WebhookStatus.Message(JsonSerializer.Serialize(content, ApiJson.Shared.OutboxMessage), to);

    private async Task<PeerResponses<OutboxMessage>> QueryAsync(IEnumerable<string> peers)
    {
        var id = Guid.NewGuid().ToString("N");
        var responses = new PeerResponses<OutboxMessage>(peers, PeerTopics.WebhookStatus,
            text => Parse(text) is { Summaries: not null } reply && reply.Request == id ? reply : null);
        try
        {
            await agent.QueryPeersAsync(Message(new(id, null)), responses, ReplyTimeout, CancellationToken.None);
        }
        catch (AgentUnavailableException)
        {
            // The nodes without a reply are shown as such.
        }

        return responses;
    }

    private async Task RespondAsync(PeerMessage message, CancellationToken cancel)
    {
        if (message.Node is not { } peer || Parse(message.Text) is not { Summaries: null } request) return;
        try
        {
            var reply = request with { Summaries = file.Use(OutboxSummary.Read) };
            await agent.SendToPeersAsync(Message(reply, peer), cancel);
        }
        catch (Exception error) when (SqliteFault.IsStorageFault(error))
        {
            log.WebhooksHeldUp(error.GetBaseException().Message);
        }
    }
}

/// <summary>A request for outbox summaries, or the reply to it.</summary>
/// <param name="Request">The id of the request.</param>
/// <param name="Summaries">The reply; null in a request.</param>
internal sealed record OutboxMessage(string Request, ImmutableArray<OutboxSummary>? Summaries);
