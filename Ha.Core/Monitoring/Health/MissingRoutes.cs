using Ha.Core.Scheduling;

namespace Ha.Core.Monitoring.Health;

/// <summary>Names the nodes of <see cref="NetworkBans"/>. Their peers' probes come from the same network.</summary>
internal static class MissingRoutes
{
    internal static IEnumerable<VerdictProblem> OfOwners(ClusterSnapshot cluster) => (
        from served in cluster.Groups
        from owner in served.ActiveOn
        let fault = Find(cluster, served, owner, static other => other.State == NodeState.Online)
        where fault is not null
        select Problems.Warning(owner, fault, HostMessages.HostRestoreDefaultRoute(owner)).On(owner)
            with { IsUrgent = true }).DistinctBy(static problem => problem.Node);

    internal static FailoverCandidate? OfStandby(ClusterSnapshot cluster, GroupSnapshot group, string node) =>
        Find(cluster, group, node, other => group.ActiveOn.Contains(other.Name)) is not { } fault ? null
        : new(node, fault) { Remedy = HostMessages.HostRestoreDefaultRoute(node), NeedsRepair = true };

    internal static FailoverCandidate? WithSmallerMtu(ClusterSnapshot cluster, GroupSnapshot group, string node) => (
        from own in cluster.Nodes
        from owner in cluster.Nodes
        where own.Name == node && own.Mtu < owner.Mtu && @group.ActiveOn.Contains(owner.Name)
            && ServiceName.AddressesOf(@group).Any()
        select new FailoverCandidate(
            node, HostMessages.HostHasSmallerMtu(node, own.Mtu!.Value, owner.Name, owner.Mtu!.Value))
        {
            Remedy = HostMessages.HostAlignMtu(), NeedsRepair = true, CanBeForced = true,
        }).FirstOrDefault();

    private static Message? Find(
        ClusterSnapshot cluster, GroupSnapshot group, string node, Func<NodeSnapshot, bool> isReference)
    {
        if (group.Resources.Any(static resource => NetworkBans.MayAddRoutes(resource.Type, resource.Vip is not null)))
            return null;
        var own = cluster.Nodes.FirstOrDefault(known => known.Name == node)?.DefaultRouteSources;
        return (
            from other in cluster.Nodes.Where(isReference)
            let family = NetworkBans.MissingFamily(own, other.DefaultRouteSources, ServiceName.AddressesOf(@group),
                cluster.Groups.SelectMany(ServiceName.AddressesOf))
            where family is not null
            select HostMessages.HostLacksDefaultRoute(node, family, other.Name)).FirstOrDefault();
    }
}
