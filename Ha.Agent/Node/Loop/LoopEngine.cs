using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine;
using Ha.Core.Primitives;

namespace Ha.Agent.Node.Loop;

/// <summary>The loop's interface to the engine.</summary>
/// <param name="NextDeadline">When time must be advanced at the latest.</param>
/// <param name="SnapshotVersion">Grows when a snapshot would show something new.</param>
/// <param name="State">The input of the cluster's decisions.</param>
internal sealed record LoopEngine(
    Action<ClusterTime, ClusterInput, EffectList> Step,
    Func<MonotonicTime> NextDeadline,
    Func<long> SnapshotVersion,
    Func<ClusterTime, ClusterSnapshot> Snapshot,
    Func<ClusterTime, ClusterState> State)
{
    public static LoopEngine Of(ClusterEngine engine) =>
        new(engine.Step, () => engine.NextDeadline, () => engine.SnapshotVersion, engine.Snapshot, engine.State);
}
