namespace Ha.Api.Incidents;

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
        var vips = VirtualIps.Of(Cluster);
        var archive = Archive.With(Recent, vips.Select(static vip => vip.Address), At);
        var outages = Outages.ByAddress(Incidents());
        return new(At, [.. vips.Select(vip => Of(vip.Address, vip.Group, [.. outages[vip.Address]]))]);

        AddressAvailability Of(string address, string group, List<ServiceOutage> own)
        {
            var recordedFrom = archive.RecordedFrom(address, own.Min(static outage => (DateTimeOffset?)outage.From));
            return new(address, group, Period(1), Period(30), Period(365));

            AvailabilityPeriod Period(int days) =>
                Outages.Availability(own, new[] { At.AddDays(-days), recordedFrom ?? At }.Max(), At);
        }
    }
}
