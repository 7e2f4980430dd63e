using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Node.Loop;

/// <summary>Passes operator commands to the engine, and matches its responses to the callers.</summary>
internal sealed class PendingCommands(InputQueue inputs)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(10);

    // At most one per connection, so bounded by the connections.
    private readonly ConcurrentDictionary<long, TaskCompletionSource<CommandAnswer>> waiting = new();
    private long lastTicket;

    /// <exception cref="TimeoutException">The heartbeat loop did not answer in time.</exception>
    public Task<CommandAnswer> SubmitAsync(
        OperatorCommand command, ProposedConfiguration? proposed, CancellationToken cancellation) =>
        SubmitAsync(command, proposed, isCheck: false, cancellation);

    /// <param name="isCheck">Whether the engine only validates the configuration.</param>
    public async Task<CommandAnswer> SubmitAsync(
        OperatorCommand command, ProposedConfiguration? proposed, bool isCheck, CancellationToken cancellation)
    {
        var ticket = Interlocked.Increment(ref lastTicket);
        var response = new TaskCompletionSource<CommandAnswer>(TaskCreationOptions.RunContinuationsAsynchronously);
        waiting[ticket] = response;
        try
        {
            if (!inputs.TryPost(new OperatorCommanded(command, ticket) { Proposed = proposed, IsCheck = isCheck }))
                return new CommandAnswer(null, new CommandRejection(RejectionCode.Busy,
                    $"{InputQueue.MaxCommands} commands are already queued; check 'ha-agent status' and retry"));
            return await response.Task.WaitAsync(Limit, cancellation);
        }
        finally
        {
            waiting.TryRemove(ticket, out _);
        }
    }

    /// <summary>Loop only: the engine's answer.</summary>
    public void Complete(RespondToCommand effect)
    {
        // If the client has disconnected, the operation continues without it.
        if (waiting.TryRemove(effect.Ticket, out var response)) response.TrySetResult(effect.Answer);
    }
}
