namespace Ha.Core.Monitoring.Incidents;

/// <summary>
/// Derives the cluster's outages from the nodes' timelines. An outage is a gap that some node has seen and for which no
/// leader vouches, so an isolated or frozen node causes none if another node served meanwhile.
/// </summary>
internal static class Outages
{
    /// <summary>The last heartbeat, and thus the start of an outage, can precede the drill that causes it.</summary>
    private static readonly TimeSpan BeforeDrill = TimeSpan.FromSeconds(5);

    /// <summary>The outages, in the order of their starts.</summary>
    /// <param name="own">The local timeline. Only its open gaps are known to last.</param>
    /// <param name="others">The last known timelines of the other nodes.</param>
    public static List<ServiceOutage> Of(NodeTimeline own, IEnumerable<NodeTimeline> others)
    {
        List<NodeTimeline> timelines = [own, .. others.Select(Ended)];
        var drills = DrillsOf(timelines);
        return
        [
            .. timelines.SelectMany(static timeline => timeline.Gaps).Select(IncidentGrouping.SubjectOf).Distinct()
                .SelectMany(subject => OfSubject(subject, timelines))
                .Select(outage => outage with
                {
                    IsUpperBound = outage.IsUpperBound && timelines.Exists(node => node.ObservedUntil <= outage.From),
                    IsPlanned = outage.IsPlanned || IsDrill(outage, drills, own.ObservedUntil),
                })
                .OrderBy(static outage => outage.From).ThenBy(static outage => outage.Group, StringComparer.Ordinal),
        ];
    }

    /// <summary>The drills. A node that has missed the end of a drill knows only its time limit.</summary>
    public static List<Period> DrillsOf(IEnumerable<NodeTimeline> timelines) =>
    [
        .. timelines.SelectMany(static timeline => timeline.Drills).GroupBy(static drill => drill.From)
            .Select(static same => same.MinBy(static drill => drill.To)),
    ];

    public static bool IsDrill(ServiceOutage outage, List<Period> drills, DateTimeOffset now) =>
        drills.Exists(drill => outage.From >= drill.From - BeforeDrill && drill.Contains(outage.To ?? now));

    private static List<ServiceOutage> OfSubject((string, string?) subject, List<NodeTimeline> timelines)
    {
        IEnumerable<ServiceOutage> GapsOf(NodeTimeline timeline) =>
            timeline.Gaps.Where(gap => IncidentGrouping.SubjectOf(gap) == subject);
        List<Period> covered = [.. timelines.SelectMany(timeline => timeline.Led.SelectMany(period =>
            period.Without(GapsOf(timeline).Select(PeriodOf))))];
        List<ServiceOutage> all = [.. timelines.SelectMany(GapsOf)];
        var pieces = new List<ServiceOutage>();
        // A leader knows the cause best, because it has issued the transition.
        foreach (var (gap, _) in timelines
            .SelectMany(timeline => GapsOf(timeline).Select(gap => Dated(gap, timeline.Node, all)).Select(gap =>
                (Gap: gap, IsLed: timeline.Led.Any(period => period.From <= gap.From && gap.From < period.To))))
            .OrderBy(static seen => (!seen.IsLed, !seen.Gap.IsPlanned, seen.Gap.From)))
        {
            pieces.AddRange(PeriodOf(gap).Without(covered)
                .Select(part => gap with { From = part.From, To = part.To == Period.Open ? null : part.To }));
            covered.Add(PeriodOf(gap));
        }

        return Joined(pieces);
    }

    // A node that has restarted counts from its last write to disk. A peer has seen it serve for longer.
    private static ServiceOutage Dated(ServiceOutage gap, string node, List<ServiceOutage> all) =>
        gap is { IsUpperBound: true, Before: null } && all
            .Where(other => other.Before == node && !other.IsUpperBound && PeriodOf(gap).Contains(other.From))
            .MinBy(static other => other.From) is { } witnessed ? gap with { From = witnessed.From } : gap;

    private static List<ServiceOutage> Joined(List<ServiceOutage> pieces)
    {
        var joined = new List<ServiceOutage>();
        foreach (var piece in pieces.OrderBy(static piece => piece.From))
        {
            if (joined is [.., var last] && last.To == piece.From && last.IsPlanned == piece.IsPlanned)
                joined[^1] = last with { To = piece.To, After = piece.After };
            else joined.Add(piece);
        }

        return joined;
    }

    private static Period PeriodOf(ServiceOutage gap) => Period.Of(gap.From, gap.To);

    private static NodeTimeline Ended(NodeTimeline other) => other with
    {
        Gaps = [.. other.Gaps.Select(gap => gap with { To = gap.To ?? other.ObservedUntil })],
    };
}
