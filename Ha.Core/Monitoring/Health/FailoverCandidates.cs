using Ha.Core.Configuration.LoadBalancer;
using static Ha.Core.Catalog.FailoverCandidateMessages;
using static Ha.Core.Catalog.RemedyMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>A failover candidate: a node that does not run a group, and whether it could.</summary>
/// <param name="Obstacle">Why the node could not take over; null if it is ready.</param>
public sealed record FailoverCandidate(string Node, Message? Obstacle)
{
    public string? Against => Obstacle?.Text;

    /// <summary>How an operator removes the obstacle; null if there is no way, or if it is temporary.</summary>
    public Message? Remedy { get; init; }

    /// <summary>The API request that is equivalent to the remedy; null if none.</summary>
    public VerdictAction? Action { get; init; }

    /// <summary>Whether the node is online with a faulty service: a warning even if a third node is ready.</summary>
    public bool NeedsRepair { get; init; }

    /// <summary>Whether the obstacle is the result of an operator's action, and not of a failure.</summary>
    public bool IsPlanned { get; init; }

    /// <summary>Whether a forced switchover overrides the obstacle, such as differing service files.</summary>
    public bool CanBeForced { get; init; }

    /// <summary>The service that has no server on the node; null for other obstacles.</summary>
    public string? Service { get; init; }
}

/// <summary>Determines which nodes are ready for the failover of a group, and why the others are not.</summary>
public static class FailoverCandidates
{
    /// <summary>Evaluates every node that does not run the group, in the order of ha.cf.</summary>
    public static ImmutableArray<FailoverCandidate> Of(ClusterSnapshot cluster, GroupSnapshot group) =>
        [.. cluster.Nodes.Where(node => !group.ActiveOn.Contains(node.Name)).Select(node => Of(cluster, group, node))];

    private static FailoverCandidate Of(ClusterSnapshot cluster, GroupSnapshot group, NodeSnapshot node)
    {
        if (RebootRules.IsUnderway(cluster, node))
            return new(node.Name, RebootMessages.RebootUnderway(node.Name)) { IsPlanned = true };
        List<GroupSnapshot> clones = group.Needs.IsEmpty ? []
            : [.. cluster.Groups.Where(other => group.Needs.Contains(other.Id))];
        return Membership(node) ?? Resources(group, node.Name)
            ?? clones.Select(clone => Instance(clone, node.Name) ?? Resources(clone, node.Name))
                .FirstOrDefault(static found => found is not null)
            ?? clones.Prepend(group)
                .Select(part => Files(part, group.ActiveOn, node.Name) ?? Servers(cluster, part, group, node.Name))
                .FirstOrDefault(static found => found is not null)
            ?? Listeners(cluster, group, node.Name) ?? Closed(group, node.Name)
            ?? Provider(cluster, group, node.Name) ?? MissingRoutes.OfStandby(cluster, group, node.Name)
            ?? MissingRoutes.WithSmallerMtu(cluster, group, node.Name)
            ?? clones.Prepend(group).Select(part => Checks(cluster, part, node.Name))
                .FirstOrDefault(static found => found is not null)
            ?? new FailoverCandidate(node.Name, null);
    }

    /// <summary>The obstacle that applies to every group; null if none.</summary>
    internal static FailoverCandidate? Membership(NodeSnapshot node) => node.State switch
    {
        NodeState.Online or NodeState.Unknown when node.Product == NodeProduct.Keepalived =>
            new(node.Name, VrrpMessages.VrrpBackupUnobservable(node.Name)) { IsPlanned = true },
        NodeState.Online when node.DisabledBy is { } setting => new(node.Name, CandidateDisabled(node.Name, setting))
        {
            Remedy = RemedyRemoveNodeSetting(node.Name, setting), IsPlanned = true,
        },
        NodeState.Online when node.Mode == NodeMode.Standby => new(node.Name, CandidateInStandby(node.Name))
        {
            Remedy = RemedyBringOnline(node.Name), Action = VerdictAction.SetOnline, IsPlanned = true,
        },
        NodeState.Online => null,
        NodeState.Dead when NodeStates.IsFenced(node) => Absent(node.Name, CandidateFenced(node.Name)),
        NodeState.Dead => Absent(node.Name, CandidateUnreachable(node.Name)),
        NodeState.HalfConnected => Absent(node.Name, CandidateOneWay(node.Name)),
        NodeState.Left => new(node.Name, CandidateLeft(node.Name))
        {
            Remedy = RemedyStartAgent(node.Name), IsPlanned = true,
        },
        NodeState.Leaving => new(node.Name, CandidateLeaving(node.Name)) { IsPlanned = true },
        NodeState.Joining => new(node.Name, CandidateJoining(node.Name)) { IsPlanned = true },
        NodeState.Unknown => Absent(node.Name, CandidateNeverSeen(node.Name)),
    };

