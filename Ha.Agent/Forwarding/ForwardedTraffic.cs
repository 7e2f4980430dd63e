using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>What the kernel has counted for a server or a service.</summary>
/// <param name="Passed">The connections that the firewall has not dropped.</param>
/// <param name="Replies">The first replies of connections, whether or not the firewall has dropped them.</param>
internal readonly record struct FlowCounts(long Connections, long Passed, long BytesIn, long BytesOut, long Replies)
{
    public static FlowCounts operator +(FlowCounts left, FlowCounts right) => new(left.Connections + right.Connections,
        left.Passed + right.Passed, left.BytesIn + right.BytesIn, left.BytesOut + right.BytesOut,
        left.Replies + right.Replies);

    /// <summary>The growth. Counters that have fallen were recreated, and began at zero.</summary>
    public FlowCounts Since(FlowCounts earlier) => Connections < earlier.Connections || BytesIn < earlier.BytesIn
        || BytesOut < earlier.BytesOut ? this : new(Connections - earlier.Connections, Passed - earlier.Passed,
            BytesIn - earlier.BytesIn, BytesOut - earlier.BytesOut, Replies - earlier.Replies);
}

/// <summary>Presents the kernel's counters as those of HAProxy, which charts and drains read. Thread-safe.</summary>
internal sealed class ForwardedTraffic
{
    private readonly Lock gate = new();
    private Dictionary<uint, Tally> tallies = [];
    private MonotonicTime? readAt;

    /// <returns>The growth of each service's counters, by its id.</returns>
    public Dictionary<string, FlowCounts> Read(ImmutableArray<ForwardedService> services,
        Dictionary<string, (long Packets, long Bytes)> counters, MonotonicTime now)
    {
        lock (gate)
        {
            tallies = services.SelectMany(static service => service.Servers)
                .ToDictionary(static server => server.Id, server => tallies.GetValueOrDefault(server.Id) ?? new());
            var growth = services.ToDictionary(static service => service.Id, service =>
                service.Servers.Aggregate(default(FlowCounts), (sum, server) => sum + Advance(server.Id)));
            readAt = now;
            return growth;
        }

        FlowCounts Advance(uint id)
        {
            (long Packets, long Bytes) Of(FlowCounter counter) =>
                counters.GetValueOrDefault(ForwardRules.CounterName(counter, id));
            var (tally, current) = (tallies[id], new FlowCounts(Of(FlowCounter.Chosen).Packets,
                Of(FlowCounter.Passed).Packets, Of(FlowCounter.Sent).Bytes, Of(FlowCounter.Received).Bytes,
                Of(FlowCounter.Replied).Packets));
            var added = readAt is null ? default : current.Since(tally.Last);
            (tally.Last, tally.Total) = (current, tally.Total + added);
            tally.Rate = (long)(added.Connections / Math.Max(1, (now - readAt)?.TotalSeconds ?? 1));
            return added;
        }
    }

    /// <param name="services">The rules under which the connections were counted.</param>
    public void SetOpen(Dictionary<uint, int> open, List<SelectedServers> services)
    {
        var targets = services.SelectMany(static one => one.Targets).Select(static server => server.Id).ToHashSet();
        lock (gate)
        {
            foreach (var (id, tally) in tallies)
                (tally.Open, tally.IsTarget) = (open.GetValueOrDefault(id), targets.Contains(id));
        }
    }

    /// <param name="worker">The statistics expect a new worker to count from zero.</param>
    public HaproxyBackend AddTo(HaproxyBackend backend, ForwardedService service, int worker)
    {
        var ids = service.Servers.ToDictionary(static server => server.Name, static server => server.Id);
        var (servers, total) = (backend.Servers.ToBuilder(), backend.Traffic);
        lock (gate)
        {
            foreach (var (index, server) in backend.Servers.Index())
            {
                if (!tallies.TryGetValue(ids.GetValueOrDefault(server.Name), out var tally)) continue;
                if (tally.Worker != worker) (tally.Worker, tally.Total) = (worker, default);

                // A drain must not end on a count that was taken while the server still got clients.
                var isOutdated = server.Admin == HaproxyServerAdmin.Drain && tally.IsTarget;
                servers[index] = server with { Traffic = tally.AddTo(server.Traffic, minOpen: isOutdated ? 1 : 0) };
                total = tally.AddTo(total, minOpen: 0);
            }
        }

        return backend with { Servers = servers.ToImmutable(), Traffic = total };
    }

    private sealed class Tally
    {
        public FlowCounts Last { get; set; }

        public FlowCounts Total { get; set; }

        public long Rate { get; set; }

        public int Open { get; set; }

        public int Worker { get; set; }

        public bool IsTarget { get; set; } = true;

        public HaproxyTraffic AddTo(HaproxyTraffic traffic, int minOpen) => traffic with
        {
            Sessions = traffic.Sessions + Math.Max(Open, minOpen), SessionsMax = traffic.SessionsMax + Open,
            SessionsTotal = traffic.SessionsTotal + Total.Connections, SessionRate = traffic.SessionRate + Rate,
            BytesIn = traffic.BytesIn + Total.BytesIn, BytesOut = traffic.BytesOut + Total.BytesOut,
            SessionsLimit = null,
        };
    }
}
