using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Owns the local node's <see cref="NodeTimeline"/>.</summary>
internal sealed class TimelineRecorder(string localNode, OutageCauses causes)
{
    /// <summary>Outages are recorded for this many groups, those with a virtual IP first.</summary>
    public const int MaxGroups = 128;

    private const int MaxGaps = 2 * MaxGroups;
    private const int MaxPeriods = 32;
    private static readonly TimeSpan Retention = TimeSpan.FromHours(24);

    private readonly Dictionary<string, GroupGaps> groups = new(StringComparer.Ordinal);
    private readonly List<Period> led = [];
    private readonly List<Period> drills = [];
    private long generation;
    private DateTimeOffset observedUntil;
    private DateTimeOffset completeFrom;

    public NodeTimeline Timeline => new(localNode, generation, observedUntil,
        [.. groups.Values.SelectMany(static group => group.Gaps)], [.. led], [.. drills], completeFrom);

    public IEnumerable<string> Served =>
        groups.Where(static group => group.Value.IsServed).Select(static group => group.Key);

    /// <summary>Continues the timeline of the agent's previous run.</summary>
    public void Restore(NodeTimeline stored, IEnumerable<string> served, Interruption away)
    {
        foreach (var gap in stored.Gaps) Of(gap.Group).Gaps.Add(gap);
        foreach (var group in served) Of(group).Interruption = away;
        led.AddRange(stored.Led.Select(period => period == stored.Term ? period with { To = away.From } : period));
        drills.AddRange(stored.Drills);
        (observedUntil, completeFrom) = (away.From, stored.CompleteFrom);
    }

    /// <summary>Evaluates a snapshot of a node that has joined.</summary>
    public void Observe(ClusterSnapshot cluster, Predicate<string> hasTimeline, DateTimeOffset now)
    {
        generation = cluster.Generation;
        var tracked = Tracked(cluster);
        foreach (var group in tracked) Of(group.Id).Observe(cluster, group, hasTimeline, now);
        foreach (var id in groups.Keys.Except(tracked.Select(static group => group.Id)).ToList())
        {
            groups[id].Remove(now);
            if (groups[id].Gaps.Count == 0) groups.Remove(id);
        }
    }

    /// <summary>The last snapshot still applies.</summary>
    /// <param name="vouchesFrom">The start of the period for which this node vouches; null if it does not.</param>
    public void Continue(DateTimeOffset now, DateTimeOffset? vouchesFrom)
    {
        observedUntil = now;
        if (vouchesFrom is not { } from || from > now) return;
        if (led is [.., var last] && last.To >= from) led[^1] = last with { To = now };
        else led.Add(new(from, now));
    }

    public bool IsDrill(DateTimeOffset now) => drills is [.., var last] && last.Contains(now);

    /// <summary>The local node has observed nothing in a period that has just ended.</summary>
    public void Stall(ClusterSnapshot cluster, Period stall)
    {
        led.RemoveAll(period => period.From >= stall.From);
        if (led is [.., var last] && last.To > stall.From) led[^1] = last with { To = stall.From };
        foreach (var group in Tracked(cluster)) Of(group.Id).Stall(group, localNode, stall, cluster.Maintenance);
    }

    public void Transition(ClusterEvent started, DateTimeOffset now)
    {
        causes.RecordTransition(started, now);
        if (causes.IsTransitionPlanned != true) return;
        foreach (var group in groups.Values) group.MarkPlanned(now);
    }

    /// <summary>Records a drill, or its actual end.</summary>
    public void Drill(Period period)
    {
        drills.RemoveAll(known => known.From == period.From);
        drills.Add(period);
    }

    /// <summary>Drops the gaps that lie within a period for which another node vouches.</summary>
    public void Yield(Period period)
    {
        foreach (var group in groups.Values)
        {
            group.Gaps.RemoveAll(gap => gap.From >= period.From && gap.To <= period.To
                && !led.Exists(Period.Of(gap.From, gap.To).Meets));
        }
    }

    /// <summary>Drops the entries that are too old or too many.</summary>
    public void Trim(DateTimeOffset now)
    {
        var ends = groups.Values.SelectMany(static group => group.Gaps).Select(static gap => gap.To ?? Period.Open);
        if (ends.OrderDescending().Where((end, newer) => newer >= MaxGaps || end < now - Retention)
            .Cast<DateTimeOffset?>().FirstOrDefault() is { } edge)
        {
            foreach (var group in groups.Values) group.Gaps.RemoveAll(gap => gap.To <= edge);
            completeFrom = Period.Later(completeFrom, edge);
        }

        foreach (var periods in (List<Period>[])[led, drills])
        {
            if (periods.Count <= MaxPeriods) continue;
            completeFrom = Period.Later(completeFrom, Period.Earlier(periods[0].To, now));
            periods.RemoveAt(0);
        }
    }

    private static List<GroupSnapshot> Tracked(ClusterSnapshot cluster) =>
        [.. Redundancy.Services(cluster)
            .OrderBy(static group => !ServiceName.AddressesOf(group).Any()).Take(MaxGroups)];

    private GroupGaps Of(string group) =>
        groups.TryGetValue(group, out var known) ? known : groups[group] = new(causes);
}
