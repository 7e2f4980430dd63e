using Ha.Api.Alerts.Webhooks.Services;
using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>Words a message: its worst change in detail, and one line for each other one.</summary>
internal static class IncidentAlertText
{
    private const int MaxServices = 10, MaxLines = 5;

    private static readonly string ResetCode = Message.CodeOf(nameof(IncidentMessages.IncidentClientsReset));

    public static AlertText Of(AlertGroup group, string cluster, Func<string, string> linkOf)
    {
        // Services with the same title, such as the loss of a shared server, are one change.
        var changes = group.Alerts.GroupBy(static alert => alert.Incident.Id)
            .Select(static same => new Change(same.First(), same.Last().Stage == AlertStage.Resolved))
            .OrderByDescending(static change => (change.Severity, change.IsNews, !change.IsResolved))
            .ThenByDescending(static change => change.Alert.Severity)
            .GroupBy(static change => (change.Label, change.Title), static (_, same) => same.ToList()).ToList();
        var (worst, others) = (changes[0][0], changes[1..]);
        var incident = worst.Alert.Incident;
        var problems = incident.Problems.Where(static entry => entry.EndedAt is null && entry.Problem.Code != ResetCode)
            .Select(static entry => entry.Problem.Brief()).Except([worst.Title, incident.Title]);
        var stillFiring = changes.Exists(static same => same[0].IsResolved) ? group.StillFiring : [];
        (string Label, string? Value)[] details =
        [
            ("Incident", worst.Title == incident.Title ? null : incident.Title),
            ("Effect", incident.Effect),
            ("Details", DetailOf(incident)),
            .. Lines("Problem", [.. problems]),
            .. Lines("Connections", [.. group.Alerts.DistinctBy(static alert => alert.Incident.Id)
                .SelectMany(static alert => alert.Incident.Problems).Select(static entry => entry.Problem)
                .Where(problem => problem.Code == ResetCode && problem.Sentence != incident.Title)
                .Select(static problem => problem.Sentence)]),
            ("Flapping", incident.IsFlapping ? "the service has failed and recovered repeatedly" : null),
            Names("Service", "Services", ServicesOf(changes[0])),
            Names("Node", "Nodes", incident.Nodes),
            Names("Address", "Addresses", incident.Addresses),
            ("Remedy", worst.IsResolved ? null : worst.Problem?.Remedy ?? incident.Remedy ?? DefaultRemedy(incident)),
            ("Started", $"{incident.StartedAt.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC"),
            ("Duration", incident.EndedAt is { } end && end > incident.StartedAt
                ? ElapsedText.Of(end - incident.StartedAt) : null),
            .. Lines("Also", others.ConvertAll(Summary)),
            .. Lines("Still open", [.. stillFiring.OrderByDescending(static open => open.Severity)
                .Select(static open => open.Title).Distinct()]),
        ];
        return new($"{AlertText.SignOf(worst.Severity, worst.IsResolved)} {cluster}: [{worst.Label}] {worst.Title}"
            + (others.Count > 0 ? $" (and {others.Count} more)" : ""), worst.Severity)
        {
            Details = [.. details.Where(static detail => !string.IsNullOrEmpty(detail.Value))
                .Select(static detail => $"{detail.Label}: {detail.Value}")],
            Link = linkOf(incident.Id),
        };
    }

    private static string Summary(List<Change> same) => $"[{same[0].Label}] {same[0].Title}"
        + (same.Count > 1 && ServicesOf(same) is { IsEmpty: false } services ? $"; {Listed(services)}"
            : same[0].Alert.Incident.Effect is { Length: > 0 } effect ? $"; {effect}" : "");

    private static ImmutableArray<string> ServicesOf(List<Change> same) =>
        [.. same.SelectMany(static change => change.Alert.Incident.Services).Distinct()];

    private static (string, string?) Names(string one, string several, ImmutableArray<string> names) =>
        (names.Length == 1 ? one : several, Listed(names));

    private static string Listed(ImmutableArray<string> names) => string.Join(", ", names.Take(MaxServices))
        + (names.Length > MaxServices ? $" and {names.Length - MaxServices} more" : "");

    private static IEnumerable<(string, string?)> Lines(string label, List<string> values) => values.Take(MaxLines)
        .Concat(values.Count > MaxLines ? [$"{values.Count - MaxLines} more; run 'ha-agent incidents'"] : [])
        .Select(value => (label, (string?)value));

    // The title omits the output of a tool, and what has changed since the incident began.
    private static string? DetailOf(Incident incident) =>
        incident.Outages.FirstOrDefault(outage => outage.Cause == incident.Title)?.Detail
        ?? incident.Problems.FirstOrDefault(entry => entry.EndedAt is null && entry.Problem.Title == incident.Title)
            ?.Problem.Sentence;

    private static string DefaultRemedy(Incident incident) => incident switch
    {
        { Kind: not IncidentKind.Failure } => "No action is needed.",
        { EndedAt: null } => "run 'ha-agent status'",
        _ => "its effect has ended; run 'ha-agent status' to see whether its cause remains",
    };

    /// <summary>What a message reports about one incident, which may have opened and closed since the last.</summary>
    private sealed record Change(IncidentAlert Alert, bool IsResolved)
    {
        public bool IsNews => Alert.Stage != AlertStage.Resolved;

        public EventSeverity Severity => IsNews ? Alert.Severity : EventSeverity.Info;

        public VerdictProblem? Problem => Alert.NewProblem is { } index ? Alert.Incident.Problems[index].Problem : null;

        public string Title => Problem?.Brief() ?? Alert.Incident.Title;

        public string Label => (Alert.Stage, Alert.Incident.Kind) switch
        {
            (AlertStage.Resolved, IncidentKind.Failure) => "Resolved",
            (_, IncidentKind.Failure) when IsResolved => $"{Alert.Severity}, resolved",
            (_, IncidentKind.Drill) => IsResolved ? "Drill ended" : "Drill",
            (_, not IncidentKind.Failure) => IsResolved ? "Planned work ended" : "Planned work",
            _ when Alert.IsRelapse => "Failed again",
            _ when Problem is not null => "Further fault",
            (AlertStage.Escalated, _) => $"Escalated to {Alert.SeverityName}",
            _ => Alert.Severity.ToString(),
        };
    }
}
