using System.Diagnostics.CodeAnalysis;
using Ha.Api.Infrastructure.Agent;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>Keeps a copy of the incidents that the local agent retains.</summary>
internal sealed class IncidentFeed(AgentClient agent, TimeProvider clock) : BackgroundService
{
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(500);
    private static readonly RecentIncidents None = new([], null);

    private volatile Fetched? last;

    /// <summary>Raised on the feed's own task after <see cref="Current"/> changed. Handlers must not block.</summary>
    [SuppressMessage("Design", "MA0046", Justification = "A signal, with neither a sender nor data.")]
    public event Action? Changed;

    /// <summary>The unmasked incidents; null until they are fetched, and while the agent is disconnected.</summary>
    public RecentIncidents? Current => last?.Incidents;

    /// <summary>The unmasked incidents, at least as new as the given snapshot.</summary>
    /// <exception cref="AgentUnavailableException">The agent was queried and did not respond.</exception>
    public async Task<RecentIncidents> ReadAsync(ClusterSnapshot snapshot, CancellationToken cancel) =>
        last is { } fetched && fetched.Covers(snapshot) ? fetched.Incidents : await FetchAsync(cancel);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = agent.Listen(eventCapacity: 0);
        while (!stoppingToken.IsCancellationRequested)
        {
            listener.Take();
            var wait = await TryRefreshAsync(stoppingToken)
                ? listener.WaitAsync(Timeout.InfiniteTimeSpan, stoppingToken)
                : Task.Delay(RetryInterval, clock, stoppingToken);
            await wait.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<bool> TryRefreshAsync(CancellationToken cancel)
    {
        try
        {
            if (agent.State is not { Connected: true, Snapshot: { } snapshot }) Publish(null);
            else if (last?.Covers(snapshot) != true)
                Publish(new(snapshot.Generation, snapshot.IncidentsVersion, await FetchAsync(cancel)));
            return true;
        }
        catch (AgentUnavailableException)
        {
            return false; // AgentClient logs the loss of the agent
        }
    }

    private async Task<RecentIncidents> FetchAsync(CancellationToken cancel) =>
        (await agent.RequestAsync(new(ControlMethod.Incidents), cancel)).Incidents ?? None;

    private void Publish(Fetched? next)
    {
        if (ReferenceEquals(last, next)) return;
        last = next;
        Changed?.Invoke();
    }

    private sealed record Fetched(long Generation, long Version, RecentIncidents Incidents)
    {
        public bool Covers(ClusterSnapshot snapshot) =>
            (snapshot.Generation, snapshot.IncidentsVersion) == (Generation, Version);
    }
}
