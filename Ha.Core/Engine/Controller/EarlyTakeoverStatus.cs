using static Ha.Core.Catalog.EarlyTakeoverMessages;

namespace Ha.Core.Engine.Controller;

/// <summary>Describes for operators where early takeover applies, and why not elsewhere.</summary>
internal static class EarlyTakeoverStatus
{
    /// <param name="nodes">What each node has found on its own host.</param>
    public static EarlyTakeoverSnapshot Of(
        EarlyTakeoverScope scope, IEnumerable<(string Node, EarlyObstacle Obstacle)> nodes)
    {
        var (node, obstacle) = nodes.Prepend(("", scope.Obstacle))
            .FirstOrDefault(static found => found.Item2 != EarlyObstacle.None, ("", EarlyObstacle.None));
        if (obstacle != EarlyObstacle.None) return new([], EarlyTakeoverInactive(Describe(obstacle, node)).Text);
        if (scope.Groups.IsEmpty) return new([], EarlyTakeoverNoAddress().Text);

        var groups = scope.Groups.ToLookup(static group => group.Obstacle == EarlyObstacle.None);
        ImmutableArray<string> taken = [.. groups[true].Select(static group => group.Id)];
        var parts = groups[false].Select(static group => EarlyTakeoverExcludes(group.Id, Describe(group.Obstacle, "")));
        var applies = scope.Lease is null ? EarlyTakeoverApplies(scope.Delay, taken)
            : EarlyTakeoverByMajority(scope.Delay, taken);
        return new(taken,
            string.Join("; ", (taken.IsEmpty ? parts : parts.Prepend(applies)).Select(static part => part.Text)));
    }

    private static Message Describe(EarlyObstacle obstacle, string node) =>
        EarlyTakeoverObstacle(obstacle, node, EarlyTakeoverScope.MaxAddresses);
}
