using Ha.Core.Engine.Transport;

namespace Ha.Core.Engine.Fencing;

/// <summary>
/// Applies the decision table for two nodes (docs/internals/partition-handling.md), and reports each change of its
/// row.
/// </summary>
internal sealed class PairDecision(EngineStep step, NodeTable nodes, EventLog events, RunningConfiguration running,
    Holdings holdings, Fencer fencer, ArbiterGrants arbiter, Reachability reach)
{
    private AuthorityRow? reported;

    public AuthorityRow? Row { get; private set; }

    public Holdings Holdings => holdings;

    public static PeerEvidence EvidenceOf(Peer peer) => peer.State switch
    {
        // Reachable but not yet a member: nothing is decided until it joins or becomes unreachable.
        NodeState.Joining or NodeState.Online or NodeState.Leaving => PeerEvidence.Ok,
        NodeState.HalfConnected => PeerEvidence.Half,
        NodeState.Left => PeerEvidence.Left,
        NodeState.Dead or NodeState.Unknown => PeerEvidence.Lost,
    };

    public void Evaluate(Peer peer, bool hasSeenAll, bool mayBeIsolated)
    {
        var inputs = new AuthorityInputs
        {
            Peer = EvidenceOf(peer),
            Fencing = running.FencingEnabled
                ? fencer.EvidenceFor(peer.Name, peer.Generation) : FencingEvidence.NotConfigured,
            Watchdog = running.Safety.Watchdog is not null && peer.Protection is { IsFull: true } ? YesNo.Yes
                : YesNo.No,
            Arbiter = arbiter.Evidence(),
            Ping = reach.Evidence(),
            Served = reach.Addresses(peer),
            Holds = holdings.Current,
            HasLease = holdings.HasLease,
            SeenFullView = hasSeenAll ? YesNo.Yes : YesNo.No,
            Mode = running.Safety.Unprotected == UnprotectedTakeover.Veto ? UnprotectedMode.Veto
                : UnprotectedMode.Classic,
        };
        var row = AuthorityTable.Decide(inputs);
        if (!ReferenceEquals(row, Row))
        {
            Row = row;
            step.RequestPlan();
            arbiter.QuerySoon();
            step.RequestSnapshot();
        }

        // A node that may be isolated takes nothing over yet.
        if (ReferenceEquals(row, reported) || (mayBeIsolated && row.Action == AuthorityAction.TakeOverUnprotected))
            return;
        var before = reported;
        reported = row;
        // The normal state at startup needs no event, and the VRRP bridge reports its own elections.
        if ((row.Action == AuthorityAction.NormalPolicy && before is null) || !running.Active.Vrrp.IsEmpty) return;
        // A routine decision adds nothing to nodeDead. A change between unprotected rows is still the same failure.
        var severity = row.IsRoutine(inputs) ? EventSeverity.Info
            : IsUnprotected(before) && IsUnprotected(row) ? EventSeverity.Warning : row.Severity;
        events.Emit(EventKind.AuthorityDecided, severity, nodes.LocalName, row.Describe(nodes.LocalName, peer.Name),
            data: ImmutableSortedDictionary<string, string>.Empty.Add("row", row.Id));
    }

    private static bool IsUnprotected(AuthorityRow? row) =>
        row?.Action is AuthorityAction.TakeOverUnprotected or AuthorityAction.KeepUnprotected;
}
