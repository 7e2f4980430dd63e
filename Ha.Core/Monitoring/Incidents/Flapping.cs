using Ha.Core.Monitoring.Health;
using Ha.Core.Monitoring.Observations;

namespace Ha.Core.Monitoring.Incidents;

/// <summary>Keeps a subject that fails again and again in one incident.</summary>
internal static class Flapping
{
    /// <summary>An incident closes when it has had no problem and no outage for this long.</summary>
    public static readonly TimeSpan Quiet = TimeSpan.FromSeconds(10);

    private const int MinFailures = 3;

    private static readonly TimeSpan Window = TimeSpan.FromMinutes(15);
    private static readonly TimeSpan ServiceQuiet = TimeSpan.FromMinutes(1), LongQuiet = TimeSpan.FromMinutes(5);

    public static TimeSpan QuietOf(Incident incident) =>
        incident.IsFlapping ? LongQuiet : FailureOf(incident) is null ? Quiet : ServiceQuiet;

    /// <param name="all">Includes the closed incidents, which a service with a slow cycle leaves behind.</param>
    public static bool IsShownBy(Incident incident, List<Incident> all, DateTimeOffset now) =>
        incident is { EndedAt: null } && FailureOf(incident) is { } failure
        && all.Where(other => other.Subject == incident.Subject && other.Kind == IncidentKind.Failure)
            .SelectMany(static other => other.Problems)
            .Count(entry => entry.Problem.Id == failure.Id && now - entry.StartedAt <= Window) >= MinFailures;

    private static VerdictProblem? FailureOf(Incident incident) =>
        incident is { Kind: IncidentKind.Failure, Problems: [{ Problem: var first }, ..] }
        && Subjects.IsService(incident.Subject) && first.IsFailure() ? first : null;
}
