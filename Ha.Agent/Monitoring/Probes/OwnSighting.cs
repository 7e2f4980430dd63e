using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>Judges a virtual IP on this node by the handshakes of other hosts. Reads no clock.</summary>
internal sealed class OwnSighting
{
    private MonotonicTime servedAt = MonotonicTime.LongAgo;
    private MonotonicTime arrivedAt = MonotonicTime.LongAgo;
    private bool hasArrival;
    private bool hasResponse;
    private int misses;

    public Sight Result { get; private set; }

    /// <summary>Whether the peers' probes prove nothing at present, so that all handshakes must be captured.</summary>
    public bool NeedsCapture { get; private set; }

    public MonotonicTime ServedAt => servedAt;

    public bool HasServed => servedAt != MonotonicTime.LongAgo;

    /// <summary>A SYN has arrived from another host.</summary>
    public void NoteArrival() => hasArrival = true;

    /// <summary>A response has left for another host.</summary>
    public void NoteResponse() => hasResponse = true;

    /// <param name="turn">The time between two probes of a peer.</param>
    public void EndRound(MonotonicTime now, TimeSpan turn)
    {
        if (hasResponse) (servedAt, misses) = (now, 0);
        else if (hasArrival) (arrivedAt, misses) = (now, Math.Min(misses + 1, ProbeSeries.MaxMisses));
        else if (now - arrivedAt >= ProbeSeries.Validity + turn) misses = 0;
        (hasArrival, hasResponse) = (false, false);
        NeedsCapture = now - servedAt >= turn * ProbeSeries.MaxMisses;
        Result = misses == ProbeSeries.MaxMisses ? Sight.Failed
            : now - servedAt < (ProbeSeries.Validity / 2) + turn ? Sight.Served : Sight.Blind;
    }

    /// <summary>Call instead of <see cref="EndRound"/> while the address is not on this node.</summary>
    public void Restart() => (servedAt, hasArrival, hasResponse, misses, Result, NeedsCapture) =
        (MonotonicTime.LongAgo, false, false, 0, Sight.Blind, false);
}
