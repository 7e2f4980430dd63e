using Ha.Core.Monitoring.Health;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>A problem of cluster health with its age.</summary>
/// <param name="HasLasted">Whether it has lasted long enough to open an incident.</param>
internal sealed record ActiveProblem(VerdictProblem Problem, DateTimeOffset Since, bool HasLasted);

/// <summary>Remembers when each active problem of cluster health appeared.</summary>
internal sealed class ActiveProblems
{
    /// <summary>A shorter warning, such as a restart on the standby, opens no incident.</summary>
    private static readonly TimeSpan LastingWarning = TimeSpan.FromSeconds(5);

    private Dictionary<(string Id, bool IsPlanned, VerdictLevel Level), DateTimeOffset> starts = [];
    private ClusterSnapshot? evaluated;
    private ClusterVerdict? health;

    /// <summary>The problems of a snapshot that can be a part of an incident.</summary>
    /// <param name="gaps">The local node's gaps.</param>
    public List<ActiveProblem> Update(ClusterSnapshot cluster, ImmutableArray<ServiceOutage> gaps, DateTimeOffset now)
    {
        var open = gaps.Where(static gap => gap is { To: null, Service: null }).ToDictionary(static gap => gap.Group);
        foreach (var group in cluster.Groups)
        {
            if (!open.TryGetValue(group.Id, out var gap)) continue;
            foreach (var clone in group.Needs) open.TryAdd(clone, gap);
        }

        // Only the problem of a moving group depends on the time.
        if (!ReferenceEquals(cluster, evaluated)
            || cluster.Groups.Any(static group => group.State == GroupState.Moving))
            (evaluated, health) = (cluster, VerdictRules.Of(cluster with { TakenAt = now, ProblemStarts = [] }, now));
        var isIsolated = ClientProblems.Isolation(cluster) is not null;
        var problems = health!.Problems.Where(problem => IsRecorded(problem, isIsolated))
            .DistinctBy(static problem => problem.Id)
            .Select(problem => problem with { IsPlanned = IsPlanned(problem, cluster, open) }).ToList();
        starts = problems.Select(KeyOf)
            .ToDictionary(static key => key, key => Period.Earlier(starts.GetValueOrDefault(key, now), now));
        return problems.ConvertAll(problem =>
        {
            var since = starts[KeyOf(problem)];
            var lasting = problem.Level == VerdictLevel.Down ? IncidentSummary.Lasting : LastingWarning;
            return new ActiveProblem(problem, since, HasLasted: now - since >= lasting);
        });
    }

    // A warning that becomes critical begins again, because clients are affected only from then on.
    private static (string, bool, VerdictLevel) KeyOf(VerdictProblem problem) =>
        (problem.Id!, problem.IsPlanned, problem.Level);

    // Two holders of an address are never planned. The first start of a group has no gap, as it has had no clients.
    private static bool IsPlanned(
        VerdictProblem problem, ClusterSnapshot cluster, Dictionary<string, ServiceOutage> openGaps) =>
        !problem.Is(nameof(ClusterHealthMessages.HealthAddressDuplicate))
        && (problem.IsPlanned || (cluster.Maintenance && problem.IsFailure())
            || (openGaps.GetValueOrDefault(problem.Group ?? "")?.IsPlanned
                ?? problem.Is(nameof(ClusterHealthMessages.HealthGroupInterrupted))));

    // A move is progress, and an isolated node cannot know whether its groups run elsewhere.
    private static bool IsRecorded(VerdictProblem problem, bool isIsolated) => problem.Level switch
    {
        VerdictLevel.Warning => !problem.Is(nameof(ClusterHealthMessages.HealthGroupMoving))
            && !problem.Is(nameof(ClusterHealthMessages.HealthGroupStopping)),
        VerdictLevel.Down => !isIsolated || problem.Is(nameof(ClusterHealthMessages.HealthNodeIsolated))
            || problem.Is(nameof(StandstillMessages.HealthNodeInMinority)),
        VerdictLevel.Well or VerdictLevel.Unknown => false,
    };
}
