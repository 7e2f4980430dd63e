namespace Ha.Web.Model;

/// <summary>The overview's data beyond the snapshot. Each response is null until it has arrived.</summary>
public sealed class OverviewData
{
    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(10);

    private readonly List<Task> pending = [];

    public ApiResponse<Page<ServiceStatus>>? Services { get; private set; }

    /// <summary>The answers of the nodes that have responded or failed so far.</summary>
    public ImmutableArray<ApiResponse<HaproxyOverview>> Haproxy { get; private set; } = [];

    /// <summary>The cluster's traffic or, without <c>builtin:haproxy</c>, the heartbeats of each node.</summary>
    public ImmutableArray<ApiResponse<StatisticsReport>> Reports { get; private set; } = [];

    public ApiResponse<OwnerHistory>? Owners { get; private set; }

    public ApiResponse<Availability>? Availability { get; private set; }

    /// <summary>The reads that have no answer yet.</summary>
    public IReadOnlyList<Task> Pending => pending;

    /// <summary>Takes the latest answers, and starts the reads that are due.</summary>
    public void Update(ApiReader reader, ClusterSnapshot cluster, DateTimeOffset now)
    {
        pending.Clear();
        var hasHaproxy = HaproxyOnNodes.Resources(cluster).Count > 0;
        // The status of thousands of servers is megabytes, which the agents should produce less often.
        var servers = Haproxy.SelectMany(static node => node.Value?.Live ?? [])
            .SelectMany(static status => status.Backends).Sum(static backend => backend.Servers.Length);
        var interval = TimeSpan.FromSeconds(3 + (servers / 1000));
        Services = hasHaproxy ? Read<Page<ServiceStatus>>("services", interval) : null;
        Haproxy = hasHaproxy ? Arrived(reader.Apis.Select(api => Read<HaproxyOverview>("haproxy", interval, api))) : [];

        var subjects = hasHaproxy ? [StatisticsSubject.Cluster]
            : cluster.Nodes.Select(static node => StatisticsSubject.Node(node.Name));
        Reports = Arrived(subjects.Select(subject =>
            Read<StatisticsReport>(new StatisticsQuery(subject, OverviewTile.Range).Link, SampleInterval)));

        if (!cluster.Groups.Any(ClusterTopology.HasVirtualIp)) return;
        Availability = Read<Availability>("availability", SampleInterval);
        Owners = Read<OwnerHistory>("statistics/owners?range=24h", SampleInterval);
        if (Owners?.Value is { } day && OwnerBar.ShorterRange(day) is { } range)
            Owners = Read<OwnerHistory>($"statistics/owners?range={range.Name}", SampleInterval);

        ApiResponse<T>? Read<T>(string path, TimeSpan every, string? api = null)
            where T : class
        {
            var read = SharedReads.Of(reader).LatestAsync<T>($"api/v1/{path}", now, every, api);
            if (read.IsCompletedSuccessfully) return read.Result;
            pending.Add(read);
            return null;
        }
    }

    private static ImmutableArray<ApiResponse<T>> Arrived<T>(IEnumerable<ApiResponse<T>?> responses)
        where T : class => [.. responses.OfType<ApiResponse<T>>()];
}
