using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.RemedyMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>The problems that clients experience although the cluster's resources may all be running.</summary>
internal static class ClientProblems
{
    /// <summary>The type of the check that compares the nodes.</summary>
    internal const string ServiceCheck = "service";

    /// <summary>The local node reaches no peer, and has lost its ping nodes or its gateway; null otherwise.</summary>
    public static VerdictProblem? Isolation(ClusterSnapshot cluster)
    {
        var gateway = cluster.View?.Members.Length == 1 ? cluster.GatewayLoss?.Gateway : null;
        return gateway is not null
            || cluster.Nodes.Any(static node => node is { IsLocal: true, Loss: NodeLoss.Isolated })
            ? Problems.Down(cluster.Node, HealthNodeIsolated(cluster.Node, gateway), RemedyCheckNetwork(cluster.Node))
                .On(cluster.Node)
            : null;
    }

    /// <summary>One problem for each virtual IP that two hosts hold, however many nodes report it.</summary>
    public static IEnumerable<VerdictProblem> Duplicates(ClusterSnapshot cluster) =>
        cluster.Duplicates.GroupBy(static duplicate => duplicate.Resource).Select(same =>
        {
            List<string> holders = [.. same
                .SelectMany(static duplicate => new[] { duplicate.Node, duplicate.OtherNode ?? duplicate.Hardware })
                .Distinct().Order(StringComparer.Ordinal)];
            var foreign = same.FirstOrDefault(static duplicate => duplicate.OtherNode is null);
            var group = cluster.Groups.FirstOrDefault(
                group => group.Resources.Any(resource => resource.Id == same.Key));
            return Duplicate(same.Key, same.First().Address, holders, foreign?.Hardware) with { Group = group?.Id };
        });

    /// <param name="foreign">The MAC address of a holder that is no node; null if there is none.</param>
    public static VerdictProblem Duplicate(
        string resource, string address, List<string> holders, string? foreign = null) =>
        Problems.Down(resource, HealthAddressDuplicate(address, holders),
            foreign is null ? RemedyRestoreHeartbeats(holders) : RemedyRemoveAddress(foreign));

    /// <summary>A check that fails on the active node. On other nodes it is only an obstacle to failover.</summary>
    public static VerdictProblem? Check(ClusterSnapshot cluster, CheckSnapshot check)
    {
        if (cluster.Groups.FirstOrDefault(other => Controls(check, other)) is not { } group
            || check.Nodes.FirstOrDefault(state => group.ActiveOn.Contains(state.Node)
                && (state.State == CheckState.Failing || FailoverCandidates.IsUnhealthy(state.State))) is not { } on)
            return null;
        // A check that passes again, but is held down or has not risen yet, no longer affects clients.
        return Check(group, check, on) with
        {
            Level = on.State == CheckState.Unhealthy && check.Group is not null
                ? VerdictLevel.Down : VerdictLevel.Warning,
        };
    }

    public static VerdictProblem Check(GroupSnapshot group, CheckSnapshot check, CheckOnNode on)
    {
        Message With(string detail) =>
            HealthCheckFailingOnActiveNode(
                ServiceName.Of(group), on.Node, check.Id, FailoverCandidates.OneLine(detail));
        return Problems.Down(check.Id, With(on.Detail), RemedyCheckTarget(check.Target, on.Node)) with
        {
            Title = on.Detail.Length > 0 ? With("").Text : null, Node = on.Node, Group = group.Id,
        };
    }

    /// <summary>Whether a check tests a group's service or its prerequisites, and can move the group.</summary>
    public static bool Controls(CheckSnapshot check, GroupSnapshot group) =>
        check.Type != ServiceCheck && (group.Id == check.Group || check.Lowers.Contains(group.Id));

    /// <summary>The virtual IPs of a group that fail their probes; null if there is none.</summary>
    public static VerdictProblem? OfAddresses(GroupSnapshot group, PortFailures failures) =>
        failures.OfAddresses is not [var first, ..] ? null
        : Failed(group,
            failures.Addresses is [] ? ServiceName.Of(group) : string.Join(", ", failures.Addresses), first);

    /// <summary>The failing port of one or more services, whose virtual IP is available.</summary>
    public static VerdictProblem OfPorts(List<string> services, ServiceProbe port, ImmutableArray<string> nodes) =>
        Problems.Down(port.Group, HealthServiceProbeFailed(ServiceName.Of(services), nodes, port.Problem!),
            RemedyCheckService(nodes)).About($"{port.Port}").OfService(services[0]) with { Node = port.On };

    /// <summary>The problems that the probes of a group show.</summary>
    public static IEnumerable<VerdictProblem> Probes(
        ClusterSnapshot cluster, GroupSnapshot group, ServiceCondition condition)
    {
        var (failures, nodes) = (condition.Failures, group.ActiveOn);
        var ports = failures.OfPorts.ConvertAll(port => (Port: port, Services: cluster.Services
            .Where(service => service.IsTargetOf(port)).Select(static service => service.Id).ToList()));
        foreach (var (port, services) in ports.Where(static port => port.Services.Count > 0)
            .DistinctBy(static port => port.Port.Port)) yield return OfPorts(services, port, nodes);
        if (OfAddresses(group, failures) is { } whole) yield return whole;
        else if (ports.Find(static port => port.Services.Count == 0).Port is { } other)
            yield return Failed(group, other.Address, other);
        else if (group.State == GroupState.Active && condition.Probes is [var first, ..]
            && condition.Probes.TrueForAll(static probe => probe.IsNeverReached))
        {
            var message = HealthServiceUnreachable(first.From, ServiceName.Of(group), nodes, first.Problem!);
            yield return Problems.Warning(group.Id, message, RemedyCheckVirtualIp(nodes, first.From))
                with { Node = nodes.FirstOrDefault(), Group = group.Id };
        }
    }

    private static VerdictProblem Failed(GroupSnapshot group, string name, ServiceProbe probe) =>
        (group.ActiveOn is { IsEmpty: false } nodes
            ? Problems.Down(group.Id, HealthServiceProbeFailed(name, nodes, probe.Problem!), RemedyCheckService(nodes))
            : Problems.Down(group.Id, HealthServiceAbsent(name, probe.Problem!), RemedyFindPlacement()))
        with { Node = group.ActiveOn.FirstOrDefault(), Group = group.Id };
}
