using Ha.Core.Contracts;
using Ha.Core.Monitoring.Observations;
using Ha.Core.Primitives;

namespace Ha.Agent.Monitoring.Probes;

/// <summary>
/// Dates the changes of the prober's results for the observation log: a failure begins at the last success before it.
/// The prober's thread writes, and one other thread takes them.
/// </summary>
internal sealed class SightReadings(TimeProvider clock)
{
    private const int MaxQueued = 1024;

    private static readonly TimeSpan Doubt = ProbeSeries.Round * ProbeSeries.MaxMisses;

    /// <summary>The clients of a busy site are sampled more often than this.</summary>
    private static readonly TimeSpan MaxPause = ProbeSeries.Round * 5.5;

    private readonly ConcurrentQueue<Reading> queue = new();
    private readonly Dictionary<string, State> states = new(StringComparer.Ordinal);
    private MonotonicTime roundAt;

    /// <summary>The oldest reading; null if there is none.</summary>
    public Reading? Take() => queue.TryDequeue(out var reading) ? reading : null;

    /// <summary>Call after each round. Allocates only for a new virtual IP.</summary>
    public void Record<T>(List<T> addresses, MonotonicTime now) where T : SightedAddress
    {
        var before = roundAt;
        roundAt = now;
        foreach (var vip in addresses)
        {
            if (!states.TryGetValue(vip.Resource, out var state)) states[vip.Resource] = state = new(vip.Resource);
            // This thread knows nothing about a time in which it did not run.
            var hasStalled = now - before > Doubt;
            if (hasStalled) Set(state, Sight.Blind, on: null, before - ProbeSeries.Round);
            else RecordPeers(vip, state, now);
            if (hasStalled) state.AnswersFrom = null;
            RecordClients(vip, state, now);
            state.RoundAt = now;
        }

        foreach (var (resource, state) in states)
        {
            if (state.RoundAt == now) continue;
            Set(state, Sight.Blind, on: null, before);
            states.Remove(resource);
        }
    }

    private void RecordPeers(SightedAddress vip, State state, MonotonicTime now)
    {
        var (served, holder, isReached) = ((AddressCopy?)null, (AddressCopy?)null, false);
        foreach (var copy in vip.Copies)
        {
            if (copy is { AddressSight: Sight.Served, Address.Series.Misses: 0 }) served = copy;
            if (copy is { IsHolder: true, IsProbed: true }) holder = copy;
            // A firewall may always have separated the nodes, and still admit the clients.
            isReached |= copy.Address.Series.HasAnswered || copy.Host.Series.HasAnswered;
        }

        // The service has closed the port on purpose, which this node learns a moment later.
        if (state.Sight == Sight.Failed && state.Port != 0 && Array.IndexOf(vip.Ports, state.Port) < 0)
        {
            Set(state, Sight.Blind, on: null, state.ServedAt);
            (state.Port, state.ServedAt) = (0, MonotonicTime.LongAgo);
        }
        else if (served is not null)
        {
            // A reply is read in the round after that of its probe.
            (state.ServedAt, state.Port) = (served.Address.Series.AnsweredAt - ProbeSeries.Round, served.Address.Port);
            Set(state, Sight.Served, served.Peer.Node, state.ServedAt, vip.ReliesOnArp(served));
        }
        else if (holder is { AddressSight: Sight.Failed } && isReached)
        {
            var isNext = state.Sight != Sight.Failed && now - state.ServedAt < ProbeSeries.Validity;
            // Most of the time between two slow probes is unknown.
            var from = MonotonicTime.Max(state.ServedAt, holder.Address.Series.SilentSince - Doubt);
            if (state.Sight == Sight.Served && from > state.ServedAt) Set(state, Sight.Blind, on: null, state.ServedAt);
            Set(state, Sight.Failed, holder.Peer.Node, isNext ? from : now - Doubt);
        }
        // A silence that is still in doubt changes nothing.
        else if (holder is not { AddressSight: Sight.Served } || holder.Peer.Node != state.On)
        {
            Set(state, Sight.Blind, on: null, state.Sight == Sight.Served ? state.ServedAt : now);
        }
    }

