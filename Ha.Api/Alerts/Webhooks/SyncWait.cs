using System.Diagnostics.CodeAnalysis;
using Ha.Api.Infrastructure.Agent;
using Ha.Api.Infrastructure.Hosting;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// Holds alerts back while this node may lack what other nodes have delivered or merged: after it starts, after a node
/// or its ha-api joins, and after its own isolation ends.
/// </summary>
internal sealed class SyncWait(AgentClient agent, WebhookOptions options, TimeProvider clock) : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock gate = new();
    private readonly long createdAt = clock.GetTimestamp();
    private ClusterSnapshot? last;
    private SyncPeriod? period;

    /// <summary>Raised when a wait starts. Handlers must not block.</summary>
    [SuppressMessage("Design", "MA0046", Justification = "A signal, with neither a sender nor data.")]
    public event Action? Started;

    /// <summary>The snapshot by which alerts may be sent now; null during a wait, and without a live agent.</summary>
    public ClusterSnapshot? Settled()
    {
        lock (gate)
        {
            var (state, before) = (agent.State, last);
            last = state.IsFresh(clock) ? state.Snapshot : null;
            if (last is null) return null;
            var (now, length) = (clock.GetElapsedTime(createdAt), TimeSpan.FromMilliseconds(options.SyncWaitMs));
            if (before is null || (!ReferenceEquals(before, last) && GainsContact(before, last)))
            {
                period = period?.Restarted(now, length) ?? new(now, now);
                Started?.Invoke();
            }

            return period?.IsOver(now, length) == true ? last : null;
        }
    }

    /// <summary>
    /// Whether the nodes before this one have had their turn after the last wait. It ends on all nodes at once, and
    /// their attempts would all succeed.
    /// </summary>
    public bool HasTurn(int place)
    {
        var length = TimeSpan.FromMilliseconds(options.SyncWaitMs) * (1 + (place / 2.0));
        lock (gate) return period?.IsOver(clock.GetElapsedTime(createdAt), length) == true;
    }

    /// <summary>Returns when the current wait is over, or at once without a live agent.</summary>
    public async Task WaitAsync(CancellationToken cancel)
    {
        while (Settled() is null && agent.State.IsFresh(clock)) await Task.Delay(PollInterval, clock, cancel);
    }

    /// <summary>Without a ping node, a node cannot distinguish its isolation from the loss of its peers.</summary>
    public static bool MayBeIsolated(ClusterSnapshot cluster) =>
        IsIsolated(cluster) || cluster.View?.Members.Length == 1;

    /// <summary>Whether the local node is now in contact with a node or an ha-api that was unreachable.</summary>
    internal static bool GainsContact(ClusterSnapshot before, ClusterSnapshot after) =>
        before.Generation != after.Generation || (IsIsolated(before) && !IsIsolated(after))
        || (after.View?.Members ?? []).Except(before.View?.Members ?? []).Any()
        || Joining(after).Except(Joining(before)).Any() || Senders(after).Except(Senders(before)).Any();

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var listener = agent.Listen(eventCapacity: 0);
        while (!stoppingToken.IsCancellationRequested)
        {
            listener.Take();
            Settled();
            await listener.WaitAsync(Polling.UntilNext(ControlProtocol.AliveInterval), stoppingToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static bool IsIsolated(ClusterSnapshot cluster) =>
        cluster.Nodes.Any(node => node.Name == cluster.Node && node.Loss == NodeLoss.Isolated);

    private static IEnumerable<string> Joining(ClusterSnapshot cluster) =>
        cluster.Nodes.Where(static node => node.State == NodeState.Joining).Select(static node => node.Name);

    private static IEnumerable<string> Senders(ClusterSnapshot cluster) =>
        SenderElection.Running(cluster).Select(static sender => sender.Node);
}

/// <summary>One wait, with times of the monotonic clock.</summary>
/// <param name="Start">When it started.</param>
/// <param name="LastRestart">The time from which its length counts.</param>
internal sealed record SyncPeriod(TimeSpan Start, TimeSpan LastRestart)
{
    public bool IsOver(TimeSpan now, TimeSpan length) => now - LastRestart >= length;

    /// <summary>A wait lasts at most three lengths, so that a flapping link cannot suppress all alerts.</summary>
    public SyncPeriod Restarted(TimeSpan now, TimeSpan length) => IsOver(now, length) ? new(now, now)
        : now - Start <= 2 * length ? this with { LastRestart = now } : this;
}
