using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Catalog.ServiceCheckMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>
/// Evaluates a health check of type <c>service</c> on one node: it fails while another node would serve the group's
/// clients better.
/// </summary>
/// <remarks>
/// A fault of all nodes fails the check on none. The nodes notice its start and its end seconds apart, and the check's
/// <c>fall</c> outlasts both gaps. If each node checked only itself, the first to recover would take the group.
/// </remarks>
public sealed class ServiceComparison
{
    /// <summary>How long a service that moves with its virtual IP may take to serve its first client.</summary>
    public static readonly TimeSpan StartTime = TimeSpan.FromMinutes(1);

    /// <summary>Nodes that get the same forward rule at once report it up to this far apart.</summary>
    private static readonly TimeSpan FindingSpread = TimeSpan.FromSeconds(4);

    private readonly HiddenFaults hidden = new();
    private readonly BlockedPorts blocked = new();
    private DateTimeOffset? groupChangedAt;
    private MonotonicTime activeSince;
    private MonotonicTime? droppingSince;
    private Message? lastFault;
    private bool hasLostBackendWhileActive, hasDroppedClients, dropsClients;

    /// <summary>Whether the last fault needs no repetition: the nodes see a firewall rule at the same time.</summary>
    public bool IsConclusive => blocked.IsPartlyClosed || dropsClients;

    /// <summary>Whether the last fault is only one of forwarding, which HAProxy's connections do not need.</summary>
    public bool SparesConnections { get; private set; }

    /// <summary>Why the group should not run on the snapshot's node; null if there is no reason.</summary>
    /// <param name="cluster">The current snapshot, with the results of the service probes.</param>
    /// <param name="groupId">The group that contains the virtual IPs.</param>
    public Message? FindFault(ClusterSnapshot cluster, string groupId, MonotonicTime now)
    {
        var group = cluster.Groups.FirstOrDefault(candidate => candidate.Id == groupId);
        hidden.RecordBackends(cluster);
        if (group is { State: GroupState.Active, ActiveOn: [var active] } && !cluster.Maintenance)
        {
            var dropping = FindDroppedForwarding(cluster, group, active);
            var worse = FindWorseStandby(cluster, group, active);
            droppingSince = (active == cluster.Node ? dropping : worse) is null ? null : droppingSince ?? now;
            (hasDroppedClients, dropsClients) = (dropping is not null, now - droppingSince >= FindingSpread);
            var other =
                Compare(cluster, group, active, now) ?? KeepWhileTableIsFull(cluster) ?? FindLargePacketLoss(cluster);
            SparesConnections = other is null;
            return lastFault = other ?? dropping ?? worse;
        }

        // A node that recovered during a slow move would attract the group again.
        hidden.Extend(now);
        return lastFault = group?.State == GroupState.Moving ? lastFault : null;
    }

    // A full conntrack table admits a connection now and then, which is no recovery.
    private Message? KeepWhileTableIsFull(ClusterSnapshot cluster) =>
        lastFault is null ? null : FindOnlyHere(cluster, ServiceFinding.ConntrackFull);

    // Every probe of a port is a small packet.
    private static Message? FindLargePacketLoss(ClusterSnapshot cluster) =>
        FindOnlyHere(cluster, ServiceFinding.LargePacketsLost);

    // A rule may drop only the probes, so clients must have failed here too.
    private Message? FindDroppedForwarding(ClusterSnapshot cluster, GroupSnapshot group, string active) =>
        FindOnlyHere(cluster, ServiceFinding.ForwardingAtRisk) is { } fault && (active != cluster.Node
            ? hasDroppedClients
            : cluster.ServiceFindings.Any(found => (found.Node, found.Kind) == (active, ServiceFinding.NotForwarded)
                && cluster.Services.Any(one => found.Services.Contains(one.Id) && ServiceName.Carries(group, one))))
            ? fault : null;

    // Dropped probes prove too little to make the only standby unfit, but enough to prefer another node.
    private static Message? FindWorseStandby(ClusterSnapshot cluster, GroupSnapshot group, string active)
    {
        if (active == cluster.Node
            || !cluster.Services.Any(one => one.IsMirrored is not null && ServiceName.Carries(group, one))) return null;
        // Only a hold-down drives the group from an active node that serves well.
        var isHeldDown = cluster.Checks.Any(check => check.Group == group.Id
            && check.Nodes.Any(on => on.Node == active && on.State is CheckState.Flapping or CheckState.Recovering));
        return FindOnlyHere(cluster, ServiceFinding.ForwardingAtRisk, except: isHeldDown ? null : active);
    }

    private static Message? FindOnlyHere(ClusterSnapshot cluster, string kind, string? except = null) =>
        FindingProblems.Find(cluster, kind, cluster.Node) is { } own && cluster.Nodes.Any(node =>
            node.State == NodeState.Online && node.Name != except
            && FindingProblems.Find(cluster, kind, node.Name) is null)
            ? ServiceCheckPortFailed(own.Sentence) : null;

