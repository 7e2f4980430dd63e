using Ha.Core.Contracts;
using Ha.Core.Monitoring.Incidents;
using Ha.Core.Monitoring.Observations;
using Ha.Simulation.World;

namespace Ha.Simulation.Oracle;

/// <summary>
/// Guarantee 6 of docs/concepts/guarantees.md: the recorded outages of a virtual IP are those that its clients had.
/// </summary>
internal sealed class RecordRule(SimulatedWorld world, string address)
{
    private static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(0.5), Unrecorded = TimeSpan.FromSeconds(1);

    /// <summary>The attempts during which the prober misses three probes, and finds that its own network works.
    /// </summary>
    private static readonly int Verdict = (int)(Micros.From(Tolerance) / SimulatedClients.Interval);

    /// <summary>A slow probe and a round of the tracker.</summary>
    private static readonly TimeSpan HealthDelay = TimeSpan.FromSeconds(1.5);

    private readonly List<Period> outages = [];
    private readonly List<Period> invisible = [];
    private readonly List<Period> lost = [];
    private readonly List<Period> stranded = [];
    private readonly List<Period> misjudged = [];
    private readonly List<(long At, int Observers, int Remembering, int Connected)> attempts = [];

    /// <summary>Call for each attempt of a client.</summary>
    /// <param name="observers">A bit for each node that could know the result.</param>
    /// <param name="connected">A bit for each node whose agent runs, and whose network works.</param>
    public void Note(long now, bool isServed, int observers, int connected)
    {
        if (attempts.Count == 0 && !isServed) return;
        attempts.Add((now, observers, observers, connected));
        if (!isServed) Extend(outages, now);
    }

    /// <summary>An owner could serve, but the router sends its clients to a node that is out of reach.</summary>
    public void NoteStranded(long now) => Extend(stranded, now);

    /// <summary>Clients are served, so no node that can know it may say that they are not.</summary>
    /// <param name="observers">A bit for each such node.</param>
    public void NoteServed(long now, int observers)
    {
        var isMisjudged = world.Nodes.Any(node =>
            (observers & (1 << node.Index)) != 0 && node.Incidents!.Tracker.LastingOutages.Any(IsOfAddress));
        if (isMisjudged) Extend(misjudged, now);
    }

    /// <summary>A node or its agent has crashed, and lost what it has observed since a time.</summary>
    public void Forget(int node, long since)
    {
        for (var at = attempts.Count - 1; at >= 0 && attempts[at].At >= since; at--)
            attempts[at] = attempts[at] with { Remembering = attempts[at].Remembering & ~(1 << node) };
    }

    /// <summary>Call at the end of a run.</summary>
    public Violation? Compare()
    {
        foreach (var (index, (at, observers, remembering, _)) in attempts.Index())
        {
            var judges = remembering;
            for (var near = Math.Max(0, index - Verdict); near < Math.Min(attempts.Count, index + Verdict); near++)
                judges &= attempts[near].Connected;
            if (judges == 0) Extend(observers == remembering ? invisible : lost, at);
        }

        var trackers = world.Nodes.Select(static node => node.Incidents!.Tracker).ToList();
        var incidents = trackers[0].Own.Incidents;
        var recorded = incidents.SelectMany(static incident => incident.Outages).Where(IsOfAddress).ToList();
        // A shutdown waits for a drain, and these clients never close their connections.
        var open = incidents.FirstOrDefault(incident => incident.EndedAt is null
            && (!incident.Outages.IsEmpty || world.Nodes.All(static node => node.ShutdownAskedAt < 0)));
        var (rule, what) = open is not null ? ("G6 open", $"incident {open.Id} has not ended: {open.Title}")
            : stranded.Find(period => period.Length > 2 * world.Profile.Deadtime) is { From.Ticks: > 0 } waited
                ? ("G6 stranded", $"no announcement recalled the clients of a lost node in {Text([waited])}")
            : misjudged.Find(static period => period.Length > HealthDelay) is { From.Ticks: > 0 } wrong
                ? ("G6 health", $"health showed an outage in {Text([wrong])}, although clients were served")
            : trackers.Select(Describe).Distinct().Count() > 1 ? ("G6 copies", "the nodes have different incidents")
            : Compare(recorded);
        return rule is null ? null : new(rule, world.Now, string.Join("\n    ", (IEnumerable<string>)
        [
            $"{what} ({address}, {world.Nodes.Length} nodes, {world.Profile.Mode})",
            .. world.Faults.Select(static fault => fault.ToString()),
            $"clients: {Text(outages)}; invisible: {Text(invisible)}; lost: {Text(lost)}",
            .. trackers.Select(Describe).Distinct(),
            .. trackers.SelectMany(static tracker => tracker.Own.Tracks)
                .Where(static track => track.Subject.StartsWith("address/", StringComparison.Ordinal))
                .Select(static track => $"{track.Observer} saw {track.Subject}: " + string.Join(", ", track.Runs
                    .OrderBy(static run => run.From)
                    .Select(static run => $"{run.Kind} {run.On} {Text([Period.Of(run.From, run.To)])}"))),
        ]));
    }

