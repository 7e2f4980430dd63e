using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Statistics;

/// <summary>Turns successive counters of the local node into the amounts of one step.</summary>
internal sealed class Sampler
{
    /// <summary>Begins the ids <c>owner:ADDRESS NODE</c>. The node is empty while the address has no owner.</summary>
    public const string OwnerPrefix = "owner:";

    private const int MaxGapSeconds = 60;

    /// <summary>HAProxy reports its uptime in whole seconds, so a younger worker has no usable rate.</summary>
    private const int MinUptimeSeconds = 2;

    private static readonly ImmutableArray<Amount> FromBackends =
        [Amount.ResponseMs, Amount.TimedRequests, Amount.ServersUp, Amount.ServersDown];

    private Dictionary<string, Worker> workers = [];
    private ImmutableArray<HeartbeatCounters> heartbeats = [];
    private long? generation;

    /// <summary>The amounts since the previous call; empty if there is nothing to compare with.</summary>
    public AmountTable Next(NodeCounters counters, ClusterSnapshot cluster)
    {
        var table = new AmountTable();
        var owners = cluster.Groups.SelectMany(static group => group.Resources
            .Where(static resource => resource.Vip is not null)
            .SelectMany(_ => group.ActiveOn.DefaultIfEmpty(""),
                static (resource, node) => (resource.Vip!.Address, Node: node))).ToList();
        var isStandby = owners.Count > 0 && owners.TrueForAll(owner => owner.Node != cluster.Node);
        foreach (var (address, node) in owners) table.Of($"{OwnerPrefix}{address} {node}")[Amount.Readings] = 1;
        workers = counters.Haproxy.ToDictionary(
            static haproxy => haproxy.Resource, haproxy => AddTraffic(table, haproxy, isStandby));
        // A node that has gone back to keepalived is not expected to send heartbeats.
        var peers = counters.Heartbeats.RemoveAll(peer =>
            cluster.Nodes.Any(node => node.Name == peer.Node && node.Product == NodeProduct.Keepalived));
        if (generation == cluster.Generation) AddHeartbeats(table, peers);
        var isFirst = generation is null;
        (heartbeats, generation) = (peers, cluster.Generation);
        return isFirst ? [] : table;
    }

    private void AddHeartbeats(AmountTable table, ImmutableArray<HeartbeatCounters> peers)
    {
        foreach (var now in peers)
        {
            if (heartbeats.FirstOrDefault(peer => peer.Node == now.Node) is not { } before) continue;
            var amounts = table.Of(StatisticsSubject.Node(now.Node).Id);
            amounts[Amount.Heartbeats] = Math.Max(0, now.Received - before.Received);
            amounts[Amount.MissedHeartbeats] = Math.Max(0, now.Missed - before.Missed);
            amounts[Amount.DelayMicroseconds] = Math.Max(0, now.DelayMicroseconds - before.DelayMicroseconds);
        }
    }

    // A standby records only what has traffic, and no server states: they count where the clients are.
    private Worker AddTraffic(AmountTable table, HaproxyCounters haproxy, bool isStandby)
    {
        var worker = new Worker(haproxy.Pid, haproxy.At, haproxy.UptimeSeconds, []);
        var before = workers.GetValueOrDefault(haproxy.Resource);
        if ((worker.At - before?.At)?.TotalSeconds is not (>= 1 and <= MaxGapSeconds)) before = null;
        var isComparable = before is not null || worker.UptimeSeconds <= MaxGapSeconds;
        var total = new Amounts();
        foreach (var frontend in haproxy.Frontends)
        {
            var subject = StatisticsSubject.Frontend(haproxy.Resource, frontend.Name);
            var probes = haproxy.Probes.FirstOrDefault(probed => probed.Name == frontend.Name);
            total.Add(Add(subject, frontend, [], probes is null ? null : Count($"{subject.Id} probes", probes)));
        }

        foreach (var backend in haproxy.Backends)
        {
            var subject = StatisticsSubject.Backend(haproxy.Resource, backend.Total.Name);
            var amounts = Add(subject, backend.Total, backend.Servers.AsSpan());
            foreach (var server in backend.Servers) Add(subject.Server(server.Name), server, [server]);
            foreach (var amount in FromBackends) total[amount] += amounts[amount];
            // A frontend does not count the failed sessions of a TCP backend.
            if (!backend.IsHttp) total[Amount.Errors] += amounts[Amount.Errors];
        }

        if (!isComparable || (isStandby && total.IsEmpty)) return worker;
        var cluster = table.Of(StatisticsSubject.Cluster.Id);
        cluster.Add(total);
        cluster[Amount.Readings] = isStandby ? 0 : 1;
        return worker;

        Amounts Count(string row, ProxyCounters proxy) => (worker.Rows[row] =
            new(proxy.Counts, Increase(proxy.Counts, before?.Rows.GetValueOrDefault(row), before, worker))).Amounts;

        Amounts Add(
            StatisticsSubject subject, ProxyCounters proxy, ReadOnlySpan<ProxyCounters> servers, Amounts? probes = null)
        {
            // Not subtracted from the counters: their difference can fall, which would look like a new worker.
            var amounts = probes is null ? Count(subject.Id, proxy) : Count(subject.Id, proxy).Without(probes);
            amounts[Amount.Connections] = proxy.Open;
            if (proxy.TimeMs is { } time && !servers.IsEmpty)
            {
                amounts[Amount.TimedRequests] = amounts[Amount.Requests];
                amounts[Amount.ResponseMs] = amounts[Amount.Requests] * time;
            }

            if (!isStandby && !servers.IsEmpty)
            {
                amounts[Amount.Readings] = 1;
                foreach (var server in servers) amounts[server.IsUp ? Amount.ServersUp : Amount.ServersDown]++;
            }

            if (isComparable && !(isStandby && amounts.IsEmpty)) table[subject.Id] = amounts;
            return amounts;
        }
    }

    // Scales the increase to one step. After a reload, the new worker's rate stands for the whole step.
    private static Amounts Increase(ImmutableArray<long> counts, Row? earlier, Worker? before, Worker worker)
    {
        var length = Math.Min(counts.Length, (int)Amount.Status5xx + 1);
        var amounts = new Amounts();
        if (earlier is not null && worker.UptimeSeconds < MinUptimeSeconds && before!.UptimeSeconds >= MinUptimeSeconds)
        {
            for (var i = 0; i < length; i++) amounts[(Amount)i] = earlier.Amounts[(Amount)i];
            return amounts;
        }

        var isSameWorker = before?.Pid == worker.Pid;
        // A new worker that has already reached the counts of a long-running one has inherited them (stats-file).
        var continues = earlier is not null && (isSameWorker || before!.UptimeSeconds > MaxGapSeconds);
        for (var i = 0; continues && i < length; i++) continues = counts[i] >= earlier!.Counts[i];
        var seconds = continues || isSameWorker ? (worker.At - before!.At).TotalSeconds : worker.UptimeSeconds + 0.5;
        // An HAProxy that has just started, as in a failover, had no traffic in the rest of the step.
        if (before is null) seconds = Math.Max(seconds, Tier.Finest.Step);
        var scale = Tier.Finest.Step / seconds;
        for (var i = 0; i < length; i++)
            amounts[(Amount)i] = (long)Math.Round((counts[i] - (continues ? earlier!.Counts[i] : 0)) * scale);
        return amounts;
    }

    private sealed record Worker(int Pid, DateTimeOffset At, long UptimeSeconds, Dictionary<string, Row> Rows);

    private sealed record Row(ImmutableArray<long> Counts, Amounts Amounts);
}
