namespace Ha.Core.Monitoring.Health;

/// <summary>Finds a node that lacks the default route of its peers. Their probes come from its own network.</summary>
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
        : new(node, fault)
        {
            Remedy = HostMessages.HostRestoreDefaultRoute(node), NeedsRepair = true, CanBeForced = true,
        };

    private static Message? Find(
        ClusterSnapshot cluster, GroupSnapshot group, string node, Func<NodeSnapshot, bool> isReference)
    {
        // Any other resource may add the route where the group runs.
        if (cluster.Nodes.FirstOrDefault(known => known.Name == node)?.DefaultRouteSources is not { } own
            || group.Resources.Any(static resource => resource.Vip is null)) return null;
        return (
            from other in cluster.Nodes.Where(isReference)
            from source in other.DefaultRouteSources ?? []
            let family = FamilyOf(source)
            where !own.Select(FamilyOf).Contains(family)
                && ServiceName.AddressesOf(@group).Select(FamilyOf).Contains(family)
                && !cluster.Groups.SelectMany(ServiceName.AddressesOf).Contains(source)
            select HostMessages.HostLacksDefaultRoute(node, family, other.Name)).FirstOrDefault();
    }

    private static string FamilyOf(string address) => address.Contains(':', StringComparison.Ordinal) ? "IPv6" : "IPv4";
}
