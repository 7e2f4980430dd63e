using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>One difference between what is firing and what a receiver has been sent.</summary>
/// <param name="KnownAs">
/// The id under which the receiver knows the incident: its own, a merged one, or that of an escalation to PagerDuty.
/// </param>
internal sealed record IncidentAlert(AlertStage Stage, Incident Incident, string KnownAs)
{
    /// <summary>The part that stands for a critical outage that lasts.</summary>
    public const string LastingOutage = "outage";

    /// <summary>Whether it escalates because an outage lasts that the receiver believes to be over.</summary>
    public bool IsRelapse { get; init; }

    /// <summary>If it escalates because of a problem that no alert has named, the index of that problem.</summary>
    public int? NewProblem { get; init; }

    public EventSeverity Severity => Incident.AlertSeverity ?? Incident.Severity;

    /// <summary>The same on every node and in every attempt.</summary>
    public string MessageId => $"{KnownAs}/{StageName}" + (Stage != AlertStage.Escalated ? ""
        : NewProblem is { } index ? $"/fault-{PartOf(Incident.Problems[index].Problem)}"
        : IsRelapse ? "/relapse" : $"/{SeverityName}");

    /// <summary>PagerDuty notifies no one of a known key, so each escalation has its own.</summary>
    public string PagerKey => Stage == AlertStage.Escalated ? MessageId : KnownAs;

    public string StageName => Stage.ToString().ToLowerInvariant();

    public string SeverityName => Severity.ToString().ToLowerInvariant();

    public bool IsUrgent => Stage != AlertStage.Resolved && Severity == EventSeverity.Critical;

    public static bool HasOpenOutage(Incident incident) =>
        incident.Outages.Any(static outage => outage is { To: null, IsPlanned: false });

    /// <summary>The key of a problem in the ledger. It is a hash, because an id can contain any text.</summary>
    public static string PartOf(VerdictProblem problem) => Convert.ToHexStringLower(
        SHA256.HashData(Encoding.UTF8.GetBytes(problem.Id ?? $"{problem.Code} {problem.Subject}")), 0, 6);

    /// <summary>The ledger entries that record the delivery of this alert.</summary>
    public IEnumerable<LedgerEntry> EntriesFor(WebhookRow receiver, string sender, DateTimeOffset now)
    {
        var (isPager, isResolved) = (receiver.Format == WebhookFormat.Pagerduty, Stage == AlertStage.Resolved);
        // PagerDuty needs a resolution for each key. Other receivers get one for all ids.
        IEnumerable<string> ids =
            isPager ? [KnownAs, PagerKey] : isResolved ? [Incident.Id, .. Incident.MergedIds] : [KnownAs];
        var parts = Incident.Problems.Where(static entry => entry.EndedAt is null)
            .Select(static entry => PartOf(entry.Problem))
            .Concat(IsUrgent && HasOpenOutage(Incident) ? [LastingOutage] : []);
        return ids.Distinct().Select(id => new LedgerEntry(receiver.Id, id, now + LedgerEntry.IncidentLifetime)
        {
            Severity = Severity, IsResolved = isResolved, Parts = LedgerEntry.Join(parts),
            Opening = isResolved ? null
                : new(sender, Incident.Subject, Incident.Kind, Incident.Title, Incident.StartedAt),
        });
    }
}

/// <summary>What an alert reports about an incident. The names are part of the signed payload.</summary>
internal enum AlertStage
{
    Opened,
    Escalated,
    Resolved,
}
