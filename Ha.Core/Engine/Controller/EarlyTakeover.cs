using Ha.Core.Engine.Executor;
using Ha.Core.Engine.Fencing;
using Ha.Core.Engine.Membership;
using Ha.Core.Engine.Transport;
using Ha.Core.Scheduling;
using static Ha.Core.Catalog.EarlyTakeoverMessages;

namespace Ha.Core.Engine.Controller;

/// <summary>
/// Takes a silent peer's virtual IPs before its deadtime, on either node of a pair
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
    private TransitionCause? cause;
    private long checkedVersion;

    public MonotonicTime NextDeadline =>
        MonotonicTime.Min(confirmBy > step.At ? confirmBy : MonotonicTime.Never, alarms.NextDeadline);

    /// <summary>What on this node prevents a takeover in either direction.</summary>
    private EarlyObstacle LocalObstacle => Scope.Addresses.IsEmpty ? EarlyObstacle.None
        : Scope.Delay >= options.Deadtime ? EarlyObstacle.ShortDeadtime
        : hasSerialLink ? EarlyObstacle.SerialLink
        : !options.CanDrain ? EarlyObstacle.NoPacketFilter
        : alarms.IsSuspended ? EarlyObstacle.Suspended : EarlyObstacle.None;

    private EarlyObstacle ReportedObstacle => LocalObstacle == EarlyObstacle.None ? owner.Obstacle : LocalObstacle;

    private EarlyTakeoverScope Scope => running.Active.EarlyTakeover;

    private bool IsPossible => !Scope.Addresses.IsEmpty && LocalObstacle == EarlyObstacle.None && !nodes.IsLeaving
        && nodes.Peers[0] is { State: NodeState.Online, Report: { } report } && running.Matches(report);

    public void Begin(Peer silent)
    {
        // The plan of a transition in progress would not know of the claim.
        if (!IsPossible || claims.Count > 0 || local.Releasing || silent.Report?.Transition is not null
            || membership.Stalls.FindUnconfirmed() is not null || fencing.WhyNothingMayStart() is not null) return;
        var groups = FindGroups(silent);
        if (groups.Count == 0) return;
        claims.AddRange(groups.SelectMany(static group => group.Resources).Select(vip => local.Find(vip.Id)!));
        foreach (var claim in claims) local.ClaimEarly(claim, silent.Name, step.Effects);
        silence = (step.At - owner.Silence, silent.Generation);
        events.Warn(EventKind.EarlyTakeover, silent.Name, EarlyTakeoverStarted(silent.Name, owner.Silence,
            nodes.LocalName, [.. groups.Select(static group => group.Id)], silent.Deadtime));
        owner.NoteTakeover();
    }

    /// <summary>Offers this node's addresses to the peer, and follows its own claims until they end.</summary>
    public void Settle()
    {
        alarms.AdvanceTime();
        membership.OfferEarlyTakeover(IsPossible && HoldsAddress() ? Scope.Delay : TimeSpan.Zero);
        if (claims.Count > 0) FollowClaims(nodes.Peers[0]);
        if (cause is null) return;
        // What else the returning node reports must not be taken for the cause of the switchover.
        if (nodes.Peers[0].IsAlive && claims.Count + CountClaims(nodes.Peers[0].Report) > 0) step.NoteCause(cause);
        else cause = null;
    }

    /// <summary>Compares a peer's new report with the one that it is about to replace.</summary>
    public void Compare(Peer peer, NodeReport report)
    {
        var (had, has) = (CountClaims(peer.Report), CountClaims(report));
        if (had != has) step.RequestPlan();
        if (had > 0 || has == 0) return;
        alarms.Count(isOwn: false);
        cause = EarlyTakeoverCause(nodes.LocalName, peer.Name);
    }

    public NodeReport AddTo(NodeReport report) => report with { EarlyObstacle = ReportedObstacle };

    public EarlyTakeoverSnapshot Read() => EarlyTakeoverStatus.Of(Scope, nodes.Peers
        .Select(static peer => (peer.Name, peer.Report?.EarlyObstacle ?? EarlyObstacle.None))
        .Prepend((nodes.LocalName, ReportedObstacle)));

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
        var starts = TransitionPlanner.Plan(running.Active, state).Graph
            .Where(action => action.Kind == OperationKind.Start && Scope.Addresses.Contains(action.Resource))
            .Actions.Select(static action => action.Resource).ToHashSet();
        return
        [
            .. running.Active.Groups.Where(group => group.Resources.All(vip => starts.Contains(vip.Id)
                    && silent.Report!.Runs(vip.Id)
                    && local.Find(vip.Id) is { State: ResourceState.Stopped, IsIdle: true } here
                    && LocalResourceSet.MayStart(here, step.At))
                && DrainObstacle.Find(running.Active, group, state, state.Nodes[nodes.LocalIndex]) is null),
        ];
    }

    private void FollowClaims(Peer peer)
    {
        if (confirmBy == MonotonicTime.Never)
        {
            if (owner.Since is not null && peer.IsAlive) return;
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
        step.RequestPlan();
        if (!peer.IsAlive || peer.Generation != silence.Generation) return;
        // The first report has probably been lost.
        step.RequestFullReport();
        cause = EarlyTakeoverCause(peer.Name, nodes.LocalName);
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
        var actions = step.At >= confirmBy ? []
            : TransitionPlanner.Plan(running.Active, cluster.State(step.Now)).Graph.Actions;
        foreach (var claim in held.Where(claim => !actions.Any(action => action.Kind == OperationKind.Start
            && action.Node == nodes.LocalName && action.Resource == claim.Definition.Id)))
        {
            local.RevealClaim(claim, step.At);
            step.RequestPlan();
        }
    }
}