    private Message? Compare(ClusterSnapshot cluster, GroupSnapshot group, string active, MonotonicTime now)
    {
        if (groupChangedAt != group.Since) (groupChangedAt, activeSince) = (group.Since, now);
        var isStarting = now - activeSince < StartTime;
        var needed = cluster.Groups.Where(other => group.Needs.Contains(other.Id))
            .SelectMany(static clone => clone.Resources).ToList();
        List<ResourceSnapshot> resources = [.. group.Resources, .. needed];

        var activePorts = ConfirmedPorts.Of(cluster, group, active);
        hidden.RecordActive(active, activePorts, now);
        if (active == cluster.Node) blocked.RecordActive(cluster, activePorts, isStarting, now);
        else blocked.RecordStandby(cluster);
        // While a clone is stopped or restarts on a node, the resource's own monitor decides.
        var nodes = cluster.Nodes
            .Where(node => node is { State: NodeState.Online, Mode: not NodeMode.Standby }
                && needed.TrueForAll(resource => Runs(resource, node.Name)))
            .Select(node => Read(cluster, resources, node.Name,
                node.Name == active ? activePorts : StandbyPorts(cluster, group, node.Name)))
            .ToList();
        if (nodes.Find(node => node.Node == cluster.Node) is not { } own) return null;

        var isCold = group.Resources.Any(static resource => resource is { Vip: null, Type: not CloudParameters.Type });
        if (own.Node != active)
        {
            if (isStarting && hidden.PortsOf(own.Node) is [var failed, ..])
                return ServiceCheckPortFailed(failed.Problem!);
            if (blocked.First is { } unreachable) return ServiceCheckPortBlocked(unreachable.Problem!);
            // A standby cannot be evaluated without the resources that would move to it.
            if (isCold) return null;
            // A node that fails a configured check is no reference: matching it must not prevent the failover.
            if (FailsAnotherCheck(cluster, group, active)) nodes.RemoveAll(node => node.Node == active);
        }
        else if (isCold && isStarting)
        {
            return null;
        }

        // What such a node has not reported may fail there too.
        nodes.RemoveAll(node => cluster.IncompleteReports.Contains(node.Node) && own.Empty.Count > 0);
        var hasSameFiles = resources.TrueForAll(static resource => resource.ConfigurationDrift is null);
        return FindBetterNode(own, nodes, active, isCold, hasSameFiles);
    }

    private Message? FindBetterNode(
        NodeService own, List<NodeService> nodes, string active, bool isCold, bool hasSameFiles)
    {
        if (own.Empty.Count == 0) hasLostBackendWhileActive = false;
        foreach (var other in nodes.Where(node => node.Node != own.Node))
        {
            // A move must not trade one fault for another.
            if (other.Node != active && !own.IsCoveredBy(other, trustsUnprobed: isCold || hasSameFiles)) continue;
            // Backend servers may respond only to the virtual IP, and are then down on every healthy standby.
            var backend = hasSameFiles && (other.Node != active || hasLostBackendWhileActive)
                ? own.FindBackendThatWorksOn(other) : null;
            if (backend is not null && own.Node == active) hasLostBackendWhileActive = true;
            if ((own.FindPortThatWorksOn(other, trustsUnprobed: isCold) ?? backend) is { } found)
                return ServiceCheckWorksElsewhere(found, other.Node);
        }

        return null;
    }

    private List<ServiceProbe> StandbyPorts(ClusterSnapshot cluster, GroupSnapshot group, string node)
    {
        var probed = ProbeResults.OfStandby(cluster, group, node);
        hidden.RecordStandby(node, probed);
        return [.. hidden.PortsOf(node).Concat(probed).DistinctBy(static port => (port.Address, port.Port))];
    }

    private NodeService Read(
        ClusterSnapshot cluster, List<ResourceSnapshot> resources, string node, List<ServiceProbe> ports)
    {
        var running = resources.Where(resource => Runs(resource, node)).Select(static resource => resource.Id).ToList();
        var unused = cluster.Services.Where(static service => service.IsInMaintenance)
            .Select(static service => (string?)service.Id).ToHashSet();
        bool IsUsed(string resource, string backend) =>
            running.Contains(resource) && !unused.Contains(ProxyNames.ServiceOf(backend));
        return new NodeService(node, ports,
            [.. cluster.DownServers.Where(server => server.Node == node && IsUsed(server.Resource, server.Backend))],
            hidden.BackendsOf(node).FindAll(backend => IsUsed(backend.Resource, backend.Backend)), running);
    }

    private static bool FailsAnotherCheck(ClusterSnapshot cluster, GroupSnapshot group, string node) =>
        cluster.Checks.Any(check => check.Group == group.Id && check.Type != ClientProblems.ServiceCheck
            && check.Nodes.Any(there => there.Node == node && FailoverCandidates.IsUnhealthy(there.State)));

    private static bool Runs(ResourceSnapshot resource, string node) =>
        resource.Nodes.Any(there => there.Node == node && there.State == ResourceState.Started);
}