    private bool IsOfAddress(ServiceOutage outage) =>
        outage.Group == address || !world.Profile.SetupAddresses.Contains(outage.Group);

    private static void Extend(List<Period> periods, long now)
    {
        var (from, to) = (SimulatedClock.DateOf(now), SimulatedClock.DateOf(now + SimulatedClients.Interval));
        if (periods is [.., var last] && last.To == from) periods[^1] = last with { To = to };
        else periods.Add(new(from, to));
    }

    private static string Describe(IncidentTracker tracker) => "recorded: " + string.Join(", ", tracker.Own.Incidents
        .Select(static incident => $"{incident.Id} [{string.Join(' ', incident.Outages.Select(Text))}]"));

    private static string Text(ServiceOutage outage) =>
        $"{outage.Group} {(outage.IsUpperBound ? "up to " : "")}{Text([PeriodOf(outage)])}";

    private static Period PeriodOf(ServiceOutage outage) => Period.Of(outage.From, outage.To);

    private static TimeSpan Sum(IEnumerable<Period> periods) => new(periods.Sum(static period => period.Length.Ticks));

    private static string Text(IEnumerable<Period> periods) => string.Join(' ', periods.Select(static period =>
        $"{Text(period.From)}-{(period.To == Period.Open ? "" : Text(period.To))}"));

    private static string Text(DateTimeOffset time) => $"{(time - SimulatedClock.DateOf(0)).TotalSeconds:0.00}";

    // What no node could see may be missing, or be part of an upper bound. No node knows what a crash has erased.
    private (string? Rule, string? What) Compare(List<ServiceOutage> recorded)
    {
        var all = recorded.ConvertAll(PeriodOf);
        if (Sum(all) > Sum(Period.Union(all)) + Tolerance) return ("G6 twice", "outages overlap");
        var bounds = recorded.Where(static outage => outage.IsUpperBound).Select(PeriodOf)
            .SelectMany(bound => bound.Within(invisible)).Concat(lost).ToList();
        foreach (var span in Period.Union(all.Concat(outages)))
        {
            var missing = Sum(span.Within(outages)
                .SelectMany(outage => outage.Without([.. all, .. invisible, .. lost])));
            var invented = Sum(span.Without(outages.Concat(bounds)));
            if (invented > Tolerance)
                return ("G6 invented", $"{invented.TotalSeconds:0.00} s of {Text([span])} were served");
            if (missing > Tolerance && (missing >= Unrecorded || all.Exists(span.Meets)))
                return ("G6 missing", $"{missing.TotalSeconds:0.00} s of {Text([span])} are not recorded");
        }

        return default;
    }
}
