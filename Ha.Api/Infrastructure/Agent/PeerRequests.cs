using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Agent;

/// <summary>Both sides of a request to the APIs of the other nodes, which the agents carry.</summary>
internal static class PeerRequests
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    /// <summary>Sends a request, and collects responses until all have arrived or the time is over.</summary>
    /// <exception cref="AgentUnavailableException">The request could not be sent.</exception>
    public static async Task QueryPeersAsync<T>(this AgentClient agent, PeerMessage request,
        PeerResponses<T> responses, TimeSpan timeout, CancellationToken cancel) where T : class
    {
        if (responses.IsComplete) return;
        using var listener = agent.Listen(eventCapacity: 0, responses.Topic.Name);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(timeout);
        try
        {
            await agent.SendToPeersAsync(request, limit.Token);
            while (!responses.IsComplete)
            {
                await listener.WaitAsync(Timeout.InfiniteTimeSpan, limit.Token);
                foreach (var message in listener.Take().Messages) responses.Take(message);
            }
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            // The caller finds the silent nodes in the responses.
        }
    }

    /// <summary>Handles the other nodes' messages of one topic until it is canceled.</summary>
    /// <param name="poll">Runs before each batch of messages, and about once a second.</param>
    public static async Task ServePeersAsync(this AgentClient agent,
        PeerTopic topic, Func<PeerMessage, CancellationToken, Task> handle, Action? poll, CancellationToken cancel)
    {
        using var listener = agent.Listen(eventCapacity: 0, topic.Name);
        while (!cancel.IsCancellationRequested)
        {
            poll?.Invoke();
            foreach (var message in listener.Take().Messages)
            {
                try
                {
                    await handle(message, cancel);
                }
                catch (Exception error)
                    when (error is JsonException or InvalidDataException or AgentUnavailableException)
                {
                    // Another version's format, or the reply cannot be sent. The sender reports the missing reply.
                }
            }

            await listener.WaitAsync(poll is null ? Timeout.InfiniteTimeSpan : Polling.UntilNext(PollInterval), cancel)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
