using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>
/// Moves a group to the node that has taken it early, once its silent owner responds again. Both nodes have clients
/// then, and only a switchover in that direction keeps all their connections.
/// </summary>
internal static class EarlyOwners
{
    public static IEnumerable<Detour> Find(ActiveConfiguration configuration, ClusterState state) =>
        from taker in state.Nodes
        where taker.Presence == NodePresence.Member
        from @group in taker.Resources.Where(static report => report.Phase().ServesEarly())
            .Select(report => configuration.GroupOf(report.Id)?.Id).OfType<string>().Distinct()
        from owner in state.Nodes
        where owner.Name != taker.Name && owner is { Presence: NodePresence.Member, IsSilent: false }
        select new Detour(@group, [Ban(@group, owner.Name, taker.Name)], Skipped: []);

    private static LocationConstraint Ban(string group, string owner, string taker) => new()
    {
        Id = $"early-{group}", Resource = group, Node = owner, Score = -Score.Infinity,
        Why = new NodeReason(NodeReasonKind.TakenOverEarly, taker),
    };
}
