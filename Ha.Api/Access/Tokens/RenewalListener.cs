using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.Access.Tokens;

/// <summary>
/// The service's side of <c>ha-api token --new</c>. It finds a renewal on this node in the files. It receives one from
/// another node as a message, and confirms it by returning that message.
/// </summary>
internal sealed class RenewalListener(TokenStore tokens, AgentClient agent) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        agent.ServePeersAsync(PeerTopics.TokenRenewal, ConfirmAsync, tokens.Refresh, stoppingToken);

    private async Task ConfirmAsync(PeerMessage request, CancellationToken cancel)
    {
        if (JsonSerializer.Deserialize(request.Text, ApiJson.Shared.TokenRecord)
            is not { Id: not null, Sha256: not null } renewal || !tokens.Apply(renewal)) return;
        await agent.SendToPeersAsync(request with { Topic = PeerTopics.TokenRenewed.Name }, cancel);
    }
}
