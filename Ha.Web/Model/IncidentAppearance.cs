namespace Ha.Web.Model;

/// <summary>The appearance of incidents and their parts. Color shows the present effect, not the worst one.</summary>
public static class IncidentAppearance
{
    private static readonly Appearance Ended = new(Tone.Neutral, Shape.Check, "Ended", "This is no longer the case.");

    public static Appearance Of(Incident incident) => incident switch
    {
        { EndedAt: not null } => new(Tone.Good, Shape.Check, "Resolved", "All problems of the incident have ended."),
        _ when AffectsClients(incident) => new(Tone.Bad, Shape.Cross, "Open", "Clients are affected now."),
        { Kind: IncidentKind.Failure } => new(Tone.Warning, Shape.Triangle, "Open", "A problem is still active."),
        _ => new(Tone.Busy, Shape.Half, "Open", "Planned work is in progress."),
    };

    public static Appearance OfProblem(VerdictLevel level, DateTimeOffset? end) =>
        end is null ? VerdictAppearance.Of(level) with { Text = "Active" } : Ended;

    public static Appearance OfOutage(DateTimeOffset? end) =>
        end is null ? new(Tone.Bad, Shape.Cross, "Ongoing", "Clients get errors or no response.") : Ended;

    public static (string Name, string Meaning) Severity(EventSeverity severity) => (
        ProgressAppearance.Of(severity).Text,
        severity switch
        {
            EventSeverity.Critical => "An outage of 3 s or more, or two owners of one address.",
            EventSeverity.Error => "An outage of less than 3 s, or one that will come unless an operator acts.",
            EventSeverity.Warning => "No outage was detected.",
            EventSeverity.Info => "Planned work.",
        });

    public static string Name(IncidentKind kind) => kind switch
    {
        IncidentKind.Failure => "Failure",
        IncidentKind.Maintenance => "Planned maintenance",
        IncidentKind.Switchover => "Planned switchover",
        IncidentKind.Drill => "Drill",
    };

    private static bool AffectsClients(Incident incident) => incident.Outages.Any(static outage => outage.To is null)
        || incident.Problems.Any(static part => part is { EndedAt: null, Problem.Level: VerdictLevel.Down });
}
