using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Catalog.ClusterHealthMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>Why the clients of one service fail although its virtual IP is available.</summary>
/// <param name="Group">The group of that virtual IP.</param>
/// <param name="Node">The node that holds it.</param>
internal sealed record ServiceFault(string Group, string Node, string Cause)
{
    /// <summary>For a failing port, the last success of its probe; otherwise null.</summary>
    public DateTimeOffset? LastSuccess { get; init; }

    /// <summary>How long the fault had lasted when it was reported.</summary>
    public TimeSpan Age { get; init; }
}

/// <summary>Derives the state of each load-balanced service from one snapshot.</summary>
public sealed class ServiceStates
{
    private readonly ClusterSnapshot cluster;
    private readonly Dictionary<string, (GroupSnapshot Group, Lazy<ServiceCondition> Condition)> groups = [];
    private readonly ILookup<(string Node, string Resource, string? Service), EmptyBackend> backends;
    private readonly ILookup<(string Node, string Resource, string? Service), DownServer> servers;
    private readonly ILookup<string, ServiceFinding> findings;
    private readonly BackendProblems problems;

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
        problems = new(cluster);
    }

    /// <summary>The state of each service, in configuration order.</summary>
    public static ImmutableArray<ServiceHealth> Of(ClusterSnapshot cluster, bool isStale = false) =>
        cluster.Services.IsEmpty || isStale || cluster.View is null
            ? [.. cluster.Services.Select(static service => new ServiceHealth(service.Id, ServiceState.Unknown))]
            : [.. cluster.Services.Select(new ServiceStates(cluster).Of)];

    /// <summary>Whether all virtual IPs of a service are available, so that its own faults show.</summary>
    internal bool IsReachable(ServiceSnapshot service) => service.Listen.All(port => HolderOf(port) is not null);

    /// <summary>The fault of a service on one of its available virtual IPs; null if there is none.</summary>
    internal ServiceFault? FaultOf(ServiceSnapshot service) => service.IsInMaintenance ? null : service.Listen
        .Select(port => HolderOf(port) is { } node ? FaultOf(service, groups[port.Resource], node) : null)
        .FirstOrDefault(static fault => fault is not null);

    private ServiceHealth Of(ServiceSnapshot service)
    {
        var node = service.Listen.Select(HolderOf).FirstOrDefault(static holder => holder is not null);
        if (service.Listen.FirstOrDefault(port => HolderOf(port) is null) is { } lost)
            return OfAddress(service, lost) with { Node = node };
        if (node is null) return new(service.Id, ServiceState.Unknown);
        List<DownServer> down = [.. servers[(node, service.Resource, service.Id)]];
        var (state, cause) = service.IsInMaintenance ? (ServiceState.Maintenance, null)
            : FaultOf(service) is { } fault ? (ServiceState.Down, fault.Cause)
            : down.Count(static server => ProxyNames.WholeServiceOf(server.Backend) is not null)
                >= Math.Max(1, service.Servers)
                ? (ServiceState.Down, HealthBackendEmpty(down[0].Backend, service.Id).Text)
            : down.Count > 0 ? (ServiceState.Degraded, BackendProblems.Of(down).Sentence)
            : cluster.IncompleteReports.Contains(node) ? (ServiceState.Unknown, HealthTooManyFailures(node).Text)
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

    private ServiceHealth OfAddress(ServiceSnapshot service, ServiceEndpoint port)
    {
        var address = port.Address;
        if (!groups.TryGetValue(port.Resource, out var known) || (known.Condition.Value.Fault is null
            && (known.Group.State is GroupState.Unknown or GroupState.Moving
                || Deliberate.MayRunUnmanaged(cluster, known.Group))))
            return new(service.Id, ServiceState.Unknown) { Cause = HealthGroupUnknown(address).Text };
        return new(service.Id, ServiceState.Down)
        {
            Cause = known.Condition.Value.Fault?.Brief() ?? HealthGroupDown(address, reason: "").Text,
        };
    }

    private string? HolderOf(ServiceEndpoint port) =>
        groups.TryGetValue(port.Resource, out var known) && known.Condition.Value is var condition
        && !condition.Unavailable.Contains(port.Address) && (condition.Fault is null || condition.IsSymptom)
            ? condition.Node : null;

    private ServiceFault? FaultOf(
        ServiceSnapshot service, (GroupSnapshot Group, Lazy<ServiceCondition> Condition) address, string node)
    {
        var (group, condition) = (address.Group.Id, address.Condition.Value);
        if (condition.Failures.Of(service) is { } port)
        {
            var problem = ClientProblems.OfPorts([service.Id], port, [node]);
            return new(group, node, problem.Sentence) { LastSuccess = port.Since };
        }

        if (findings[service.Id].FirstOrDefault(static found => found.Kind == ServiceFinding.NotForwarded) is { } lost)
            return new(group, node, lost.Sentence);
        if (backends[(node, service.Resource, service.Id)].FirstOrDefault() is { } empty
            && problems.Of(empty) is { } backend)
            return new(group, node, backend.Sentence) { Age = TimeSpan.FromSeconds(empty.DetectionSeconds) };
        if (findings[service.Id].FirstOrDefault(static found => found.Kind == ServiceFinding.NoListener) is { } absent)
            return new(group, node, absent.Sentence);
        return findings.Contains(service.Id) ? new(group, node, HealthCertificateRejected(service.Id).Text) : null;
    }
}
