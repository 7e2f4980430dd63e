namespace Ha.Core.Engine.Controller;

/// <summary>
/// Rate-limits planning. Hundreds of resources give hundreds of results, and a plan for each would delay heartbeats
/// until peers declared this node dead.
/// </summary>
internal sealed class PlanningPace(EngineOptions options, EngineStep step, NodeTable nodes, Workload work)
{
    /// <summary>The backoff begins after this many consecutive aborted plans.</summary>
    private const int FewReplaced = 4;

    private const int MaxDoublings = 3;

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);

    /// <summary>About three times the cost of planning.</summary>
    private static readonly TimeSpan PausePerResource = TimeSpan.FromMicroseconds(250);

    /// <summary>Silent changes, such as an expiring failure, are noticed within this time.</summary>
    private static readonly TimeSpan MaxTrust = TimeSpan.FromSeconds(1);

    private MonotonicTime nextPlan;
    private MonotonicTime trustedUntil;
    private MonotonicTime? linkLostAt;

    public bool IsPlannedLater()
    {
        if (IsCutOffPerhaps()) return true;
        if (work.MayBegin() && step.At >= nextPlan) return false;
        step.RequestPlanBy(MonotonicTime.Max(nextPlan, step.At));
        return true;
    }

    /// <summary>A large transition needs no new plan while all results are as planned.</summary>
    public bool MayContinue()
    {
        if (!work.IsLarge || step.Plans.HasChanges || linkLostAt is not null || step.At >= trustedUntil) return false;
        step.RequestPlanBy(trustedUntil);
        return true;
    }

    /// <summary>The current transition reflects all known changes.</summary>
    /// <param name="isPlain">Whether it needs no new plan after each action.</param>
    public void Trust(Func<bool> isPlain)
    {
        trustedUntil = work.IsLarge && isPlain() ? step.At + MaxTrust : default;
        step.Plans.NotePlanned();
    }

    /// <summary>
    /// Peers may have lost their links too, so a move waits for their next heartbeat. After the link returns, a peer
    /// that was cut off may still own the address, and gets one heartbeat interval to appear.
    /// </summary>
    public void NoteLink(bool isBack)
    {
        if (!isBack) linkLostAt = step.At;
        else if (nodes.Peers.Any(peer => peer.State == NodeState.Dead))
            nextPlan = MonotonicTime.Max(nextPlan, step.At + options.Keepalive + (options.Keepalive / 4));
    }

    public void NotePlan(int replaced)
    {
        if (work.IsLarge) nextPlan = step.At + (work.Resources * PausePerResource);
        // A repeated failure causes one plan after another.
        if (replaced <= FewReplaced) return;
        var distance = FirstPause * (1 << Math.Min(replaced - FewReplaced, MaxDoublings));
        nextPlan = MonotonicTime.Max(nextPlan, step.At + distance);
    }

    /// <summary>A failover is never delayed.</summary>
    public void Forget() => nextPlan = default;

    private bool IsCutOffPerhaps()
    {
        if (linkLostAt is not { } lost) return false;
        foreach (var peer in nodes.Peers)
        {
            if (!peer.IsAlive || !nodes.IsMember(peer) || peer.Echo.SentAt > lost) continue;
            step.RequestPlanBy(step.At + (options.Keepalive / 4));
            return true;
        }

        linkLostAt = null;
        return false;
    }
}
