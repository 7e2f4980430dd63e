using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// Postpones the death of a pair's silent peer while its host responds on a virtual IP and its services work
/// (docs/internals/engine.md#failure-detection).
/// </summary>
/// <remarks>
/// Probing begins only after half a deadtime of silence. So a host that fails together with its agent has never
/// responded, and its failover is not delayed.
/// </remarks>
internal sealed class StalledPeer(EngineOptions options, EngineStep step, RunningConfiguration running, EventLog events,
    HostProber prober)
{
    private const int ProbesPerDeadtime = 16;
    private const int ProbesPerResponse = 4;

    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(5);

    private MonotonicTime respondedAt = MonotonicTime.LongAgo;
    private MonotonicTime nextProbeAt = MonotonicTime.LongAgo;
    private bool hasFailedService;
    private bool isTolerated;
    private DateTimeOffset? servedAt;

    /// <summary>When the peer last served during a tolerated stall; null if there is none.</summary>
    public DateTimeOffset? ServedAt => isTolerated ? servedAt : null;

    private StallTolerance Tolerance => running.Active.StallTolerance;

    private TimeSpan Interval => new(Math.Max(options.Deadtime.Ticks / ProbesPerDeadtime, MinInterval.Ticks));

    private MonotonicTime ResponseValidUntil => respondedAt + (Interval * ProbesPerResponse);

    /// <summary>When the peer counts as dead.</summary>
    /// <param name="timeout">The end of its deadtime.</param>
    public MonotonicTime Postpone(MonotonicTime timeout) => !Tolerance.Applies || hasFailedService ? timeout
        : MonotonicTime.Max(timeout, MonotonicTime.Min(ResponseValidUntil, LimitAfter(timeout)));

    public MonotonicTime NextProbe(MonotonicTime timeout) => Tolerance.Applies
        ? MonotonicTime.Max(timeout - (options.Deadtime / 2), nextProbeAt) : MonotonicTime.Never;

    /// <summary>Call while the peer counts as alive.</summary>
    public void AdvanceTime(Peer peer, MonotonicTime timeout)
    {
        if (step.At >= NextProbe(timeout))
        {
            nextProbeAt = step.At + Interval;
            if (step.At >= prober.SentAt + Interval) prober.Send(peer, asksNeighbour: false);
        }

        if (isTolerated || step.At <= timeout) return;
        isTolerated = true;
        step.RequestSnapshot();
        events.Emit(EventKind.NodeLate, EventSeverity.Warning, peer.Name,
            NodeMessages.NodeStallTolerated(peer.Name, step.At - peer.Heartbeats.Last, Tolerance.Configured));
    }

    public void Note(HostResponded response)
    {
        // A heartbeat may have overtaken the response.
        if (nextProbeAt == MonotonicTime.LongAgo) return;
        (respondedAt, hasFailedService) = (step.At, response.HasFailedService);
        if (!hasFailedService) servedAt = step.Now.Wall;
    }

    public void NoteHeartbeat()
    {
        if (isTolerated) step.RequestSnapshot();
        respondedAt = nextProbeAt = MonotonicTime.LongAgo;
        hasFailedService = isTolerated = false;
    }

    /// <summary>This node has sent no probe during its own stall.</summary>
    public void DiscountStall(TimeSpan gap)
    {
        if (respondedAt != MonotonicTime.LongAgo) respondedAt = MonotonicTime.Min(step.At, respondedAt + gap);
    }

    /// <summary>Adds to the evidence of a death why the stall was not tolerated any longer.</summary>
    public Message Explain(Message silence) => !Tolerance.Applies || respondedAt == MonotonicTime.LongAgo ? silence
        : hasFailedService ? NodeMessages.NodeStallEndedByService(silence)
        : step.At > ResponseValidUntil ? NodeMessages.NodeStallEndedByHost(silence)
        : NodeMessages.NodeStallToleranceExpired(silence, Tolerance.Configured);

    // The lease normally ends the responses. This bounds them if the agent runs and only its heartbeats are lost.
    private MonotonicTime LimitAfter(MonotonicTime timeout) =>
        timeout + TimeSpan.FromSeconds(Tolerance.LeaseSeconds) + LeaseRule.KernelDelay;
}
