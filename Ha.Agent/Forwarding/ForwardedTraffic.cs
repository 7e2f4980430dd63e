using Ha.Core.Configuration.LoadBalancer;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Forwarding;

/// <summary>The packets that each <see cref="FlowCounter"/> of a service has counted between two readings.</summary>
internal readonly record struct FlowCounts(
    long Remote, long Passed, long Sent, long Replied, long Received, long Returned);

/// <summary>Presents the kernel's counters as those of HAProxy, which charts and drains read. Thread-safe.</summary>
internal sealed class ForwardedTraffic
{
    private readonly Lock gate = new();
    private Dictionary<uint, Tally> tallies = [];
    private Dictionary<string, (long Packets, long Bytes)>? last;
    private MonotonicTime readAt;

    /// <returns>The growth of each service's counters, by its id.</returns>
    public Dictionary<string, FlowCounts> Read(ImmutableArray<ForwardedService> services,
        Dictionary<string, (long Packets, long Bytes)> counters, MonotonicTime now)
    {
        lock (gate)
        {
            tallies = services.SelectMany(static service => service.Servers)
                .ToDictionary(static server => server.Id, server => tallies.GetValueOrDefault(server.Id) ?? new());
            foreach (var (id, tally) in tallies)
            {
                var begun = Growth(FlowCounter.Chosen, id).Packets;
                tally.Rate = (long)(begun / Math.Max(1, (now - readAt).TotalSeconds));
                tally.Connections += begun;
                tally.BytesIn += Growth(FlowCounter.Sent, id).Bytes;
                tally.BytesOut += Growth(FlowCounter.Received, id).Bytes + Growth(FlowCounter.Returned, id).Bytes;
            }

            var growth = services.ToDictionary(static service => service.Id, CountsOf);
            (last, readAt) = (counters, now);
            return growth;
        }

        FlowCounts CountsOf(ForwardedService service)
        {
            long Sum(FlowCounter counter) => service.Servers.Sum(server => Growth(counter, server.Id).Packets);
            return new(Sum(FlowCounter.Remote), Sum(FlowCounter.Passed), Sum(FlowCounter.Sent),
                Sum(FlowCounter.Replied), Sum(FlowCounter.Received), Sum(FlowCounter.Returned));
        }

        // A counter that has fallen was recreated, and began at zero.
        (long Packets, long Bytes) Growth(FlowCounter counter, uint id)
        {
            var name = ForwardRules.CounterName(counter, id);
            var (current, before) = (counters.GetValueOrDefault(name), (last ?? counters).GetValueOrDefault(name));
            return current.Packets < before.Packets || current.Bytes < before.Bytes ? current
                : (current.Packets - before.Packets, current.Bytes - before.Bytes);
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
                if (tally.Worker != worker)
                    (tally.Worker, tally.Connections, tally.BytesIn, tally.BytesOut) = (worker, 0, 0, 0);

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
        public long Connections { get; set; }

        public long BytesIn { get; set; }

        public long BytesOut { get; set; }

        public long Rate { get; set; }

        public int Open { get; set; }

        public int Worker { get; set; }

        public bool IsTarget { get; set; } = true;

        public HaproxyTraffic AddTo(HaproxyTraffic traffic, int minOpen) => traffic with
        {
            Sessions = traffic.Sessions + Math.Max(Open, minOpen), SessionsMax = traffic.SessionsMax + Open,
            SessionsTotal = traffic.SessionsTotal + Connections, SessionRate = traffic.SessionRate + Rate,
            BytesIn = traffic.BytesIn + BytesIn, BytesOut = traffic.BytesOut + BytesOut,
            SessionsLimit = null,
        };
    }
}
