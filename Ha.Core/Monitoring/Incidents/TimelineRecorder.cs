using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Owns the local node's <see cref="NodeTimeline"/>.</summary>
internal sealed class TimelineRecorder(string localNode, OutageCauses causes)
{
    /// <summary>Outages are recorded for this many groups, those with a virtual IP first.</summary>
    public const int MaxGroups = 128;

    /// <summary>The time in which an outage is recorded. It stays open to correction although evidence is missing.
    /// </summary>
    public static readonly TimeSpan Revisable = TimeSpan.FromSeconds(30);

    private const int MaxGaps = 2 * MaxGroups;
    private const int MaxPeriods = 32;
    private static readonly TimeSpan Retention = TimeSpan.FromHours(24);

    private readonly Dictionary<string, GroupGaps> groups = new(StringComparer.Ordinal);
    private readonly ServiceGaps services = new();
    private readonly List<Holding> held = [];
    private readonly List<Period> led = [];
    private readonly List<Period> drills = [];
    private HashSet<string> holding = [];
    private long generation;
    private DateTimeOffset observedUntil;
    private DateTimeOffset completeFrom;

    public NodeTimeline Timeline => new(localNode, generation, observedUntil,
        [.. AllGaps.SelectMany(static gaps => gaps)], [.. led], [.. drills], completeFrom) { Held = [.. held] };

    public IEnumerable<string> Served =>
        groups.Where(static group => group.Value.IsServed).Select(static group => group.Key);

    public bool IsTransitionPlanned => causes.IsTransitionPlanned == true;

    private IEnumerable<List<ServiceOutage>> AllGaps =>
        groups.Values.Select(static group => group.Gaps).Append(services.Gaps);

    /// <summary>Continues the timeline of the agent's previous run.</summary>
    public void Restore(NodeTimeline stored, IEnumerable<string> served, Interruption away)
    {
        Load(stored with
        {
            Led = [.. stored.Led.Select(period => period == stored.Term ? period with { To = away.From } : period)],
            ObservedUntil = away.From,
        });
        foreach (var group in served) Of(group).Interruption = away;
        foreach (var group in groups.Values) group.EndPlannedGap(away);
    }

    /// <summary>Drops what a clock that was ahead has recorded, once it has been set back.</summary>
    /// <returns>Whether there was such a record.</returns>
    public bool DropFuture(DateTimeOffset now)
    {
        if (!Period.IsFuture(observedUntil, now)) return false;
        var kept = Timeline.Until(now) with { CompleteFrom = now - Revisable };
        foreach (var gaps in AllGaps) gaps.Clear();
        foreach (var group in groups.Values) group.Interruption = null;
        led.Clear();
        drills.Clear();
        held.Clear();
        holding.Clear();
        Load(kept);
        return true;
    }

    /// <summary>Evidence about the past is missing, so the recorded outages must stay as they are.</summary>
    public void Freeze(DateTimeOffset now) => completeFrom = Period.Later(completeFrom, now - Revisable);

    /// <summary>Evaluates a snapshot of a node that has joined.</summary>
    public void Observe(ClusterSnapshot cluster, Predicate<string> hasTimeline, DateTimeOffset now)
    {
        generation = cluster.Generation;
        // A new or replaced node knows nothing of what its name has vouched for.
        if (observedUntil == default) Freeze(now);
        var tracked = Tracked(cluster);
        services.Observe(cluster, now);
        var before = holding;
        holding = [.. SplitBrains.HeldApart(cluster, tracked)];
        held.AddRange(holding.Except(before).Select(group => new Holding(group, now, now)));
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
        foreach (var group in holding)
        {
            var at = held.FindLastIndex(entry => entry.Group == group);
            held[at] = held[at] with { To = now };
        }

        if (vouchesFrom is not { } from || from > now) return;
        if (led is [.., var last] && last.To >= from) led[^1] = new(Period.Earlier(last.From, from), now);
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

    public void Note(ClusterSnapshot cluster, Lapse lapse)
    {
        foreach (var group in Tracked(cluster).Where(group => group.Id == (lapse.Group ?? group.Id)))
            Of(group.Id).Note(group, lapse, cluster.Maintenance);
    }

    public void Transition(ClusterEvent started, DateTimeOffset now)
    {
        causes.RecordTransition(started, now);
        if (causes.IsTransitionPlanned != true) return;
        foreach (var group in groups.Values) group.MarkPlanned(now);
    }

    /// <summary>A planned move is being undone because clients could not reach its target.</summary>
    /// <param name="returning">The groups; null if they are too many for an event.</param>
    public void UndoMove(ClusterSnapshot cluster, string[]? returning, string target, DateTimeOffset now)
    {
        foreach (var group in Tracked(cluster).Where(group => returning?.Contains(group.Id) != false))
            Of(group.Id).UndoMove(group, target, now);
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
        foreach (var gaps in AllGaps)
        {
            gaps.RemoveAll(gap => gap.From >= period.From && gap.To <= period.To
                && !led.Exists(Period.Of(gap.From, gap.To).Meets));
        }
    }

    /// <summary>Drops the entries that are too old or too many.</summary>
    public void Trim(DateTimeOffset now)
    {
        var ends = AllGaps.SelectMany(static gaps => gaps).Select(static gap => gap.To ?? Period.Open);
        if (ends.OrderDescending().Where((end, newer) => newer >= MaxGaps || end < now - Retention)
            .Cast<DateTimeOffset?>().FirstOrDefault() is { } edge)
        {
            foreach (var gaps in AllGaps) gaps.RemoveAll(gap => gap.To <= edge);
            completeFrom = Period.Later(completeFrom, edge);
        }

        // The sides of a partition compare them as soon as they meet.
        held.RemoveAll(entry => now - entry.To > Revisable || (held.Count > MaxGaps && entry.To < now));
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

    private void Load(NodeTimeline timeline)
    {
        foreach (var gap in timeline.Gaps) (gap.Service is null ? Of(gap.Group).Gaps : services.Gaps).Add(gap);
        led.AddRange(timeline.Led);
        drills.AddRange(timeline.Drills);
        held.AddRange(timeline.Held);
        (observedUntil, completeFrom) = (timeline.ObservedUntil, timeline.CompleteFrom);
    }

    private GroupGaps Of(string group) =>
        groups.TryGetValue(group, out var known) ? known : groups[group] = new(causes);
}
