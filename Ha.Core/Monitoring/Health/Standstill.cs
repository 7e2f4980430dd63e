using static Ha.Core.Catalog.StandstillMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>Explains why split-brain protection keeps nodes from serving, or would after a planned step.</summary>
public static class Standstill
{
    /// <summary>Why the service depends on a node's agent; null if it does not.</summary>
    public static Message? Without(ClusterSnapshot cluster, string node) =>
        cluster.View?.Authority?.Indispensable.Contains(node) == true && !cluster.Maintenance
        && Redundancy.Movable(cluster).Count > 0 ? StandstillWithoutNode(node, cluster.Arbiter is not null) : null;

    /// <summary>Why a restart of the local agent would stop the service; null if it would not.</summary>
    /// <param name="staysMember">Whether the agent returns within the deadtime, so that its vote counts.</param>
    public static Message? AfterRestart(ClusterSnapshot? cluster, bool staysMember) =>
        cluster is null || (staysMember && cluster is { Arbiter: null, View.Authority.IsOverridden: false })
            ? null : Without(cluster, cluster.Node);

    /// <summary>A group of the local node that no other node could take over; null if there is none.</summary>
    public static GroupSnapshot? FindStranded(ClusterSnapshot cluster) => Redundancy.Movable(cluster).Find(group =>
        group.ActiveOn.Contains(cluster.Node)
        && FailoverCandidates.Of(cluster, group).All(static candidate => candidate.Obstacle is not null));

    public static bool EndsWithStartAlone(ClusterSnapshot cluster) => cluster.View?.Authority?.Obstacle
        is AuthorityObstacle.WaitsForAll or AuthorityObstacle.NoQuorum or AuthorityObstacle.NoGrant
        or AuthorityObstacle.GrantCeded or AuthorityObstacle.NoNetwork;

    /// <summary>Whether this node cannot know if clients are served. With freeze, it may serve them.</summary>
    internal static bool IsMinority(ClusterSnapshot cluster) => cluster.View?.Authority?.IsMinority == true
        && Redundancy.Services(cluster).Any(group =>
            !group.IsDisabled && !group.ActiveOn.Any(cluster.View.Members.Contains));

    /// <summary>The command that restores the service, with its risk; null unless authority is missing.</summary>
    internal static Message? Remedy(ClusterSnapshot cluster) =>
        EndsWithStartAlone(cluster) ? RemedyStartAlone(cluster.Node, Absent(cluster))
        : cluster.View?.Authority?.Obstacle == AuthorityObstacle.FencingFailed
            && cluster.Nodes.FirstOrDefault(static node => node.MayStillServe) is { } lost
            ? RemedyConfirmOff(lost.Name) : null;

    internal static VerdictProblem PeerServes(ClusterSnapshot cluster, List<string> peers) => Problems.Warning(
        cluster.Node, HealthPeerServesWithoutHeartbeats(cluster.Node, peers),
        RemedyAdmitHeartbeats(cluster.Node, peers)).On(cluster.Node);

    /// <summary>Replaces a minority's outages by its isolation, and warns of suspended protection.</summary>
    internal static void Revise(List<VerdictProblem> problems, ClusterSnapshot cluster)
    {
        if (cluster.View?.Authority is not { } authority || Absent(cluster) is not [var peer, ..] absent) return;
        var (node, arbiter) = (cluster.Node, cluster.Arbiter?.Witness is null ? "arbiter" : "witness");
        var reconnect = RemedyRestoreContact(node, absent);
        if (authority.IsOverridden)
            problems.Insert(0, Problems.Warning("cluster", HealthProtectionOverridden(node, absent), reconnect));
        problems.AddRange(MissingVotes(cluster));
        if (!IsMinority(cluster)) return;
        problems.RemoveAll(static problem => problem.Level == VerdictLevel.Down
            && !problem.Is(nameof(ClusterHealthMessages.HealthNodeIsolated))
            && !problem.Is(nameof(ClusterHealthMessages.HealthAddressDuplicate))
            && !problem.Is(nameof(ClusterHealthMessages.HealthGroupBlocked)));
        if (authority.Obstacle == AuthorityObstacle.PeerHoldsAddress)
        {
            problems.RemoveAll(static problem => problem.Is(nameof(HealthPeerServesWithoutHeartbeats)));
            problems.Insert(0, PeerServes(cluster, absent));
            return;
        }

        var message = HealthNodeInMinority(node, absent, authority.Obstacle switch
        {
            AuthorityObstacle.NoNetwork => StandstillWithoutNetwork(),
            AuthorityObstacle.NoQuorum => StandstillWithoutQuorum(),
            AuthorityObstacle.PeerHoldsGrant => StandstillPeerHoldsGrant(peer, arbiter),
            AuthorityObstacle.GrantCeded => AuthorityMessages.AuthorityGrantCeded(),
            _ => StandstillWithoutGrant(arbiter),
        });

        // Only the grant proves that another node is running.
        problems.Insert(0, Remedy(cluster) is { } remedy
            ? Problems.Down(node, message, remedy).On(node) with { IsUrgent = true }
            : Problems.Warning(node, message, reconnect).On(node));
    }

    // An unreachable node is a problem in any case, but one that has left or never come only if its vote is missed.
    private static IEnumerable<VerdictProblem> MissingVotes(ClusterSnapshot cluster) =>
        from node in cluster.Nodes
        where node.State is NodeState.Left or NodeState.Unknown && cluster.View!.Members.Length > 1
            && Redundancy.Movable(cluster).Exists(served => Without(cluster, served.ActiveOn[0]) is not null)
        let absent = FailoverCandidates.Membership(node)!
        select Problems.Warning(node.Name, HealthVoteMissing(absent.Obstacle!), absent.Remedy).On(node.Name)
            with { IsPlanned = absent.IsPlanned };

    private static List<string> Absent(ClusterSnapshot cluster) =>
        [.. cluster.Nodes.Select(static node => node.Name).Except(cluster.View!.Members)];
}
