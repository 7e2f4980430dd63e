using Ha.Api.Monitoring.Incidents;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>The metrics that follow from incidents. Writing them waits for neither the agent nor the disk.</summary>
internal sealed class IncidentMetrics(IncidentFeed feed, IncidentArchive archive, TimeProvider clock)
{
    private readonly OutageHistogram outages = new(archive.StartedAt);

    public void WriteOutages(MetricsText text, ClusterSnapshot? cluster)
    {
        if (cluster is null) return;
        // Without the agent's list, an ongoing outage would look as if it had ended.
        outages.Write(text, [.. VirtualIps.Of(cluster).Select(static vip => vip.Address)],
            feed.Current is { } recent ? archive.Content.View(recent) : [], clock.GetUtcNow());
    }

    public void WriteAvailability(MetricsText text, ClusterSnapshot cluster)
    {
        if (cluster.Services.IsEmpty || feed.Current is not { } recent) return;
        text.Family("ha_service_availability_ratio",
            "Share of the period without an unplanned outage of the service, as in GET /api/v1/availability.");
        foreach (var (service, day, month, year) in
            new ArchiveReading(archive.Content, recent, cluster, clock.GetUtcNow()).Availability().Services)
        {
            foreach (var (name, period) in new[] { ("24h", day), ("30d", month), ("365d", year) })
                text.Value(period.Percent / 100, ("service", service), ("period", name));
        }
    }

    public void WriteOpenIncidents(MetricsText text)
    {
        if (feed.Current is not { } recent) return;
        text.Family("ha_incidents_open", "Number of open incidents, as returned by GET /api/v1/incidents.");
        foreach (var severity in Enum.GetValues<EventSeverity>())
        {
            foreach (var kind in Enum.GetValues<IncidentKind>().Where(static kind => kind != IncidentKind.Switchover))
            {
                text.Value(
                    recent.Incidents.Count(incident =>
                        incident.EndedAt is null && incident.Severity == severity && incident.Kind == kind),
                    ("severity", MetricsText.Word(severity)), ("kind", MetricsText.Word(kind)));
            }
        }
    }
}
