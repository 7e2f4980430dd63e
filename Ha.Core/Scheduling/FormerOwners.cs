using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>A group that has stopped only for lack of authority keeps its stickiness, and so its connections.</summary>
internal static class FormerOwners
{
    public static IEnumerable<LocationConstraint> Find(ActiveConfiguration configuration, ClusterState state) =>
        from node in state.Nodes
        where node is { Presence: NodePresence.Member, ReleasedAddresses: not null }
        from unit in node.ReleasedAddresses!.Value.Where(address => !IsActive(state, address))
            .Select(configuration.GroupOf).OfType<ResourceGroup>().DistinctBy(static unit => unit.Id)
        where !unit.IsClone && !state.Intents.Pins.ContainsKey(unit.Id)
        select new LocationConstraint
        {
            Id = $"former-{unit.Id}-{node.Name}", Resource = unit.Id, Node = node.Name,
            Score = Math.Max(1, unit.Stickiness), Why = new NodeReason(NodeReasonKind.ServedLast),
        };

    /// <summary>An infinite score alone would tie with the one that a sticky clone gives to all nodes.</summary>
    public static IEnumerable<KeyValuePair<string, string>> Decisive(List<LocationConstraint> found) =>
        found.Where(static former => former.Score >= Score.Infinity)
            .Select(static former => KeyValuePair.Create(former.Resource, former.Node!));

    private static bool IsActive(ClusterState state, string address) => state.Nodes.Any(node =>
        node.Presence == NodePresence.Member
        && state.Find(node.Name, address)?.State is ResourceState.Started or ResourceState.Starting);
}
