using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// The arbiter of two nodes. A node that runs resources, or whose peer is unreachable, requests the grant and renews
/// it. A response is valid from the time of its request; one from an older epoch is ignored.
/// </summary>
internal sealed class ArbiterGrants(EngineStep step, NodeTable nodes, EventLog events, RunningConfiguration running,
    GrantCession cession)
{
    /// <summary>How often a holder can try to renew its grant before it may act on it no longer.</summary>
    private const int ChancesToRenew = 3;

    /// <summary>How many leases an isolated node gives its peer to take the grant that the peer has claimed.</summary>
    private const int LeasesToYield = 3;

    private long request;
    private MonotonicTime requestedAt = MonotonicTime.Never;
    private MonotonicTime nextQuery;
    private MonotonicTime confirmedAt;
    private ArbiterGrant grant;
    private (long Epoch, long Revision) seen;
    private string? holder;
    private DateTimeOffset? respondedAt;
    private string? lastProblem;
    private MonotonicTime silentSince = MonotonicTime.Never;
    private bool isMissed;
    private MonotonicTime yieldsUntil;
    private MonotonicTime othersSince = MonotonicTime.Never;
    private long completedRequest;
    private long? requestBeforeLeave;
    private bool isOffered;

    public GrantCession Cession => cession;

    /// <summary>Whether a node without its peer needs the grant. With fence devices, it can fence instead.</summary>
    public bool IsDecisive => running.Safety.HasArbiter && !running.FencingEnabled;

    /// <summary>Whether the last request has failed.</summary>
    public bool IsSilent => lastProblem is not null;

    /// <summary>When the arbiter last began to respond again after half a lease or more.</summary>
    public MonotonicTime BackSince { get; private set; } = MonotonicTime.LongAgo;

    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    /// <summary>How long this node may act on its grant.</summary>
    public MonotonicTime GrantUntil { get; private set; }

    /// <summary>What keeps the arbiter from answering, once it has lasted; null when nothing does.</summary>
    public string? Problem => running.Safety.HasArbiter && isMissed ? lastProblem : null;

    /// <summary>
    /// Whether the peer has renewed its grant after its last heartbeat. A failed holder keeps the grant for one lease
    /// from when this node saw the last renewal, which takes less than another lease.
    /// </summary>
    public bool ShowsPeerRunning => Evidence() == ArbiterEvidence.Others
        && confirmedAt - nodes.Peers[0].Heartbeats.Last > 2 * running.Safety.ArbiterLease;

    // A long watchdog leaves only a small part of the lease to act on: by that part the questions follow each other.
    private TimeSpan QueryTimeout
    {
        get
        {
            var lease = running.Safety.ArbiterLease;
            var chance = SelfFencing.LeaseValidity(lease, running.Safety.Watchdog).Ticks / ChancesToRenew;
            return TimeSpan.FromTicks(Math.Clamp(chance, lease.Ticks / 40, lease.Ticks / 4));
        }
    }

    private TimeSpan QueryInterval => IsAboutToBeFree && (GrantUntil <= step.At || isOffered)
        ? TimeSpan.FromTicks(running.Safety.ArbiterLease.Ticks / 40) : QueryTimeout;

    // A peer that has left is just returning the grant, and that of a lost peer is just expiring or being ceded.
    private bool IsAboutToBeFree => nodes.Peers is [var peer] && (peer.State == NodeState.Left
        || (peer.State == NodeState.Dead && step.At - peer.Heartbeats.Last < 2 * running.Safety.ArbiterLease)
        || (peer.State == NodeState.HalfConnected && step.At - peer.Echo.SentAt < 2 * running.Safety.ArbiterLease));

    public ArbiterEvidence Evidence()
    {
        if (!running.Safety.HasArbiter) return ArbiterEvidence.NotConfigured;
        if (cession.HasCeded || step.At < yieldsUntil) return ArbiterEvidence.Ceded;
        if (step.At < GrantUntil || cession.Waiver != GrantWaiver.None) return ArbiterEvidence.Mine;
        return grant == ArbiterGrant.Others && step.At < confirmedAt + running.Safety.ArbiterLease
            ? ArbiterEvidence.Others : ArbiterEvidence.Unknown;
    }

    /// <summary>A peer reports a problem only after a lease. Until then, it probably shares this node's.</summary>
    public bool IsSilentTo(Peer peer) => peer.Report?.ArbiterProblem is not null || (IsSilent && !isMissed);

    /// <returns>Whether this node, which runs nothing, may send its leave message.</returns>
    public bool PrepareLeave()
    {
        if (!IsDecisive) return true;
        if (requestBeforeLeave is null) QuerySoon();
        requestBeforeLeave ??= request;
        return cession.PrepareLeave(
            IsSilent || IsSilentTo(nodes.Peers[0]) ? false : completedRequest > requestBeforeLeave ? true : null);
    }

    /// <summary>This node has installed a view with its peer.</summary>
    public void NoteRejoin()
    {
        yieldsUntil = default;
        cession.EndWaiver();
    }

    /// <param name="isServing">An owner also renews its grant between two views, and after a restart.</param>
    public void QueryWhenDue(bool isWanted, bool isServing, Uplink uplink)
    {
        NextDeadline = MonotonicTime.Never;
        if (!running.Safety.HasArbiter || (nodes.View is null && !isServing)) return;
        if (uplink == Uplink.Lost && !isOffered) nextQuery = step.At;
        isOffered = uplink == Uplink.Lost || step.At < yieldsUntil;
        // While a request is open, its response causes the next step. A deadline that is already due would spin.
        var isOpen = requestedAt != MonotonicTime.Never;
        NextDeadline = MonotonicTime.Min(GrantUntil > step.At ? GrantUntil : MonotonicTime.Never,
            isOpen ? MonotonicTime.Never : MonotonicTime.Max(nextQuery, step.At));
        if (isOpen || step.At < nextQuery) return;
        nextQuery = step.At + QueryInterval;
        requestedAt = step.At;
        // The grant is returned, so the peer may get it from now on.
        if (!isWanted) GrantUntil = default;
        step.Effects.Add(
            new QueryArbiter { Number = ++request, Want = isWanted, Timeout = QueryTimeout, Uplink = uplink });
    }

    public void QuerySoon()
    {
        if (!running.Safety.HasArbiter) return;
        nextQuery = step.At;
        NextDeadline = step.At;
    }

    public void Receive(ArbiterResponded response)
    {
        if (response.Number != request || requestedAt == MonotonicTime.Never) return;
        var asked = requestedAt;
        completedRequest = request;
        requestedAt = MonotonicTime.Never;
        if (response.Problem is { } problem) Miss(problem, asked);
        else Note(response);
        if (response.Grant == ArbiterGrant.Unknown) return;
        if ((response.Epoch, response.Revision).CompareTo(seen) < 0)
        {
            if (events.MayRepeat(EventKind.ArbiterDistrusted, "arbiter", out var more))
                events.Warn(EventKind.ArbiterDistrusted, "arbiter",
                    ArbiterMessages.ArbiterStaleResponse(response.Epoch, response.Revision, more));
            return;
        }

        seen = (response.Epoch, response.Revision);
        grant = response.Grant;
        confirmedAt = asked;
        ReviewWaiver();
        if (response.IsClaimed && !nodes.IsMember(nodes.Peers[0]))
            yieldsUntil = step.At + (LeasesToYield * running.Safety.ArbiterLease);
        var lease = response.Lease < running.Safety.ArbiterLease ? response.Lease : running.Safety.ArbiterLease;
        GrantUntil = response.Grant == ArbiterGrant.Mine
            ? asked + SelfFencing.LeaseValidity(lease, running.Safety.Watchdog) : default;
        step.RequestPlan();
    }

    public IEnumerable<string> Warnings() => Problems().Select(found => Describe(found.Node, found.Problem).Text);

    public ArbiterSnapshot? Read() => !running.Safety.HasArbiter ? null
        : new(lastProblem is null ? holder : null, respondedAt, lastProblem)
        {
            Witness = running.Safety.Witness,
            UnreachableFrom = [.. Problems().Select(static found => found.Node).OrderBy(nodes.IndexOf)],
        };

    // A peer that keeps renewing the grant is serving after all: the operator was wrong, or it has lost its disk.
    private void ReviewWaiver()
    {
        othersSince = grant == ArbiterGrant.Others && cession.Waiver != GrantWaiver.None
            ? MonotonicTime.Min(othersSince, step.At) : MonotonicTime.Never;
        if (othersSince < step.At - (2 * running.Safety.ArbiterLease)
            || (grant == ArbiterGrant.Mine && cession.Waiver == GrantWaiver.ByOperator)) cession.EndWaiver();
    }

    private IEnumerable<(string Node, string Problem)> Problems()
    {
        if (!running.Safety.HasArbiter) yield break;
        if (Problem is { } own) yield return (nodes.LocalName, own);
        foreach (var peer in nodes.Peers)
        {
            if (nodes.IsMember(peer) && peer.Report?.ArbiterProblem is { } problem) yield return (peer.Name, problem);
        }
    }

    // Reported while the nodes still reach each other, so that the arbiter can be repaired before it is needed.
    private void Miss(string problem, MonotonicTime asked)
    {
        var isNew = lastProblem != problem;
        lastProblem = problem;
        othersSince = MonotonicTime.Never;
        if (silentSince == MonotonicTime.Never) silentSince = asked;
        if (!isMissed && step.At - silentSince >= running.Safety.ArbiterLease)
        {
            isMissed = true;
            isNew = true;
            events.Warn(EventKind.ArbiterSilent, "arbiter", Describe(nodes.LocalName, problem));
        }

        if (!isNew) return;
        step.RequestSnapshot();
        if (isMissed) step.RequestReport();
    }

    private void Note(ArbiterResponded response)
    {
        if (lastProblem is not null || respondedAt is null || holder != response.Holder)
            step.RequestSnapshot();
        if (isMissed)
        {
            events.Emit(EventKind.ArbiterAnswers, EventSeverity.Info, "arbiter",
                ArbiterMessages.ArbiterReachable(nodes.LocalName));
            step.RequestReport();
        }

        if (silentSince <= step.At - (running.Safety.ArbiterLease / 2)) BackSince = step.At;
        isMissed = false;
        lastProblem = null;
        silentSince = MonotonicTime.Never;
        holder = response.Holder;
        respondedAt = step.Now.Wall;
    }

    private Message Describe(string node, string problem) =>
        ArbiterMessages.ArbiterUnreachable(node, running.FencingEnabled, problem);
}
