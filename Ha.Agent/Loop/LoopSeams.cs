using Ha.Core.Engine;

namespace Ha.Agent.Loop;

/// <summary>What the loop wants from an engine.</summary>
/// <param name="Step">Handles one input.</param>
/// <param name="NextDeadline">When time must be advanced at the latest.</param>
/// <param name="SnapshotVersion">Grows when a snapshot would show something new.</param>
/// <param name="Snapshot">The cluster as the engine sees it.</param>
/// <param name="State">What decisions are made from.</param>
internal sealed record LoopEngine(
    Action<ClusterTime, ClusterInput, EffectList> Step,
    Func<MonotonicTime> NextDeadline,
    Func<long> SnapshotVersion,
    Func<ClusterTime, ClusterSnapshot> Snapshot,
    Func<ClusterTime, ClusterState> State)
{
    /// <summary>Whether the other nodes have been told to expect a pause of this one.</summary>
    public Func<bool> IsExcused { get; init; } = static () => false;

    /// <summary>The real one.</summary>
    public static LoopEngine Of(ClusterEngine engine) =>
        new(engine.Step, () => engine.NextDeadline, () => engine.SnapshotVersion, engine.Snapshot,
            engine.State) { IsExcused = () => engine.IsExcused };
}
