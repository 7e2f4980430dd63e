namespace Ha.Core.Monitoring.Health;

/// <summary>
/// Selects the results of the active node that may move a group. A failure that only one peer sees may be a fault of
/// that peer's network, and a move to that peer would then cause an outage.
/// </summary>
internal static class ConfirmedPorts
{
    /// <summary>The ports that work, and those whose failure is confirmed.</summary>
    public static List<ServiceProbe> Of(ClusterSnapshot cluster, GroupSnapshot group, string active) =>
    [
        .. ProbeResults.OfService(cluster, group)
            .Where(port => port.Problem is null || IsConfirmed(cluster, group, active, port))
            // The service itself works, so a standby that accepts connections is better.
            .Select(port => IsBlocked(cluster, port) ? port with { Protocol = "tcp" } : port),
    ];

    /// <summary>Whether a port fails as it does behind a firewall rule, which may also stop the node itself.</summary>
    public static bool IsBlocked(ClusterSnapshot cluster, ServiceProbe port) => ProbeResults.IsFailure(port)
        && (WorksLocally(cluster, port) || IsDroppedAtBothAddresses(cluster, port));

    private static bool WorksLocally(ClusterSnapshot cluster, ServiceProbe port) => ResultsOf(cluster, port).Any(
        local => local.From == port.On && local.Problem is null
            && (port.Protocol == "tcp" || local.Protocol == port.Protocol));

    // On the node's own address, the refusal of a port without a listener counts as a response.
    private static bool IsDroppedAtBothAddresses(ClusterSnapshot cluster, ServiceProbe port) => cluster.ServiceProbes
        .Where(probe => probe.On == port.On && probe.From != port.On && probe.Protocol == "tcp"
            && NodeService.IsSamePort(probe, port) && ProbeResults.IsFailure(probe))
        .DistinctBy(static probe => probe.IsStandby).Count() == 2;

    private static IEnumerable<ServiceProbe> ResultsOf(ClusterSnapshot cluster, ServiceProbe port) => cluster
        .ServiceProbes.Where(probe => !probe.IsStandby && probe.On == port.On && NodeService.IsSamePort(probe, port));

    private static bool IsConfirmed(ClusterSnapshot cluster, GroupSnapshot group, string active, ServiceProbe port)
    {
        var results = ResultsOf(cluster, port).ToList();
        var local = results.Find(probe => probe.From == active);
        return local?.Problem is not null || results.FindAll(ProbeResults.IsFailure) switch
        {
            [] => false,
            // A port that the active node does not probe is not one of its service.
            [var only] => local is not null && IsPeerHealthy(cluster, group, only),
            _ => true,
        };
    }

    // The peer must serve the port itself, and something must show that its network works.
    private static bool IsPeerHealthy(ClusterSnapshot cluster, GroupSnapshot group, ServiceProbe failure)
    {
        var peer = failure.From;
        if (!ProbeResults.OfStandby(cluster, group, peer)
                .Exists(port => port.Problem is null && NodeService.IsSamePort(port, failure))) return false;
        return cluster.ServiceProbes.Any(probe => probe.Problem is null && probe.Address == failure.Address
                && ((probe.From, probe.On) == (failure.On, peer) || (probe.From, probe.On) == (peer, failure.On)))
            || HasHeartbeatsInServiceNetwork(cluster, group, failure);
    }

    private static bool HasHeartbeatsInServiceNetwork(
        ClusterSnapshot cluster, GroupSnapshot group, ServiceProbe failure)
    {
        var other = cluster.Node == failure.From ? failure.On : failure.From;
        return group.Resources.Select(static resource => resource.Vip)
                .FirstOrDefault(vip => vip?.Address == failure.Address)?.Interface is { } name
            && cluster.Nodes.Where(node => node.Name == other).SelectMany(static node => node.Links)
                .Any(link => link.State == LinkState.Up && link.Medium.Split(' ').Contains(name));
    }
}
