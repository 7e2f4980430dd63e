namespace Ha.Core.Engine.State;

/// <summary>
/// With hundreds of resources one plan or report takes longer than a deadtime of some milliseconds, and each false
/// death calls for the next plan. So a large cluster announces a longer deadtime before such work, and its own again
/// when it rests. Any cluster does so for one heartbeat before its agent collects garbage, and before a planned
/// restart.
/// </summary>
/// <remarks>
/// Whoever has such work asks <see cref="MayBegin"/>, and comes again in the next step when it may not. The status beat
/// sends when <see cref="MustAnnounce"/>, and takes what it says from <see cref="Announce"/>.
/// </remarks>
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

    /// <summary>How many resources count.</summary>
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

    /// <summary>There is work. Effects leave when their step is over, so the others must know from an earlier one.
    /// </summary>
    public bool MayBegin()
    {
        Expect();
        return !MustAnnounce && announcedIn != step.Number;
    }

    /// <summary>The deadtime for the status that is being written.</summary>
    public TimeSpan Announce()
    {
        if (MustAnnounce) announcedIn = step.Number;
        return announced = NeededDeadtime;
    }

    /// <summary>How much later than usual a peer may be heard, because it or this node is at work.</summary>
    public TimeSpan GraceOf(Peer peer) => IsExcused || peer.Deadtime == MaxDeadtime
        ? MaxDeadtime - options.Deadtime : TimeSpan.Zero;
}
