namespace Ha.Web.Model;

/// <summary>A backend server as all nodes report it: one row of the server table.</summary>
/// <param name="OnNodes">Its state on each node, in the order of ha.cf; null where a node does not list it.</param>
/// <param name="Intent">The operator's change of its state or weight; null if there is none.</param>
public sealed record ServerLine(
    string Backend, string Name, ImmutableArray<HaproxyServer?> OnNodes, ServerIntent? Intent)
{
    /// <summary>The name that commands use: <c>app/web1</c>.</summary>
    public string Id { get; } = $"{Backend}/{Name}";

    /// <summary>The report with the most current traffic, which is normally that of the active node.</summary>
    public HaproxyServer Busiest => Reports.MaxBy(server => (server.Traffic.SessionRate, server.Traffic.Sessions))!;

    /// <summary>Whether it gets no new sessions on a node that lists it, other than as a replica.</summary>
    public bool HasProblem => Reports.Any(server => !Serves(server) && !server.IsReplica);

    /// <summary>Whether it gets new sessions on any node.</summary>
    public bool IsServing => Reports.Any(Serves);

    /// <summary>Whether it is drained or disabled.</summary>
    public bool IsOut => Reports.Any(server => server.Admin != HaproxyServerAdmin.Ready)
        || Intent?.State is HaproxyServerAdmin.Drain or HaproxyServerAdmin.Maintenance;

    /// <summary>The duration of the slowest node's last health check; null without a check.</summary>
    public long? CheckMs => Reports.Max(server => server.Check?.DurationMs);

    /// <summary>Failed connections, invalid responses and 5xx responses since the last reload.</summary>
    public long Errors => Sum(traffic => traffic.ConnectionErrors + traffic.ResponseErrors
        + (traffic.Responses is [_, _, _, _, var status5xx, ..] ? status5xx : 0));

    private IEnumerable<HaproxyServer> Reports => OnNodes.OfType<HaproxyServer>();

    /// <summary>A counter, added up over all nodes.</summary>
    public long Sum(Func<HaproxyTraffic, long> counter) => Reports.Sum(server => counter(server.Traffic));

    /// <summary>Whether every word of a search occurs in its name, address or state.</summary>
    public bool Matches(string search) => FormText.Matches(search,
        Reports.SelectMany(server => new[] { server.Address, HaproxyAppearance.Of(server).Text }).Prepend(Id));

    private static bool Serves(HaproxyServer server) =>
        server.State is HaproxyServerState.Up or HaproxyServerState.Unchecked;
}
