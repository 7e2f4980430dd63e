using Ha.Core.Monitoring.Health;
using Ha.Core.Monitoring.Observations;
using static Ha.Core.Catalog.IncidentMessages;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Derives an incident's times, severity and texts from its problems and outages.</summary>
internal static class IncidentSummary
{
    /// <summary>An outage of this length is critical. The first alert waits as long, to know that.</summary>
    public static readonly TimeSpan Lasting = TimeSpan.FromSeconds(3);

    private const int MaxNamedServices = 3;
    private const int MaxAddresses = 128;

    /// <summary>Updates the derived fields, except those that release alerts.</summary>
    /// <param name="all">The incidents, among which a node's failure finds the outage that it has caused.</param>
    public static Incident Of(Incident incident, List<Incident> all, ClusterSnapshot cluster, DateTimeOffset now)
    {
        var caused = CausedBy(incident, all);
        var periods = Periods(incident).ToList();
        // Nothing is left if another side of a partition has refuted the only outage.
        if (periods.Count == 0) periods.Add(new(incident.StartedAt, incident.StartedAt));
        var end = periods.Max(static period => period.To);
        var active = incident.Problems.Where(static entry => entry.EndedAt is null)
            .Select(static entry => entry.Problem).OrderByDescending(static problem => problem.Level);
        incident = incident with { IsHarmless = incident.IsHarmless && caused is [] && !Affected(incident).Any() };
        return incident with
        {
            StartedAt = periods.Min(static period => period.From),
            EndedAt = end == Period.Open ? null : end,
            Severity = SeverityOf(incident, hasCausedOutage: caused is not [], now),
            Title = TitleOf(incident) ?? incident.Title,
            Effect = EffectOf(incident, [.. incident.Outages, .. caused], isActive: end == Period.Open).Text,
            Remedy = active.Select(static problem => problem.Remedy).OfType<string>().FirstOrDefault(),
            Nodes = Sorted(incident.Problems.Select(static entry => entry.Problem.Node)
                .Concat(incident.Outages.SelectMany(static outage => new[] { outage.Before, outage.After }))),
            Addresses = Sorted(AddressesOf(incident, cluster)),
            Services = Sorted(ServicesOf(incident, cluster).Distinct().Take(Incident.MaxServices)),
        };
    }

    public static IEnumerable<Period> Periods(Incident incident) =>
        incident.Problems.Select(PeriodOf).Concat(incident.Outages.Select(PeriodOf));

    public static Period PeriodOf(IncidentProblem entry) => Period.Of(entry.StartedAt, entry.EndedAt);

    public static Period PeriodOf(ServiceOutage outage) => Period.Of(outage.From, outage.To);

    public static bool IsCritical(Incident incident) =>
        incident.Severity == EventSeverity.Critical && IsAffecting(incident);

    /// <summary>Whether an outage has begun, but has not lasted yet.</summary>
    public static bool MayBecomeCritical(Incident incident) =>
        incident.Severity == EventSeverity.Error && IsAffecting(incident);

    private static bool IsAffecting(Incident incident) =>
        Affected(incident).Any(static period => period.To == Period.Open);

    private static List<ServiceOutage> CausedBy(Incident incident, List<Incident> all) =>
        !Subjects.IsNode(incident.Subject) || incident.Kind != IncidentKind.Failure ? [] :
        [
            .. all.SelectMany(static other => other.Outages).Where(outage =>
                outage is { Service: null, IsPlanned: false, Before: { } node }
                && Subjects.Node(node) == incident.Subject
                && Period.Of(outage.From - GroupCauses.Delay, outage.To + Flapping.Quiet).Contains(incident.StartedAt)),
        ];

