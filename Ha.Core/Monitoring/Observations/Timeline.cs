namespace Ha.Core.Monitoring.Observations;

/// <summary>A period in which no node served a subject.</summary>
/// <param name="Before">The node that served until then; null if that is unknown.</param>
/// <param name="After">The node that served next; null if that is unknown, or none has yet.</param>
internal sealed record Downtime(Period Period, string? Before, string? After)
{
    /// <summary>Whether it may be shorter, because a node that may have served has stalled or not reported.</summary>
    public bool IsUpperBound { get; init; }

    /// <summary>A node that ran the resources meanwhile, but that clients could not reach.</summary>
    public string? Unreachable { get; init; }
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

    public Timeline(IReadOnlyList<Track> tracks)
    {
        this.tracks = tracks;
        evidence = Of(RunKind.Stopped);
        foreach (var node in tracks.SelectMany(static track => track.Runs).Select(static run => run.On).OfType<string>()
            .Distinct())
        {
            // A node knows of its stop before its peers do. A short one is also more precise than the probes around it.
            var stopped = tracks.Where(track => track.Observer == node)
                .SelectMany(static track => track.Periods(RunKind.Stopped)).ToList();
            var running = Of(RunKind.Running, node).SelectMany(period => period.Without(stopped));
            var (stops, broken) = (stopped.FindAll(static stop => stop.Length < Blip), Of(RunKind.Broken, node));
            var served = Of(RunKind.Served, node)
                .SelectMany(period => period.From == period.To ? [period] : period.Without(stops)).ToList();
            var failed = failures[node] = Period.Union(tracks.SelectMany(track => FailuresOf(track, node))
                .Select(failure => Unrefuted(failure, served)).Where(static failure => failure.From < failure.To));
            serving.AddRange(Period.Union(served.Concat(running.SelectMany(period => period.Without(failed))))
                .SelectMany(period => period.Without(broken)).Select(period => (node, period)));
            evidence.AddRange(failed.Concat(broken));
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
                IsUpperBound = (isWhole && tracks.Any(track => track.Until < gap.To)
                        && !seen.Exists(first => first.From - gap.From <= Blip))
                    || failures.Any(node => down.Within(Of(RunKind.Stalled, node.Key))
                        .SelectMany(stall => stall.Without(node.Value)).Any(static part => part.Length > Blip / 2)),
                Unreachable = failures.Keys.FirstOrDefault(node => down.Within(failures[node])
                    .SelectMany(part => part.Within(Of(RunKind.Running, node)))
                    .Any(part => part.Length >= down.Length / 2)),
            };
        }
    }

    // An observer may learn only later that it was cut off itself.
    private static IEnumerable<Period> FailuresOf(Track track, string node) => track.Periods(RunKind.Failed, node)
        .Concat(track.Periods(RunKind.Refused, node))
        .Where(failure => node == track.Observer || !track.Periods(RunKind.Failed, track.Observer).Any(failure.Meets));

    // An observer that fails while a client is served does not see what clients see, until its own result changes.
    private static Period Unrefuted(Period failure, List<Period> served) =>
        failure.Length > Blip && served.Exists(new Period(failure.From + Blip, failure.To).Meets)
            ? failure with { To = served.Find(success => success.To >= failure.From + Blip).From } : failure;

    private bool HasReported(string node, DateTimeOffset at) =>
        tracks.Any(track => track.Observer == node && track.Until >= at);

    // Nothing but missed probes, or nothing at all, speaks against the node that serves before and after.
    private bool IsBlip(Period gap, string? node, List<Period> seen) => gap.Length < Blip && node is not null
        && (seen is []
            || (!gap.Without(Of(RunKind.Running, node)).Any() && !gap.Within(Of(RunKind.Broken, node)).Any()));

    private List<Period> Of(RunKind kind, string? node = null) =>
        Period.Union(tracks.SelectMany(track => track.Periods(kind, node)));
}
