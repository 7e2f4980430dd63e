using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Incidents;

/// <summary>The arithmetic of outages. All functions are pure.</summary>
internal static class Outages
{
    public static ILookup<string, ServiceOutage> ByAddress(IEnumerable<Incident> incidents) => incidents
        .SelectMany(static incident => incident.Outages)
        .SelectMany(static outage => outage.Addresses, static (outage, address) => (outage, address))
        .ToLookup(static pair => pair.address, static pair => pair.outage, StringComparer.Ordinal);

    /// <summary>Finds the outages of a service: its own, and those of the virtual IPs that it has now.</summary>
    public static Func<ServiceSnapshot, List<ServiceOutage>> ByService(
        IEnumerable<Incident> incidents, ClusterSnapshot cluster)
    {
        var outages = incidents.SelectMany(static incident => incident.Outages)
            .ToLookup(static outage => outage.Service);
        // Services share addresses. An address that a resource agent manages is known only by its group.
        var ofAddress = cluster.Services.SelectMany(static service => service.Listen)
            .DistinctBy(static port => port.Address).ToDictionary(static port => port.Address, port => outages[null]
                .Where(outage => outage.Addresses.Contains(port.Address) || (outage.Addresses.IsEmpty
                    && cluster.Groups.Any(group => group.Id == outage.Group
                        && group.Resources.Any(resource => resource.Id == port.Resource)))).ToList());
        return service => [.. outages[service.Id], .. service.Addresses().SelectMany(address => ofAddress[address])];
    }

    /// <summary>
    /// The availability of one virtual IP or service in a period. Time in which a planned and an unplanned outage
    /// overlap counts as unplanned. An empty period is fully available.
    /// </summary>
    public static AvailabilityPeriod Availability(
        IReadOnlyList<ServiceOutage> outages, DateTimeOffset from, DateTimeOffset to)
    {
        if (from >= to) return new(to, 100, 0, 0, 0, 0);
        var unplanned = Union(outages.Where(static outage => !outage.IsPlanned), from, to);
        var planned = Union(outages.Where(static outage => outage.IsPlanned), from, to)
            .Select(span => span.Length - Total(unplanned.Select(span.Overlap)))
            .Where(static length => length > TimeSpan.Zero).ToList();
        var down = Total(unplanned.Select(static span => span.Length));
        return new(from, 100 * (1 - down / (to - from)), unplanned.Count, down.TotalSeconds, planned.Count,
            Total(planned).TotalSeconds);
    }

    /// <summary>
    /// The outages clipped to a period, in order, with overlapping ones joined. An ongoing outage lasts to the end of
    /// the period. Outages that only touch stay separate, because a request succeeded between them.
    /// </summary>
    public static List<OutageSpan> Union(IEnumerable<ServiceOutage> outages, DateTimeOffset from, DateTimeOffset to)
    {
        List<OutageSpan> union = [];
        var period = new OutageSpan(from, to);
        foreach (var span in outages.Select(outage => period.Intersect(new(outage.From, outage.To ?? to)))
            .Where(static span => span.Length > TimeSpan.Zero).OrderBy(static span => span.From))
        {
            if (union is not [.., var last] || span.From >= last.To) union.Add(span);
            else if (span.To > last.To) union[^1] = last with { To = span.To };
        }

        return union;
    }

    private static TimeSpan Total(IEnumerable<TimeSpan> lengths) => new(lengths.Sum(static length => length.Ticks));
}

/// <summary>A period without service. It is empty unless it ends after it begins.</summary>
internal readonly record struct OutageSpan(DateTimeOffset From, DateTimeOffset To)
{
    public TimeSpan Length => To > From ? To - From : TimeSpan.Zero;

    public OutageSpan Intersect(OutageSpan other) =>
        new(From > other.From ? From : other.From, To < other.To ? To : other.To);

    public TimeSpan Overlap(OutageSpan other) => Intersect(other).Length;
}
