namespace Ha.Api.Tokens;

/// <summary>
/// The service's side of <c>ha-api token --new</c>. It finds a renewal on this node in the files. It receives one from
/// another node as a message, and confirms it by returning that message.
/// </summary>
internal sealed class RenewalListener(TokenStore tokens, AgentClient agent) : BackgroundService
{
    public const string RequestTopic = "token-renewal";
    public const string ConfirmationTopic = "token-renewed";
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Yield();
        using var news = agent.Listen(eventCapacity: 0);
        while (!stoppingToken.IsCancellationRequested)
        {
            tokens.Refresh();
            foreach (var message in news.Take().Messages.Where(static message => message.Topic == RequestTopic))
                await ConfirmAsync(message, stoppingToken);
            await news.WaitAsync(RefreshInterval, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task ConfirmAsync(PeerMessage request, CancellationToken cancel)
    {
        try
        {
            if (JsonSerializer.Deserialize(request.Text, ApiJson.Shared.TokenRecord)
                is not { Id: not null, Sha256: not null } renewal || !tokens.Apply(renewal)) return;
            await agent.RequestAsync(new ControlRequest
            {
                Id = 1, Method = ControlMethod.Tell, Message = request with { Topic = ConfirmationTopic },
            }, cancel);
        }
        catch (Exception error) when (error is JsonException or AgentUnavailableException)
        {
            // The command repeats its request, and then names this node as unconfirmed.
        }
    }
}
