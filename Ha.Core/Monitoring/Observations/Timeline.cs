namespace Ha.Core.Monitoring.Observations;

/// <summary>A period in which no node served a subject.</summary>
/// <param name="Before">The node that served until then; null if that is unknown.</param>
/// <param name="After">The node that served next; null if that is unknown, or none has yet.</param>
internal sealed record Downtime(Period Period, string? Before, string? After)
{
    /// <summary>Whether it may be shorter, because a node may have served while no node could see it.</summary>
    public bool IsUpperBound { get; init; }

    /// <summary>A node that ran the resources meanwhile, but that clients could not reach.</summary>
    public string? Unreachable { get; init; }

    /// <summary>When the agents of the nodes that ran the resources began to stall.</summary>
    public List<DateTimeOffset> Stalls { get; init; } = [];
}

/// <summary>
/// The state of one address over time, from the tracks of all nodes. It is up where a node served it, down where there
/// is evidence that none did, and otherwise unknown. One node's success outweighs another's failure.
/// </summary>
internal sealed class Timeline
{
    /// <summary>Lost packets can look like a shorter failure of a node that keeps running.</summary>
    public static readonly TimeSpan Blip = TimeSpan.FromMilliseconds(700);

    private readonly IReadOnlyList<Track> tracks;
    private readonly Dictionary<string, List<Period>> failures = [];
    private readonly List<(string Node, Period Period)> serving = [];
    private readonly List<Period> evidence;
    private readonly List<Period> measured;
    private readonly List<Period> unattended = [];

    public Timeline(IReadOnlyList<Track> tracks)
    {
        this.tracks = tracks;
        (evidence, measured) = (Of(RunKind.Stopped), Of(RunKind.Stopped));
        foreach (var node in tracks.SelectMany(static track => track.Runs).Select(static run => run.On).OfType<string>()
            .Distinct())
        {
            // A node knows of its stop before its peers do. A short one is also more precise than the probes around it.
            var own = tracks.Where(track => track.Observer == node).ToList();
            var stopped = own.SelectMany(static track => track.Periods(RunKind.Stopped)).ToList();
            List<Period> denied = [.. stopped, .. own.SelectMany(DeniedBy)];
            var (stops, broken) = (stopped.FindAll(static stop => stop.Length < Blip), Of(RunKind.Broken, node));
            var served = Of(RunKind.Served, node)
                .SelectMany(period => period.From == period.To ? [period] : period.Without(stops))
                .Concat(Of(RunKind.Claimed, node).SelectMany(period => period.Without(denied)))
                .OrderBy(static period => period.From).ToList();
            var (probed, inferred) = (Failures(node, isProbed: true, served), Failures(node, isProbed: false, served));
            var failed = failures[node] = Period.Union(probed.Concat(inferred));
            List<Period> away = [.. stopped, .. Displacements(node, probed, served), .. FatalStalls(node, served)];
            var running = own.SelectMany(track => track.Periods(RunKind.Running, node))
                .Concat(Of(RunKind.Running, node).Concat(Of(RunKind.Resolved, node))
                    .SelectMany(period => period.Without(denied)))
                .SelectMany(period => period.Without(away));
            serving.AddRange(Period.Union(served.Concat(running.SelectMany(period => period.Without(failed))))
                .SelectMany(period => period.Without(broken)).Select(period => (node, period)));
            evidence.AddRange(failed.Concat(broken));
            // An observer that failed while clients were still served cannot say when they ceased to be.
            measured.AddRange(broken.Concat(probed.Where(failure => !IsDisowned(node, failure, served)
                && !served.Exists(success => success.Contains(failure.From + (Blip / 2))))));
            // An observer that has not seen the node fail may be cut off from it, and a stalled agent refutes nothing.
            var witnessed = probed.FindAll(failure => served.Exists(success => success.Contains(failure.From)));
            unattended.AddRange(Of(RunKind.Stalled, node).SelectMany(stall => stall.Without(witnessed)));
        }
    }

    /// <summary>The periods in which a node served, or ran the resources while nothing showed that it did not.
    /// </summary>
    public IEnumerable<Period> ServingOn(string node) =>
        serving.Where(one => one.Node == node).Select(static one => one.Period);

    /// <summary>The periods in which a node says that it ran the resources, and no failure was seen.</summary>
    public IEnumerable<Period> ClaimedBy(string node) => tracks.Where(track => track.Observer == node)
        .SelectMany(track => track.Periods(RunKind.Running, node))
        .SelectMany(period => period.Without(failures.GetValueOrDefault(node, [])));

    /// <summary>The periods in which the address was down, in order. One that ends now still lasts.</summary>
    public IEnumerable<Downtime> Downtimes(DateTimeOffset now)
    {
        foreach (var gap in new Period(default, now).Without(serving.Select(static one => one.Period)))
        {
            var before = serving.Find(one => one.Period.To == gap.From).Node;
            var after = serving.Where(one => one.Period.From == gap.To).Select(static one => one.Node)
                .MinBy(node => node == before);
            var seen = Period.Union(gap.Within(evidence));
            // The node that serves next would have recorded any other that it knew of.
            var isWhole = before is not null && after is not null && HasReported(after, gap.To);
            if ((!isWhole && seen is []) || (before == (after ?? before) && IsBlip(gap, before, seen))) continue;
            var down = isWhole ? gap : new(seen[0].From, seen[^1].To);
            yield return new(down, before, after)
            {
                IsUpperBound = down.Without(measured).Concat(down.Within(unattended))
                    .Any(static unseen => unseen.Length > Blip / 2),
                Stalls = [.. Of(RunKind.Stalled).Where(down.Meets).Select(static stall => stall.From)],
                Unreachable = failures.Keys.FirstOrDefault(node => down.Within(failures[node])
                    .SelectMany(part => part.Within(Of(RunKind.Running, node)))
                    .Any(part => part.Length >= down.Length / 2)),
            };
        }
    }

