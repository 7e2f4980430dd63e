using Ha.Core.Contracts;
using Ha.Lab.Reporting;

namespace Ha.Lab.Troubles;

/// <summary>Applies the rules for health, incidents and alerts to the faults of one cluster.</summary>
/// <param name="reports">What the cluster reports.</param>
/// <param name="clients">The cluster's clients.</param>
/// <param name="pauses">The stalls of this machine.</param>
internal sealed class ReportingRules(
    ClusterReports reports, IReadOnlyList<ReportedClient> clients, MachinePauses pauses)
{
    /// <summary>An incident can begin before its cause, at the last probe that succeeded.</summary>
    private const double LeadSeconds = 2;

    /// <summary>A stall of the machine that, added to a keepalive, reaches the deadtime. It is a fault too.</summary>
    private const double HarmfulStallSeconds = 0.3;

    /// <summary>An incident closes 10 s after its end, and a delivery that a fault has blocked takes up to 20 s.
    /// </summary>
    private static readonly TimeSpan SettleTimeout = TimeSpan.FromSeconds(35);

    /// <summary>A fault within this time could continue the last outage of a service.</summary>
    private static readonly TimeSpan RelapseTime = TimeSpan.FromSeconds(10);

    private readonly List<Period> disturbances = [];

    // These are checked again after each later fault, which must not cause their alerts to be repeated.
    private readonly Dictionary<string, Incident> alerted = [];

    /// <summary>Waits until the cluster is healthy and can send alerts.</summary>
    /// <returns>What prevents that; empty if the fault can begin.</returns>
    internal IReadOnlyList<string> Prepare(bool isHarmless)
    {
        // A fault may have destroyed the receiver's settings on all nodes.
        reports.EnsureReceiver();
        // An incident that is not closed yet would absorb, and so hide, a false alarm.
        var problems = Settle(() => CheckRecovery(reports.Incidents, mustBeClosed: isHarmless));
        if (disturbances.Count == 0) disturbances.Add(new Period(DateTimeOffset.MinValue, DateTimeOffset.UtcNow));
        return problems;
    }

    /// <summary>Returns the violations for a fault from which the cluster has recovered.</summary>
    /// <param name="isHarmless">Whether it must raise nothing above info.</param>
    /// <param name="tolerance">The seconds by which its reports may deviate beyond the rules' limits.</param>
    /// <param name="from">When it began, by <see cref="LabClock"/>.</param>
    internal IReadOnlyList<string> Check(bool isHarmless, double tolerance, long from)
    {
        List<(ReportedClient Client, ClientRecord Record)> Records() => [.. clients.Select(client =>
            (client, ClientRecord.Of(client.Probe, from, period => tolerance + pauses.Delay(period))))];

        // Only a long outage waits for its resolution. That also keeps the next fault from reopening its incident.
        var violations = Settle(() => CheckIncidents(Records()));
        if (violations.Count == 0)
        {
            var incidents = reports.Incidents;
            foreach (var incident in Records().SelectMany(of => OfLongOutages(of.Record, of.Client.Of(incidents))))
                alerted[incident.Id] = incident;
            violations = Settle(() =>
                alerted.Values.SelectMany(one => AlertRule.Check(one, reports.Alerts, reports.Health.Periods)));
        }

        if (!isHarmless)
            disturbances.Add(new Period(LabClock.ToUtc(from).AddSeconds(-LeadSeconds), DateTimeOffset.UtcNow));
        var raised = reports.Incidents.Values.SelectMany(list => list)
            .Concat(reports.Alerts.Select(alert => alert.Incident));
        return [.. Records().SelectMany(of => CheckHealth(of.Client, of.Record).Select(of.Client.Label)), .. violations,
            .. AlertRule.CheckQuiet(raised, WasDisturbed)];
    }

    /// <summary>The same for faults that overlap, whose outages need not have one incident each.</summary>
    /// <param name="tolerance">The seconds by which the record of a service may deviate.</param>
    internal List<string> CheckOverlapping(long from, Func<string, double> tolerance) => Settle(() =>
    {
        var incidents = reports.Incidents;
        return clients.SelectMany(client => OverlapRule
                .Check(client, from, incidents, period => tolerance(client.Service!) + pauses.Delay(period))
                .Select(client.Label))
            .Concat(CheckRecovery(incidents, mustBeClosed: false));
    });

    // The health of the whole cluster also counts faults that its one client does not notice.
    private IEnumerable<string> CheckHealth(ReportedClient client, ClientRecord record)
    {
        var health = client.Of(reports.Health.Periods);
        return HealthRule.Check(record, health)
            .Concat(client.Service is null ? [] : HealthRule.CheckFalseAlarms(record, health));
    }

    private IEnumerable<string> CheckIncidents(List<(ReportedClient Client, ClientRecord Record)> records)
    {
        var incidents = reports.Incidents;
        return records.SelectMany(of => IncidentRule.Check(of.Record, of.Client.Of(incidents))
                .Concat(CheckAlerting(of.Client, OfLongOutages(of.Record, of.Client.Of(incidents))))
                .Select(of.Client.Label))
            .Concat(CheckRecovery(incidents, mustBeClosed: records.Exists(of => of.Record.LongOutages.Any())));
    }

    private static IEnumerable<string> CheckAlerting(ReportedClient client, IEnumerable<Incident> ofLongOutages) =>
        from incident in ofLongOutages
        where client.Service is { } service
            && !(incident.AlertSeverity == EventSeverity.Critical && incident.Services.Contains(service))
        select $"incident {incident.Id} is not critical, or does not name the service";

    private IEnumerable<string> CheckRecovery(
        IReadOnlyDictionary<string, IReadOnlyList<Incident>> incidents, bool mustBeClosed)
    {
        if (!reports.Health.AllReport(health => health.Level == VerdictLevel.Well))
            yield return $"health is not OK on every node: {string.Join("; ", reports.Health.Current)}";
        foreach (var (node, list) in incidents)
        {
            foreach (var open in list.Where(incident => mustBeClosed ? !IsOver(incident) : incident.EndedAt is null))
                yield return $"{node}: incident {open.Id} is still open: {open.Title}";
        }
    }

    private static bool IsOver(Incident incident) => incident.IsClosed
        || (AlertRule.AwaitsRelapse(incident) && DateTimeOffset.UtcNow - incident.EndedAt > RelapseTime);

    private bool WasDisturbed(DateTimeOffset at) => disturbances.Exists(period => period.Contains(at))
        || pauses.Seconds(new Period(at.AddSeconds(-LeadSeconds), at.AddSeconds(LeadSeconds))) > HarmfulStallSeconds;

    private List<string> Settle(Func<IEnumerable<string>> check)
    {
        var from = LabClock.Now;
        List<string> violations;
        while ((violations = [.. check()]).Count > 0 && LabClock.Milliseconds(from, LabClock.Now) / 1000
            < SettleTimeout.TotalSeconds + pauses.Seconds(from, LabClock.Now))
            LabClock.Pause(ClusterReports.PollInterval);
        return violations;
    }

    private static IEnumerable<Incident> OfLongOutages(
        ClientRecord client, IReadOnlyDictionary<string, IReadOnlyList<Incident>> incidents) =>
        client.LongOutages.SelectMany(outage => IncidentRule.During(outage, incidents.Values.First()));
}
