namespace Ha.Core.Monitoring.Health;

/// <summary>Combines the service probes of all nodes into one result for each port.</summary>
public static class ProbeResults
{
    /// <summary>One result for each port of a group's virtual IPs.</summary>
    public static List<ServiceProbe> OfService(ClusterSnapshot cluster, GroupSnapshot group) =>
    [
        // A result from before a move does not apply to the new holder.
        .. ByPort(All(cluster, group).Where(probe => !probe.IsStandby
            && (group.State != GroupState.Active || group.ActiveOn.Contains(probe.On!)))).Select(CombineService),
    ];

    /// <summary>One result for each port that a node would serve if it took the group over.</summary>
    public static List<ServiceProbe> OfStandby(ClusterSnapshot cluster, GroupSnapshot group, string node) =>
    [
        // Only the node itself knows its listeners, and only a peer's probe passes its firewall: both must succeed.
        .. ByPort(All(cluster, group)
                .Where(probe => probe.IsStandby && probe.On == node && (probe.From == node || IsFailure(probe))))
            .Select(static port => port.MinBy(static probe => (!IsFailure(probe), probe.From != probe.On))!),
    ];

    public static bool IsFailure(ServiceProbe probe) => probe is { Problem: not null, IsNeverReached: false };

    private static IEnumerable<IEnumerable<ServiceProbe>> ByPort(IEnumerable<ServiceProbe> probes) =>
        probes.GroupBy(static probe => (probe.Address, probe.Port));

    private static ServiceProbe CombineService(IEnumerable<ServiceProbe> port)
    {
        // Another node sees what clients see, so its result outranks a local one. One success outranks any failure,
        // which may then be a fault of the probing node.
        var best = port.MinBy(
            static probe => (probe.IsNeverReached, probe.From == probe.On, probe.Problem is not null, probe.Since))!;
        if (best is { IsSilent: true } or { IsGatewayError: true }
            || port.FirstOrDefault(probe => probe.From == best.On && probe.On == best.On) is not { } own) return best;
        // An accepted connection does not show that the process responds. The holder's own request does.
        if (own is { IsSilent: true } or { IsGatewayError: true })
            return best is { Problem: null, Protocol: not "tcp" } ? best : own;
        // A firewall may admit the clients, and not the nodes.
        if (best.Problem is not null)
            return own.HasClients ? own with { IsNeverReached = own.Problem is not null } : best;
        return own.Problem is not null || own.Protocol == "tcp" || best.Protocol != "tcp" ? best
            : best with { Protocol = own.Protocol, Since = own.Since > best.Since ? own.Since : best.Since };
    }

    private static IEnumerable<ServiceProbe> All(ClusterSnapshot cluster, GroupSnapshot group) =>
        cluster.ServiceProbes.Where(probe => probe.Group == group.Id && !IsRemoved(cluster, probe));

    // HAProxy closes a port before the configuration loses it, and its probes can outlast both.
    private static bool IsRemoved(ClusterSnapshot cluster, ServiceProbe probe) =>
        probe is { IsGenerated: true, Problem: not null }
            && (!cluster.Services.Any(service => service.IsTargetOf(probe))
                || cluster.Operations.Any(change => change.ClosingPorts?.Any(probe.HasTested) == true));
}
