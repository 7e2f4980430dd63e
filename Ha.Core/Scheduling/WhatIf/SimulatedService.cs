using Ha.Core.Configuration;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>
/// Detects service interruptions: a stop of the group or of a resource that it must be colocated with. A virtual IP
/// serves no clients while its HAProxy restarts.
/// </summary>
internal sealed class SimulatedService
{
    private readonly List<(ResourceGroup Group, ImmutableArray<string> Before, List<ResourceGroup> Behind)> groups;

    /// <param name="before">The state before the simulated changes.</param>
    public SimulatedService(ActiveConfiguration configuration, ClusterState before)
    {
        var known = before.Nodes.SelectMany(static node => node.Resources).Select(static report => report.Id)
            .ToHashSet(StringComparer.Ordinal);
        groups = [.. configuration.Groups.Select(group =>
        {
            var parts = Served(group);
            var served = parts.Resources.IsEmpty ? group : parts;
            return (served, SimulatedWalk.Serving(before, served),
                Behind(configuration, group).Select(Served).ToList());
        })];

        // Newly configured resources have no clients yet.
        ResourceGroup Served(ResourceGroup group) =>
            group with { Resources = [.. group.Resources.Where(resource => known.Contains(resource.Id))] };
    }

    private readonly HashSet<string> interrupted = new(StringComparer.Ordinal);
    private readonly HashSet<(string Group, string Node)> paused = [];

    /// <summary>The nodes that served a group before the simulated changes.</summary>
    public ImmutableArray<string> Before(ResourceGroup group) => groups.Find(one => one.Group.Id == group.Id).Before;

    /// <summary>Records an intermediate state.</summary>
    public void Pass(ClusterState state)
    {
        foreach (var (group, before, behind) in groups)
        {
            var serving = SimulatedWalk.Serving(state, group);
            if (!serving.Any(node => behind.TrueForAll(other => SimulatedWalk.Serving(state, other).Contains(node))))
                interrupted.Add(group.Id);
            foreach (var node in before.Except(serving)) paused.Add((group.Id, node));
        }
    }

    /// <param name="after">The nodes that serve at the end. A restarted clone instance counts as an
    /// interruption.</param>
    public bool IsInterrupted(ResourceGroup group, ImmutableArray<string> after) => interrupted.Contains(group.Id)
        || (group.IsClone && after.Any(node => paused.Contains((group.Id, node))));

    private static IEnumerable<ResourceGroup> Behind(ActiveConfiguration configuration, ResourceGroup group) =>
        configuration.Groups.Where(other => other.Id != group.Id && configuration.Model.Colocations.Any(colocation =>
            colocation.Score > 0 && IsPart(colocation.Dependent, group) && IsPart(colocation.Primary, other)));

    private static bool IsPart(string id, ResourceGroup group) => id == group.Id || group.IndexOf(id) >= 0;
}
