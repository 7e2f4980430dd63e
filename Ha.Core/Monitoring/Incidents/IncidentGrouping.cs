using Ha.Core.Monitoring.Health;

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
        if (at > incident.EndedAt + Flapping.QuietOf(incident)) return false;
        if (Problems.IsServiceTopic(topic) && Problems.IsServiceTopic(TopicOf(incident)))
            return AcceptsService(incident, topic, at, isCritical);
        if (TopicOf(incident) != topic) return false;
        if (topic is not null || incident.Kind != IncidentKind.Failure) return true;
        var critical = Critical(incident).ToList();
        if (critical.Exists(period => period.From - Window <= at && at - Quiet <= period.To)) return true;
        // A second outage needs an alert of its own, which an incident that is already critical would not send.
        if (isCritical && incident.Severity == EventSeverity.Critical && critical.Count > 0) return false;
        return Periods(incident).SelectMany(static period => new[] { period.From, period.To })
            .Any(change => change <= at + Skew && at - change <= Window)
            || (incident.StartedAt > at && incident.StartedAt - at <= Window);
    }

    /// <summary>
    /// Whether a backend of the user's files has lost the rest of its servers. The warning about the first ones has no
    /// topic, because only the probes of an empty backend show whether all clients depend on it.
    /// </summary>
    public static bool Escalates(Incident incident, VerdictProblem problem, DateTimeOffset at) =>
        problem.Level == VerdictLevel.Down && incident.Severity != EventSeverity.Critical
        && incident.Problems.Any(entry => entry.Problem.Is(nameof(ClusterHealthMessages.HealthServersDown))
            && Problems.TopicOf(entry.Problem.Id!.Split('/')[^1]) == problem.Topic && at - Quiet <= PeriodOf(entry).To);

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

    public static string? TopicOf(ServiceOutage outage) => outage.Service is { } id ? Problems.TopicOf(id) : null;

    /// <summary>What is unavailable: a service, or else a group.</summary>
    public static (string Group, string? Service) SubjectOf(ServiceOutage outage) =>
        outage.Service is null ? (outage.Group, null) : ("", outage.Service);

    public static string? TopicOf(Incident incident) => incident.Problems is [var first, ..] ? first.Problem.Topic
        : incident.Outages is [var outage, ..] ? TopicOf(outage) : null;

    // Services that fail together have one cause, such as a shared server. Any other failure needs an alert of its own.
    private static bool AcceptsService(Incident incident, string? topic, DateTimeOffset at, bool isCritical)
    {
        var parts = incident.Problems
            .Select(static entry => (entry.Problem.Topic, Period: PeriodOf(entry), entry.Problem.Level))
            .Concat(incident.Outages.Select(static outage =>
                (Topic: TopicOf(outage), Period: PeriodOf(outage), Level: VerdictLevel.Down)))
            .Where(part => part.Level == VerdictLevel.Down || !isCritical
                || incident.Severity != EventSeverity.Critical)
            .ToList();
        var hasAlertedOfOne = isCritical && incident is { AlertSeverity: EventSeverity.Critical, Services.Length: 1 };
        return parts.Exists(part => part.Topic == topic && at - Flapping.QuietOf(incident) <= part.Period.To)
            || (parts.Count > 0 && !hasAlertedOfOne
                && (at - parts.Min(static part => part.Period.From)).Duration() <= Quiet);
    }

    private static IEnumerable<Period> Critical(Incident incident) => incident.Problems
        .Where(static entry => entry.Problem.Level == VerdictLevel.Down).Select(PeriodOf)
        .Concat(incident.Outages.Select(PeriodOf));

    private static IEnumerable<string?> ActiveIds(Incident incident) =>
        incident.Problems.Where(static entry => entry.EndedAt is null).Select(static entry => entry.Problem.Id);
}
