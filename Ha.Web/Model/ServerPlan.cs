using Ha.Core.Configuration.LoadBalancer;

namespace Ha.Web.Model;

/// <summary>The commands for backend servers, with their effect on clients.</summary>
/// <param name="Servers">The servers to change; at least one.</param>
public sealed record ServerPlan(HaproxyOnNodes Haproxy, ImmutableArray<ServerLine> Servers)
{
    private const int MaxNames = 8;
    private const string Persists = "Without a duration, the change persists across restarts and failovers.";

    private string Name => Servers is [var only] ? NameOf(only) : $"{Servers.Length} servers";

    private string Names => List([.. Servers.Select(NameOf)]);

    /// <summary>The servers of other backends that have the same addresses.</summary>
    public List<ServerLine> Twins =>
    [
        .. Servers.Where(static server => server.Busiest.Address.Length > 0)
            .SelectMany(server => Haproxy.ByAddress[server.Busiest.Address])
            .ExceptBy(Servers.Select(static server => server.Id), static twin => twin.Id),
    ];

    public CommandPlan Drain() => TakeOut("Drain",
        $"Clients move away from {Names}, also those with a cookie. Requests and connections in progress finish.",
        StillUsed().Any() ? $"Drained {Name}, but other services still use the same server."
            : $"Drained {Name}. A restart is now safe.",
        new() { State = HaproxyServerAdmin.Drain, Graceful = true });

    public CommandPlan Disable() => TakeOut("Disable", $"No traffic and no health checks go to {Names}.",
        $"Disabled {Name}.", new() { State = HaproxyServerAdmin.Maintenance });

    // Among several servers, one that stays unhealthy must not hold up the others.
    public CommandPlan Enable() => Plan(
        $"Enable {Name}", [$"Traffic goes to {Names} again once the health checks pass."], $"Enabled {Name}.",
        new() { State = HaproxyServerAdmin.Ready, Graceful = Servers.Length == 1 ? true : null });

    /// <summary>Null: the weight of the configuration.</summary>
    public CommandPlan Weigh(int? weight) => weight is { } given
        ? Plan($"Set the weight of {Name} to {given}",
            [given == 0 ? $"No new sessions go to {Names}." : "New sessions are distributed by weight.", Persists],
            $"Weight of {Name} set to {given}.",
            new() { Weight = given, Force = IsOutage(given) ? true : null }) with
        {
            CanEnd = true, IsDisruptive = IsOutage(given),
        }
        : Plan($"Reset the weight of {Name}", [$"The weight in haproxy.cfg applies to {Names} again."],
            $"Weight of {Name} reset.", new() { ConfiguredWeight = true });

    // Users know a generated backend by the name of its service.
    private static string NameOf(string backend) => ProxyNames.WholeServiceOf(backend) ?? backend;

    private static string NameOf(ServerLine server) => $"{NameOf(server.Backend)}/{server.Name}";

    private static string List(List<string> names) => names.Count > MaxNames
        ? $"{string.Join(", ", names.Take(MaxNames))} and {names.Count - MaxNames} more"
        : names.Count > 1 ? $"{string.Join(", ", names.SkipLast(1))} and {names[^1]}" : names[0];

    private CommandPlan TakeOut(string verb, string effect, string done, ServerStateChange change)
    {
        var remaining = Remaining();
        var consequences = remaining.Select(backend => backend.Left.Count == 0
            ? $"No other server in {backend.Name} is up. Clients will get errors."
            : $"{List(backend.Left)} {(backend.Left.Count == 1 ? "continues" : "continue")} to serve {backend.Name}.");
        // The agent rejects an outage that the user has not confirmed, as when another server has failed meanwhile.
        var isDisruptive = remaining.Exists(backend => backend.Left.Count == 0);
        change = change with { Force = isDisruptive ? true : null };
        return Plan($"{verb} {Name}", [effect, .. consequences, .. StillUsed(), Persists], done, change)
            with { CanEnd = true, IsDisruptive = isDisruptive };
    }

    private bool IsOutage(int weight) => weight == 0 && Remaining().Exists(static backend => backend.Left.Count == 0);

    private IEnumerable<string> StillUsed() => Twins.FindAll(static twin => twin.IsServing) is [_, ..] others
        ? [$"The same server still gets traffic from {List([.. others.Select(twin => NameOf(twin.Backend))])}."] : [];

    /// <summary>For each affected backend, the other servers that get sessions.</summary>
    private List<(string Name, List<string> Left)> Remaining() =>
    [
        .. Servers.GroupBy(server => server.Backend).Select(changed => (NameOf(changed.Key), Haproxy.Servers
            .Where(other => other.Backend == changed.Key && other.IsServing)
            .Where(other => !changed.Any(line => line.Id == other.Id)).Select(other => other.Name).ToList())),
    ];

    private CommandPlan Plan(string confirm, ImmutableArray<string> effects, string done, ServerStateChange change)
    {
        Func<string, DateTimeOffset?, ClusterCommand> Request(ServerLine server) => (reason, until) =>
            ClusterCommand.SetServer(server.Backend, server.Name,
                change with { Resource = Haproxy.Resource.Id, Reason = reason, Until = until });
        return new($"{confirm}?", confirm, effects, done, Request(Servers[^1]))
        {
            Preceding = [.. Servers.SkipLast(1).Select(Request)],
        };
    }
}
