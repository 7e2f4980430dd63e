using Ha.Core.Engine.Executor;
using Ha.Core.Policy.Model;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// This node's right to run resources. It governs starts and releases, the leases of virtual IPs, and the watchdog
/// (<see cref="RenewAuthority"/>).
/// </summary>
internal sealed class Authority(EngineOptions options, EngineStep step, NodeTable nodes, RunningConfiguration running,
    LocalResourceSet local, QuorumTracker quorum, ArbiterGrants arbiter, PairDecision pair)
{
    private static readonly Message Expired = AuthorityMessages.AuthorityExpired();

    private readonly RenewAuthority renewal = new(), byLease = new();

    // Nothing was started for want of a proof: the next one is a reason to decide again.
    private bool lacksProof;

    /// <summary>
    /// Whether authority expires unless it is renewed: with an arbiter, or with a majority that relies on watchdogs.
    /// Two nodes without an arbiter do not rely on watchdogs, because the survivor would stop too.
    /// </summary>
    public bool IsProven => running.Safety.HasArbiter || (running.Safety.Watchdog is not null && !nodes.IsPair);

    /// <summary>
    /// Whether this node runs resources, or its peer is absent. A standby returns the grant, but only after the
    /// authority that it derived from the grant has ended: the peer can get a returned grant immediately.
    /// </summary>
    public bool WantsGrant => running.Safety.HasArbiter && quorum.Current.SeenFullView && (HasCededGrant
        ? step.At < arbiter.GrantUntil && (Holdings.Current != HeldResources.Nothing
            || (running.Safety.Watchdog is not null && step.At < renewal.Until))
        : YieldsGrant
        ? (local.AnyActive || (HoldsGrant && !nodes.IsLeaving))
            && renewal.Until > MonotonicTime.Max(ProvenUntil(), step.At)
        : local.AnyActive
            || (!nodes.IsLeaving && (HoldsGrant || PairDecision.EvidenceOf(nodes.Peers[0]) != PeerEvidence.Ok)));

    public Holdings Holdings => pair.Holdings;

    public bool HoldsGrant => arbiter.Evidence() == ArbiterEvidence.Mine;

    private bool HasCededGrant => arbiter.Evidence() == ArbiterEvidence.Ceded;

    private bool NeedsProof => IsProven && Holdings.AnyToRelease;

    private bool YieldsGrant => running.Safety.HasArbiter && Holdings.IsStandby;

    /// <summary>
    /// Without a watchdog no peer relies on how soon this node stops, so a proof outlasts a lost heartbeat.
    /// </summary>
    public TimeSpan ProofLasts => running.Safety.Watchdog is not null ? running.Safety.AuthorityValidity
        : TimeSpan.FromTicks(Math.Max(running.Safety.AuthorityValidity.Ticks, 3 * options.Keepalive.Ticks));

    /// <summary>When this node's authority expires.</summary>
    public MonotonicTime NextDeadline { get; private set; } = MonotonicTime.Never;

    public bool HasExpired => IsProven && ProvenUntil() <= step.At;

    /// <summary>Null if this node has authority. Otherwise the next proof causes a new plan.</summary>
    public Message? RequireProof()
    {
        if (!HasExpired) return null;
        lacksProof = true;
        return Expired;
    }

    /// <summary>Why this node must release its resources; null if it may keep them.</summary>
    public Message? FindLoss()
    {
        NextDeadline = MonotonicTime.Never;
        // A node that shuts down stops by itself, but its handover must not outlast its authority.
        if (local.Releasing || (nodes.IsLeaving && nodes.View is null)) return null;
        if (nodes.View is null) return FindLossWithoutView();
        if (nodes is { IsPair: true, IsLeaving: false }
            && pair.Row is { Action: AuthorityAction.ReleaseNow or AuthorityAction.WaitForAll } row)
            return Holdings.AnyToRelease ? row.Reason : null;
        if (!NeedsProof || !quorum.Current.SeenFullView) return null;

        var end = MonotonicTime.Max(MonotonicTime.Max(renewal.Until, ProvenUntil()), AdoptedUntil());
        if (end <= step.At) return local.AllProbed ? Expired : null;
        NextDeadline = end;
        return null;
    }

    /// <summary>Renews the authority with each heartbeat; leases and the watchdog never outlast it.</summary>
    public void RenewWhileAllowed()
    {
        if (lacksProof && ProvenUntil() > step.At)
        {
            lacksProof = false;
            step.RequestPlan();
        }

        if (local.Releasing || !MayAct()) return;
        var shortest = TimeSpan.FromTicks(3 * options.Keepalive.Ticks);
        var until = IsProven ? ProvenUntil()
            : step.At + (running.Safety.AuthorityValidity > shortest ? running.Safety.AuthorityValidity : shortest);
        if (until < renewal.Until + TimeSpan.FromTicks(options.Keepalive.Ticks / 4)) return;
        if (renewal.Until <= step.At) step.RequestPlan();
        renewal.Until = until;
        step.Effects.Add(renewal);
    }

    /// <summary>Lets the driver announce and renew the claims of a lease. It changes no decision.</summary>
    public void ExtendForLease(MonotonicTime until)
    {
        if (until <= MonotonicTime.Max(renewal.Until, byLease.Until)) return;
        byLease.Until = until;
        step.Effects.Add(byLease);
    }

    /// <summary>
    /// Dated by the sending of what was answered: the later of the peers' echo and the arbiter's grant.
    /// </summary>
    /// <param name="forgivesStalls">False: by the peers' clocks, which ran on while this node stood still.</param>
    public MonotonicTime ProvenUntil(bool forgivesStalls = true)
    {
        var proof = YieldsGrant ? default : arbiter.GrantUntil;
        if (arbiter.Cession.Waiver != GrantWaiver.None || (quorum.Current.IsOverridden && !nodes.IsPair))
            proof = MonotonicTime.Max(proof, step.At + ProofLasts);
        var needed = nodes.IsPair ? 1 : quorum.Current.Needed - 1;
        // The date that so many members have echoed: tried for each of them.
        foreach (var candidate in nodes.Peers)
        {
            if (!Proves(candidate)) continue;
            var others = 0;
            foreach (var peer in nodes.Peers)
            {
                if (Proves(peer) && peer.Echo.SentAt >= candidate.Echo.SentAt) others++;
            }

            var sentAt = forgivesStalls ? candidate.Echo.SentAt : candidate.Echo.ReallySentAt;
            if (others >= needed) proof = MonotonicTime.Max(proof, sentAt + ProofLasts);
        }

        return MonotonicTime.Max(proof, ProvenByAbsence());
    }

    /// <summary>
    /// Peers may have taken over during a stall, so the node releases its resources before it re-evaluates.
    /// </summary>
    public Message? FindLossInStall(TimeSpan length) =>
        length >= ProofLasts && NeedsProof && !local.Releasing
            ? AuthorityMessages.AuthorityExpiredInStall()
            : null;

    // An excluded node usually rejoins at once. If it cannot, no coordinator orders it to stop.
    private Message? FindLossWithoutView()
    {
        var isProtected = IsProven || (!nodes.IsPair && quorum.LossStopsResources);
        if (!nodes.HasBeenMember || !isProtected || !Holdings.AnyToRelease) return null;
        if (renewal.Until <= step.At) return Expired;
        NextDeadline = renewal.Until;
        return null;
    }

    private bool MayAct() => nodes.View is null ? HoldsGrant && Holdings.IsServing : quorum.Current.SeenFullView
        && (nodes.IsPair ? pair.Row is null or { MayKeep: true } or { MayTakeOver: true } or { MayFence: true }
            : quorum.Current.HaveQuorum || running.Active.Model.Options.NoQuorumPolicy
                is NoQuorumPolicy.Ignore or NoQuorumPolicy.Freeze);

    // A restarted agent gets its first proof just after its view, when its peer has announced that view too. It keeps
    // what it has adopted meanwhile: a peer that echoes its heartbeats begins no takeover.
    private MonotonicTime AdoptedUntil() =>
        renewal.Until == default && nodes.Peers is [{ Echo.Exists: true } peer] && nodes.IsMember(peer)
            ? peer.Echo.SentAt + ProofLasts : default;

    // Only a member of the same view counts: the echo of a node that continued without this one proves nothing.
    private bool Proves(Peer peer) =>
        nodes.IsMember(peer) && peer.Echo.Exists && peer.AnnouncedView == nodes.View.Id;

    // The survivor of a pair needs no proof if its peer left or is confirmed off. With only an arbiter, however, the
    // peer may restart behind a partition and get the grant. Its departure therefore counts only for as long as it must
    // wait after boot; then the grant is required.
    private MonotonicTime ProvenByAbsence()
    {
        if (!nodes.IsPair || pair.Row is not { Action: AuthorityAction.TakeOverNow }) return default;
        var always = step.At + ProofLasts;
        if (!running.Safety.HasArbiter || running.FencingEnabled || nodes.Peers[0].State != NodeState.Left)
            return always;
        var waits = running.Safety.Watchdog is null
            ? SelfFencing.LeaseValidity(running.Safety.ArbiterLease, null) : running.Safety.AuthorityValidity;
        return MonotonicTime.Min(always, nodes.Peers[0].Past.LeftSince + waits);
    }
}
