using Ha.Core.Contracts;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>
/// Takes counters from the next status that the agent reads for its own monitoring. Statistics therefore cause no
/// further query of HAProxy, and no status stays in memory.
/// </summary>
internal sealed class CounterTap
{
    private readonly Lock gate = new();
    private TaskCompletionSource<ImmutableArray<HaproxyStatus>>? waiting;

    public void Offer(ImmutableArray<HaproxyStatus> statuses)
    {
        lock (gate)
        {
            waiting?.SetResult(statuses);
            waiting = null;
        }
    }

    /// <summary>The counters of the next status; empty if none is read within the timeout.</summary>
    public async Task<ImmutableArray<HaproxyCounters>> ReadAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        Task<ImmutableArray<HaproxyStatus>> next;
        lock (gate) next = (waiting ??= new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
        try
        {
            var statuses = await next.WaitAsync(timeout, cancellation);
            return [.. statuses.Select(HaproxyCounters.Of).OfType<HaproxyCounters>()];
        }
        catch (TimeoutException)
        {
            return [];
        }
    }
}
