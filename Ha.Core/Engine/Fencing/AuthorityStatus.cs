using Ha.Core.Engine.Membership;

namespace Ha.Core.Engine.Fencing;

/// <summary>What keeps the members from serving, and what would if one of them were gone.</summary>
internal sealed class AuthorityStatus(NodeTable nodes, RunningConfiguration running, QuorumTracker quorum,
    ArbiterGrants arbiter, Fencer fencer, OwnNetwork network, ServedAddresses served)
{
    public AuthoritySnapshot? Read()
    {
        var obstacle = FindObstacle();
        var status = new AuthoritySnapshot
        {
            Obstacle = obstacle,
            IsMinority = MayOthersServe(obstacle),
            IsOverridden = quorum.Current.IsOverridden || arbiter.Cession.Waiver == GrantWaiver.ByOperator,
            Indispensable = obstacle == AuthorityObstacle.None ? [.. nodes.Names.Where(IsIndispensable)] : [],
        };
        return status is { Obstacle: AuthorityObstacle.None, IsOverridden: false, Indispensable: [] } ? null : status;
    }

    public bool CannotGetGrant(int node) => arbiter.IsDecisive && (nodes.Find(node) is { } peer
        ? arbiter.IsSilentTo(peer)
        : arbiter.Cession.Waiver == GrantWaiver.None
            && (arbiter.IsSilent || arbiter.ShowsPeerRunning || arbiter.Evidence() == ArbiterEvidence.Ceded));

    /// <summary>A standby prepares a shutdown, which the agent cannot refuse.</summary>
    public CommandRejection? RefuseStandby(OperatorCommand command) =>
        command is { Kind: CommandKind.Standby, Set: GroupSet.All, Force: false, StaysMember: not true, Node: { } node }
        && FindObstacle() == AuthorityObstacle.None && nodes.AgreedView.Members.Length > 1
        && (BreaksQuorum(nodes.IndexOf(node)) || (IsIndispensable(node) && !arbiter.Cession.IsPossible))
            ? new(RejectionCode.ServiceWouldStop, StandstillMessages.StandstillCanBeForced(
                StandstillMessages.StandstillWithoutNode(node, arbiter.IsDecisive)).Text)
            : null;

    public CommandRejection? Refuse(Command.StartAlone command) => quorum.Refuse(command, FindObstacle() switch
    {
        AuthorityObstacle.NoGrant => arbiter.IsSilent,
        var other => other is AuthorityObstacle.GrantCeded or AuthorityObstacle.NoNetwork,
    });

    private AuthorityObstacle FindObstacle()
    {
        if (!quorum.Current.SeenFullView) return AuthorityObstacle.WaitsForAll;
        if (served.Any) return AuthorityObstacle.PeerHoldsAddress;
        if (network.PossiblyServing is not null) return AuthorityObstacle.NoNetwork;
        if (quorum.IsMissing) return AuthorityObstacle.NoQuorum;
        if (nodes.Peers.Where(peer => !nodes.IsMember(peer) && !fencer.IsConfirmed(peer.Name, peer.Generation))
            .ToList() is not [var first, ..] absent) return AuthorityObstacle.None;
        var hasLeft = first.State == NodeState.Left;
        return arbiter.Evidence() switch
        {
            ArbiterEvidence.Ceded when arbiter.Cession.HasCeded => AuthorityObstacle.GrantCeded,
            ArbiterEvidence.Ceded or ArbiterEvidence.Others when !hasLeft => AuthorityObstacle.PeerHoldsGrant,
            ArbiterEvidence.Unknown when arbiter.IsDecisive && (!hasLeft || arbiter.IsSilent) =>
                AuthorityObstacle.NoGrant,
            _ => absent.Exists(CannotBeFenced) ? AuthorityObstacle.FencingFailed : AuthorityObstacle.None,
        };
    }

    private bool CannotBeFenced(Peer peer) => running.FencingEnabled && peer.State == NodeState.Dead
        && fencer.EvidenceFor(peer.Name, peer.Generation) == FencingEvidence.Unreachable;

    private bool MayOthersServe(AuthorityObstacle obstacle) => obstacle switch
    {
        AuthorityObstacle.NoQuorum => quorum.MayBeElsewhere,
        AuthorityObstacle.NoGrant =>
            nodes.Peers[0].State != NodeState.Left && nodes.Peers[0].Past.Report?.ArbiterProblem is null,
        AuthorityObstacle.PeerHoldsGrant or AuthorityObstacle.GrantCeded or AuthorityObstacle.NoNetwork
            or AuthorityObstacle.PeerHoldsAddress => true,
        AuthorityObstacle.None or AuthorityObstacle.WaitsForAll or AuthorityObstacle.FencingFailed => false,
    };

    private bool IsIndispensable(string name) => nodes.IndexOf(name) is var node && nodes.AgreedView.Contains(node)
        && (nodes.AgreedView.Members.Length == 1
            ? quorum.Overrides || (arbiter.IsDecisive && arbiter.IsSilent)
            : BreaksQuorum(node) || (nodes.IsPair && CannotGetGrant(1 - node)));

    private bool BreaksQuorum(int node) =>
        quorum.LossStopsResources && quorum.Current.Present - quorum.Current.VotesOf(node) < quorum.Current.Needed;
}
