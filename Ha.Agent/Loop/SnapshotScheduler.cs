namespace Ha.Agent.Loop;

/// <summary>
/// Snapshots are taken by the heartbeat loop when something has changed, or somebody asks. One of hundreds of resources
/// takes milliseconds: those get a twentieth of the loop's time, however much changes and however many ask.
/// </summary>
/// <remarks>The loop calls <see cref="Take"/> when it has time, and wakes by <see cref="NextDue"/>.</remarks>
internal sealed class SnapshotScheduler(LoopEngine engine, LoopClocks clocks, Publication publication)
{
    private const int Share = 20;
    private static readonly TimeSpan Cheap = TimeSpan.FromMicroseconds(500);

    // Also what a pause of the machine in the middle of one costs.
    private static readonly TimeSpan MaxRest = TimeSpan.FromMilliseconds(100);

    private MonotonicTime restUntil;
    private long published = -1;

    /// <summary>When one that had to wait is taken.</summary>
    public MonotonicTime NextDue { get; private set; } = MonotonicTime.Never;

    /// <summary>Publishes one, if one is wanted and it is its turn.</summary>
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
