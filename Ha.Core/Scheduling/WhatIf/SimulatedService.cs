using Ha.Core.Configuration;
using Ha.Core.Model;

namespace Ha.Core.Scheduling.WhatIf;

/// <summary>
/// When clients of a group notice something: not only when the group stops, but also when what it must be together with
/// does. An address whose HAProxy is started again beside it answers nobody meanwhile.
/// </summary>
internal sealed class SimulatedService
{
    private readonly List<(ResourceGroup Group, ImmutableArray<string> Before, List<ResourceGroup> Behind)> groups;

    /// <summary>Prepares a walk.</summary>
    /// <param name="configuration">What is configured.</param>
    /// <param name="before">What was before anything was supposed.</param>
    public SimulatedService(ActiveConfiguration configuration, ClusterState before)
    {
        var known = before.Nodes.SelectMany(static node => node.Resources).Select(static one => one.Id)
            .ToHashSet(StringComparer.Ordinal);
        groups = [.. configuration.Groups.Select(group =>
        {
            var parts = Served(group);
            var served = parts.Resources.IsEmpty ? group : parts;
            return (served, SimulatedWalk.Serving(before, served),
                Behind(configuration, group).Select(Served).ToList());
        })];

        // What comes new into the configuration had no clients yet.
        ResourceGroup Served(ResourceGroup group) =>
            group with { Resources = [.. group.Resources.Where(one => known.Contains(one.Id))] };
    }

    private readonly HashSet<string> interrupted = new(StringComparer.Ordinal);
    private readonly HashSet<(string Group, string Node)> paused = [];

    /// <summary>Nodes that served a group before anything was supposed.</summary>
    public ImmutableArray<string> Before(ResourceGroup group) => groups.Find(one => one.Group.Id == group.Id).Before;

    /// <summary>Looks at a state on the way.</summary>
    public void Pass(ClusterState state)
    {
        foreach (var (group, before, behind) in groups)
        {
            var serving = SimulatedWalk.Serving(state, group);
            if (!serving.Any(node => behind.TrueForAll(one => SimulatedWalk.Serving(state, one).Contains(node))))
                interrupted.Add(group.Id);
            foreach (var node in before.Except(serving)) paused.Add((group.Id, node));
        }
    }

    /// <summary>Whether its clients noticed a break.</summary>
    /// <param name="group">The group.</param>
    /// <param name="after">The nodes that serve at the end: a copy that ran before and runs again was away.</param>
    public bool IsInterrupted(ResourceGroup group, ImmutableArray<string> after) => interrupted.Contains(group.Id)
        || (group.IsClone && after.Any(node => paused.Contains((group.Id, node))));

    private static IEnumerable<ResourceGroup> Behind(ActiveConfiguration configuration, ResourceGroup group) =>
        configuration.Groups.Where(other => other.Id != group.Id && configuration.Model.Colocations.Any(one =>
            one.Score > 0 && IsPart(one.Dependent, group) && IsPart(one.Primary, other)));

    private static bool IsPart(string id, ResourceGroup group) => id == group.Id || group.IndexOf(id) >= 0;
}
