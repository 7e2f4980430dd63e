using Ha.Core.Monitoring.Observations;
using static Ha.Core.Catalog.IncidentMessages;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>The outages of one group or service, as far as the observations reach back.</summary>
/// <param name="From">The start of that time. What was recorded for earlier times is final.</param>
internal sealed record MeasuredOutages(DateTimeOffset From, List<ServiceOutage> Outages);

/// <summary>Derives the outages from the tracks of all nodes, and gives each its cause.</summary>
internal sealed class Outages(ClusterSnapshot cluster, IEnumerable<Track> all, DateTimeOffset now)
{
    /// <summary>A service may take this long to respond after a planned start.</summary>
    public static readonly TimeSpan StartAllowance = TimeSpan.FromSeconds(5);

    private readonly ILookup<string, Track> tracks = all.ToLookup(static track => track.Subject);
    private readonly Dictionary<string, Timeline> timelines = [];

    /// <summary>The drills. A node that has missed the end of a drill knows only its time limit.</summary>
    public List<Period> Drills => field ??=
    [
        .. tracks[Subjects.Work].SelectMany(static track => track.Periods(RunKind.Drill))
            .GroupBy(static drill => drill.From).Select(static same => same.MinBy(static drill => drill.To)),
    ];

    private List<Period> Work => field ??=
        [.. Drills, .. tracks[Subjects.Work].SelectMany(static track => track.Periods(RunKind.Maintenance))];

    public static string SubjectOf(ServiceOutage outage) =>
        outage.Service is { } id ? Subjects.Service(id) : Subjects.Group(outage.Group);

    public Timeline TimelineOf(string subject) => timelines.TryGetValue(subject, out var known) ? known
        : timelines[subject] = new([.. tracks[subject]]);

    /// <summary>The outages of groups that last, and that the members have had the time to refute.</summary>
    public IEnumerable<ServiceOutage> Lasting() => Subjects.Groups(cluster)
        .SelectMany(group => OfGroup(group,
            down => down.Period.To == now && down.Period.Length >= IncidentRevision.Unconfirmed))
        .Where(static outage => outage.To is null);

    /// <summary>The outages of each subject that has observations.</summary>
    /// <param name="horizon">No outage begins before this time.</param>
    public Dictionary<string, MeasuredOutages> BySubject(DateTimeOffset horizon)
    {
        var (measured, addresses) =
            (new Dictionary<string, MeasuredOutages>(), new Dictionary<string, (string Group, string Subject)>());
        foreach (var group in Subjects.Groups(cluster))
        {
            var targets = Subjects.Of(group).ToList();
            var from = CompleteFrom(
                targets.Select(static one => one.Subject).Append(Subjects.Causes(group.Id)), horizon);
            measured[Subjects.Group(group.Id)] = new(from, OfGroup(group, static _ => true));
            foreach (var resource in group.Resources)
            {
                var own = targets.FindIndex(target => target.Vip?.Id == resource.Id);
                addresses[resource.Id] = (group.Id, targets[Math.Max(own, 0)].Subject);
            }
        }

        foreach (var service in cluster.Services.Where(service => tracks.Contains(Subjects.Service(service.Id))))
        {
            var used = service.Listen.Select(static port => port.Resource).Where(addresses.ContainsKey)
                .Select(id => addresses[id]).Distinct().ToList();
            var subject = Subjects.Service(service.Id);
            if (used is []) continue;
            measured[subject] = new(
                CompleteFrom(used.Select(static one => one.Subject).Append(subject),
                    Period.Later(horizon, now - ObservationLog.ServiceRetention)),
                [.. OfService(service.Id, used[0].Group, [.. used.Select(one => TimelineOf(one.Subject))])]);
        }

        return measured;
    }

    // The addresses of a group mostly fail together.
    private static List<ServiceOutage> Joined(IEnumerable<ServiceOutage> outages)
    {
        List<ServiceOutage> joined = [];
        foreach (var next in outages.OrderBy(static outage => outage.From))
        {
            var at = joined.FindLastIndex(known => known.IsPlanned == next.IsPlanned
                && !known.Addresses.Intersect(next.Addresses).Any() && !next.Addresses.IsEmpty
                && next.From - known.From < Timeline.Blip
                && ((next.To ?? Period.Open) - (known.To ?? Period.Open)).Duration() < Timeline.Blip);
            if (at < 0) joined.Add(next);
            else joined[at] = joined[at] with { Addresses = [.. joined[at].Addresses, .. next.Addresses] };
        }

        return joined;
    }

