using Ha.Core.Primitives;

namespace Ha.Agent.Node.Loop;

/// <summary>
/// Takes snapshots on change or request, within a twentieth of the loop's time, because one with hundreds of resources
/// takes milliseconds.
/// </summary>
/// <remarks>The loop calls <see cref="Take"/> when it has time, and wakes by <see cref="NextDue"/>.</remarks>
internal sealed class SnapshotScheduler(LoopEngine engine, LoopClocks clocks, Publication publication)
{
    private const int Share = 20;
    private static readonly TimeSpan Cheap = TimeSpan.FromMicroseconds(500);

    // Also bounds the delay after a stall during a snapshot.
    private static readonly TimeSpan MaxRest = TimeSpan.FromMilliseconds(100);

    private MonotonicTime restUntil;
    private long published = -1;

    public MonotonicTime NextDue { get; private set; } = MonotonicTime.Never;

    /// <summary>Publishes a snapshot if one is needed and the rate limit allows it.</summary>
    public void Take()
    {
        var now = clocks.Now();
        NextDue = now.Monotonic < restUntil ? restUntil : MonotonicTime.Never;
        if (now.Monotonic < restUntil) return;
        var version = engine.SnapshotVersion();
        var (wanted, stateWanted) = (publication.TakeFreshWanted(), publication.TakeStateWanted());
        if (version == published && !wanted && !stateWanted) return;
        published = version;
        publication.Publish(engine.Snapshot(now), stateWanted ? engine.State(now) : null);
        var took = clocks.Now().Monotonic - now.Monotonic;
        if (took > Cheap) restUntil = now.Monotonic + (Share * took < MaxRest ? Share * took : MaxRest);
    }

    /// <summary>Publishes the state in which the engine has halted, without waiting for its turn.</summary>
    public void TakeFinal()
    {
        restUntil = default;
        Take();
    }
}
