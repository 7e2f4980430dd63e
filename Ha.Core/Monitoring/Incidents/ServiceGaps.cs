using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>
/// Records the gaps in which single services failed while their virtual IPs were available, as the local node sees it.
/// </summary>
internal sealed class ServiceGaps
{
    /// <summary>The ports of an address fail and return within this time of each other.</summary>
    private static readonly TimeSpan PortSkew = TimeSpan.FromSeconds(2.5);

    /// <summary>After a restart, HAProxy counts a dead server as up until it has checked it.</summary>
    private static readonly TimeSpan Relapse = TimeSpan.FromSeconds(8);

    private Dictionary<string, DateTimeOffset> failingPorts = [];

    /// <summary>The gaps of all services, oldest first.</summary>
    public List<ServiceOutage> Gaps { get; } = [];

    public void Observe(ClusterSnapshot cluster, DateTimeOffset now)
    {
        if (cluster.Services.IsEmpty && Gaps.Count == 0) return;
        var states = new ServiceStates(cluster);
        var last = Gaps.Index().GroupBy(static gap => gap.Item.Service!)
            .ToDictionary(static same => same.Key, static same => (int?)same.Last().Index);
        var before = failingPorts;
        failingPorts = [];
        foreach (var service in cluster.Services)
        {
            last.Remove(service.Id, out var at);
            // The outage of an address hides the state of its services, and counts for all of them.
            if (states.FaultOf(service) is not { } fault)
            {
                if (states.IsReachable(service)) Close(at, now);
                continue;
            }

            if (fault.LastSuccess is not null
                && now - (failingPorts[service.Id] = before.GetValueOrDefault(service.Id, now)) < PortSkew) continue;
            Open(at, new(fault.Group, Period.Earlier(fault.LastSuccess ?? now - fault.Age, now), null)
            {
                Service = service.Id, Cause = fault.Cause, Before = fault.Node, IsPlanned = cluster.Maintenance,
            }, fault.LastSuccess, now);
        }

        foreach (var removed in last.Values) Close(removed, now);
    }

    private void Open(int? at, ServiceOutage gap, DateTimeOffset? lastSuccess, DateTimeOffset now)
    {
        if (at is { } index && Gaps[index] is var last)
        {
            var end = last.To ?? now;
            var hasRecovered = lastSuccess > last.To;
            if (last.IsPlanned == gap.IsPlanned && now - end <= Relapse && !hasRecovered)
            {
                Gaps[index] = last with { To = null, After = null };
                return;
            }

            Close(at, now);
            gap = gap with { From = Period.Later(gap.From, end) };
        }

        if (Gaps.Count(static open => open.To is null) < TimelineRecorder.MaxGroups) Gaps.Add(gap);
    }

    private void Close(int? at, DateTimeOffset now)
    {
        if (at is { } index && Gaps[index] is { To: null } open)
            Gaps[index] = open with { To = Period.Later(open.From, now) };
    }
}