    private List<ServiceOutage> OfGroup(GroupSnapshot served, Func<Downtime, bool> isWanted) => Joined(
        from target in Subjects.Of(served)
        from down in TimelineOf(target.Subject).Downtimes(now).Where(isWanted)
        from outage in Explain(served.Id, down)
        select outage with { Addresses = target.Vip is null ? [] : [target.Vip.Vip!.Address] });

    private DateTimeOffset CompleteFrom(IEnumerable<string> subjects, DateTimeOffset horizon) => subjects
        .Append(Subjects.Work).SelectMany(subject => tracks[subject]).Select(static track => track.CompleteFrom)
        .Where(from => !Period.IsFuture(from, now)).Append(horizon).Max();

    // A service is down by itself while the node that serves its address finds it broken.
    private IEnumerable<ServiceOutage> OfService(string id, string group, List<Timeline> addresses)
    {
        var parts = (from track in tracks[Subjects.Service(id)]
                     from run in track.Runs
                     from part in track.PeriodOf(run).Within(addresses.SelectMany(one => one.ServingOn(track.Observer)))
                     orderby part.From
                     select (Run: run, Period: part)).ToList();
        return Period.Union(parts.Select(static part => part.Period)).Where(static down => down.Length >= Timeline.Blip)
            .SelectMany(down =>
            {
                var first = parts.Find(part => part.Period.From == down.From).Run;
                return Split(down, Work, [], planned: null,
                    new(group, default, To: null) { Service = id, Before = first.On, Cause = first.Cause ?? "" });
            });
    }

    private IEnumerable<ServiceOutage> Explain(string group, Downtime down)
    {
        var near = new Period(down.Period.From - GroupCauses.Delay, down.Period.To + GroupCauses.Delay);
        var causes = tracks[Subjects.Causes(group)]
            .SelectMany(static track => track.Runs, static (track, run) => (Run: run, Period: track.PeriodOf(run)))
            .Where(cause => cause.Period.Meets(near)).OrderBy(static cause => cause.Period.From).ToList();
        Run? First(RunKind kind) => causes.Find(cause => cause.Run.Kind == kind).Run;
        // What the cluster does at the end of a long outage is not its cause.
        var reaction = new[] { First(RunKind.Failover), First(RunKind.Remark) }
            .FirstOrDefault(run => run?.From <= down.Period.From + StartAllowance);
        var (text, detail) = First(RunKind.Fault) is { } fault ? (fault.Cause, fault.Detail)
            : down.Unreachable is { } node ? (OutageOwnerUnreachable(node).Text, reaction?.Cause)
            : (reaction?.Cause ?? OutageClusterDown().Text, null);
        var outage = new ServiceOutage(group, default, To: null)
        {
            Before = down.Before, After = down.After, IsUpperBound = down.IsUpperBound, Cause = text ?? "",
            Detail = detail,
        };
        return Split(down.Period,
            [.. Work, .. causes.Where(static one => one.Run.Kind == RunKind.Ordered).Select(static one => one.Period)],
            [.. causes.Where(static one => one.Run.Kind is RunKind.Fault or RunKind.Failover)
                .Select(static one => one.Period.From).Concat(down.Stalls)
                .Where(at => !Work.Exists(work => work.Contains(at)))],
            First(RunKind.Ordered)?.Cause, outage);
    }

    // An outage that begins with planned work is planned until the work ends or something fails.
    private IEnumerable<ServiceOutage> Split(
        Period down, List<Period> work, List<DateTimeOffset> failures, string? planned, ServiceOutage outage)
    {
        var end = down.From;
        foreach (var period in work.OrderBy(static period => period.From))
        {
            if (period.From <= end + GroupCauses.Delay && period.To >= end - GroupCauses.Delay)
                end = Period.Later(end.AddTicks(1), period.To);
        }

        var isWhollyPlanned = end > down.From && down.To <= end + StartAllowance
            && !failures.Exists(at => at <= down.To);
        end = isWhollyPlanned ? down.To : failures.Append(end).Min();
        if (!isWhollyPlanned && end - down.From < GroupCauses.Delay) end = down.From;
        if (end > down.From)
            yield return Part(down.From, end) with { IsPlanned = true, Cause = planned ?? outage.Cause };
        if (end < down.To) yield return Part(end, down.To);

        ServiceOutage Part(DateTimeOffset from, DateTimeOffset to) =>
            outage with { From = from, To = to < now ? to : null, After = to == down.To ? outage.After : null };
    }
}
