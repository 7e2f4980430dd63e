using Ha.Core.Monitoring.Health;
using Ha.Core.Monitoring.Observations;
using static Ha.Core.Catalog.ClusterHealthMessages;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>A problem of cluster health with its age.</summary>
/// <param name="Subject">The subject of its incident.</param>
/// <param name="HasLasted">Whether it has lasted long enough to open an incident.</param>
internal sealed record ActiveProblem(VerdictProblem Problem, string Subject, DateTimeOffset Since, bool HasLasted);

/// <summary>Remembers when each active problem of cluster health appeared.</summary>
internal sealed class ActiveProblems
{
    /// <summary>A shorter warning, such as a restart on the standby, opens no incident.</summary>
    private static readonly TimeSpan LastingWarning = TimeSpan.FromSeconds(5);

    private Dictionary<(string Id, string Subject, bool IsPlanned, VerdictLevel Level), DateTimeOffset> starts = [];
    private ClusterSnapshot? evaluated;
    private ClusterVerdict? health;

    /// <summary>Whether the node's failures say nothing about clients, which another node may serve.</summary>
    public static bool KnowsOnlyItself(ClusterSnapshot cluster) =>
        AddressRecorder.IsCutOff(cluster) || cluster.Nodes.Any(static node => node.IsCutOff);

    /// <summary>The problems of a snapshot that can be a part of an incident.</summary>
    /// <param name="isOrdered">Whether planned work is interrupting a group.</param>
    public List<ActiveProblem> Update(ClusterSnapshot cluster, Predicate<string> isOrdered, DateTimeOffset now)
    {
        if (!ReferenceEquals(cluster, evaluated))
            (evaluated, health) = (cluster, VerdictRules.Of(cluster with { TakenAt = now, ProblemStarts = [] }, now));
        var (isCutOff, before, active) = (KnowsOnlyItself(cluster), starts, new List<ActiveProblem>());
        starts = [];
        foreach (var found in health!.Problems.Where(IsRecorded).DistinctBy(static problem => problem.Id))
        {
            var group = cluster.Groups.FirstOrDefault(one => one.Needs.Contains(found.Group!))?.Id ?? found.Group;
            var (subject, isDuplicate) = (SubjectOf(found, group, cluster), found.Is(nameof(HealthAddressDuplicate)));
            // A node that is cut off knows only its own state, and its standing defects.
            if (isCutOff && !isDuplicate && found.IsFailure() && subject != Subjects.Node(cluster.Node)) continue;
            var problem = found with
            {
                IsPlanned = !isDuplicate && (found.IsPlanned || (cluster.Maintenance && found.IsFailure())
                    || (group is not null && subject == Subjects.Group(group) && isOrdered(group))),
            };
            // A warning that becomes critical begins again, because clients are affected only from then on.
            var key = (problem.Id!, subject, problem.IsPlanned, problem.Level);
            var since = starts[key] = Period.Earlier(before.GetValueOrDefault(key, now), now);
            var lasting = problem.Level == VerdictLevel.Down ? IncidentSummary.Lasting : LastingWarning;
            active.Add(new(problem, subject, since, HasLasted: now - since >= lasting));
        }

        return active;
    }

    private static string SubjectOf(VerdictProblem problem, string? group, ClusterSnapshot cluster)
    {
        if (problem.Service is { } service) return Subjects.Service(service);
        // The backends of the user's own files belong to no service.
        if (problem.Is(nameof(HealthServersDown)) || (group is null && Problems.IsServiceTopic(problem.Topic)))
            return Subjects.Topic(problem.Subject);
        if (problem.Topic is { } topic) return Subjects.Topic(topic);
        var node = problem.Node ?? cluster.Nodes.FirstOrDefault(one => one.Name == problem.Subject)?.Name;
        // The lack of a standby names the group that needs one.
        var isOfStandby = problem.Is(nameof(HealthNoFailover)) || problem.Is(nameof(HealthNoFailoverOf));
        return group is not null && (node is null || !isOfStandby) ? Subjects.Group(group)
            : node is not null ? Subjects.Node(node) : Subjects.Topic(problem.Subject);
    }

    // A move or a first order is progress. An outage is recorded as such, because a returning node may refute it.
    private static bool IsRecorded(VerdictProblem problem) => problem.Level is VerdictLevel.Warning or VerdictLevel.Down
        && !problem.Is(nameof(HealthGroupMoving)) && !problem.Is(nameof(HealthGroupStopping))
        && problem.RemedyCode != ServiceFinding.CertificatePending
        && !problem.Is(nameof(IncidentMessages.HealthOutage));
}
