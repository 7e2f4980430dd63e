using Ha.Agent.Node.Loop;
using Ha.Core.Configuration;
using Ha.Core.Contracts;
using Ha.Core.Scheduling;

namespace Ha.Agent.Addresses.Vips;

/// <summary>
/// Applies <see cref="DrainObstacle"/> to this node while it drains: a health check can fail, or a service stop, after
/// the drain has begun. Used by the keeper's thread.
/// </summary>
internal sealed class DrainObstacles(string node, Func<ActiveConfiguration> configuration, Publication publication)
{
    // Hundreds of addresses may drain at once, so each snapshot is evaluated once for each group.
    private readonly Dictionary<string, DrainObstacle?> byGroup = new(StringComparer.Ordinal);
    private ILookup<string, ResourceOnNode>? resources;
    private ClusterSnapshot? evaluated;

    /// <summary>Why this node cannot serve the clients of a virtual IP; null if it can.</summary>
    public DrainObstacle? Find(string address)
    {
        var active = configuration();
        if (publication.Current?.Snapshot is not { View: not null } cluster
            || active.GroupOf(address) is not { } group) return null;
        if (!ReferenceEquals(evaluated, cluster))
        {
            evaluated = cluster;
            byGroup.Clear();
            resources = cluster.Groups.SelectMany(static shown => shown.Resources)
                .SelectMany(static resource => resource.Nodes, static (resource, on) => (resource, on))
                .ToLookup(static pair => pair.resource.Id, static pair => pair.on, StringComparer.Ordinal);
        }

        if (byGroup.TryGetValue(group.Id, out var known)) return known;
        return byGroup[group.Id] = DrainObstacle.Find(active, group,
            resource => resources![resource].FirstOrDefault(on => on.Node == node)?.State,
            check => cluster.Checks.FirstOrDefault(shown => shown.Id == check)?.Nodes
                .FirstOrDefault(on => on.Node == node && !on.SparesConnections)?.State,
            resource => resources![resource].Any(on => on.Node != node && on.State == ResourceState.Started));
    }
}
