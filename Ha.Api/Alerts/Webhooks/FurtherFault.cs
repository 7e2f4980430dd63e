using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>A part of an open incident that a receiver needs to know, although it raises no severity.</summary>
/// <param name="Delay">The age at which it gets an alert.</param>
internal sealed record FurtherFault(
    DateTimeOffset StartedAt, EventSeverity Severity, TimeSpan Delay, string Text, string? Remedy = null)
{
    private static readonly TimeSpan CriticalDelay = TimeSpan.FromSeconds(3);

    /// <summary>The warnings of a recovery end earlier, and an outage can be refuted until then.</summary>
    private static readonly TimeSpan UsualDelay = TimeSpan.FromSeconds(30);

    /// <summary>The faults that can need an alert of their own, oldest first.</summary>
    public static IEnumerable<FurtherFault> In(Incident incident)
    {
        if (incident is not { Kind: IncidentKind.Failure, EndedAt: null }) return [];
        var outages = incident.Outages.Where(static outage => outage is { Service: null, IsPlanned: false }).ToList();
        // The problems during the outage of an address are its consequences, unless they outlast it.
        var problems = outages.Exists(static outage => outage.To is null) ? [] : incident.Problems
            .Where(entry => entry is { EndedAt: null, Problem.IsPlanned: false } && !IsRelapse(entry, incident));
        return problems.Select(Of).Concat(outages.Select(Of)).OrderBy(static fault => fault.StartedAt);
    }

    private static FurtherFault Of(IncidentProblem entry) => entry.Problem.Level == VerdictLevel.Down
        ? new(entry.StartedAt, EventSeverity.Critical, CriticalDelay, entry.Problem.Brief(), entry.Problem.Remedy)
        : new(entry.StartedAt, entry.Problem.IsUrgent ? EventSeverity.Error : EventSeverity.Warning, UsualDelay,
            entry.Problem.Brief(), entry.Problem.Remedy);

    private static FurtherFault Of(ServiceOutage outage) => new(outage.From,
        outage.To - outage.From < CriticalDelay ? EventSeverity.Error : EventSeverity.Critical, UsualDelay,
        outage.Cause);

    // A flapping service must not send an alert for each failure.
    private static bool IsRelapse(IncidentProblem entry, Incident incident) => incident.Problems.Any(earlier =>
        earlier.StartedAt < entry.StartedAt
        && (earlier.Problem.Id, earlier.Problem.Level) == (entry.Problem.Id, entry.Problem.Level));
}
