using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Membership;

/// <summary>
/// Postpones the death of a pair's silent peer while a service itself responds on its virtual IP
/// (docs/internals/engine.md#failure-detection).
/// </summary>
/// <remarks>
/// Probing begins only after half a deadtime of silence. So a host that fails together with its agent has never
/// responded, and its failover is not delayed.
/// </remarks>
internal sealed class StalledPeer(EngineOptions options, EngineStep step, RunningConfiguration running, EventLog events,
    HostProber prober, PauseMargin margin)
{
    private const int ProbesPerDeadtime = 8;
    private const int ProbesPerResponse = 4;

    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(5);

    private MonotonicTime respondedAt = MonotonicTime.LongAgo;
    private MonotonicTime nextProbeAt = MonotonicTime.LongAgo;
    private MonotonicTime hostAt = MonotonicTime.LongAgo;
    private MonotonicTime unansweredSince = MonotonicTime.Never;
    private bool isTolerated;
    private DateTimeOffset? servedAt;

    /// <summary>When the peer last served during a tolerated stall; null if there is none.</summary>
    public DateTimeOffset? ServedAt => isTolerated ? servedAt : null;

    /// <summary>Whether a probe has waited an interval for a service. The host's responses then count no longer.
    /// </summary>
    public bool IsServiceSilent => step.At - Interval >= unansweredSince;

    /// <summary>Whether the silent peer's kernel has kept responding after its service had stopped.</summary>
    public bool IsServiceHung => hostAt > respondedAt + (2 * Interval) && IsServiceSilent;

    private StallTolerance Tolerance => running.Active.StallTolerance;

    private TimeSpan Interval => new(Math.Max(options.Deadtime.Ticks / ProbesPerDeadtime, MinInterval.Ticks));

    private MonotonicTime ResponseValidUntil => respondedAt + (Interval * ProbesPerResponse);

    /// <summary>Until when the peer counts as alive, as far as that is known.</summary>
    /// <param name="timeout">The end of its deadtime.</param>
    public MonotonicTime Postpone(Peer peer, MonotonicTime timeout) => step.At <= timeout ? timeout
        : MonotonicTime.Max(timeout + margin.Of(peer),
            Tolerance.Applies ? MonotonicTime.Min(ResponseValidUntil, LimitAfter(timeout)) : timeout);

    public MonotonicTime NextProbe(MonotonicTime timeout) => Tolerance.Applies
        ? MonotonicTime.Max(timeout - (options.Deadtime / 2), nextProbeAt) : MonotonicTime.Never;

    /// <summary>Call while the peer counts as alive.</summary>
    public void AdvanceTime(Peer peer, MonotonicTime timeout)
    {
        if (step.At >= NextProbe(timeout))
        {
            nextProbeAt = step.At + Interval;
            unansweredSince = MonotonicTime.Min(unansweredSince, step.At);
            prober.Send(peer, ProbeAim.Service);
        }

        if (isTolerated || step.At <= timeout || step.At > ResponseValidUntil) return;
        isTolerated = true;
        step.RequestSnapshot();
        events.Emit(EventKind.NodeLate, EventSeverity.Warning, peer.Name,
            NodeMessages.NodeStallTolerated(peer.Name, step.At - peer.Heartbeats.Last, Tolerance.Configured));
    }

    public void Note(ProbeAim responder)
    {
        // A heartbeat may have overtaken the response.
        if (nextProbeAt == MonotonicTime.LongAgo) return;
        hostAt = step.At;
        if (responder == ProbeAim.Service)
            (respondedAt, servedAt, unansweredSince) = (step.At, step.Now.Wall, MonotonicTime.Never);
    }

    public void NoteHeartbeat()
    {
        if (isTolerated) step.RequestSnapshot();
        respondedAt = hostAt = nextProbeAt = MonotonicTime.LongAgo;
        (unansweredSince, isTolerated) = (MonotonicTime.Never, false);
    }

    /// <summary>This node has sent no probe during its own stall.</summary>
    public void DiscountStall(TimeSpan gap)
    {
        unansweredSince = MonotonicTime.Never;
        if (respondedAt != MonotonicTime.LongAgo) respondedAt = MonotonicTime.Min(step.At, respondedAt + gap);
    }

    /// <summary>Adds to the evidence of a death why the stall was not tolerated any longer.</summary>
    public Message Explain(Message silence) => !Tolerance.Applies || hostAt == MonotonicTime.LongAgo ? silence
        : step.At <= ResponseValidUntil ? NodeMessages.NodeStallToleranceExpired(silence, Tolerance.Configured)
        : hostAt > respondedAt + Interval ? NodeMessages.NodeStallEndedByService(silence)
        : NodeMessages.NodeStallEndedByHost(silence);

    // The lease normally ends the responses. This bounds them if the agent runs and only its heartbeats are lost.
    private MonotonicTime LimitAfter(MonotonicTime timeout) =>
        timeout + TimeSpan.FromSeconds(Tolerance.LeaseSeconds) + LeaseRule.KernelDelay;
}
