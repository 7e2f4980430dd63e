using Ha.Core.Configuration;

namespace Ha.Core.Scheduling;

/// <summary>The direct dependencies between groups, from the constraints on them or their members.</summary>
internal sealed class GroupRelations
{
    private readonly Dictionary<string, HashSet<string>> followed = new(StringComparer.Ordinal);
    private readonly Dictionary<string, HashSet<string>> stoppedBefore = new(StringComparer.Ordinal);

    public GroupRelations(ActiveConfiguration configuration)
    {
        var named = configuration.Groups
            .SelectMany(group => group.Resources.Select(resource => resource.Id).Append(group.Id).Distinct(),
                (group, id) => (group, id))
            .ToLookup(one => one.id, one => one.group.Id, StringComparer.Ordinal);
        foreach (var one in configuration.Model.Colocations)
            Relate(followed, named[one.Dependent], named[one.Primary]);
        foreach (var order in configuration.Model.Orders)
        {
            var first = order.First.SelectMany(id => named[id]).ToList();
            Relate(followed, named[order.Then], first);
            if (order is { Symmetrical: true, FirstAction: OrderedAction.Start, ThenAction: OrderedAction.Start })
                Relate(stoppedBefore, first, named[order.Then]);
        }
    }

    /// <summary>The groups that a colocation or an order makes a group follow.</summary>
    public IEnumerable<string> FollowedBy(string group) => followed.GetValueOrDefault(group) ?? [];

    /// <summary>The groups that are started after a group, and so stopped before it.</summary>
    public IEnumerable<string> StoppedBefore(string group) => stoppedBefore.GetValueOrDefault(group) ?? [];

    private static void Relate(
        Dictionary<string, HashSet<string>> relation, IEnumerable<string> groups, IEnumerable<string> others)
    {
        foreach (var group in groups)
        {
            if (!relation.TryGetValue(group, out var known)) relation.Add(group, known = new(StringComparer.Ordinal));
            known.AddRange(others);
        }
    }
}