    /// <summary>A clone that the group needs does not run on a node that lacks the group; null otherwise.</summary>
    /// <remarks>The first restart of a failed instance shows no failure, only that it is not started.</remarks>
    internal static FailoverCandidate? MissingClone(ClusterSnapshot cluster, GroupSnapshot group, string node)
    {
        var shouldRun = cluster.Nodes.Any(member => member.Name == node && Membership(member) is null);
        if (!shouldRun || group.ActiveOn.IsEmpty || group.ActiveOn.Contains(node)) return null;
        return cluster.Groups.Where(clone => group.Needs.Contains(clone.Id))
            .Select(clone => Instance(clone, node)).FirstOrDefault(static found => found is not null);
    }

    private static FailoverCandidate Absent(string node, Message obstacle) =>
        new(node, obstacle) { Remedy = RemedyCheckNode(node) };

    private static FailoverCandidate? Resources(GroupSnapshot group, string node)
    {
        foreach (var resource in group.Resources)
        {
            if (resource.Nodes.FirstOrDefault(state => state.Node == node) is not { } there) continue;
            if (there.Configuration is { Problem.Length: > 0 } configuration)
            {
                var error = BrokenFile.Of(configuration.Problem);
                return new(node, CandidateConfigurationInvalid(node, Service(resource), error))
                {
                    Remedy = RemedyFixServiceAndCleanUp(Service(resource), node, group.Id),
                    Action = VerdictAction.TryAgain, CanBeForced = true,
                };
            }

            if (there.WaitsFor is { } missing) return new(node, CandidateWaiting(node, missing));
            if (there.State == ResourceState.Failed)
            {
                return new(node, CandidateResourceFailed(node, resource.Id, OneLine(there.Detail)))
                {
                    Remedy = RemedyCleanUp(group.Id), Action = VerdictAction.TryAgain,
                };
            }
        }

        return null;
    }

    private static FailoverCandidate? Instance(GroupSnapshot clone, string node)
    {
        if (clone.Resources.FirstOrDefault(resource => !resource.Nodes.Any(there =>
            there.Node == node && there.State == ResourceState.Started)) is not { } missing) return null;
        var cause = Resources(clone, node);
        // Without a failure the configuration may keep the clone from this node.
        var hasFailed = cause is not null || clone.NextTry?.Node == node;
        return new(node, cause?.Obstacle ?? CandidateInstanceStopped(node, Service(missing)))
        {
            NeedsRepair = hasFailed, IsPlanned = !hasFailed,
            Remedy = cause?.Remedy ?? (hasFailed ? RemedyCleanUpAfterEvents(clone.Id) : null),
        };
    }

    private static FailoverCandidate? Files(GroupSnapshot group, ImmutableArray<string> owners, string node)
    {
        foreach (var resource in group.Resources.Where(static resource => resource.ConfigurationDrift is not null))
        {
            string HashOn(string name) =>
                resource.Nodes.FirstOrDefault(there => there.Node == name)?.Configuration?.Hash ?? "";
            if (HashOn(node) is not { Length: > 0 } own || owners.FirstOrDefault(owner =>
                HashOn(owner) is { Length: > 0 } hash && hash != own) is not { } serving) continue;
            return new(node, CandidateConfigurationDiffers(node, Service(resource), serving))
            {
                NeedsRepair = true, CanBeForced = true,
                Remedy = RemedySynchronizeFiles(node, serving),
            };
        }

        return null;
    }

