namespace Ha.Core.Engine.Membership;

/// <summary>
/// Detects that both the agent and the host of a pair's peer are silent, while this node's own network works
/// (docs/internals/engine.md#early-takeover).
/// </summary>
/// <remarks>
/// The peer offers the takeover in its heartbeats, and sends them more often. Only a missing one starts the probes.
/// Silence is counted in unanswered probes too, so neither a stall nor an outage of this node is mistaken for it.
/// </remarks>
internal sealed class SilentOwner(EngineStep step, NodeTable nodes, HostProber prober)
{
    private const int ProbesPerDelay = 12;
    private const int MinUnanswered = 4;

    /// <summary>Further probes are half a delay apart.</summary>
    private const int MaxBurst = 8;

    private static readonly TimeSpan FirstTestPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxTestPause = TimeSpan.FromSeconds(16);
    private static readonly TimeSpan TestValidity = TimeSpan.FromMinutes(1);

    private MonotonicTime hostAt = MonotonicTime.LongAgo;
    private MonotonicTime servedAt = MonotonicTime.LongAgo;
    private MonotonicTime neighbourAt = MonotonicTime.LongAgo;
    private MonotonicTime nextProbeAt = MonotonicTime.LongAgo;
    private MonotonicTime nextTestAt = MonotonicTime.LongAgo;
    private TimeSpan testPause = FirstTestPause;
    private int burst;
    private int unanswered;

    /// <summary>What the test probes have found, which run while the peer's heartbeats arrive.</summary>
    public EarlyObstacle Obstacle { get; private set; }

    /// <summary>When the peer last responded; null unless its addresses were taken, and it is still silent.</summary>
    public DateTimeOffset? Since { get; private set; }

    /// <summary>The peer that <see cref="Since"/> refers to; under a lease, any node of the cluster.</summary>
    public Peer? Taken { get; private set; }

    /// <summary>For how long the peer is not known to have served.</summary>
    public TimeSpan Silence => step.At - MonotonicTime.Max(nodes.Peers[0].Heartbeats.Last, servedAt);

    public MonotonicTime NextDeadline => Watched is not { } peer ? MonotonicTime.Never
        : step.At < SuspicionOf(peer) ? MonotonicTime.Min(SuspicionOf(peer), nextTestAt)
        : MonotonicTime.Max(SuspicionOf(peer), nextProbeAt);

    private Peer? Watched => nodes.IsPair && nodes.Peers[0] is { State: NodeState.Online } peer
        && peer.Heartbeats.EarlyDelay > TimeSpan.Zero && Since is null ? peer : null;

    /// <returns>The peer, if its addresses may be taken now.</returns>
    public Peer? AdvanceTime()
    {
        if (Watched is not { } peer)
        {
            (nextTestAt, testPause) = (MonotonicTime.LongAgo, FirstTestPause);
            Report(EarlyObstacle.None);
            return null;
        }

        if (step.At < SuspicionOf(peer))
        {
            if (step.At >= nextTestAt) Test(peer);
            return null;
        }

        if (step.At < nextProbeAt) return null;
        var delay = peer.Heartbeats.EarlyDelay;
        // The response to a routine test may precede this node's own isolation.
        var hasNetwork = neighbourAt >= SuspicionOf(peer) && step.At - neighbourAt <= delay;
        var isSilent = hasNetwork && unanswered >= MinUnanswered && step.At - LastSignOf(peer) >= delay
            && IsRecent(hostAt);
        unanswered = hasNetwork ? unanswered + 1 : 0;
        nextProbeAt = step.At + (++burst < MaxBurst ? delay / ProbesPerDelay : delay / 2);
        prober.Send(peer, ProbeAim.Host);
        // Switches limit the rate of ARP. A host that runs answers the first probe, and one neighbour is enough.
        if (!hasNetwork && (burst is 2 or 3 || burst % 4 == 0)) prober.Send(peer, ProbeAim.Neighbour);
        return isSilent ? peer : null;
    }

    public void NoteTakeover(Peer peer, TimeSpan silence)
    {
        (Taken, Since) = (peer, step.Now.Wall - silence);
        step.RequestSnapshot();
    }

    public void NoteHeartbeat(Peer peer)
    {
        if (Taken == peer)
        {
            (Taken, Since) = (null, null);
            step.RequestSnapshot();
            if (!nodes.IsPair) step.RequestPlan();
        }

        Restart();
    }

    public void NoteHost(bool isServing)
    {
        if (isServing) servedAt = step.At;
        hostAt = step.At;
        Restart();
        if (IsRecent(neighbourAt)) Report(EarlyObstacle.None);
    }

    public void NoteNeighbour()
    {
        neighbourAt = step.At;
        if (IsRecent(hostAt)) Report(EarlyObstacle.None);
    }

    /// <summary>A probe that was not sent proves no silence.</summary>
    public void NoteWithheldProbe() => (burst, unanswered) = (0, 0);

    /// <summary>Forgets the unanswered probes.</summary>
    public void Restart() => (nextProbeAt, burst, unanswered) = (MonotonicTime.LongAgo, 0, 0);

    private MonotonicTime LastSignOf(Peer peer) => MonotonicTime.Max(peer.Heartbeats.Last, hostAt);

    private MonotonicTime SuspicionOf(Peer peer) => LastSignOf(peer) + (peer.Heartbeats.EarlyDelay / 2);

    private bool IsRecent(MonotonicTime response) => response + TestValidity >= step.At;

    // A probe that never gets a response proves no silence, and the forwarded packets would be dropped as well.
    private void Test(Peer peer)
    {
        if (nextTestAt != MonotonicTime.LongAgo)
        {
            Report(!IsRecent(hostAt) ? EarlyObstacle.HostUnreachable
                : !IsRecent(neighbourAt) ? EarlyObstacle.NoNeighbour : EarlyObstacle.None);
        }

        nextTestAt = step.At + testPause;
        if (testPause < MaxTestPause) testPause *= 2;
        prober.Send(peer, ProbeAim.Host);
        if (!IsRecent(neighbourAt)) prober.Send(peer, ProbeAim.Neighbour);
    }

    private void Report(EarlyObstacle found)
    {
        if (found == Obstacle) return;
        Obstacle = found;
        step.RequestReport();
    }
}