    private void RecordClients(SightedAddress vip, State state, MonotonicTime now)
    {
        var isNew = vip.Own.ServedAt > state.HandshakeAt;
        if (isNew && vip.Own.ServedAt - state.HandshakeAt >= MaxPause) state.AnswersFrom = null;
        if (isNew) (state.HandshakeAt, state.AnswersFrom) = (vip.Own.ServedAt, state.AnswersFrom ?? WallOf(now));
        var servedAt = state.HandshakeAt;
        if (vip.Uplink == Sight.Failed) Retract(vip, state, isNew, now);
        var mayBeLast = servedAt > state.AnsweredAt && now - servedAt > ProbeSeries.Round / 2;
        if (vip.Uplink != Sight.Served || state.AnswersFrom is not { } from
            || (servedAt < state.AnsweredAt + Doubt && !mayBeLast)) return;
        (state.AnsweredFrom, state.AnsweredAt) = (from, servedAt);
        var lostAt = MonotonicTime.LongAgo;
        foreach (var copy in vip.Copies)
        {
            if (copy.Host.Series is { Result: Sight.Failed } host) lostAt = MonotonicTime.Max(lostAt, host.SilentSince);
        }

        Enqueue(new(state.Resource, Sight.Served, On: null, from)
        {
            AnsweredAt = WallOf(servedAt), PeerLostAt = lostAt == MonotonicTime.LongAgo ? null : WallOf(lostAt),
        });
    }

    // A node whose frames are lost goes on answering its clients, but has served none since a host last answered it.
    private void Retract(SightedAddress vip, State state, bool stillAnswers, MonotonicTime now)
    {
        if (state.AnswersFrom < WallOf(now - Doubt))
            state.AnswersFrom = now - state.HandshakeAt > Doubt ? null : WallOf(now - Doubt);
        if (!stillAnswers || state.AnsweredAt <= vip.UplinkAnsweredAt) return;
        state.AnsweredAt = vip.UplinkAnsweredAt;
        Enqueue(new(state.Resource, Sight.Served, On: null, state.AnsweredFrom)
        {
            AnsweredAt = WallOf(state.AnsweredAt),
        });
    }

    private void Set(State state, Sight sight, string? on, MonotonicTime from, bool isByArp = false)
    {
        // After a full queue, the next round still finds a difference.
        if ((state.Sight, state.On, state.IsByArp) != (sight, on, isByArp)
            && Enqueue(new(state.Resource, sight, on, WallOf(from)) { IsByArp = isByArp }))
            (state.Sight, state.On, state.IsByArp) = (sight, on, isByArp);
    }

    private bool Enqueue(Reading reading)
    {
        if (queue.Count >= MaxQueued) return false;
        queue.Enqueue(reading);
        return true;
    }

    private DateTimeOffset WallOf(MonotonicTime time) => clock.GetUtcNow() - (roundAt - time);

    private sealed class State(string resource)
    {
        public string Resource => resource;

        public Sight Sight { get; set; }

        public string? On { get; set; }

        public bool IsByArp { get; set; }

        /// <summary>The port that has answered last.</summary>
        public ushort Port { get; set; }

        public MonotonicTime RoundAt { get; set; }

        public MonotonicTime ServedAt { get; set; } = MonotonicTime.LongAgo;

        /// <summary>The start of the handshakes that this node has answered without a pause.</summary>
        public DateTimeOffset? AnswersFrom { get; set; }

        public MonotonicTime HandshakeAt { get; set; } = MonotonicTime.LongAgo;

        /// <summary>The start of the handshakes in the last reading.</summary>
        public DateTimeOffset AnsweredFrom { get; set; }

        /// <summary>The last handshake that is in a reading.</summary>
        public MonotonicTime AnsweredAt { get; set; } = MonotonicTime.LongAgo;
    }
}
