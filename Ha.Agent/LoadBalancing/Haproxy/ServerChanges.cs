using Ha.Core.Primitives;

namespace Ha.Agent.LoadBalancing.Haproxy;

/// <summary>A server of a generated backend.</summary>
/// <param name="Settings">Its address and options, including those of the backend, without the weight.</param>
internal sealed record ServerLine(string Backend, string Name, string Settings, int Weight)
{
    public string FullName => $"{Backend}/{Name}";

    public string[] Options => Settings.Split(' ')[1..];

    /// <summary>The weight of a server with these words in its definition.</summary>
    public static int WeightIn(string[] options) => Array.LastIndexOf(options, "weight") is >= 0 and var at
        ? Unsigned.Parse<int>(options.ElementAtOrDefault(at + 1)) ?? 1 : 1;
}

/// <summary>The difference between two generated configurations, if the runtime API has the effect of a reload.
/// </summary>
internal sealed class ServerChanges
{
    private const string Server = "    server ", Defaults = "    default-server ", Backend = "backend ";

    /// <summary>With others, such as TLS, cookies or PROXY, an added server differs from a configured one.</summary>
    private static readonly string[] PortableOptions =
    [
        "backup", "check", "fall", "id", "inter", "on-marked-down", "port", "rise", "shutdown-sessions",
    ];

    /// <summary>These lines depend on the positions or the names of servers.</summary>
    private static readonly string[] Positional = ["balance first", "stick", "cookie", "use-server", "server-template"];

    public List<ServerLine> Added { get; } = [];

    public List<ServerLine> Reweighted { get; } = [];

    public List<ServerLine> Removed { get; } = [];

    public IEnumerable<ServerLine> All => Added.Concat(Reweighted).Concat(Removed);

    /// <summary>Null if anything else differs.</summary>
    public static ServerChanges? Between(string before, string after)
    {
        var (changes, old, next) = (new ServerChanges(), before.Split("\n\n"), after.Split("\n\n"));
        return old.Length == next.Length && old.Zip(next).All(section => section.First == section.Second
            || changes.TryAdd(section.First.Split('\n'), section.Second.Split('\n'))) ? changes : null;
    }

    private static bool IsServer(string line) => line.StartsWith(Server, StringComparison.Ordinal);

    // The renderer writes the servers last, and users' raw lines before them.
    private static string[] Rules(string[] section) =>
        section[..(Array.FindLastIndex(section, static line => line is not "" && !IsServer(line)) + 1)];

    private static bool IsPortable(ServerLine server) =>
        server.Options.All(static word => char.IsAsciiDigit(word[0]) || PortableOptions.Contains(word));

    private static List<ServerLine> ServersIn(string[] section, string[] rules) =>
    [
        .. from line in section[rules.Length..].Where(IsServer)
        let own = Words(line[Server.Length..])
        let options = rules.Where(static rule => rule.StartsWith(Defaults, StringComparison.Ordinal))
            .SelectMany(static rule => Words(rule[Defaults.Length..])).Concat(own.Skip(2)).ToArray()
        let others = options.Where((word, at) => word != "weight" && options.ElementAtOrDefault(at - 1) != "weight")
        select new ServerLine(section[0][Backend.Length..], own.FirstOrDefault(""),
            string.Join(' ', own.Skip(1).Take(1).Concat(others)), ServerLine.WeightIn(options)),
    ];

    private static string[] Words(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private bool TryAdd(string[] before, string[] after)
    {
        var rules = Rules(before);
        if (!before[0].StartsWith(Backend, StringComparison.Ordinal) || !rules.SequenceEqual(Rules(after))
            || rules.Any(static rule => rule.Contains("default-server", StringComparison.Ordinal)
                && !rule.StartsWith(Defaults, StringComparison.Ordinal))) return false;
        var (old, next) = (ServersIn(before, rules), ServersIn(after, rules));
        var (added, removed) = (Missing(next, old), Missing(old, next));
        var kept = old.Except(removed).Zip(next.Except(added)).ToList();
        if (kept.Count + added.Count != next.Count
            || kept.Exists(static pair => pair.First with { Weight = pair.Second.Weight } != pair.Second)) return false;
        Added.AddRange(added);
        Removed.AddRange(removed);
        Reweighted.AddRange(from pair in kept where pair.First != pair.Second select pair.Second);
        // A reload lets the connections of a removed server finish, which that option would close.
        return added.Count + removed.Count == 0 || (added.Concat(removed).All(IsPortable)
            && !removed.Exists(static server => server.Options.Contains("shutdown-sessions"))
            && !rules.Any(static rule =>
                Positional.Any(word => rule.TrimStart().StartsWith(word, StringComparison.Ordinal))));

        static List<ServerLine> Missing(List<ServerLine> of, List<ServerLine> others) =>
            [.. of.ExceptBy(others.Select(static server => server.Name), static server => server.Name)];
    }
}
