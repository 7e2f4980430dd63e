using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;
using Ha.Core.Policy.Plan;
using Ha.Core.Scheduling;
using static Ha.Core.Catalog.EarlyTakeoverMessages;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Takes a silent peer's virtual IPs before its deadtime, in an unprotected pair or under a lease
/// (docs/internals/engine.md#early-takeover).
/// </summary>
/// <remarks>
/// The claim only anticipates the starts that the planner would order at the deadtime. An ordinary transition confirms
/// it: a failover, or a switchover if the peer returns.
/// </remarks>
internal sealed class EarlyTakeover(EngineOptions options, EngineStep step, RunningConfiguration running,
    EventLog events, LocalResourceSet local, ClusterMembership membership, ClusterFencing fencing, KnownCluster cluster)
{
    private readonly NodeTable nodes = membership.Nodes;
    private readonly SilentOwner owner = membership.SilentOwner;
    private readonly FalseAlarms alarms = new(step, membership.Nodes, events);
    private readonly List<LocalResource> claims = [];
    private readonly bool hasSerialLink =
        options.Media.Any(static medium => medium.StartsWith("serial", StringComparison.Ordinal));

    private (MonotonicTime Since, uint Generation) silence;
    private MonotonicTime confirmBy = MonotonicTime.Never;
    private Peer? former;
    private (Peer Other, TransitionCause Noted)? cause;
    private long checkedVersion;

    public MonotonicTime NextDeadline =>
        MonotonicTime.Min(confirmBy > step.At ? confirmBy : MonotonicTime.Never, alarms.NextDeadline);

    public required Func<bool> IsInTransition { private get; init; }

    public bool IsAllowed => !Scope.Addresses.IsEmpty && LocalObstacle == EarlyObstacle.None && !nodes.IsLeaving;

    /// <summary>What on this node prevents a takeover in either direction.</summary>
    private EarlyObstacle LocalObstacle => Scope.Addresses.IsEmpty ? EarlyObstacle.None
        : Scope.Delay >= options.Deadtime ? EarlyObstacle.ShortDeadtime
        : hasSerialLink ? EarlyObstacle.SerialLink
        : !options.CanDrain ? EarlyObstacle.NoPacketFilter
        : alarms.IsSuspended ? EarlyObstacle.Suspended : EarlyObstacle.None;

    private EarlyTakeoverScope Scope => running.Active.EarlyTakeover;

    private bool HasAuthority => fencing.WhyNothingMayStart() is null;

    private bool IsLeased => Scope.Lease is not null;

    /// <summary>Follows the silence of an unprotected peer.</summary>
    public void Begin(Peer silent)
    {
        if (!IsLeased) Begin(silent, owner.Silence, [.. Scope.Addresses]);
    }

    /// <returns>The claims, of groups that consist of the offered addresses.</returns>
    public IEnumerable<LocalResource> Begin(Peer silent, TimeSpan length, HashSet<string> offered)
    {
        // A majority has just voted, so this node needs no proof from the owner, which may have expired.
        var groups = IsFreeFor(silent) && (IsLeased || HasAuthority) ? FindGroups(silent) : [];
        groups.RemoveAll(group => !group.Resources.All(vip => offered.Contains(vip.Id)));
        if (groups.Count == 0) return [];
        claims.AddRange(groups.SelectMany(static group => group.Resources).Select(vip => local.Find(vip.Id)!));
        foreach (var claim in claims) local.ClaimEarly(claim, silent.Name, step.Effects);
        (former, silence) = (silent, (step.At - length, silent.Generation));
        events.Warn(EventKind.EarlyTakeover, silent.Name, EarlyTakeoverStarted(silent.Name, length,
            nodes.LocalName, [.. groups.Select(static group => group.Id)], silent.Deadtime));
        owner.NoteTakeover(silent, length);
        return claims;
    }

    /// <summary>The groups that this node would claim if a peer fell silent now.</summary>
    public List<ResourceGroup> FindTakeable(Peer peer) =>
        IsFreeFor(peer) && HasAuthority && !fencing.MissesArbiter ? FindGroups(peer) : [];

    /// <summary>Offers this node's addresses to the peer, and follows its own claims until they end.</summary>
    public void Settle()
    {
        alarms.AdvanceTime();
        membership.OfferEarlyTakeover(
            IsAllowed && !IsLeased && IsPossibleWith(nodes.Peers[0]) && HoldsAddress() ? Scope.Delay : TimeSpan.Zero);
        if (claims.Count > 0) FollowClaims(former!);
        if (cause is not var (other, noted)) return;
        // What else the returning node reports must not be taken for the cause of the switchover.
        if (other.IsAlive && claims.Count + nodes.Peers.Sum(static peer => CountClaims(peer.Report)) > 0)
            step.NoteCause(noted);
        else cause = null;
    }

    /// <summary>Compares a peer's new report with the one that it is about to replace.</summary>
    public void Compare(Peer peer, NodeReport report)
    {
        var (had, has) = (CountClaims(peer.Report), CountClaims(report));
        if (had != has || peer.Report?.EarlyObstacle == EarlyObstacle.VoteOutstanding) step.RequestPlan();
        if (had > 0 || has == 0) return;
        var claimed = report.Resources.First(static resource => resource.Phase().ServesEarly()).Id;
        if (nodes.Peers.FirstOrDefault(third => third != peer && third.Report?.Runs(claimed) == true) is { } silent)
        {
            owner.NoteTakeover(silent, Scope.Delay);
            cause = (silent, EarlyTakeoverCause(silent.Name, peer.Name));
            return;
        }

        // A machine whose clock has stopped does not know that its heartbeat is overdue.
        membership.Greet();
        alarms.Count(isOwn: false);
        cause = (peer, EarlyTakeoverCause(nodes.LocalName, peer.Name));
    }

    public NodeReport AddTo(NodeReport report, EarlyObstacle ofLease) =>
        report with { EarlyObstacle = ObstacleWith(ofLease) };

    public EarlyTakeoverSnapshot Read(EarlyObstacle ofLease) => EarlyTakeoverStatus.Of(Scope, nodes.Peers
        .Where(peer => peer.IsAlive || !IsLeased)
        .Select(static peer => (peer.Name, peer.Report?.EarlyObstacle ?? EarlyObstacle.None))
        .Prepend((nodes.LocalName, ObstacleWith(ofLease))));

    private EarlyObstacle ObstacleWith(EarlyObstacle ofLease) =>
        ofLease != EarlyObstacle.None ? ofLease : LocalObstacle != EarlyObstacle.None ? LocalObstacle : owner.Obstacle;

    // The plan of a transition in progress would not know of the claim.
    private bool IsFreeFor(Peer peer) => IsPossibleWith(peer) && claims.Count == 0 && !local.Releasing
        && !IsInTransition() && (nodes.CoordinatorReport ?? peer.Report)?.Transition is null
        && membership.Stalls.FindUnconfirmed() is null;

    private bool IsPossibleWith(Peer peer) =>
        IsAllowed && peer is { State: NodeState.Online, Report: { } report } && running.Matches(report);

    private static int CountClaims(NodeReport? report) =>
        report?.Resources.Count(static resource => resource.Phase().ServesEarly()) ?? 0;

    private bool HoldsAddress()
    {
        foreach (var address in Scope.Addresses)
        {
            if (local.Find(address) is { Phase: ResourcePhase.Started, IsUnmanaged: false }) return true;
        }

        return false;
    }

    private List<ResourceGroup> FindGroups(Peer silent)
    {
        var state = cluster.State(step.Now);
        var there = state.Nodes[silent.Index];
        state = state with { Nodes = state.Nodes.SetItem(silent.Index, there with { Presence = NodePresence.Lost }) };
        var planned = TransitionPlanner.Plan(running.Active, state);
        var worse = planned.Plan.Placements.Where(PrefersAnotherNode).Select(static one => one.Group).ToHashSet();
        var starts = planned.Graph
            .Where(action => action.Kind == OperationKind.Start && Scope.Addresses.Contains(action.Resource))
            .Actions.Select(static action => action.Resource).ToHashSet();
        return
        [
            .. running.Active.Groups.Where(group => !worse.Contains(group.Resources[0].Id)
                && group.Resources.All(vip => starts.Contains(vip.Id)
                    && silent.Report!.Runs(vip.Id)
                    && local.Find(vip.Id) is { State: ResourceState.Stopped, IsIdle: true } here
                    && LocalResourceSet.MayStart(here, step.At))
                && DrainObstacle.Find(running.Active, group, state, state.Nodes[nodes.LocalIndex]) is null),
        ];
    }

    // An equal score is enough: the planner spreads addresses over equal nodes, but a lease has only one successor.
    private bool PrefersAnotherNode(Placement placement) =>
        placement.Candidates.FirstOrDefault(one => one.Node == placement.Node) is { } chosen
        && placement.Candidates.Any(own =>
            own.Node == nodes.LocalName && own != chosen && (own.Obstacle is not null || own.Score < chosen.Score));

    private void FollowClaims(Peer peer)
    {
        if (confirmBy == MonotonicTime.Never)
        {
            if (owner.Taken == peer && peer.IsAlive) return;
            EndSilence(peer);
        }

        if (step.At >= confirmBy || checkedVersion != step.SnapshotVersion) RevealUnwanted();
        claims.RemoveAll(static claim => !claim.Phase.IsClaim());
        if (claims.Count == 0) confirmBy = MonotonicTime.Never;
    }

    // The peer may fall silent again before it has handed over, and then fails within another deadtime.
    private void EndSilence(Peer peer)
    {
        confirmBy = step.At + (peer.Deadtime * 2);
        if (running.Safety.HasArbiter) confirmBy += running.Safety.ArbiterLease * 2;
        step.RequestPlan();
        if (!peer.IsAlive || peer.Generation != silence.Generation) return;
        // The first report has probably been lost.
        step.RequestFullReport();
        cause = (peer, EarlyTakeoverCause(peer.Name, nodes.LocalName));
        events.Emit(EventKind.EarlyTakeoverEnded, EventSeverity.Info, peer.Name,
            EarlyTakeoverOwnerReturned(peer.Name, step.At - silence.Since));
        alarms.Count(isOwn: true);
    }

    // The clients must not stay on this node if the cluster wants the address elsewhere, or cannot decide.
    private void RevealUnwanted()
    {
        checkedVersion = step.SnapshotVersion;
        var held = claims.FindAll(static claim => claim is { Phase: ResourcePhase.Claimed, IsIdle: true });
        // An owner that was cut off may have formed a view of its own, which the next one replaces.
        if (held.Count == 0 || (nodes.View is null && step.At < confirmBy)) return;
        // Between two views, the majority that has elected this node is not yet that of the planner.
        if (IsLeased && step.At < confirmBy && !(fencing.HasQuorum && nodes.HaveAllReports())) return;
        var actions = step.At >= confirmBy ? []
            : TransitionPlanner.Plan(running.Active, cluster.State(step.Now)).Graph.Actions;
        foreach (var claim in held.Where(claim => !actions.Any(action => action.Kind == OperationKind.Start
            && action.Node == nodes.LocalName && action.Resource == claim.Definition.Id)))
        {
            if (claim.IsGated) local.GiveUpClaim(claim, step.Effects);
            else local.RevealClaim(claim, step.At);
            step.RequestPlan();
        }
    }
}
