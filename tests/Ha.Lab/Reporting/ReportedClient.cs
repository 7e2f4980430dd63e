using Ha.Core.Contracts;
using Ha.Lab.Probing;

namespace Ha.Lab.Reporting;

/// <summary>A client, and the part of the cluster's reports that concerns it.</summary>
/// <param name="Service">The load-balanced service that it uses; null if it uses the cluster as a whole.</param>
internal sealed record ReportedClient(Probe Probe, string? Service = null)
{
    /// <summary>The health record with the state of the client's service as its level.</summary>
    internal IReadOnlyList<HealthPeriod> Of(IReadOnlyList<HealthPeriod> health) => Service is null ? health
        : [.. health.Select(report => report with
        {
            Level = report.Services.GetValueOrDefault(Service) switch
            {
                ServiceState.Down => VerdictLevel.Down,
                ServiceState.Online => VerdictLevel.Well,
                _ => VerdictLevel.Unknown,
            },
        })];

    /// <summary>
    /// The incidents with only the outages of the client's service and of its virtual IP. A failover during the
    /// service's outage is an incident of its own, so short outages are omitted.
    /// </summary>
    internal IReadOnlyDictionary<string, IReadOnlyList<Incident>> Of(
        IReadOnlyDictionary<string, IReadOnlyList<Incident>> incidents) => Service is null ? incidents
        : incidents.ToDictionary(static node => node.Key, IReadOnlyList<Incident> (node) =>
        [
            .. node.Value.Select(incident => incident with
            {
                Outages = incident.Outages.RemoveAll(outage => (outage.Service ?? Service) != Service
                    || (outage.To - outage.From)?.TotalSeconds <= ClientRecord.LongOutageSeconds),
            }),
        ]);

    /// <summary>Prefixes a violation with the service.</summary>
    internal string Label(string violation) => Service is null ? violation : $"service {Service}: {violation}";
}
