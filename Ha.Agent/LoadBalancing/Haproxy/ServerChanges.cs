namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>The difference between two generated configurations, if the runtime API has the effect of a reload.
/// </summary>
internal sealed record ServerChanges(
    List<ServerDefinition> Added, List<ServerDefinition> Reweighted, List<ServerDefinition> Removed)
{
    /// <summary>With others, such as TLS, cookies or PROXY, an added server differs from a configured one.</summary>
    private static readonly string[] PortableOptions =
    [
        "backup", "check", "fall", "id", "inter", "on-marked-down", "port", "rise", "shutdown-sessions",
    ];

    public bool IsEmpty => Added.Count + Reweighted.Count + Removed.Count == 0;

    /// <summary>Null if anything else differs.</summary>
    public static ServerChanges? Between(string before, string after)
    {
        var ((old, oldRules), (next, rules)) =
            (ServerDefinition.Read(before.Split('\n')), ServerDefinition.Read(after.Split('\n')));
        var (added, removed) = (Missing(next, old), Missing(old, next));
        var kept = old.Except(removed).Zip(next.Except(added)).ToList();
        // A reload lets the connections of a removed server finish, which shutdown-sessions would close.
        return oldRules.SequenceEqual(rules, StringComparer.Ordinal) && kept.Count + added.Count == next.Count
            && kept.TrueForAll(static pair => pair.First with { Weight = pair.Second.Weight } == pair.Second)
            && added.Concat(removed).All(IsPortable)
            && !removed.Exists(static server => server.Options.Contains("shutdown-sessions"))
            ? new(added, [.. from pair in kept where pair.First != pair.Second select pair.Second], removed) : null;
    }

    private static List<ServerDefinition> Missing(List<ServerDefinition> of, List<ServerDefinition> others) =>
        [.. of.ExceptBy(others.Select(static server => server.Key), static server => server.Key)];

    private static bool IsPortable(ServerDefinition server) => !server.IsPositional
        && server.Options.All(static word => char.IsAsciiDigit(word[0]) || PortableOptions.Contains(word));
}
