using Ha.Api.Alerts.Silences;
using Ha.Core.Contracts;

namespace Ha.Api.Alerts.Webhooks;

/// <summary>
/// What fires for one receiver: its incidents, each with its severity, its active problems and whether an outage
/// lasts. The difference from the ledger is what the receiver lacks.
/// </summary>
/// <param name="Since">An incident that ended before this time is not opened.</param>
internal sealed record FiringSet(
    WebhookRow Receiver, ImmutableArray<Incident> Incidents, DateTimeOffset Since, DateTimeOffset Now)
{
    /// <summary>A further problem fires at this age, because the warnings of a recovery end earlier.</summary>
    private static readonly TimeSpan ProblemAge = TimeSpan.FromSeconds(30);

    public ImmutableArray<Silence> Silences { get; init; } = [];

    /// <summary>The nodes that are not members. They may have incidents that this node lacks.</summary>
    public ImmutableArray<string> AbsentNodes { get; init; } = [];

    private bool IsPager => Receiver.Format == WebhookFormat.Pagerduty;

    /// <summary>Whether people read the messages, and no program that tracks each incident.</summary>
    private bool IsGrouped => !IsPager && Receiver.Format != WebhookFormat.Signed;

    /// <summary>The messages that the receiver lacks, in the order of their delivery.</summary>
    /// <param name="ledger">The receiver's entries.</param>
    public List<AlertGroup> Due(IReadOnlyList<LedgerEntry> ledger)
    {
        var sent = ledger.ToLookup(static entry => entry.IncidentId());
        var changes = Changes(Incidents, sent);
        if (!IsGrouped || changes.Count == 0) return changes.ConvertAll(static alert => new AlertGroup([alert]));

        // Services notice the loss of a shared server one after the other, and a critical alert cannot wait for all.
        if (changes.Exists(static alert => alert.IsUrgent && IsOfService(alert.Incident)))
        {
            changes = Changes([.. Incidents.Select(static incident =>
                IsOfService(incident) && IncidentAlert.HasOpenOutage(incident)
                    ? incident with { AlertSeverity = EventSeverity.Critical } : incident)], sent);
        }

        var unchanged = Incidents.Where(incident => !incident.IsClosed
            && IdsOf(incident).SelectMany(id => sent[id]).Any(static entry => !entry.IsResolved)
            && !changes.Exists(alert => alert.Incident.Id == incident.Id));
        return [new([.. changes]) { IsShared = true, StillFiring = [.. unchanged] }];
    }

    public static IEnumerable<string> IdsOf(Incident incident) => incident.MergedIds.Prepend(incident.Id);

    private static bool IsOfService(Incident incident) =>
        incident.Subject?.StartsWith("service/", StringComparison.Ordinal) == true;

    private List<IncidentAlert> Changes(ImmutableArray<Incident> incidents, ILookup<string, LedgerEntry> sent)
    {
        var recorded = incidents.SelectMany(IdsOf).ToHashSet();
        return
        [
            .. incidents.OrderBy(static incident => incident.StartedAt)
                .SelectMany(incident => Changes(incident, [.. IdsOf(incident).SelectMany(id => sent[id])])),
            .. sent.Where(same => !recorded.Contains(same.Key)).SelectMany(static same => same)
                .OrderBy(static entry => entry.Subject, StringComparer.Ordinal)
                .Select(Orphaned).OfType<IncidentAlert>(),
        ];
    }

    private IEnumerable<IncidentAlert> Changes(Incident incident, List<LedgerEntry> sent)
    {
        var open = sent.FindAll(static entry => !entry.IsResolved);
        var keys = open.ConvertAll(static entry => entry.Subject);
        if (open.Count > 0)
        {
            if (Escalation(incident, open[0].IncidentId(), sent) is { } worse && Fires(incident)) yield return worse;
        }
        // One side of a partition may have resolved its part of an incident that continues.
        else if ((incident.EndedAt is null || (sent.Count == 0 && incident.EndedAt >= Since))
            && IdsOf(incident).FirstOrDefault(id => !sent.Exists(entry => entry.Subject == id)) is { } unused
            && Fires(incident))
        {
            keys.Add(unused);
            yield return new(AlertStage.Opened, incident, unused);
        }

        if (!incident.IsClosed) yield break;
        foreach (var key in IsPager ? keys : keys.Take(1)) yield return new(AlertStage.Resolved, incident, key);
    }

    private IncidentAlert? Escalation(Incident incident, string knownAs, List<LedgerEntry> sent)
    {
        var alert = new IncidentAlert(AlertStage.Escalated, incident, knownAs);
        if (sent.TrueForAll(entry => entry.Severity < incident.AlertSeverity)) return alert;
        if (incident.Kind != IncidentKind.Failure || sent.TrueForAll(static entry => entry.Parts is null)) return null;

        var named = sent.SelectMany(static entry => entry.SplitParts()).ToHashSet();
        // The problems during an outage are its consequences, unless they outlast it.
        if (IncidentAlert.HasOpenOutage(incident))
        {
            return alert.IsUrgent && !named.Contains(IncidentAlert.LastingOutage)
                ? alert with { IsRelapse = true } : null;
        }

        return incident.Problems.Index()
            .Where(part => Fires(part.Item) && !named.Contains(IncidentAlert.PartOf(part.Item.Problem)))
            .Select(part => alert with { NewProblem = part.Index }).FirstOrDefault();
    }

    private bool Fires(IncidentProblem entry) => entry is { EndedAt: null, Problem.IsPlanned: false }
        && Now - entry.StartedAt >= ProblemAge
        && Receiver.MinimumSeverity <= (entry.Problem.Level == VerdictLevel.Down ? EventSeverity.Critical
            : entry.Problem.IsUrgent ? EventSeverity.Error : EventSeverity.Warning);

    private bool Fires(Incident incident) => incident.AlertSeverity >= Receiver.MinimumSeverity
        && Now - (incident.EndedAt ?? Now) <= LedgerEntry.MaxAlertAge
        // An incident keeps its alert severity when another side of a partition refutes its only outage.
        && !(incident.Problems.IsEmpty && incident.Outages.IsEmpty)
        && (!IsPager || incident is { Kind: IncidentKind.Failure, AlertSeverity: > EventSeverity.Info })
        && !SilenceRules.Hold(Silences, incident, Now) && !(IsGrouped && IsBehindDeadAddresses(incident));

    // The outage of an address stands for the incidents of its services, unless they outlast it.
    private bool IsBehindDeadAddresses(Incident incident)
    {
        if (!IsOfService(incident) || incident.Addresses.IsEmpty) return false;
        var end = incident.EndedAt ?? Now;
        return !incident.Addresses.Except(Incidents.Where(static other => other.AlertSeverity == EventSeverity.Critical)
            .SelectMany(static other => other.Outages)
            .Where(outage => outage.From <= end && (outage.To is null || end <= outage.To))
            .SelectMany(static outage => outage.Addresses)).Any();
    }

    // The agent of the sender runs, and neither it nor another one has the incident.
    private IncidentAlert? Orphaned(LedgerEntry entry) =>
        entry.Opening is not { } opening || AbsentNodes.Contains(opening.Sender) ? null
            : new(AlertStage.Resolved, new()
            {
                Id = entry.IncidentId(), Subject = opening.Subject, Kind = opening.Kind, Title = opening.Title,
                Severity = entry.Severity, AlertSeverity = entry.Severity, StartedAt = opening.StartedAt,
                EndedAt = Now, IsClosed = true,
            }, entry.Subject);
}
