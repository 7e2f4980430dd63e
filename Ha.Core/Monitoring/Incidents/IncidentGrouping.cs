namespace Ha.Core.Monitoring.Incidents;

/// <summary>Decides which problems and outages have one cause.</summary>
internal static class IncidentGrouping
{
    /// <summary>An incident closes when it has had no problem and no outage for this long.</summary>
    public static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10);

    /// <summary>Failures this close to a change of an incident are taken for its consequences.</summary>
    private static readonly TimeSpan Window = TimeSpan.FromSeconds(60);

    /// <summary>Two nodes notice the same failure at most this far apart.</summary>
    private static readonly TimeSpan Skew = TimeSpan.FromSeconds(5);

    /// <summary>Whether a problem or an outage belongs to an incident of the same kind.</summary>
    /// <param name="topic">The topic of the problem; null for a failure.</param>
    /// <param name="at">When the problem or outage began.</param>
    /// <param name="isCritical">Whether clients are affected.</param>
    public static bool Accepts(Incident incident, string? topic, DateTimeOffset at, bool isCritical)
    {
        if (TopicOf(incident) != topic || at > incident.EndedAt + Quiet) return false;
        if (topic is not null || incident.Kind != IncidentKind.Failure) return true;
        var critical = Critical(incident).ToList();
        if (critical.Exists(period => period.From - Window <= at && at - Quiet <= period.To)) return true;
        // A second outage needs an alert of its own, which an incident that is already critical would not send.
        if (isCritical && incident.Severity == EventSeverity.Critical && critical.Count > 0) return false;
        return Periods(incident).SelectMany(static period => new[] { period.From, period.To })
            .Any(change => change <= at + Skew && at - change <= Window)
            || (incident.StartedAt > at && incident.StartedAt - at <= Window);
    }

    /// <summary>Whether two incidents are records of the same cause from two sides of a partition.</summary>
    public static bool AreDuplicates(Incident earlier, Incident later) =>
        earlier.Kind == later.Kind && earlier.Kind != IncidentKind.Switchover
        && Period.Of(earlier.StartedAt, earlier.EndedAt).Contains(later.StartedAt)
        && (Accepts(earlier, TopicOf(later), later.StartedAt, Critical(later).Any())
            || ActiveIds(earlier).Intersect(ActiveIds(later)).Any());

    public static IEnumerable<Period> Periods(Incident incident) =>
        incident.Problems.Select(PeriodOf).Concat(incident.Outages.Select(PeriodOf));

    public static Period PeriodOf(IncidentProblem entry) => Period.Of(entry.StartedAt, entry.EndedAt);

    public static Period PeriodOf(ServiceOutage outage) => Period.Of(outage.From, outage.To);

    private static string? TopicOf(Incident incident) => incident.Problems.FirstOrDefault()?.Problem.Topic;

    private static IEnumerable<Period> Critical(Incident incident) => incident.Problems
        .Where(static entry => entry.Problem.Level == VerdictLevel.Down).Select(PeriodOf)
        .Concat(incident.Outages.Select(PeriodOf));

    private static IEnumerable<string?> ActiveIds(Incident incident) =>
        incident.Problems.Where(static entry => entry.EndedAt is null).Select(static entry => entry.Problem.Id);
}
