using Ha.Api.Alerts.Webhooks.Services;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Alerts.Webhooks;

internal static class IncidentAlertText
{
    private const int MaxServices = 10, MaxFaults = 5;

    private static readonly string ResetCode = Message.CodeOf(nameof(IncidentMessages.IncidentClientsReset));

    public static AlertText Of(IncidentAlert alert, string cluster, string link)
    {
        var incident = alert.Incident;
        var isResolved = alert.Stage == AlertStage.Resolved;
        var further = FurtherFault.In(incident).Where(fault => fault.StartedAt >= alert.FurtherFaultAt).ToList();
        var (title, remedy) = further is [var first, ..]
            ? (first.Text, first.Remedy ?? incident.Remedy) : (incident.Title, incident.Remedy);
        (string Label, string? Value)[] details =
        [
            ("Also", string.Join("; ", further.Skip(1).Take(MaxFaults).Select(static fault => fault.Text))),
            ("Incident", further.Count > 0 ? incident.Title : null),
            ("Effect", incident.Effect),
            ("Details", DetailOf(incident)),
            ("Connections", incident.Problems.Select(static entry => entry.Problem).LastOrDefault(problem =>
                problem.Code == ResetCode && problem.Sentence != incident.Title)?.Sentence),
            ("Flapping", incident.IsFlapping ? "the service has failed and recovered repeatedly" : null),
            (incident.Services.Length == 1 ? "Service" : "Services",
                string.Join(", ", incident.Services.Take(MaxServices))
                + (incident.Services.Length > MaxServices ? " and more" : "")),
            (incident.Nodes.Length == 1 ? "Node" : "Nodes", string.Join(", ", incident.Nodes)),
            (incident.Addresses.Length == 1 ? "Address" : "Addresses", string.Join(", ", incident.Addresses)),
            ("Remedy", isResolved ? null : remedy ?? DefaultRemedy(incident)),
            ("Started", $"{incident.StartedAt.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC"),
            ("Duration", incident.EndedAt is { } end && end > incident.StartedAt
                ? ElapsedText.Of(end - incident.StartedAt) : null),
        ];
        var severity = isResolved ? EventSeverity.Info : alert.Severity;
        return new($"{AlertText.SignOf(severity, isResolved)} {cluster}: [{Label(alert)}] {title}", severity)
        {
            Details = [.. details.Where(static detail => !string.IsNullOrEmpty(detail.Value))
                .Select(static detail => $"{detail.Label}: {detail.Value}")],
            Link = link,
        };
    }

    // The title omits the output of a tool, and what has changed since the incident began.
    private static string? DetailOf(Incident incident) =>
        incident.Outages.FirstOrDefault(outage => outage.Cause == incident.Title)?.Detail
        ?? incident.Problems.FirstOrDefault(entry => entry.EndedAt is null && entry.Problem.Title == incident.Title)
            ?.Problem.Sentence;

    private static string DefaultRemedy(Incident incident) => incident is { Kind: IncidentKind.Failure, EndedAt: null }
        ? "run 'ha-agent status'" : "No action is needed.";

    private static string Label(IncidentAlert alert) => (alert.Stage, alert.Incident.Kind) switch
    {
        (AlertStage.Resolved, IncidentKind.Failure) => "Resolved",
        (AlertStage.Resolved, IncidentKind.Drill) => "Drill ended",
        (AlertStage.Resolved, _) => "Planned work ended",
        (AlertStage.Escalated, _) when alert.IsRelapse => "Failed again",
        (AlertStage.Escalated, _) when alert.FurtherFaultAt is not null => "Further fault",
        (AlertStage.Escalated, IncidentKind.Failure) => $"Escalated to {alert.SeverityName}",
        (_, IncidentKind.Failure) => alert.Severity.ToString(),
        (_, IncidentKind.Drill) => "Drill",
        _ => "Planned work",
    };
}
