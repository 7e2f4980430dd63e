using Ha.Core.Monitoring.Health;
using static Ha.Core.Catalog.IncidentMessages;
using static Ha.Core.Monitoring.Incidents.IncidentGrouping;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Derives an incident's times, severity and texts from its problems and outages.</summary>
internal static class IncidentSummary
{
    /// <summary>An outage of this length is critical. The first alert waits as long, to know that.</summary>
    public static readonly TimeSpan Lasting = TimeSpan.FromSeconds(3);

    private const int MaxNamedServices = 3;

    /// <summary>Updates the derived fields, except those that release alerts.</summary>
    public static Incident Of(Incident incident, ClusterSnapshot cluster, DateTimeOffset now)
    {
        var periods = Periods(incident).ToList();
        // Nothing is left if another side of a partition has refuted the only outage.
        if (periods.Count == 0) periods.Add(new(incident.StartedAt, incident.StartedAt));
        var end = periods.Max(static period => period.To);
        var active = incident.Problems.Where(static entry => entry.EndedAt is null)
            .Select(static entry => entry.Problem).OrderByDescending(static problem => problem.Level);
        return incident with
        {
            StartedAt = periods.Min(static period => period.From),
            EndedAt = end == Period.Open ? null : end,
            Severity = SeverityOf(incident, now),
            Title = TitleOf(incident) ?? incident.Title,
            Effect = EffectOf(incident, isActive: end == Period.Open).Text,
            Remedy = active.Select(static problem => problem.Remedy).OfType<string>().FirstOrDefault(),
            Nodes = Sorted(incident.Problems.Select(static entry => entry.Problem.Node)
                .Concat(incident.Outages.SelectMany(static outage => new[] { outage.Before, outage.After }))),
            Addresses = Sorted(AddressesOf(incident, cluster)),
        };
    }

    public static bool IsCritical(Incident incident) =>
        incident.Severity == EventSeverity.Critical && IsAffecting(incident);

    /// <summary>Whether an outage has begun, but has not lasted yet.</summary>
    public static bool MayBecomeCritical(Incident incident) =>
        incident.Severity == EventSeverity.Error && IsAffecting(incident);

    private static bool IsAffecting(Incident incident) =>
        Affected(incident).Any(static period => period.To == Period.Open);

    private static EventSeverity SeverityOf(Incident incident, DateTimeOffset now)
    {
        if (incident.Kind != IncidentKind.Failure) return EventSeverity.Info;
        var affected = Affected(incident).ToList();
        var isLasting = affected.Exists(period => Period.Earlier(period.To, now) - period.From >= Lasting);
        return isLasting ? EventSeverity.Critical : affected.Count > 0 ? EventSeverity.Error : EventSeverity.Warning;
    }

    private static IEnumerable<Period> Affected(Incident incident) =>
        Severe(incident).Select(PeriodOf).Concat(incident.Outages.Select(PeriodOf));

    // An isolated node counts through its outage, which another node can refute.
    private static IEnumerable<IncidentProblem> Severe(Incident incident) => incident.Problems.Where(static entry =>
        entry.Problem.Level == VerdictLevel.Down
        && !entry.Problem.Is(nameof(ClusterHealthMessages.HealthNodeIsolated)));

    private static string? TitleOf(Incident incident) => incident.Problems.Select(static entry => entry.Problem)
        .Where(problem => problem.Is(nameof(ClusterHealthMessages.HealthAddressDuplicate))
            || (problem.IsPlanned && incident.Kind == IncidentKind.Maintenance))
        .Select(static problem => problem.Sentence)
        .Concat(incident.Outages.OrderBy(static outage => outage.To is not null).Select(static outage => outage.Cause))
        .Concat(Severe(incident).Concat(incident.Problems).Select(static entry => entry.Problem.Sentence))
        .FirstOrDefault(static text => text.Length > 0);

    private static Message EffectOf(Incident incident, bool isActive)
    {
        if (incident.Outages.Where(static outage => outage.To is null).ToList() is [var first, ..] lasting)
            return EffectUnavailable(ServicesOf(lasting), first.From);
        if (Severe(incident).Any(static entry => entry.EndedAt is null)) return EffectPossible(isActive: true);
        if (incident.Outages is not [.., var last])
            return Severe(incident).Any() ? EffectPossible(isActive: false) : EffectNone(isActive);
        var longest = incident.Outages.GroupBy(static outage => outage.Group)
            .Max(static same => same.Sum(static outage => (outage.To!.Value - outage.From).Ticks));
        return EffectInterrupted(
            ServicesOf(incident.Outages), TimeSpan.FromTicks(longest), last.After == last.Before ? null : last.After);
    }

    private static string ServicesOf(IEnumerable<ServiceOutage> outages)
    {
        List<string> names = [.. outages
            .SelectMany(static outage => outage.Addresses.IsEmpty ? [outage.Group] : outage.Addresses).Distinct()];
        return EffectServices([.. names.Take(MaxNamedServices)], names.Count).Text;
    }

    // A problem that names no group, such as a certificate, concerns every address of the cluster.
    private static IEnumerable<string> AddressesOf(Incident incident, ClusterSnapshot cluster)
    {
        if (!incident.Outages.IsEmpty) return incident.Outages.SelectMany(static outage => outage.Addresses);
        var groups = incident.Problems.Select(static entry => entry.Problem.Group).ToHashSet();
        return incident.IsClosed ? incident.Addresses : cluster.Groups
            .Where(group => groups.Contains(null) || groups.Contains(group.Id) || group.Needs.Any(groups.Contains))
            .SelectMany(ServiceName.AddressesOf).Take(TimelineRecorder.MaxGroups);
    }

    private static ImmutableArray<string> Sorted(IEnumerable<string?> names) =>
        [.. names.OfType<string>().Distinct().Order(StringComparer.Ordinal)];
}
