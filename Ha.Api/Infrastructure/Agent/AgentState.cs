using Ha.Core.Contracts;

namespace Ha.Api.Infrastructure.Agent;

/// <summary>The last known state of the agent, replaced with every push.</summary>
/// <param name="Connected">Whether the subscription is active.</param>
/// <param name="ReceivedAt">The monotonic timestamp of the last push.</param>
internal sealed record AgentState(bool Connected, ClusterSnapshot? Snapshot, AliveSign? Alive, long ReceivedAt)
{
    /// <summary>A healthy agent pushes a keepalive every second.</summary>
    private static readonly TimeSpan FreshFor = TimeSpan.FromSeconds(3);

    public static readonly AgentState Nothing = new(Connected: false, null, null, 0);

    /// <summary>The time since the last push, plus any stall of the heartbeat loop.</summary>
    public TimeSpan? Age(TimeProvider clock) => Snapshot is null
        ? null
        : clock.GetElapsedTime(ReceivedAt) + TimeSpan.FromMilliseconds(Alive?.LastLoopMs ?? 0);

    /// <summary>Role probes rely only on a fresh snapshot.</summary>
    public bool IsFresh(TimeProvider clock) => Connected && Age(clock) <= FreshFor;

    public LiveSign Sign(TimeProvider clock) => new(Connected, (long?)Age(clock)?.TotalMilliseconds, Alive);
}
