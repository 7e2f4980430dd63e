using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>What this node knows about incidents at one moment.</summary>
/// <param name="Archive">The archive, which may not contain the agent's latest report yet.</param>
/// <param name="Recent">The incidents that the agent retains.</param>
/// <param name="At">The present or, if the agent is not reporting, the time of its last report.</param>
internal sealed record ArchiveReading(
    ArchiveContent Archive, RecentIncidents Recent, ClusterSnapshot Cluster, DateTimeOffset At)
{
    /// <summary>All incidents, newest first.</summary>
    public List<Incident> Incidents() => Archive.View(Recent);

    /// <summary>The incident with this id, or the one that it was merged into; null if there is none.</summary>
    public Incident? Find(string id)
    {
        var all = Incidents();
        return all.Find(incident => incident.Id == id) ?? all.Find(incident => incident.MergedIds.Contains(id));
    }

    public Availability Availability()
    {
        var (archive, incidents) = (Archive.With(Recent, ObservationStart.IdsOf(Cluster), At), Incidents());
        var (ofAddress, ofService) = (Outages.ByAddress(incidents), Outages.ByService(incidents, Cluster));
        var evictedUntil = archive.EvictedUntil();
        return new(At, [.. VirtualIps.Of(Cluster).Select(vip => OfAddress(vip.Address, vip.Group))])
        {
            Services = [.. Cluster.Services.Select(OfService)],
        };

        AddressAvailability OfAddress(string address, string group)
        {
            List<ServiceOutage> outages = [.. ofAddress[address]];
            var period = Periods(address, outages, outages);
            return new(address, group, period(1), period(30), period(365));
        }

        // The earlier outages of its address are not those of a new service.
        ServiceAvailability OfService(ServiceSnapshot service)
        {
            var outages = ofService(service);
            var period = Periods(ObservationStart.IdOf(service), outages,
                outages.Where(static outage => outage.Service is not null));
            return new(service.Id, period(1), period(30), period(365));
        }

        Func<int, AvailabilityPeriod> Periods(string id, List<ServiceOutage> outages, IEnumerable<ServiceOutage> own)
        {
            var recordedFrom = archive.RecordedFrom(id, own.Min(static outage => (DateTimeOffset?)outage.From)) ?? At;
            return days =>
                Outages.Availability(outages, new[] { At.AddDays(-days), recordedFrom, evictedUntil }.Max(), At);
        }
    }
}
