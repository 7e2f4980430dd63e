using static Ha.Core.Catalog.ClusterHealthMessages;

namespace Ha.Core.Monitoring.Health;

/// <summary>The cluster health warnings about nodes that could not take over.</summary>
internal static class Redundancy
{
    /// <summary>The groups that run on one node, so that another node would have to take them over.</summary>
    public static List<GroupSnapshot> Movable(ClusterSnapshot cluster) =>
        [.. Services(cluster).Where(static group => group is { State: GroupState.Active, ActiveOn.Length: 1 })];

    /// <summary>The groups without the clones that serve clients only through another group.</summary>
    public static IEnumerable<GroupSnapshot> Services(ClusterSnapshot cluster) => cluster.Groups
        .ExceptBy(cluster.Groups.SelectMany(static group => group.Needs), static group => group.Id);

    /// <summary>Whether a clone runs wherever the groups that need it are: clients miss no other instance.</summary>
    public static bool ServesFollowers(ClusterSnapshot cluster, GroupSnapshot clone)
    {
        var nodes = Followers(cluster, clone).SelectMany(static group => group.ActiveOn).ToList();
        return nodes.Count > 0 && nodes.TrueForAll(node => clone.Resources.All(resource =>
            resource.Nodes.Any(there => there.Node == node && there.State == ResourceState.Started)));
    }

    /// <summary>Adds a warning for each node that is not ready, and for groups that no node could take.</summary>
    /// <returns>The nodes whose obstacles the warnings name.</returns>
    public static HashSet<string> Check(List<VerdictProblem> problems, ClusterSnapshot cluster)
    {
        problems.AddRange(cluster.Nodes.Where(static node => node.NeedsUpgrade).Select(static node => Problems.Warning(
            node.Name, ReleaseMessages.HealthReleaseTooOld(node.Name), ReleaseMessages.RemedyUpgradeNode(node.Name))
            .On(node.Name) with { Topic = "release" }));
        if (cluster.Maintenance || cluster.View is null) return [];
        // Whether keepalived would take over is unknown, which the warning about the bridge states.
        var isBridged = cluster.Nodes.Any(static node => node.Product == NodeProduct.Keepalived);
        var all = Movable(cluster).Where(group => !isBridged || group.ActiveOn[0] != cluster.Node)
            .Select(group => (Group: group, Others: FailoverCandidates.Of(cluster, group))).ToList();
        var faulty = all.SelectMany(static entry => entry.Others).Where(static other => other.NeedsRepair)
            .Distinct().ToList();
        problems.AddRange(faulty.Select(static other =>
            Problems.Warning(other.Node, HealthNodeNotReady(other.Node, other.Obstacle!), other.Remedy)
                .On(other.Node)));

        var alone = all.Where(static entry => entry.Others.All(static other => other.Obstacle is not null)
            && !entry.Others.Any(static other => other.NeedsRepair)).ToList();
        // The obstacles are mostly the same for all groups, so each set is reported once.
        foreach (var same in alone.GroupBy(static entry => HealthNoFailover(Obstacles(entry.Others))))
        {
            var groups = same.Select(static entry => entry.Group).ToList();
            var message = groups.Count == all.Count ? same.Key
                : HealthNoFailoverOf([.. groups.Select(ServiceName.Of)], Obstacles(same.First().Others));
            var repairable = same.First().Others.FirstOrDefault(static other => other.Remedy is not null);
            problems.Add(Problems.Warning(groups[0].Id, message, repairable?.Remedy) with
            {
                Node = (repairable ?? same.First().Others.FirstOrDefault())?.Node,
                Group = groups[0].Id,
                IsPlanned = same.First().Others.All(static other => other.IsPlanned),
                Action = repairable?.Action,
                Target = repairable?.Action == VerdictAction.SetOnline ? repairable.Node
                    : repairable?.Action is null ? null : groups[0].Id,
            });
        }

        return [.. faulty.Concat(alone.SelectMany(static entry => entry.Others)).Select(static other => other.Node)];
    }

    /// <summary>The groups that need a clone on their node.</summary>
    public static IEnumerable<GroupSnapshot> Followers(ClusterSnapshot cluster, GroupSnapshot clone) =>
        cluster.Groups.Where(group => group.Needs.Contains(clone.Id));

    /// <summary>The clones that a group needs on its node, and the group itself.</summary>
    public static IEnumerable<GroupSnapshot> WithClones(ClusterSnapshot cluster, GroupSnapshot group) =>
        group.Needs.IsEmpty ? [group] : cluster.Groups.Where(clone => group.Needs.Contains(clone.Id)).Append(group);

    private static List<Message> Obstacles(ImmutableArray<FailoverCandidate> candidates) =>
        [.. candidates.Select(static candidate => candidate.Obstacle!)];
}
