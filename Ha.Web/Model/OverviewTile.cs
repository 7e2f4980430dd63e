using static Ha.Core.Contracts.StatisticsMetric;

namespace Ha.Web.Model;

/// <summary>A figure of the overview with its recent history.</summary>
/// <param name="Value">The current value; null if unknown.</param>
/// <param name="Unit">The text after the value.</param>
public sealed record OverviewTile(string Id, string Title, double? Value, string Unit, string Link)
{
    /// <summary>The last value counts as current for this many steps, because a node's sample can be late.</summary>
    private const int CurrentSteps = 3;

    /// <summary>The period of the sparklines.</summary>
    public static StatisticsRange Range { get; } = StatisticsRange.All[0];

    /// <summary>The values of the sparkline, from the first sample on.</summary>
    public ImmutableArray<double?> History { get; init; } = [];

    /// <summary>The period of the sparkline, or why there is none.</summary>
    public string Note { get; init; } = "";

    /// <summary>For a count without a history, the state of each item.</summary>
    public ImmutableArray<Appearance> Parts { get; init; } = [];

    public string Text => Value switch
    {
        null => "–",
        < 1 => $"{Value:0.##}",
        < 100 => $"{Value:0.#}",
        _ => HaproxyAppearance.Count((long)Math.Round(Value.Value)),
    };

    /// <summary>The tiles of a cluster with <c>builtin:haproxy</c>.</summary>
    public static ImmutableArray<OverviewTile> OfTraffic(
        ImmutableArray<ApiResponse<StatisticsReport>> reports, List<TopologyService> services)
    {
        var link = new StatisticsQuery(StatisticsSubject.Cluster, Range).Link;
        var backends = services.Select(static service => service.Backend).OfType<HaproxyBackend>().ToList();
        var servers = backends.SelectMany(static backend => backend.Servers).ToList();
        var requests = new OverviewTile("requests", "Requests", null, "/s", link).With(Requests, reports);
        var errors = new OverviewTile("errors", "Errors", null, "/s", link).With(Errors, reports);
        double? rate = backends.Count == 0 ? null : backends.Sum(static backend => backend.Traffic.SessionRate);
        return
        [
            requests with { Value = requests.Value ?? rate },
            errors.Value / requests.Value is > 0 and <= 1 and var share
                ? errors with { Unit = $"/s ({share * 100:0.0} %)" } : errors,
            new OverviewTile("time", "Response time", null, "ms", link).With(ResponseTimeMs, reports),
            // The statistics lag behind, and the count must agree with the topology.
            new OverviewTile("servers", "Servers up", null, $"of {servers.Count}", "haproxy").With(ServersUp, reports)
                with { Value = servers.Count == 0 ? null : servers.Count(TopologyService.IsUp) },
        ];
    }

    /// <summary>The tiles of any other cluster. Heartbeat figures are those of the worst node.</summary>
    public static ImmutableArray<OverviewTile> OfCluster(
        ImmutableArray<ApiResponse<StatisticsReport>> reports, ClusterSnapshot cluster)
    {
        var node = cluster.Nodes.FirstOrDefault(static node => !node.IsLocal)?.Name ?? cluster.Node;
        var link = new StatisticsQuery(StatisticsSubject.Node(node), Range).Link;
        var resources = cluster.Groups.SelectMany(static group => group.Resources).Select(GroupAppearance.Sum).ToList();
        var online = cluster.Nodes.Count(static node => node.State == NodeState.Online);
        int? started = cluster.Maintenance ? null : resources.Count(static state => state == ResourceState.Started);
        return
        [
            new("nodes", "Nodes online", online, $"of {cluster.Nodes.Length}", "nodes")
            {
                Parts = [.. cluster.Nodes.Select(NodeAppearance.Of)],
            },
            new("resources", "Resources running", started, $"of {resources.Count}", "nodes")
            {
                Parts = [.. resources.Select(state => started is null ? GroupAppearance.NotWatched
                    : GroupAppearance.Of(state))],
            },
            new OverviewTile("delay", "Heartbeat delay", null, "ms", link).With(HeartbeatDelayMs, reports),
            new OverviewTile("loss", "Heartbeat loss", null, "%", link).With(HeartbeatLossPercent, reports),
        ];
    }

    private OverviewTile With(StatisticsMetric metric, ImmutableArray<ApiResponse<StatisticsReport>> responses)
    {
        var reports = responses.Select(static response => response.Value).OfType<StatisticsReport>().ToList();
        var series = reports.Select(report => report.ValuesOf(metric)).ToList();
        ImmutableArray<double?> history =
        [
            .. Enumerable.Range(0, series.Select(static values => values.Length).DefaultIfEmpty().Max())
                .Select(step => series.Max(values => step < values.Length ? values[step] : null))
                .SkipWhile(static value => value is null),
        ];
        return this with
        {
            Value = history.TakeLast(CurrentSteps).LastOrDefault(static value => value is not null),
            History = history,
            Note = responses switch
            {
                _ when !history.IsEmpty => $"{Math.Ceiling(history.Length * reports[0].StepSeconds / 60.0)} min",
                [] => "Loading",
                [{ Fault.Status: HttpStatusCode.NotFound }, ..] => "Not recorded by this API version",
                [{ Fault: { } fault }, ..] => fault.Title,
                _ => "No samples yet",
            },
        };
    }
}
