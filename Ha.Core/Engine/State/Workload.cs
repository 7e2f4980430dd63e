namespace Ha.Core.Engine.State;

/// <summary>
/// With hundreds of resources one plan or report takes longer than a deadtime of some milliseconds, and each false
/// death calls for the next plan. So a large cluster announces a longer deadtime before such work, and its own again
/// when it rests. Any cluster does so for one heartbeat before its agent collects garbage, and before a planned
/// restart.
/// </summary>
internal sealed class Workload(EngineOptions options, EngineStep step, RunningConfiguration running)
{
    private const int ManyResources = 50;

    /// <summary>About ten times what a plan costs for each.</summary>
    private static readonly TimeSpan SilencePerResource = TimeSpan.FromMilliseconds(1);

    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(2);

    private MonotonicTime busyUntil;
    private MonotonicTime restartUntil;
    private TimeSpan announced = options.Deadtime;
    private long announcedIn;

    public int Resources => Math.Max(running.Active.ResourceCount, options.MinResources);

    /// <summary>Whether they are so many that plans and reports have to be rationed.</summary>
    public bool IsLarge => Resources >= ManyResources;

    /// <summary>The deadtime of a node at work; never shorter than that of ha.cf.</summary>
    public TimeSpan MaxDeadtime => new(Math.Max(
        options.Deadtime.Ticks, Math.Max(StallExpected.MaxDuration.Ticks, Resources * SilencePerResource.Ticks)));

    /// <summary>Whether the others count on a shorter deadtime than this node needs.</summary>
    public bool MustAnnounce => announced < NeededDeadtime;

    /// <summary>Whether the last status asked the others to wait longer than ha.cf says.</summary>
    public bool IsExcused => announced > options.Deadtime;

    /// <summary>Whether the next one will, too.</summary>
    public bool IsAtWork => IsExcused && step.At < busyUntil;

    private TimeSpan NeededDeadtime => step.At < restartUntil ? MaxDeadtime + StallExpected.RestartGrace
        : step.At < busyUntil ? MaxDeadtime : options.Deadtime;

    /// <summary>The agent is about to be restarted, while its resources keep running.</summary>
    public void ExpectRestart() => restartUntil = step.At + StallExpected.RestartWindow;

    /// <summary>Work comes that this node cannot put off.</summary>
    public void Expect()
    {
        if (IsLarge) busyUntil = step.At + Aftermath;
    }

    /// <summary>This node stands still when this step is over.</summary>
    public void ExpectPause() => busyUntil = MonotonicTime.Max(busyUntil, step.At + TimeSpan.FromMicroseconds(1));

    /// <summary>
    /// Effects leave at the end of a step, so the longer deadtime must have been announced in an earlier one.
    /// </summary>
    public bool MayBegin()
    {
        Expect();
        return !MustAnnounce && announcedIn != step.Number;
    }

    public TimeSpan Announce()
    {
        if (MustAnnounce) announcedIn = step.Number;
        return announced = NeededDeadtime;
    }

    /// <summary>The extra delay that a peer's heartbeats may have while either node is busy.</summary>
    public TimeSpan GraceOf(Peer peer) => IsExcused || peer.Deadtime == MaxDeadtime
        ? MaxDeadtime - options.Deadtime : TimeSpan.Zero;
}
