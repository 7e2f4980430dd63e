namespace Ha.Core.Engine.Controller;

/// <summary>Remembers since when each group has been in its current state.</summary>
internal sealed class GroupTimes
{
    private readonly Dictionary<string, (GroupState State, string Active, DateTimeOffset Since)> groups = [];
    private readonly Dictionary<(string Clone, string Node), DateTimeOffset> instances = [];
    private readonly HashSet<string> seenActive = [];

    /// <summary>When the group's state or its nodes last changed.</summary>
    /// <param name="runsFor">By its owner's report. A group may have started before this agent did.</param>
    public DateTimeOffset OfGroup(
        string group, GroupState state, ImmutableArray<string> active, TimeSpan runsFor, DateTimeOffset now)
    {
        var key = string.Join(',', active);
        if (!groups.TryGetValue(group, out var last) || last.State != state || last.Active != key)
            groups[group] = last = (state, key,
                state == GroupState.Active && seenActive.Add(group) ? now - runsFor : now);
        return last.Since;
    }

    /// <summary>When the clone's newest instance started. The loss of one instance does not restart the others.
    /// </summary>
    public DateTimeOffset? OfClone(
        string clone, ImmutableArray<string> nodes, ImmutableArray<ResourceSnapshot> resources, DateTimeOffset now)
    {
        foreach (var node in nodes)
        {
            if (resources.All(part => part.Nodes.Any(on => on.Node == node && on.State == ResourceState.Started)))
                instances.TryAdd((clone, node), now);
            else instances.Remove((clone, node));
        }

        return nodes.Max(node => instances.TryGetValue((clone, node), out var start) ? start : (DateTimeOffset?)null);
    }
}