    // When a node knows that it has not served: it was isolated, or has run the resources before and not since.
    private static IEnumerable<Period> DeniedBy(Track track)
    {
        var ran = Period.Union(track.Periods(RunKind.Running, track.Observer));
        return ran.Zip(ran.Skip(1).Select(static run => run.From).Append(track.Until),
                static (before, next) => new Period(before.To, Period.Later(before.To, next)))
            .SelectMany(pause => pause.Without(track.Periods(RunKind.Stalled)))
            .Concat(track.Periods(RunKind.Failed, track.Observer));
    }

    // An observer that fails while a client is served does not see what clients see, until its own result changes.
    private static Period Unrefuted(Period failure, List<Period> served) =>
        failure.Length > Blip && served.Exists(new Period(failure.From + Blip, failure.To).Meets)
            ? failure with { To = served.Find(success => success.To >= failure.From + Blip).From } : failure;

    // An observer may learn only later that it was cut off itself. Its results lag behind such a cut at both ends.
    private static IEnumerable<Period> SeenBy(Track observer, Period failure) => failure
        .Without(observer.Periods(RunKind.Failed, observer.Observer))
        .Where(part => part == failure || part.Length > 2 * Blip);

    /// <param name="isProbed">False for those that only the loss of heartbeats dates.</param>
    private List<Period> Failures(string node, bool isProbed, List<Period> served) =>
    [
        .. from track in tracks
        from run in track.Runs
        where run.On == node && run.Kind is RunKind.Failed or RunKind.Refused or RunKind.Replaced
        where isProbed == (run.Kind == RunKind.Refused || (run.Kind == RunKind.Failed && node != track.Observer))
        from failure in node == track.Observer ? [track.PeriodOf(run)] : SeenBy(track, track.PeriodOf(run))
        let standing = Unrefuted(failure, served)
        where standing.From < standing.To
        select standing,
    ];

    // Clients follow the last announcement, also after the node that has made it has failed. A node that was replaced
    // while it was absent or failing gets them back only by a start or an announcement, or is seen to serve them.
    private IEnumerable<Period> Displacements(string node, List<Period> failed, List<Period> served)
    {
        var absences = Of(RunKind.Unannounced, node);
        var starts = (from track in tracks
                      from run in track.Runs
                      where run.Kind == RunKind.Running
                      select (run.On, run.From, track.Observer)).ToList();
        List<DateTimeOffset> returns =
        [
            .. absences.Select(static absence => absence.To), .. served.Select(static success => success.From),
            .. from start in starts
               where start.On == node && start.Observer == node && !absences.Exists(one => one.Contains(start.From))
               select start.From,
            Period.Open,
        ];
        return from start in starts
               where start.On != node && absences.Concat(failed).Concat(SeenReplaced(node, start.On))
                   .Any(period => period.Contains(start.From))
               select new Period(start.From, returns.Where(at => at >= start.From).Min());
    }

    // A takeover can come before a probe has failed. It has moved the clients if a third node has seen it succeed.
    private IEnumerable<Period> SeenReplaced(string node, string? successor) => tracks
        .Where(track => track.Observer != successor).SelectMany(track => track.Periods(RunKind.Replaced, node))
        .Where(takeover => Of(RunKind.Served, successor)
            .Exists(success => success.From >= takeover.From && success.From - takeover.To < Blip));

    // Nothing probes a routed address. A node that loses it as soon as it resumes has lost its route during the stall.
    private IEnumerable<Period> FatalStalls(string node, List<Period> served) => served is not [] ? []
        : Of(RunKind.Stalled, node).Where(stall => tracks.Any(track => track.Observer == node
            && track.Periods(RunKind.Running, node).Any(run => run.To >= stall.To && run.To - stall.To < Blip)));

    // An observer that has never noticed the node's return was cut off from it, perhaps from the start.
    private bool IsDisowned(string node, Period failure, List<Period> served) =>
        served.Exists(success => success.From == failure.To) && !tracks.Any(track => track.Observer != node
            && track.Periods(RunKind.Served, node).Any(seen => seen.Meets(new(failure.To, failure.To + (2 * Blip)))));

    private bool HasReported(string node, DateTimeOffset at) =>
        tracks.Any(track => track.Observer == node && track.Until >= at);

    // Nothing but missed probes, or nothing at all, speaks against the node that serves before and after.
    private bool IsBlip(Period gap, string? node, List<Period> seen) => gap.Length < Blip && node is not null
        && (seen is []
            || (!gap.Without(Of(RunKind.Running, node)).Any() && !gap.Within(Of(RunKind.Broken, node)).Any()));

    private List<Period> Of(RunKind kind, string? node = null) =>
        Period.Union(tracks.SelectMany(track => track.Periods(kind, node)));
}
