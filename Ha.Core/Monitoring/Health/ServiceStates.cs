using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Catalog.ClusterHealthMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>Why the clients of one service fail although its virtual IP is available.</summary>
internal sealed record ServiceFault(string Cause)
{
    /// <summary>The last time at which it is known to have worked; null if there is none.</summary>
    public DateTimeOffset? LastSuccess { get; init; }

    /// <summary>How long the fault had lasted when it was reported.</summary>
    public TimeSpan Age { get; init; }
}

/// <summary>Derives the state of each load-balanced service from a snapshot, with the timeline's outages.</summary>
public sealed class ServiceStates
{
    private readonly ClusterSnapshot cluster;
    private readonly Dictionary<string, (GroupSnapshot Group, Lazy<ServiceCondition> Condition)> groups = [];
    private readonly ILookup<(string Node, string Resource, string? Service), EmptyBackend> backends;
    private readonly ILookup<(string Node, string Resource, string? Service), DownServer> servers;
    private readonly ILookup<string, ServiceFinding> findings;
    private readonly ILookup<string, ServiceFinding> failing;
    private readonly BackendProblems problems;
    private readonly HashSet<string> unproven;
    private readonly ILookup<string, ServiceOutage> outages;

    internal ServiceStates(ClusterSnapshot cluster)
    {
        this.cluster = cluster;
        foreach (var group in cluster.Groups)
        {
            var condition = new Lazy<ServiceCondition>(() => ServiceCondition.Of(cluster, group));
            foreach (var resource in group.Resources) groups[resource.Id] = (group, condition);
        }

        backends = cluster.EmptyBackends.ToLookup(
            static empty => (empty.Node, empty.Resource, ProxyNames.ServiceOf(empty.Backend)));
        servers = cluster.DownServers.ToLookup(
            static down => (down.Node, down.Resource, ProxyNames.ServiceOf(down.Backend)));
        findings = (from finding in cluster.ServiceFindings from id in finding.Services select (id, finding))
            .ToLookup(static entry => entry.id, static entry => entry.finding);
        failing = cluster.ServiceFindings.Where(static found => found.Kind == ServiceFinding.RequestsFailing)
            .ToLookup(static found => found.Resource);
        problems = new(cluster);
        unproven = [.. problems.UnprovenServices()];
        outages = (from outage in cluster.Outages from address in outage.Addresses select (address, outage))
            .ToLookup(static entry => entry.address, static entry => entry.outage);
    }

    /// <summary>The state of each service, in configuration order.</summary>
    public static ImmutableArray<ServiceHealth> Of(ClusterSnapshot cluster, bool isStale = false) =>
        cluster.Services.IsEmpty || isStale || cluster.View is null
            ? [.. cluster.Services.Select(static service => new ServiceHealth(service.Id, ServiceState.Unknown))]
            : [.. cluster.Services.Select(new ServiceStates(cluster).Of)];

    /// <summary>Why a node fails the clients of a service, or would if it had them; null if it does not.</summary>
    internal ServiceFault? FaultOf(ServiceSnapshot service, string node)
    {
        if (service.IsInMaintenance) return null;
        foreach (var address in service.Listen.Where(port => HolderOf(port) == node))
        {
            if (groups[address.Resource].Condition.Value.Failures.Of(service) is { } port)
                return new(ClientProblems.OfPorts([service.Id], port, [node]).Sentence) { LastSuccess = port.Since };
        }

        if (backends[(node, service.Resource, service.Id)].FirstOrDefault() is { } empty)
            return new(problems.Describe(empty).Sentence) { Age = TimeSpan.FromSeconds(empty.DetectionSeconds) };
        return findings[service.Id].FirstOrDefault(found =>
            !IsPending(found) && (found.Kind != ServiceFinding.NotForwarded || found.Node == node)) switch
        {
            null => null,
            { Kind: ServiceFinding.NotForwarded or ServiceFinding.NoListener } found =>
                new(found.Sentence) { LastSuccess = found.Since },
            _ => new(HealthCertificateRejected(service.Id).Text),
        };
    }

    // A service that has never had a certificate has no outage.
    private static bool IsPending(ServiceFinding finding) => finding.Kind == ServiceFinding.CertificatePending;

    private ServiceHealth Of(ServiceSnapshot service)
    {
        var node = service.Listen.Select(HolderOf).FirstOrDefault(static holder => holder is not null);
        if (service.Listen.SelectMany(port => outages[port.Address]).FirstOrDefault() is { } outage)
            return new(service.Id, ServiceState.Down) { Node = node, Cause = outage.Cause };
        if (service.Listen.FirstOrDefault(port => HolderOf(port) is null) is { } lost)
            return OfAddress(service, lost) with { Node = node };
        if (node is null) return new(service.Id, ServiceState.Unknown);
        List<DownServer> down = [.. servers[(node, service.Resource, service.Id)]];
        var (state, cause) = service.IsInMaintenance ? (ServiceState.Maintenance, null)
            : service.Listen.Select(HolderOf).Distinct().Select(on => FaultOf(service, on!))
                .FirstOrDefault(static found => found is not null) is { } fault ? (ServiceState.Down, fault.Cause)
            : down.Count(static server => ProxyNames.WholeServiceOf(server.Backend) is not null)
                >= Math.Max(1, service.Servers)
                ? (ServiceState.Down, HealthBackendEmpty(down[0].Backend, service.Id).Text)
            : failing[service.Id].FirstOrDefault() is { } share ? (ServiceState.Degraded, share.Sentence)
            : findings[service.Id].Any(IsPending) ? (ServiceState.Degraded, HealthCertificatePending(service.Id).Text)
            : down.Count > 0 ? (ServiceState.Degraded, BackendProblems.Of(down).Sentence)
            : cluster.IncompleteReports.Contains(node) ? (ServiceState.Unknown, HealthTooManyFailures(node).Text)
            : unproven.Contains(service.Id) ? (ServiceState.Unknown, LoadBalancerMessages.ServiceUnproven().Text)
            : (ServiceState.Online, (string?)null);
        return new(service.Id, state)
        {
            Node = node, Cause = cause, ServersDown = down.Count,
            Mirroring = service.IsMirrored == true ? service.Listen.Max(port => MirroringOf(HolderOf(port)!)) : null,
        };
    }

    private MirrorState MirroringOf(string node) => cluster.View!.Members.Remove(node) switch
    {
        [] => MirrorState.NoStandby,
        var others => others.All(standby => cluster.Mirrors.Contains(new(node, standby, IsInSync: true)))
            ? MirrorState.InSync : MirrorState.Lagging,
    };

    // An address that has never run has no timeline.
    private ServiceHealth OfAddress(ServiceSnapshot service, ServiceEndpoint port) =>
        groups.TryGetValue(port.Resource, out var known) && known.Condition.Value.Node is null
        && known.Group.State is not (GroupState.Unknown or GroupState.Moving)
        && !Deliberate.MayRunUnmanaged(cluster, known.Group)
        && !cluster.ServedElsewhere.Any(served => served.Address == port.Address)
            ? new(service.Id, ServiceState.Down) { Cause = HealthGroupDown(port.Address, reason: "").Text }
            : new(service.Id, ServiceState.Unknown) { Cause = HealthGroupUnknown(port.Address).Text };

    private string? HolderOf(ServiceEndpoint port) =>
        groups.TryGetValue(port.Resource, out var known) && known.Condition.Value is var condition
        && !condition.Unavailable.Contains(port.Address) && (condition.Fault is null || condition.IsSymptom)
            ? condition.Node : null;
}
