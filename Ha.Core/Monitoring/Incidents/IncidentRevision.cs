using Ha.Core.Monitoring.Health;
using static Ha.Core.Monitoring.Incidents.IncidentGrouping;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>One pass of the leader over the incidents: applies the current problems and outages to them.</summary>
/// <param name="before">The incidents, oldest first.</param>
internal sealed class IncidentRevision(
    ImmutableArray<Incident> before, ClusterSnapshot cluster, List<Period> drills, DateTimeOffset now)
{
    private const int MaxOpen = 64;
    private const int MaxProblemsOfOneCode = 16;
    private const int MaxEndedProblems = 24;
    private const int MaxOutages = 2 * TimelineRecorder.MaxGroups;

    /// <summary>A probe can refute a gap for this long, so an open one gets no incident of its own before.</summary>
    private static readonly TimeSpan Unconfirmed = TimeSpan.FromSeconds(2);

    /// <summary>The services of one server notice its failure within this time, with the default checks.</summary>
    private static readonly TimeSpan Spread = TimeSpan.FromSeconds(4);

    /// <summary>The nodes' checks of a flapping server can disagree for this long.</summary>
    private static readonly TimeSpan CheckSkew = TimeSpan.FromSeconds(30);

    private readonly List<Incident> incidents = [.. before];

    /// <summary>Whether an agent has just restarted, and may not have found its lasting problems again.</summary>
    public bool IsAfterRestart { get; init; }

    /// <summary>Merges the incidents that the sides of a partition have opened for one cause.</summary>
    public void MergeDuplicates()
    {
        for (var first = 0; first < incidents.Count; first++)
        {
            for (var second = incidents.Count - 1; second > first; second--)
            {
                var (earlier, later) = (incidents[first], incidents[second]);
                if (Period.IsFuture(later.StartedAt, now) || !AreDuplicates(earlier, later)) continue;
                var added = later.Problems.Where(entry => !earlier.Problems.Any(known =>
                    known.Problem.Id == entry.Problem.Id && PeriodOf(known).Meets(PeriodOf(entry))));
                incidents[first] = earlier with
                {
                    Problems = Bounded([.. earlier.Problems, .. added]),
                    Outages = [.. earlier.Outages, .. later.Outages],
                    MergedIds = [.. earlier.MergedIds, later.Id, .. later.MergedIds],
                    EndedAt = later.EndedAt is null ? null : earlier.EndedAt,
                    IsClosed = earlier.IsClosed && later.IsClosed,
                    IsHarmless = earlier.IsHarmless && later.IsHarmless,
                };
                incidents.RemoveAt(second);
            }
        }
    }

    /// <summary>Replaces the outages that end after the horizon, which may still be corrected.</summary>
    public void Apply(List<ServiceOutage> outages, DateTimeOffset horizon)
    {
        bool IsFinal(ServiceOutage outage) => outage.To <= horizon || Period.IsFuture(outage.To, now);
        var byHost = outages.Where(outage => !IsFinal(outage)).ToLookup(outage => incidents.FindIndex(incident =>
            Suits(incident, KindOf(outage)) && incident.Outages.Any(known => SubjectOf(known) == SubjectOf(outage)
                && !Period.IsFuture(known.From, now) && PeriodOf(known).Meets(PeriodOf(outage)))));
        for (var at = 0; at < incidents.Count; at++)
        {
            ImmutableArray<ServiceOutage> current = [.. incidents[at].Outages.Where(IsFinal), .. byHost[at]];
            if (!IncidentStore.AreEqual(current, incidents[at].Outages))
                Change(at, incidents[at] with { Outages = current });
        }

        foreach (var outage in byHost[-1]) Add(outage);
    }

    /// <summary>Ends the problems that have disappeared, and updates the others.</summary>
    /// <returns>The active problems that belong to no incident.</returns>
    public List<ActiveProblem> Update(List<ActiveProblem> active)
    {
        var unassigned = active.ToDictionary(static entry => entry.Problem.Id!);
        for (var at = 0; at < incidents.Count; at++)
        {
            var incident = incidents[at];
            if (incident.IsClosed) continue;
            incidents[at] = incident with
            {
                Problems = [.. incident.Problems.Select(entry =>
                    entry.EndedAt is not null || IsUnobserved(entry) ? entry
                    : unassigned.TryGetValue(entry.Problem.Id!, out var current) && !HasOutlived(incident, current)
                        && current.Problem.Level == entry.Problem.Level
                        && unassigned.Remove(entry.Problem.Id!)
                        ? entry with { Problem = KeepTitle(entry.Problem, current.Problem) }
                        : entry with { EndedAt = Period.Later(entry.StartedAt, now) })],
            };
        }

        return [.. active.Where(entry => unassigned.ContainsKey(entry.Problem.Id!))];

        bool IsUnobserved(IncidentProblem entry) => IsAfterRestart
            && entry.Problem is { Topic: not null, IsPlanned: false } && !unassigned.ContainsKey(entry.Problem.Id!);
    }

    /// <summary>Adds a problem to the incident of its cause, or opens one if the problem has lasted.</summary>
    public void Add(ActiveProblem active)
    {
        var (problem, since) = (active.Problem, active.Since);
        var kind = problem.IsFailure() && drills.Exists(drill => drill.Contains(since) && drill.Contains(now))
            ? IncidentKind.Drill : problem.IsPlanned ? IncidentKind.Maintenance : IncidentKind.Failure;
        var host = FindHost(problem.Service, incident => !incident.IsClosed
            && (incident.Kind == kind || (active.HasLasted && Suits(incident, kind)))
            && (Overflows(incident, problem) || Escalates(incident, problem, since)
                || Accepts(incident, problem.Topic, since, problem.Level == VerdictLevel.Down)));
        if (host < 0 && active.HasLasted && !IsStandbyLagging(problem)) host = Open(kind, since);
        if (host < 0 || Overflows(incidents[host], problem)) return;
        Change(host, incidents[host] with
        {
            Kind = kind, Problems = Bounded([.. incidents[host].Problems, new(problem, since, null)]),
        });
    }

    /// <summary>Adds a problem that has become known only after its end to the incident of that time.</summary>
    public void AddEnded(IncidentProblem ended)
    {
        bool Meets(Period period) => period.Meets(PeriodOf(ended));
        if (incidents.SelectMany(static incident => incident.Problems)
            .Any(entry => entry.Problem.Code == ended.Problem.Code && Meets(PeriodOf(entry)))) return;
        var host = incidents.FindIndex(incident => incident is { IsClosed: false, Kind: IncidentKind.Failure }
            && TopicOf(incident) is null && Periods(incident).Any(Meets));
        if (host >= 0) Change(host, incidents[host] with { Problems = Bounded([.. incidents[host].Problems, ended]) });
    }

    /// <summary>Adds a reset of clients to the failure of that time, or else to an incident of its own.</summary>
    public void AddReset(IncidentProblem reset)
    {
        if (incidents.SelectMany(static incident => incident.Problems)
            .Any(known => ClientResets.AreSame(known, reset))) return;
        var kind = drills.Exists(drill => drill.Contains(reset.StartedAt)) ? IncidentKind.Drill
            : reset.Problem.IsPlanned || cluster.Maintenance ? IncidentKind.Maintenance : IncidentKind.Failure;
        var host = incidents.FindLastIndex(incident => !incident.IsClosed
            && (incident.Kind == IncidentKind.Failure || Suits(incident, kind))
            && Accepts(incident, topic: null, reset.StartedAt, isCritical: false));
        if (host < 0) host = Open(kind, reset.StartedAt);
        if (host < 0) return;
        Change(host, incidents[host] with
        {
            Kind = incidents[host].Kind == IncidentKind.Switchover ? kind : incidents[host].Kind,
            IsHarmless = false, Problems = Bounded([.. incidents[host].Problems, reset]),
        });
    }

    /// <summary>Updates the derived fields of the incidents, and returns them.</summary>
    /// <param name="mayAlert">Whether the state is complete enough to release alerts.</param>
    public List<Incident> Finish(bool mayAlert)
    {
        var areServed = incidents.Exists(static incident => incident is { EndedAt: null, IsHarmless: true })
            && ClientEvidence.AreServed(cluster);
        for (var at = 0; at < incidents.Count; at++)
        {
            if (incidents[at] is { EndedAt: null, IsHarmless: true } && !areServed)
                incidents[at] = incidents[at] with { IsHarmless = false };
            if (incidents[at].IsClosed && before.Contains(incidents[at], ReferenceEqualityComparer.Instance)) continue;
            var incident = IncidentSummary.Of(incidents[at], cluster, now);
            var isDue = mayAlert && incident.Kind != IncidentKind.Switchover && Periods(incident).Any()
                && now - incident.StartedAt >= IncidentSummary.Lasting && !IncidentSummary.MayBecomeCritical(incident)
                && !IsSpreading(incident);
            incidents[at] = incident with
            {
                IsFlapping = incident.IsFlapping || Flapping.IsShownBy(incident, incidents, now),
                AlertSeverity = isDue ? incident.Severity : incident.AlertSeverity,
                IsClosed = incident.EndedAt is { } end
                    && (incident.IsClosed || (mayAlert && (now - end >= Flapping.QuietOf(incident)
                        || Period.IsFuture(end, now)))),
            };
        }

        return incidents;
    }

    private void Add(ServiceOutage outage)
    {
        var kind = KindOf(outage);
        var host = FindHost(outage.Service, incident => Suits(incident, kind)
            && (!incident.IsClosed || HasCovered(incident, outage))
            && ((incident.IsClosed && outage.Service is null && !Problems.IsServiceTopic(TopicOf(incident)))
                || Accepts(incident, TopicOf(outage), outage.From, isCritical: true))
            && incident.Outages.Length < MaxOutages);
        if (host < 0 && (outage.To is not null || now - outage.From >= Unconfirmed)) host = Open(kind, outage.From);
        if (host < 0) return;
        Change(host, incidents[host] with
        {
            Outages = [.. incidents[host].Outages.Append(outage).OrderBy(static known => known.From)],
        });
    }

    // A relapse returns to the incident of its service, even if a newer one would take it too.
    private int FindHost(string? service, Predicate<Incident> accepts) => service is not null
        && incidents.FindLastIndex(incident => incident.Services.Contains(service) && accepts(incident))
            is >= 0 and var own ? own : incidents.FindLastIndex(accepts);

    // An end that a wrong clock has put into the future would cover every outage until then.
    private bool HasCovered(Incident incident, ServiceOutage outage) => incident.StartedAt <= outage.From
        && outage.To <= incident.EndedAt && !Period.IsFuture(incident.EndedAt, now);

    // A standby that has not yet noticed the recovery of a service needs no second alert.
    private bool IsStandbyLagging(VerdictProblem problem) =>
        (problem.Is(nameof(ClusterHealthMessages.HealthNoFailover))
            || problem.Is(nameof(ClusterHealthMessages.HealthNoFailoverOf)))
        && cluster.Groups.Where(group => group.Id == problem.Group)
            .SelectMany(group => FailoverCandidates.Of(cluster, group))
            .Any(standby => standby.Service is { } id && incidents.SelectMany(static incident => incident.Outages)
                .Any(outage => outage.Service == id && (now - (outage.To ?? now)).Duration() < CheckSkew));

    private bool IsSpreading(Incident incident) => incident is { AlertSeverity: null, Problems: [var first, ..] }
        && BackendProblems.NamesSharedServer(first.Problem) && (now - first.StartedAt).Duration() < Spread;

    private void Change(int at, Incident incident) => incidents[at] = IncidentSummary.Of(incident, cluster, now);

    private int Open(IncidentKind kind, DateTimeOffset at)
    {
        if (incidents.Count(static incident => !incident.IsClosed) >= MaxOpen) return -1;
        var stem = $"{now.UtcDateTime:yyyyMMdd-HHmmss}-{cluster.Node}";
        var id = Enumerable.Range(1, incidents.Count + 1).Select(number => number == 1 ? stem : $"{stem}-{number}")
            .First(id => !incidents.Exists(incident => incident.Id == id));
        incidents.Add(new() { Id = id, Kind = kind, Severity = EventSeverity.Info, StartedAt = at, IsHarmless = true });
        return incidents.Count - 1;
    }

    private IncidentKind KindOf(ServiceOutage outage) => Outages.IsDrill(outage, drills, now) ? IncidentKind.Drill
        : outage.IsPlanned ? IncidentKind.Switchover : IncidentKind.Failure;

    // A problem's later messages describe the recovery, such as a service that has not started yet. That step counts as
    // planned, but the failure before it does not.
    private static VerdictProblem KeepTitle(VerdictProblem first, VerdictProblem current) =>
        current.IsPlanned && !first.IsPlanned ? first
        : first.Title is null && BackendProblems.NamesSharedServer(current) ? current
        : current with { Title = first.Brief() == current.Sentence ? null : first.Brief() };

    // Planned work that turns into a failure gets an incident of its own, which pages.
    private bool HasOutlived(Incident incident, ActiveProblem current) => incident.Kind switch
    {
        IncidentKind.Failure => false,
        IncidentKind.Drill => !drills.Exists(drill => drill.Contains(now)),
        IncidentKind.Maintenance or IncidentKind.Switchover => current is { Problem.IsPlanned: false, HasLasted: true },
    };

    // The interruption with which planned work begins is a part of that work.
    private static bool Suits(Incident incident, IncidentKind kind) => incident.Kind == kind
        || (incident.Kind, kind) is (IncidentKind.Maintenance, IncidentKind.Switchover)
            or (IncidentKind.Switchover, IncidentKind.Maintenance);

    // One failure can affect thousands of groups or backends. The first few stand for the others.
    private static bool Overflows(Incident incident, VerdictProblem problem) => incident.Problems
        .Count(entry => entry.EndedAt is null && entry.Problem.Code == problem.Code) >= MaxProblemsOfOneCode;

    // The first problem gives the title, and critical ones give the severity, so others are dropped first.
    private static ImmutableArray<IncidentProblem> Bounded(List<IncidentProblem> problems)
    {
        var sorted = problems.OrderBy(static entry => entry.StartedAt).ToList();
        var dropped = sorted.Skip(1).Where(static entry => entry.EndedAt is not null)
            .OrderBy(static entry => entry.Problem.Level == VerdictLevel.Down).SkipLast(MaxEndedProblems);
        return [.. sorted.Except(dropped)];
    }
}
