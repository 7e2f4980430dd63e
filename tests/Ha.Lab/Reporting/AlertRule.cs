using Ha.Core.Contracts;

namespace Ha.Lab.Reporting;

/// <summary>An incident causes one opening and one resolution, and nothing is raised without a fault.</summary>
internal static class AlertRule
{
    /// <summary>The time for the sides of a partition to merge their incidents after they have rejoined.</summary>
    private const double MergeSeconds = 2;

    /// <summary>The time from a partition until a node has noticed it, with setup's timers.</summary>
    private const double DetectionSeconds = 3;

    /// <summary>The ended incident of a service stays open for minutes, in case the service is flapping.</summary>
    internal static bool AwaitsRelapse(Incident incident) => incident is { IsClosed: false, EndedAt: not null }
        && (incident is { IsFlapping: true } or { Problems: [{ Problem.Service: not null }, ..] }
            || incident.Subject?.StartsWith("service/", StringComparison.Ordinal) == true);

    /// <summary>Returns the violations for an incident that is closed, or awaits a relapse.</summary>
    internal static IEnumerable<string> Check(
        Incident incident, IReadOnlyList<ReceivedAlert> alerts, IReadOnlyList<HealthPeriod> health)
    {
        // A sender whose response was lost has to repeat its request, which the receiver recognizes by its id.
        var received = alerts
            .Where(alert => alert.Incident.Id == incident.Id || incident.MergedIds.Contains(alert.Incident.Id))
            .DistinctBy(alert => (alert.Sender, alert.MessageId)).ToLookup(alert => alert.Type);
        var openings = received[ReceivedAlert.Opened].OrderBy(alert => alert.At).ToList();
        var isRepeated = openings.Index().Any(later =>
            openings.Take(later.Index).Any(earlier => !AreFromTwoSides(earlier, later.Item, health)));
        if (openings.Count == 0 || isRepeated)
        {
            yield return $"the receiver got {openings.Count} openings of incident {incident.Id}: " + string.Join(", ",
                openings.Select(static alert => $"{alert.MessageId} from {alert.Sender} at {alert.At:HH:mm:ss.fff}"));
        }

        // A resolution that falls due during a partition is sent by each side.
        var resolved = received[ReceivedAlert.Resolved].OrderBy(alert => alert.At).ToList();
        var resolutions = resolved.Index().Count(later => later.Index == 0
            || !resolved.Take(later.Index).All(earlier => WasUnknown(earlier, later.Item, health)));
        if (resolutions != 1 && (resolutions > 1 || !AwaitsRelapse(incident)))
            yield return $"the receiver got {resolutions} resolutions of incident {incident.Id}";
    }

    /// <summary>Returns a violation for each incident above info that began while nothing was wrong.</summary>
    /// <param name="incidents">The incidents that the nodes list or that alerts describe.</param>
    /// <param name="wasDisturbed">Whether something was wrong at an instant.</param>
    internal static IEnumerable<string> CheckQuiet(
        IEnumerable<Incident> incidents, Func<DateTimeOffset, bool> wasDisturbed) => incidents
        .Where(incident => (incident.Severity > EventSeverity.Info || incident.AlertSeverity > EventSeverity.Info)
            && !wasDisturbed(incident.StartedAt))
        .DistinctBy(incident => incident.Id)
        .Select(incident => $"incident {incident.Id} ({incident.Severity}) began at {incident.StartedAt:HH:mm:ss.fff}, "
            + $"when nothing was wrong: {incident.Title}");

    // The later sender was cut off from the time of the earlier alert until its own.
    private static bool WasUnknown(ReceivedAlert earlier, ReceivedAlert later, IReadOnlyList<HealthPeriod> health)
    {
        bool IsApart(Period during) => health.Any(report =>
            report.Node == later.Sender && report.Period.Overlaps(during) && !report.Members.Contains(earlier.Sender));
        return IsApart(new(earlier.At, earlier.At.AddSeconds(DetectionSeconds)))
            && IsApart(new(later.At.AddSeconds(-MergeSeconds), later.At));
    }

    private static bool AreFromTwoSides(ReceivedAlert earlier, ReceivedAlert later, IReadOnlyList<HealthPeriod> health)
    {
        var recently = new Period(later.At.AddSeconds(-MergeSeconds), later.At);
        return earlier.Incident.Id != later.Incident.Id && earlier.Sender != later.Sender
            && health.Any(report => report.Node == later.Sender && report.Period.Overlaps(recently)
                && !report.Members.Contains(earlier.Sender));
    }
}
