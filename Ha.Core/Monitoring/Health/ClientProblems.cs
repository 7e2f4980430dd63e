using static Ha.Core.Catalog.ClusterHealthMessages;
using static Ha.Core.Catalog.RemedyMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>The problems that clients experience although the cluster's resources may all be running.</summary>
internal static class ClientProblems
{
    /// <summary>The type of the check that compares the nodes.</summary>
    internal const string ServiceCheck = "service";

    private const int MaxNamedServers = 5;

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
            var remedy = foreign is null ? RemedyRestoreHeartbeats(holders) : RemedyRemoveAddress(foreign.Hardware);
            var group = cluster.Groups.FirstOrDefault(
                group => group.Resources.Any(resource => resource.Id == same.Key));
            return Problems.Down(same.Key, HealthAddressDuplicate(same.First().Address, holders), remedy)
                with { Group = group?.Id };
        });

    /// <summary>A backend without a server; null on a node that receives no client traffic.</summary>
    public static VerdictProblem? Backend(ClusterSnapshot cluster, EmptyBackend empty)
    {
        if (!HasClients(cluster, empty.Node)) return null;
        var takenOut = cluster.Groups.SelectMany(static group => group.Resources)
            .Where(resource => resource.Id == empty.Resource)
            .SelectMany(static resource => resource.ServerIntents ?? [])
            .FirstOrDefault(intent => intent.Backend == empty.Backend
                && intent.State is HaproxyServerAdmin.Maintenance or HaproxyServerAdmin.Drain);
        var remedy = takenOut is null ? RemedyCheckServers(empty.Node)
            : RemedyEnableServer(takenOut.Backend, takenOut.Server, takenOut.Actor, takenOut.Reason);
        return Problems.Down(empty.Resource, HealthBackendEmpty(empty.Backend), remedy).About(empty.Backend) with
        {
            Node = empty.Node, Group = cluster.Groups.FirstOrDefault(group => Affects(empty, cluster, group))?.Id,
        };
    }

    /// <summary>Whether a group's clients use an empty backend.</summary>
    public static bool Affects(EmptyBackend empty, ClusterSnapshot cluster, GroupSnapshot group) =>
        group.ActiveOn.Contains(empty.Node) && !Redundancy.Followers(cluster, group).Any()
        && Redundancy.WithClones(cluster, group)
            .Any(part => part.Resources.Any(resource => resource.Id == empty.Resource));

    /// <summary>One warning for each backend that has servers down on an active node, but is not empty.</summary>
    public static IEnumerable<VerdictProblem> DownServers(ClusterSnapshot cluster) => cluster.DownServers
        .Where(down => HasClients(cluster, down.Node)
            && !cluster.EmptyBackends.Contains(new EmptyBackend(down.Node, down.Resource, down.Backend)))
        .GroupBy(static down => (down.Resource, down.Backend)).Select(static backend =>
        {
            List<string> servers = [.. backend.Select(static down => down.Server).Distinct()];
            var message = HealthServersDown(backend.Key.Backend, [.. servers.Take(MaxNamedServers)], servers.Count);
            return Problems.Warning(backend.Key.Resource, message, RemedyCheckServers(backend.First().Node))
                .About(backend.Key.Backend) with { Node = backend.First().Node };
        });

    /// <summary>A check that fails on the active node. On other nodes it is only an obstacle to failover.</summary>
    public static VerdictProblem? Check(ClusterSnapshot cluster, CheckSnapshot check)
    {
        if (check.Type == ServiceCheck
            || cluster.Groups.FirstOrDefault(other => other.Id == check.Group || check.Lowers.Contains(other.Id))
                is not { } group
            || check.Nodes.FirstOrDefault(state => group.ActiveOn.Contains(state.Node)
                && FailoverCandidates.IsUnhealthy(state.State)) is not { } on) return null;
        var message = HealthCheckFailingOnActiveNode(
            ServiceName.Of(group), on.Node, check.Id, FailoverCandidates.OneLine(on.Detail));
        var problem = Problems.Down(check.Id, message, RemedyCheckTarget(check.Target, on.Node));
        // A check that passes again, but is held down or has not risen yet, no longer affects clients.
        return problem with
        {
            Level = on.State == CheckState.Unhealthy && check.Group is not null
                ? VerdictLevel.Down : VerdictLevel.Warning,
            Node = on.Node, Group = group.Id,
        };
    }

    /// <summary>The failed service probes of a group; null if none.</summary>
    public static VerdictProblem? Probes(ClusterSnapshot cluster, GroupSnapshot group)
    {
        var probes = ProbeResults.OfService(cluster, group);
        var (name, nodes) = (ServiceName.Of(group), group.ActiveOn);
        VerdictProblem? problem = null;
        if (probes.Find(ProbeResults.IsFailure) is { } failed)
        {
            problem = nodes.IsEmpty
                ? Problems.Down(group.Id, HealthServiceAbsent(name, failed.Problem!), RemedyFindPlacement())
                : Problems.Down(group.Id, HealthServiceProbeFailed(name, nodes, failed.Problem!),
                    RemedyCheckService(nodes));
        }
        else if (group.State == GroupState.Active && probes is [var first, ..]
            && probes.TrueForAll(static probe => probe.Problem is not null))
        {
            problem = Problems.Warning(group.Id, HealthServiceUnreachable(first.From, name, nodes, first.Problem!),
                RemedyCheckVirtualIp(nodes, first.From));
        }

        return problem is null ? null : problem with { Node = nodes.FirstOrDefault(), Group = group.Id };
    }

    // On a node without client traffic, a fault of a backend is only an obstacle to failover.
    private static bool HasClients(ClusterSnapshot cluster, string node)
    {
        var addressed = cluster.Groups.Where(static group => ServiceName.AddressesOf(group).Any()).ToList();
        return addressed.Count == 0 || addressed.Exists(group => group.ActiveOn.Contains(node));
    }
}