    private static EventSeverity SeverityOf(Incident incident, bool hasCausedOutage, DateTimeOffset now)
    {
        if (incident.Kind != IncidentKind.Failure) return EventSeverity.Info;
        var affected = Affected(incident).ToList();
        var isLasting = affected.Exists(period => Period.Earlier(period.To, now) - period.From >= Lasting);
        return isLasting ? EventSeverity.Critical
            : hasCausedOutage || affected.Count > 0 || incident.Problems.Any(static entry => entry.Problem.IsUrgent)
                ? EventSeverity.Error : EventSeverity.Warning;
    }

    private static IEnumerable<Period> Affected(Incident incident) =>
        Severe(incident).Select(PeriodOf).Concat(incident.Outages.Select(PeriodOf));

    // A node that is cut off does not know whether another one serves.
    private static IEnumerable<IncidentProblem> Severe(Incident incident) => incident.Problems.Where(static entry =>
        entry.Problem.Level == VerdictLevel.Down
        && !entry.Problem.Is(nameof(StandstillMessages.HealthNodeInMinority))
        && !entry.Problem.Is(nameof(ClusterHealthMessages.HealthNodeIsolated)));

    private static string? TitleOf(Incident incident) => incident.Problems
        .Where(entry => entry.Problem.Is(nameof(ClusterHealthMessages.HealthAddressDuplicate))
            ? PeriodOf(entry).Length >= Lasting : entry.Problem.IsPlanned && incident.Kind == IncidentKind.Maintenance)
        .Select(static entry => entry.Problem)
        .Concat(Severe(incident).Select(static entry => entry.Problem)
            .Where(static problem => problem.Service is not null))
        .Select(static problem => problem.Brief())
        .Concat(incident.Outages.Reverse().Select(static outage => outage.Cause))
        .Concat(Severe(incident).Concat(incident.Problems
                .OrderBy(static entry =>
                    (ClientResets.IsReset(entry), !entry.Problem.Is(nameof(StandstillMessages.HealthNodeInMinority)))))
            .Select(static entry => entry.Problem.Brief()))
        .Select(FailoverCandidates.OneLine).FirstOrDefault(static text => text.Length > 0);

    private static Message EffectOf(Incident incident, List<ServiceOutage> outages, bool isActive)
    {
        if (outages.Where(static outage => outage.To is null).ToList() is [var first, ..] lasting)
            return EffectUnavailable(NameOf(lasting), first.From, first.IsUpperBound);
        if (Severe(incident).Any(static entry => entry.EndedAt is null)) return EffectPossible(isActive: true);
        if (outages is not [.., var last])
        {
            // No node sees whether a draining connection has sent data while the rules were missing.
            return Severe(incident).Any()
                || incident.Problems.Any(static entry => entry.Problem.Is(nameof(IncidentDrainInterrupted)))
                ? EffectPossible(isActive: false)
                : incident.Problems.Any(ClientResets.IsReset) ? EffectReset()
                : incident.IsHarmless ? EffectNone(isActive) : EffectUnverified(isActive);
        }

        // The addresses of a group can fail at different times.
        var total = Period.Union(outages.Select(PeriodOf)).Sum(static period => period.Length.Ticks);
        return EffectInterrupted(NameOf(outages), TimeSpan.FromTicks(total),
            last.Service is null && last.After != last.Before ? last.After : null,
            outages.Exists(static outage => outage.IsUpperBound));
    }

    private static string NameOf(List<ServiceOutage> outages)
    {
        if (outages.TrueForAll(static outage => outage.Service is not null))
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
                .SelectMany(static service => service.Addresses()).Distinct().Take(MaxAddresses);
        }

        var groups = incident.Problems.Select(static entry => entry.Problem.Group).ToHashSet();
        return cluster.Groups
            .Where(group => groups.Contains(null) || groups.Contains(group.Id) || group.Needs.Any(groups.Contains))
            .SelectMany(ServiceName.AddressesOf).Take(MaxAddresses);
    }

    private static ImmutableArray<string> Sorted(IEnumerable<string?> names) =>
        [.. names.OfType<string>().Distinct().Order(StringComparer.Ordinal)];
}