    private static FailoverCandidate? Servers(
        ClusterSnapshot cluster, GroupSnapshot part, GroupSnapshot group, string node) => cluster.EmptyBackends
        .Where(empty => empty.Node == node && part.Resources.Any(resource => resource.Id == empty.Resource))
        .Where(WouldLoseClients(cluster, group))
        .Select(empty => new FailoverCandidate(node,
            CandidateBackendEmpty(node, empty.Resource, empty.Backend, ProxyNames.ServiceOf(empty.Backend)))
        {
            Remedy = RemedyCheckServers(node), Service = ProxyNames.ServiceOf(empty.Backend),
        }).FirstOrDefault();

    // One site that is down on all nodes must not keep the others from a switchover.
    private static Func<EmptyBackend, bool> WouldLoseClients(ClusterSnapshot cluster, GroupSnapshot group)
    {
        var lost = cluster.EmptyBackends.Where(other => group.ActiveOn.Contains(other.Node))
            .Select(static other => (other.Resource, other.Backend)).ToHashSet();
        return empty => !empty.IsPartial || (!empty.FailsRequests && !lost.Contains((empty.Resource, empty.Backend))
            && (ProxyNames.ServiceOf(empty.Backend) is not { } id || cluster.Services.Any(service =>
                service.Id == id && !service.IsInMaintenance && ServiceName.Carries(group, service))));
    }

    private static FailoverCandidate? Checks(ClusterSnapshot cluster, GroupSnapshot group, string node) =>
        cluster.Checks
        .Where(check => (check.Group == group.Id || check.Lowers.Contains(group.Id))
            && check.Nodes.Any(state => state.Node == node && IsUnhealthy(state.State)))
        .Select(check => new FailoverCandidate(node, CandidateCheckFailing(node, check.Id))
        {
            // Only a client can see that the node is reachable again, and a standby has none.
            Remedy = check.Type == "service" ? RemedyRepairAndCleanUp(node)
                : RemedyCheckTarget(check.Target, node),
        }).FirstOrDefault();

    private static FailoverCandidate? Listeners(ClusterSnapshot cluster, GroupSnapshot group, string node) =>
        ProbeResults.OfStandby(cluster, group, node).FindAll(ProbeResults.IsFailure) is not [var first, ..] failed
        ? null : new(node, CandidatePortFailing(node,
            [.. failed.Select(static probe => probe.Port).Distinct().Order().Select(static port => $"{port}")],
            first.Problem!))
        {
            NeedsRepair = true, Remedy = RemedyCheckService([node]),
        };

    private static FailoverCandidate? Closed(GroupSnapshot group, string node) =>
        group.Unreachable?.FirstOrDefault(closed => closed.Node == node) is not { } found ? null
        : new(node, CandidateClosed(node, found.Address))
        {
            NeedsRepair = true, CanBeForced = true, Remedy = RemedyCheckService([node]),
        };

    private static FailoverCandidate? Provider(ClusterSnapshot cluster, GroupSnapshot group, string node) =>
        cluster.ServiceFindings.Where(finding => finding.Kind == ServiceFinding.CloudApiFailed && finding.Node == node
            && group.Resources.Any(resource => resource.Id == finding.Resource))
        .Select(finding => new FailoverCandidate(node, CloudMessages.CandidateWithoutCloudApi(node, finding.Resource))
        {
            Remedy = CloudMessages.RemedyCheckCloudApi(node), CanBeForced = true,
        }).FirstOrDefault();

    /// <summary>The display name of a resource: HAProxy, or the resource id.</summary>
    internal static string Service(ResourceSnapshot resource) =>
        resource.Type == "builtin:haproxy" && resource.Id == "haproxy" ? "HAProxy" : resource.Id;

    /// <summary>Whether a check in this state keeps its group off the node.</summary>
    public static bool IsUnhealthy(CheckState state) =>
        state is CheckState.Unhealthy or CheckState.Recovering or CheckState.Flapping;

    internal static string OneLine(string text) => text.ReplaceLineEndings(" / ");
}
