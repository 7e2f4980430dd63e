using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>
/// Keeps virtual IPs off a node whose network is worse than a peer's, unless no other node is left. Without a default
/// route, remote clients fail, so the group leaves. TCP adapts to a smaller MTU, so the group only does not go there.
/// </summary>
internal static class NetworkBans
{
    public static IEnumerable<Detour> Find(ActiveConfiguration configuration, ClusterState state)
    {
        var members = state.Nodes.RemoveAll(static node => node.Presence != NodePresence.Member || node.IsSilent);
        if (members.Length < 2 || members.All(node => IsAlike(node, members[0]))) yield break;
        var virtualIps = configuration.Groups.SelectMany(AddressesOf);
        foreach (var group in configuration.Groups.Where(static group => !group.IsClone))
        {
            var lacks = members.ToDictionary(static node => node.Name, node =>
                group.Resources.Any(static resource => MayAddRoutes(resource.FullType, resource.IsVip)) ? null
                : members.Select(other => MissingFamily(node.DefaultRouteSources, other.DefaultRouteSources,
                    AddressesOf(group), virtualIps)).OfType<string>().Select(WaitMessages.WaitForDefaultRoute)
                    .FirstOrDefault());
            var owner = members.FirstOrDefault(node => lacks[node.Name] is null && Runs(state, group, node));
            foreach (var node in members)
            {
                // With a pin, an operator has chosen the node.
                if (node.Mtu < owner?.Mtu && !Runs(state, group, node) && AddressesOf(group).Any()
                    && state.Intents.Pins.GetValueOrDefault(group.Id) != node.Name)
                    lacks[node.Name] ??= WaitMessages.WaitForPeersMtu(owner.Mtu.Value, owner.Name);
            }

            ImmutableArray<LocationConstraint> bans = [.. members.Where(node => lacks[node.Name] is not null).Select(
                node => new ConditionBan(group.Id, group.Id, node.Name, $"{lacks[node.Name]}", IsLiftable: true)
                    .ToConstraint() with { Id = $"network-{group.Id}" })];
            if (!bans.IsEmpty) yield return new Detour(group.Id, bans, []);
        }
    }

    /// <summary>Such a resource may add the default route where its group runs.</summary>
    public static bool MayAddRoutes(string type, bool isVip) =>
        !isVip && !type.EndsWith(":haproxy", StringComparison.Ordinal);

    /// <summary>The family of some addresses for which only the other node has a default route; null if none.</summary>
    /// <param name="own">The sources of a node's default routes; null if they are unknown.</param>
    /// <param name="virtualIps">A route from one of these exists only where that address is.</param>
    public static string? MissingFamily(ImmutableArray<string>? own, ImmutableArray<string>? other,
        IEnumerable<string> addresses, IEnumerable<string> virtualIps) => own is not { } sources ? null : (
        from source in other ?? []
        let family = FamilyOf(source)
        where !sources.Select(FamilyOf).Contains(family) && addresses.Select(FamilyOf).Contains(family)
            && !virtualIps.Contains(source)
        select family).FirstOrDefault();

    private static bool IsAlike(NodeSituation node, NodeSituation other) => node.Mtu == other.Mtu
        && (node.DefaultRouteSources ?? []).Select(FamilyOf)
            .SequenceEqual((other.DefaultRouteSources ?? []).Select(FamilyOf));

    private static string FamilyOf(string address) => address.Contains(':', StringComparison.Ordinal) ? "IPv6" : "IPv4";

    private static IEnumerable<string> AddressesOf(ResourceGroup group) =>
        group.Resources.Select(static resource => resource.Vip?.Address).OfType<string>();

    private static bool Runs(ClusterState state, ResourceGroup group, NodeSituation node) => group.Resources.Any(
        resource => state.Find(node.Name, resource.Id)?.State is ResourceState.Started or ResourceState.Starting);
}
