using Ha.Core.Monitoring.Health;
using Ha.Core.Monitoring.Observations;
using static Ha.Core.Monitoring.Incidents.IncidentSummary;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>One pass of the writer over the incidents: puts each problem and outage into that of its subject.</summary>
/// <param name="before">The incidents, oldest first.</param>
internal sealed class IncidentRevision(
    ImmutableArray<Incident> before, ClusterSnapshot cluster, List<Period> drills, DateTimeOffset now)
{
    /// <summary>The observations of all members arrive within this time, and may refute an outage.</summary>
    public static readonly TimeSpan Unconfirmed = TimeSpan.FromSeconds(1.5);

    private const int MaxProblemsOfOneCode = 16;
    private const int MaxEndedProblems = 24;
    private const int MaxOutages = 256;

    /// <summary>An older outage that no incident has was made by a loss of observations, as after a restore.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(5);

    /// <summary>The nodes' checks of a flapping server can disagree for this long.</summary>
    private static readonly TimeSpan CheckSkew = TimeSpan.FromSeconds(30);

    private readonly List<Incident> incidents = [.. before];

    /// <summary>Whether an agent has just restarted, and may not have found its lasting problems again.</summary>
    public bool IsAfterRestart { get; init; }

    /// <summary>Makes one incident of those that the sides of a partition have recorded for the same thing.</summary>
    public void RemoveDuplicates()
    {
        foreach (var same in before.Where(static incident => incident.Subject is not null)
            .GroupBy(static incident => (incident.Subject, incident.Kind)))
        {
            var kept = same.First();
            foreach (var other in same.Skip(1))
            {
                var at = incidents.FindIndex(incident => incident.Id == kept.Id);
                if (!Period.Of(kept.StartedAt, kept.EndedAt).Contains(other.StartedAt)
                    || Period.IsFuture(other.StartedAt, now))
                {
                    kept = other;
                    continue;
                }

                incidents[at] = kept = kept with
                {
                    Problems = Bounded([.. kept.Problems, .. other.Problems.Where(entry => !kept.Problems.Any(known =>
                        known.Problem.Id == entry.Problem.Id && PeriodOf(known).Meets(PeriodOf(entry))))]),
                    Outages = [.. kept.Outages, .. other.Outages],
                    MergedIds = [.. kept.MergedIds, other.Id, .. other.MergedIds],
                    EndedAt = other.EndedAt is null ? null : kept.EndedAt,
                    IsClosed = kept.IsClosed && other.IsClosed,
                    IsHarmless = kept.IsHarmless && other.IsHarmless,
                };
                incidents.RemoveAll(incident => incident.Id == other.Id);
            }
        }
    }

    /// <summary>Replaces the recorded outages by the measured ones, as far as those reach back.</summary>
    /// <param name="mayLast">Whether this node can know that an outage still lasts.</param>
    public void Apply(Dictionary<string, MeasuredOutages> measured, bool mayLast)
    {
        var pending = measured.ToDictionary(static entry => entry.Key, entry => entry.Value.Outages
            .FindAll(outage => outage.To is null ? mayLast : outage.To > entry.Value.From));
        for (var at = 0; at < incidents.Count; at++)
        {
            var revised = new List<ServiceOutage>();
            foreach (var known in incidents[at].Outages)
            {
                var subject = Outages.SubjectOf(known);
                var from = measured.GetValueOrDefault(subject)?.From ?? now;
                if (known.To <= from || Period.IsFuture(known.To, now)) revised.Add(known);
                else if (Take(pending.GetValueOrDefault(subject, []), known) is { } current)
                    revised.Add(known.From < from ? known with { To = current.To, After = current.After } : current);
                else if (known.From < from) revised.Add(known with { To = from });
            }

            if (!IncidentStore.AreEqual([.. revised], incidents[at].Outages))
                Change(at, incidents[at] with { Outages = [.. revised] });
        }

        foreach (var (subject, outages) in pending)
        {
            foreach (var outage in outages.Where(outage => !(now - outage.To > MaxAge)))
                Add(subject, outage with { From = Period.Later(outage.From, measured[subject].From) });
        }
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
                        && current.Subject == (incident.Subject ?? current.Subject)
                        && unassigned.Remove(entry.Problem.Id!)
                        ? entry with { Problem = KeepTitle(entry.Problem, current.Problem) }
                        : entry with { EndedAt = Period.Later(entry.StartedAt, now) })],
            };
        }

        return [.. active.Where(entry => unassigned.ContainsKey(entry.Problem.Id!))];

        bool IsUnobserved(IncidentProblem entry) => IsAfterRestart
            && entry.Problem is { Topic: not null, IsPlanned: false } && !unassigned.ContainsKey(entry.Problem.Id!);
    }

    /// <summary>Adds a problem to the incident of its subject, or opens one if the problem has lasted.</summary>
    public void Add(ActiveProblem active)
    {
        var (problem, since) = (active.Problem, active.Since);
        var kind = problem.IsFailure() && drills.Exists(drill => drill.Contains(since) && drill.Contains(now))
            ? IncidentKind.Drill : problem.IsPlanned ? IncidentKind.Maintenance : IncidentKind.Failure;
        var host = FindOpen(active.Subject, other => other == kind || (active.HasLasted && Suits(other, kind)));
        if (host < 0 && active.HasLasted && !IsStandbyLagging(problem)) host = Open(active.Subject, kind, since);
        // One failure can affect thousands of backends. The first few stand for the others.
        if (host < 0 || incidents[host].Problems.Count(entry =>
            entry.EndedAt is null && entry.Problem.Code == problem.Code) >= MaxProblemsOfOneCode) return;
        Append(host, kind, new(problem, since, EndedAt: null));
    }

    /// <summary>Adds two holders of an address, who have become known only after their end.</summary>
    public void AddSplit(IncidentProblem split)
    {
        var subject = Subjects.Group(split.Problem.Group!);
        if (now - split.EndedAt > MaxAge || incidents.SelectMany(static incident => incident.Problems)
            .Any(entry => entry.Problem.Code == split.Problem.Code && PeriodOf(entry).Meets(PeriodOf(split)))) return;
        var host = FindOpen(subject, static kind => kind == IncidentKind.Failure);
        Append(host < 0 ? Open(subject, IncidentKind.Failure, split.StartedAt) : host, IncidentKind.Failure, split);
    }

    /// <summary>Adds a reset of clients to the outage that has cost a node its address, or else to that node.</summary>
    public void AddReset(IncidentProblem reset)
    {
        if (incidents.SelectMany(static incident => incident.Problems)
            .Any(known => ClientResets.AreSame(known, reset))) return;
        var kind = drills.Exists(drill => drill.Contains(reset.StartedAt)) ? IncidentKind.Drill
            : reset.Problem.IsPlanned || cluster.Maintenance ? IncidentKind.Maintenance : IncidentKind.Failure;
        var node = reset.Problem.Node!;
        var host = incidents.FindLastIndex(incident => !incident.IsClosed
            && (incident.Kind == IncidentKind.Failure || Suits(incident.Kind, kind))
            && incident.Outages.Any(outage => outage.Service is null && outage.Before == node));
        if (host < 0) host = FindOpen(Subjects.Node(node), other => other == IncidentKind.Failure || other == kind);
        if (host < 0) host = Open(Subjects.Node(node), kind, reset.StartedAt);
        if (host < 0) return;
        incidents[host] = incidents[host] with { IsHarmless = false };
        Append(host, incidents[host].Kind == IncidentKind.Switchover ? kind : incidents[host].Kind, reset);
    }

    /// <summary>Updates the derived fields of the incidents, and returns them.</summary>
    /// <param name="mayAlert">Whether the state is complete enough to release alerts.</param>
    public List<Incident> Finish(bool mayAlert)
    {
        var areServed = incidents.Exists(static incident => incident is { EndedAt: null, IsHarmless: true })
            && ClientEvidence.AreServed(cluster);
        var unproven = new BackendProblems(cluster).UnprovenServices().Select(Subjects.Service).ToHashSet();
        for (var at = 0; at < incidents.Count; at++)
        {
            if (incidents[at] is { EndedAt: null, IsHarmless: true } && !areServed)
                incidents[at] = incidents[at] with { IsHarmless = false };
            if (incidents[at].IsClosed && before.Contains(incidents[at], ReferenceEqualityComparer.Instance)) continue;
            var incident = Of(incidents[at], incidents, cluster, now);
            var isDue = mayAlert && incident.Kind != IncidentKind.Switchover && Periods(incident).Any()
                && now - incident.StartedAt >= Lasting && !MayBecomeCritical(incident);
            incidents[at] = incident with
            {
                IsFlapping = incident.IsFlapping || Flapping.IsShownBy(incident, incidents, now),
                AlertSeverity = isDue ? incident.Severity : incident.AlertSeverity,
                IsClosed = incident.EndedAt is { } end
                    && (incident.IsClosed || (mayAlert && !unproven.Contains(incident.Subject!)
                        && (now - end >= Flapping.QuietOf(incident) || Period.IsFuture(end, now)))),
            };
        }

        return incidents;
    }

    // The measured outage that a recorded one has become.
    private static ServiceOutage? Take(List<ServiceOutage> measured, ServiceOutage known)
    {
        var at = measured.FindIndex(
            outage => outage.IsPlanned == known.IsPlanned && PeriodOf(outage).Meets(PeriodOf(known)));
        if (at < 0) return null;
        var taken = measured[at];
        measured.RemoveAt(at);
        return taken;
    }

    // A problem's later messages describe the recovery, such as a service that has not started yet. That step counts as
    // planned, but the failure before it does not.
    private static VerdictProblem KeepTitle(VerdictProblem first, VerdictProblem current) =>
        current.IsPlanned && !first.IsPlanned ? first
        : first.Title is null && BackendProblems.NamesSharedServer(current) ? current
        : current with { Title = first.Brief() == current.Sentence ? null : first.Brief() };

    // The interruption with which planned work begins is a part of that work.
    private static bool Suits(IncidentKind recorded, IncidentKind kind) => recorded == kind || (recorded, kind)
        is (IncidentKind.Maintenance, IncidentKind.Switchover) or (IncidentKind.Switchover, IncidentKind.Maintenance);

    // The first problem gives the title, and critical ones give the severity, so others are dropped first.
    private static ImmutableArray<IncidentProblem> Bounded(List<IncidentProblem> problems)
    {
        var sorted = problems.OrderBy(static entry => entry.StartedAt).ToList();
        var dropped = sorted.Skip(1).Where(static entry => entry.EndedAt is not null)
            .OrderBy(static entry => entry.Problem.Level == VerdictLevel.Down).SkipLast(MaxEndedProblems);
        return [.. sorted.Except(dropped)];
    }

    private void Add(string subject, ServiceOutage outage)
    {
        var kind = !outage.IsPlanned ? IncidentKind.Failure
            : drills.Exists(drill => drill.Contains(outage.From)) ? IncidentKind.Drill : IncidentKind.Switchover;
        var isConfirmed = now - (outage.To ?? outage.From) >= outage switch
        {
            // Planned work that fails soon was a failure from its start.
            { To: null, IsPlanned: true } => Outages.StartAllowance + Unconfirmed,
            { To: null, Service: null } => Lasting,
            _ => Unconfirmed,
        };
        var host = FindOpen(subject, other => Suits(other, kind));
        if (host < 0 && isConfirmed) host = Open(subject, kind, outage.From);
        if (host < 0) return;
        Change(host, incidents[host] with
        {
            Outages = [.. incidents[host].Outages.Append(outage).OrderBy(static known => known.From)],
        });
    }

    private void Append(int host, IncidentKind kind, IncidentProblem entry)
    {
        if (host < 0) return;
        Change(host, incidents[host] with { Kind = kind, Problems = Bounded([.. incidents[host].Problems, entry]) });
    }

    private int FindOpen(string subject, Predicate<IncidentKind> suits) => incidents.FindLastIndex(incident =>
        !incident.IsClosed && incident.Subject == subject && suits(incident.Kind)
        && incident.Outages.Length < MaxOutages);

    // A standby that has not yet noticed the recovery of a service needs no second alert.
    private bool IsStandbyLagging(VerdictProblem problem) =>
        (problem.Is(nameof(ClusterHealthMessages.HealthNoFailover))
            || problem.Is(nameof(ClusterHealthMessages.HealthNoFailoverOf)))
        && cluster.Groups.Where(group => group.Id == problem.Group)
            .SelectMany(group => FailoverCandidates.Of(cluster, group))
            .Any(standby => standby.Service is { } id && incidents.SelectMany(static incident => incident.Outages)
                .Any(outage => outage.Service == id && (now - (outage.To ?? now)).Duration() < CheckSkew));

    private void Change(int at, Incident incident) => incidents[at] = Of(incident, incidents, cluster, now);

    // Many failing services must not keep a node or an address from its incident.
    private int Open(string subject, IncidentKind kind, DateTimeOffset at)
    {
        var isService = Subjects.IsService(subject);
        if (incidents.Count(other => !other.IsClosed && Subjects.IsService(other.Subject) == isService)
            >= ServiceRecorder.MaxBroken) return -1;
        var stem = $"{now.UtcDateTime:yyyyMMdd-HHmmss}-{cluster.Node}";
        var taken = incidents.SelectMany(static incident => incident.MergedIds.Add(incident.Id)).ToHashSet();
        var id = Enumerable.Range(1, taken.Count + 1).Select(number => number == 1 ? stem : $"{stem}-{number}")
            .First(id => !taken.Contains(id));
        incidents.Add(new()
        {
            Id = id, Subject = subject, Kind = kind, Severity = EventSeverity.Info, StartedAt = at, IsHarmless = true,
        });
        return incidents.Count - 1;
    }

    // Planned work that turns into a failure gets an incident of its own, which pages.
    private bool HasOutlived(Incident incident, ActiveProblem current) => incident.Kind switch
    {
        IncidentKind.Failure => false,
        IncidentKind.Drill => !drills.Exists(drill => drill.Contains(now)),
        IncidentKind.Maintenance or IncidentKind.Switchover => current is { Problem.IsPlanned: false, HasLasted: true },
    };
}
