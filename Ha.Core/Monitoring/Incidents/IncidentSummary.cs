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
        incident = incident with { IsHarmless = incident.IsHarmless && !Affected(incident).Any() };
        return incident with
        {
            StartedAt = periods.Min(static period => period.From),
            EndedAt = end == Period.Open ? null : end,
            Severity = SeverityOf(incident, now),
            Title = TitleOf(incident) ?? incident.Title,
            Effect = EffectOf(incident, cluster, isActive: end == Period.Open).Text,
            Remedy = active.Select(static problem => problem.Remedy).OfType<string>().FirstOrDefault(),
            Nodes = Sorted(incident.Problems.Select(static entry => entry.Problem.Node)
                .Concat(incident.Outages.SelectMany(static outage => new[] { outage.Before, outage.After }))),
            Addresses = Sorted(AddressesOf(incident, cluster)),
            Services = Sorted(ServicesOf(incident, cluster).Distinct().Take(Incident.MaxServices)),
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
        return isLasting ? EventSeverity.Critical
            : affected.Count > 0 || incident.Problems.Any(static entry => entry.Problem.IsUrgent) ? EventSeverity.Error
            : EventSeverity.Warning;
    }

    private static IEnumerable<Period> Affected(Incident incident) =>
        Severe(incident).Select(PeriodOf).Concat(incident.Outages.Select(PeriodOf));

    // An isolated node counts through its outage, which another node can refute.
    private static IEnumerable<IncidentProblem> Severe(Incident incident) => incident.Problems.Where(static entry =>
        entry.Problem.Level == VerdictLevel.Down
        && !entry.Problem.Is(nameof(StandstillMessages.HealthNodeInMinority))
        && !entry.Problem.Is(nameof(ClusterHealthMessages.HealthNodeIsolated)));

    private static string? TitleOf(Incident incident) => incident.Problems.Select(static entry => entry.Problem)
        .Where(problem => problem.Is(nameof(ClusterHealthMessages.HealthAddressDuplicate))
            || (problem.IsPlanned && incident.Kind == IncidentKind.Maintenance))
        .Concat(Severe(incident).Select(static entry => entry.Problem)
            .Where(static problem => problem.Service is not null))
        .Select(static problem => problem.Brief())
        .Concat(incident.Outages.Select(static outage => outage.Cause))
        .Concat(Severe(incident).Concat(incident.Problems
                .OrderBy(static entry => !entry.Problem.Is(nameof(StandstillMessages.HealthNodeInMinority))))
            .Select(static entry => entry.Problem.Brief()))
        .Select(FailoverCandidates.OneLine).FirstOrDefault(static text => text.Length > 0);

    private static Message EffectOf(Incident incident, ClusterSnapshot cluster, bool isActive)
    {
        if (incident.Outages.Where(static outage => outage.To is null).ToList() is [var first, ..] lasting)
            return EffectUnavailable(NameOf(lasting), first.From, first.IsUpperBound);
        if (Severe(incident).Any(static entry => entry.EndedAt is null)) return EffectPossible(isActive: true);
        if (incident.Outages is not [.., var last])
        {
            return Severe(incident).Any() ? EffectPossible(isActive: false)
                : incident.Problems.Any(ClientResets.IsReset) ? EffectReset()
                : incident.IsHarmless ? EffectNone(isActive) : EffectUnverified(isActive);
        }

        var totals = incident.Outages.GroupBy(SubjectOf)
            .Select(static same => same.Sum(static outage => (outage.To!.Value - outage.From).Ticks)).ToList();
        var isUpperBound = totals.Max() - totals.Min() > TimeSpan.TicksPerSecond
            || incident.Outages.Any(static outage => outage.IsUpperBound);
        var haveAllMoved = incident.Outages.Where(static outage => outage.Service is null).GroupBy(SubjectOf)
            .Select(static same => same.Last()).All(final => final.After == last.After && final.After != final.Before);
        // A later switchover without an interruption leaves no outage.
        var hasMovedOn = incident is { IsClosed: false, Kind: IncidentKind.Maintenance } && cluster.Groups
            .Any(group => group.Id == last.Group && group.ActiveOn is [var owner] && owner != last.After);
        return EffectInterrupted(NameOf(incident.Outages), TimeSpan.FromTicks(totals.Max()),
            haveAllMoved && !hasMovedOn ? last.After : null, isUpperBound);
    }

    private static string NameOf(IReadOnlyList<ServiceOutage> outages)
    {
        if (outages.All(static outage => outage.Service is not null))
            return ServiceName.Of([.. outages.Select(static outage => outage.Service!).Distinct()]);
        List<string> names = [.. outages
            .SelectMany(static outage => outage.Addresses.IsEmpty ? [outage.Group] : outage.Addresses).Distinct()];
        return EffectServices([.. names.Take(MaxNamedServices)], names.Count).Text;
    }

    // The list of a closed incident does not follow the configuration.
    private static IEnumerable<string> ServicesOf(Incident incident, ClusterSnapshot cluster)
    {
        var addresses = incident.Outages.SelectMany(static outage => outage.Addresses).ToHashSet();
        return incident.Problems.Select(static entry => entry.Problem.Service)
            .Concat(incident.Outages.Select(static outage => outage.Service)).OfType<string>()
            .Concat(addresses.Count == 0 ? [] : incident.IsClosed ? incident.Services : cluster.Services
                .Where(service => service.Addresses().Any(addresses.Contains)).Select(static service => service.Id));
    }

    // A problem that names no group or service, such as a full disk, concerns every address of the cluster.
    private static IEnumerable<string> AddressesOf(Incident incident, ClusterSnapshot cluster)
    {
        if (incident.Outages.Any(static outage => outage.Service is null))
            return incident.Outages.SelectMany(static outage => outage.Addresses);
        if (incident.IsClosed) return incident.Addresses;
        if (ServicesOf(incident, cluster).ToHashSet() is { Count: > 0 } services)
        {
            return cluster.Services.Where(service => services.Contains(service.Id))
                .SelectMany(static service => service.Addresses()).Distinct().Take(TimelineRecorder.MaxGroups);
        }

        var groups = incident.Problems.Select(static entry => entry.Problem.Group).ToHashSet();
        return cluster.Groups
            .Where(group => groups.Contains(null) || groups.Contains(group.Id) || group.Needs.Any(groups.Contains))
            .SelectMany(ServiceName.AddressesOf).Take(TimelineRecorder.MaxGroups);
    }

    private static ImmutableArray<string> Sorted(IEnumerable<string?> names) =>
        [.. names.OfType<string>().Distinct().Order(StringComparer.Ordinal)];
}
