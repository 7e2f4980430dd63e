using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <param name="KnownAs">The id under which the receiver knows the incident: its own, or a merged one.</param>
internal sealed record IncidentAlert(AlertStage Stage, Incident Incident, string KnownAs)
{
    /// <summary>Whether it escalates because an outage begins after an alert has reported the recovery.</summary>
    public bool IsRelapse { get; init; }

    /// <summary>The start of the first fault after the last alert, if that is what this one reports.</summary>
    public DateTimeOffset? FurtherFaultAt { get; init; }

    public EventSeverity Severity => Incident.AlertSeverity ?? Incident.Severity;

    /// <summary>The same on every node and in every attempt.</summary>
    public string MessageId => $"{KnownAs}/{StageName}" + (Stage != AlertStage.Escalated ? ""
        : FurtherFaultAt is { } at ? $"/fault-{at.ToUnixTimeMilliseconds()}"
        : IsRelapse ? "/relapse" : $"/{SeverityName}");

    public string StageName => Stage.ToString().ToLowerInvariant();

    public string SeverityName => Severity.ToString().ToLowerInvariant();

    /// <summary>The alerts that a receiver lacks. Those of one incident must be delivered in this order.</summary>
    /// <param name="delivered">The receiver's ledger entry for an incident id.</param>
    /// <param name="since">An incident that ended before this time is not opened.</param>
    /// <param name="isSilenced">Whether only the resolution of a delivered alert is due.</param>
    public static IEnumerable<IncidentAlert> Due(Incident incident, WebhookRow receiver,
        Func<string, LedgerEntry?> delivered, DateTimeOffset since, DateTimeOffset now, bool isSilenced = false)
    {
        if (now - incident.EndedAt > LedgerEntry.MaxAlertAge) yield break;
        var sent = incident.MergedIds.Prepend(incident.Id).Select(delivered).OfType<LedgerEntry>().ToList();
        var open = sent.Where(static entry => !entry.IsResolved).Select(static entry => entry.Subject).ToList();
        var isPager = receiver.Format == WebhookFormat.Pagerduty;
        // An incident keeps its alert severity when another side of a partition refutes its only outage.
        var isRefuted = incident.Problems.IsEmpty && incident.Outages.IsEmpty;
        var isWanted = !isRefuted && !isSilenced && incident.AlertSeverity >= receiver.MinimumSeverity
            && (!isPager || incident is { Kind: IncidentKind.Failure, AlertSeverity: > EventSeverity.Info });
        // One side of a partition may have resolved its part of an incident that continues.
        var isNew = sent.Count == 0 ? incident.EndedAt is null || incident.EndedAt >= since
            : open.Count == 0 && incident.EndedAt is null && delivered(incident.Id) is null;

        if (isWanted && isNew)
        {
            open.Add(incident.Id);
            yield return new(AlertStage.Opened, incident, incident.Id);
        }
        else if (isWanted && open.Count > 0 && sent.All(entry => entry.Severity < incident.AlertSeverity))
        {
            yield return new(AlertStage.Escalated, incident, open[0]);
        }
        else if (isWanted && open.Count > 0 && HasOpenOutage(incident)
            && delivered(RecoveryOf(open[0])) is { IsResolved: false })
        {
            yield return new(AlertStage.Escalated, incident, open[0]) { IsRelapse = true };
        }
        else if (isWanted && open.Count > 0 && FurtherFault.In(incident).FirstOrDefault(IsUnreported) is { } fault)
        {
            yield return new(AlertStage.Escalated, incident, open[0]) { FurtherFaultAt = fault.StartedAt };
        }

        if (!incident.IsClosed) yield break;
        // PagerDuty has one alert for each id that was triggered. Other receivers need one resolution for all.
        foreach (var id in isPager ? open : open.Take(1)) yield return new(AlertStage.Resolved, incident, id);

        bool IsUnreported(FurtherFault further) => further.Severity >= receiver.MinimumSeverity
            && now - further.StartedAt >= further.Delay && sent.All(entry => entry.SentAt() < further.StartedAt);
    }

    /// <summary>The ledger entries that record the delivery of this alert.</summary>
    public IEnumerable<LedgerEntry> EntriesFor(WebhookRow receiver, DateTimeOffset now)
    {
        var isResolved = Stage == AlertStage.Resolved;
        var ids = isResolved && receiver.Format != WebhookFormat.Pagerduty
            ? Incident.MergedIds.Add(Incident.Id) : [KnownAs];
        return ids.Select(id => new LedgerEntry(receiver.Id, id, now + LedgerEntry.IncidentLifetime)
        {
            Severity = Severity, IsResolved = isResolved,
        }).Concat(IsRelapse || ReportsRecovery()
            ? [new(receiver.Id, RecoveryOf(KnownAs), now + LedgerEntry.IncidentLifetime) { IsResolved = IsRelapse }]
            : []);
    }

    private static string RecoveryOf(string incident) => $"{incident}/recovery";

    private static bool HasOpenOutage(Incident incident) => incident.Outages.Any(static outage => outage.To is null);

    // A lasting relapse would escalate any lower severity.
    private bool ReportsRecovery() => Incident is { IsClosed: false, Outages.IsEmpty: false }
        && Severity == EventSeverity.Critical && !HasOpenOutage(Incident);
}

/// <summary>What an alert reports about an incident. The names are part of the signed payload.</summary>
internal enum AlertStage
{
    Opened,
    Escalated,
    Resolved,
}
