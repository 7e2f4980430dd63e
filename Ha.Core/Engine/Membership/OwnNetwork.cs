using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// Distinguishes this node's isolation from its peers' failure (docs/internals/engine.md#isolation). Incidents need
/// that in every cluster. In an unprotected pair it also decides: an isolated node that took the address would draw the
/// peer's clients away when its network returns.
/// </summary>
internal sealed class OwnNetwork(EngineStep step, NodeTable nodes, RunningConfiguration running, EventLog events,
    Workload work, HostProber prober)
{
    private const int MaxMissedTests = 4;

    private static readonly TimeSpan FirstTestPause = TimeSpan.FromSeconds(1), MaxTestPause = TimeSpan.FromSeconds(16);
    private static readonly TimeSpan MaxInterval = TimeSpan.FromMilliseconds(250);

    private MonotonicTime nextProbeAt = MonotonicTime.LongAgo;
    private MonotonicTime doubtedAt = MonotonicTime.Never;
    private MonotonicTime trustedAt = MonotonicTime.Never;
    private TimeSpan testPause = FirstTestPause;
    private int missedTests = MaxMissedTests;
    private bool isTrusted;
    private bool wasIsolated;

    /// <summary>
    /// Whether this node is isolated, and nothing else protects the pair. It holds a little longer than the isolation,
    /// because the peer's next heartbeats still describe that.
    /// </summary>
    public bool IsCutOff => IsDecisive && (IsIsolated || (IsInDoubt && wasIsolated));

    /// <summary>The lost owner of a virtual IP, while it may be this node that is lost; otherwise null.</summary>
    public Peer? PossiblyServing => IsDecisive && IsInDoubt && Watched is { } peer
        && (peer.State == NodeState.Dead || peer.IsDeaf) && prober.HoldsAddress(peer) ? peer : null;

    public MonotonicTime NextDeadline => Watched is not { } peer ? MonotonicTime.Never
        : doubtedAt == MonotonicTime.Never ? MonotonicTime.Min(nextProbeAt, peer.SilentFrom)
        : !IsInDoubt ? MonotonicTime.Never : trustedAt == MonotonicTime.Never ? nextProbeAt : trustedAt;

    /// <summary>Neighbours that did not respond before prove nothing by their silence.</summary>
    public bool IsInDoubt => doubtedAt != MonotonicTime.Never && !isTrusted && missedTests < MaxMissedTests;

    /// <summary>A time between the last heartbeat and the first missing one; null unless this node is isolated.
    /// </summary>
    public MonotonicTime? IsolatedSince => IsIsolated ? doubtedAt - (work.MaxDeadtime * 3 / 8) : null;

    private TimeSpan ResponseTime => work.MaxDeadtime / 4;

    // No neighbour responds, although one did until the peers fell silent.
    private bool IsIsolated => IsInDoubt && trustedAt == MonotonicTime.Never && step.At > doubtedAt + ResponseTime;

    private bool IsDecisive => nodes.IsPair && running.Active.Protection == ProtectionMode.Unprotected;

    // The peer with the best contact: if that one is lost, all are.
    private Peer? Watched
    {
        get
        {
            Peer? best = null;
            foreach (var peer in nodes.Peers)
            {
                if (peer is { Product: NodeProduct.HaAppliance, State: not NodeState.Left }
                    && (best is null || ContactOf(peer).CompareTo(ContactOf(best)) > 0)) best = peer;
            }

            return running.Active.Vrrp.IsEmpty ? best : null;
        }
    }

    /// <summary>Call when time has passed, and after each heartbeat.</summary>
    public void Advance()
    {
        if (Watched is not { } peer || peer.HasContact(step.At, work.MaxDeadtime)) EndDoubt();
        else if (doubtedAt == MonotonicTime.Never) doubtedAt = nextProbeAt = step.At;
        if (step.At >= trustedAt) Trust();
        if (step.At < NextDeadline) return;
        prober.Send(nodes.Peers[0], ProbeAim.Neighbour);
        if (IsInDoubt)
        {
            nextProbeAt = step.At + (ResponseTime / 2 < MaxInterval && step.At < doubtedAt + work.MaxDeadtime
                ? ResponseTime / 2 : MaxInterval);
            return;
        }

        (nextProbeAt, missedTests) = (step.At + testPause, Math.Min(missedTests + 1, MaxMissedTests));
        if (testPause < MaxTestPause) testPause *= 2;
    }

    public void NoteResponse()
    {
        // A first response in the middle of a silence must not begin a doubt.
        if (!IsInDoubt) Trust();
        else if (trustedAt == MonotonicTime.Never)
        {
            ReportReturn();
            wasIsolated = IsIsolated;
            // After an isolation, the peer's own switch port may return later.
            trustedAt = step.At + (wasIsolated ? work.MaxDeadtime : ResponseTime);
        }

        missedTests = 0;
    }

    /// <summary>Ends the doubt for this silence of the peer, also at an operator's request.</summary>
    public void Trust()
    {
        if (PossiblyServing is not null) step.RequestPlan();
        isTrusted = doubtedAt != MonotonicTime.Never;
    }

    // The latest heartbeat may come from a peer that receives none.
    private (bool IsMutual, long LastAt) ContactOf(Peer peer) =>
        (peer.HasContact(step.At, work.MaxDeadtime), peer.Heartbeats.Last.Microseconds);

    private void EndDoubt()
    {
        ReportReturn();
        (doubtedAt, trustedAt, isTrusted, wasIsolated) = (MonotonicTime.Never, MonotonicTime.Never, false, false);
    }

    private void ReportReturn()
    {
        // With fast timers, a slow neighbour looks like a short isolation.
        if (IsolatedSince is not { } since || step.At < doubtedAt + (2 * MaxInterval)) return;
        events.Warn(EventKind.NetworkChanged, nodes.LocalName,
            NodeMessages.NodeIsolationEnded(nodes.LocalName, step.At - since));
    }
}
