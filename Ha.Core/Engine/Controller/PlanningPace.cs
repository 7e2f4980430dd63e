namespace Ha.Core.Engine.Controller;

/// <summary>
/// When the next plan may be made. Hundreds of resources give hundreds of results, each a reason to think again for
/// tens of milliseconds: heartbeats would wait meanwhile, and this node be called dead. What comes before the time is
/// decided on together.
/// </summary>
internal sealed class PlanningPace(EngineOptions options, EngineStep step, NodeTable nodes, Workload work)
{
    /// <summary>From how many plans that replace each other on they keep a distance.</summary>
    private const int FewReplaced = 4;

    /// <summary>How often the distance of plans that replace each other is doubled.</summary>
    private const int MaxDoublings = 3;

    /// <summary>Half of that distance at first.</summary>
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(50);

    /// <summary>The distance of large plans, for each resource: about three times what planning costs.</summary>
    private static readonly TimeSpan PausePerResource = TimeSpan.FromMicroseconds(250);

    /// <summary>What changes without being news, such as a failure that expires, is seen after this time.</summary>
    private static readonly TimeSpan MaxTrust = TimeSpan.FromSeconds(1);

    private MonotonicTime nextPlan;
    private MonotonicTime trustedUntil;
    private MonotonicTime? linkLostAt;

    /// <summary>Whether the next plan has to wait.</summary>
    public bool IsPlannedLater()
    {
        if (IsCutOffPerhaps()) return true;
        if (work.MayBegin() && step.At >= nextPlan) return false;
        step.RequestPlanBy(MonotonicTime.Max(nextPlan, step.At));
        return true;
    }

    /// <summary>
    /// Whether a large transition goes on without a new plan, because nothing has happened but what it ordered.
    /// </summary>
    public bool MayContinue()
    {
        if (!work.IsLarge || step.Plans.HasNews || linkLostAt is not null || step.At >= trustedUntil) return false;
        step.RequestPlanBy(trustedUntil);
        return true;
    }

    /// <summary>The transition under way is what all that is known calls for.</summary>
    /// <param name="isPlain">Whether it can be walked without thinking again after each action.</param>
    public void Trust(Func<bool> isPlain) =>
        (step.Plans.HasNews, trustedUntil) = (false, work.IsLarge && isPlain() ? step.At + MaxTrust : default);

    /// <summary>
    /// What takes an address's link away may have taken the others' too: they are no better place before they have been
    /// heard. And whoever was cut off with this node may hold the address still, and speaks as soon as it can.
    /// </summary>
    public void NoteLink(bool isBack)
    {
        if (!isBack) linkLostAt = step.At;
        else if (nodes.Peers.Any(peer => peer.State == NodeState.Dead))
            nextPlan = MonotonicTime.Max(nextPlan, step.At + options.Keepalive + (options.Keepalive / 4));
    }

    /// <summary>A plan is made now.</summary>
    /// <param name="replaced">How many plans have replaced each other before it.</param>
    public void NotePlan(int replaced)
    {
        if (work.IsLarge) nextPlan = step.At + (work.Resources * PausePerResource);
        // What fails again and again gives one plan after the other: they keep a distance that grows.
        if (replaced <= FewReplaced) return;
        var distance = FirstPause * (1 << Math.Min(replaced - FewReplaced, MaxDoublings));
        nextPlan = MonotonicTime.Max(nextPlan, step.At + distance);
    }

    /// <summary>Other nodes act together: who is lost is not waited for.</summary>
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
