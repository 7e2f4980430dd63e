using Ha.Core.Contracts;

namespace Ha.Lab.Reporting;

/// <summary>
/// Every node lists the same single incident for a long outage, with the right duration, and no incident claims a long
/// outage that the client did not have.
/// </summary>
internal static class IncidentRule
{
    /// <summary>The cluster's probe interval of 1 s, at each end of an outage.</summary>
    private const double PrecisionSeconds = 2;

    /// <summary>Returns the violations.</summary>
    /// <param name="client">The client's record.</param>
    /// <param name="incidents">The incidents that each node lists, by node name.</param>
    internal static IEnumerable<string> Check(
        ClientRecord client, IReadOnlyDictionary<string, IReadOnlyList<Incident>> incidents)
    {
        // The cluster's probes can miss a short return of the service, so such outages may be reported as one.
        var spans = Period.Join(client.Outages, PrecisionSeconds);
        foreach (var outage in client.LongOutages)
        {
            var found = incidents.ToDictionary(node => node.Key, node => During(outage, node.Value));
            if (found.Values.Any(list => list.Count != 1) || found.Values.DistinctBy(list => list[0].Id).Count() != 1)
            {
                yield return $"expected one incident for the outage of {outage}, but found " + string.Join(", ",
                    found.Select(node => $"[{string.Join(' ', node.Value.Select(one => one.Id))}] on {node.Key}"));
                continue;
            }
            var span = spans.First(candidate => candidate.Contains(outage.From));
            foreach (var (node, list) in found)
                if (CheckDuration(client, span, list[0]) is { } violation) yield return $"{node}: {violation}";
        }

        foreach (var (node, list) in incidents)
        {
            foreach (var violation in list.SelectMany(incident => CheckClaims(client, spans, incident)))
                yield return $"{node}: {violation}";
        }
    }

    /// <summary>The incidents that have an outage during a period, without the records of switchovers.</summary>
    internal static List<Incident> During(Period period, IEnumerable<Incident> incidents) =>
    [
        .. incidents.Where(incident =>
            incident.Kind != IncidentKind.Switchover && Outages(incident, period.To).Any(period.Overlaps)
            && !IsShutdownBefore(period, incident)),
    ];

    // The shutdown of the last node is planned, and the time without a node is a failure of its own.
    private static bool IsShutdownBefore(Period period, Incident incident) => incident.Kind == IncidentKind.Maintenance
        && incident.Outages.All(outage => outage.To <= period.From.AddSeconds(PrecisionSeconds));

    private static string? CheckDuration(ClientRecord client, Period span, Incident incident)
    {
        var reported = Outages(incident, client.Period.To).Where(span.Overlaps).Sum(outage => outage.Seconds);
        var tolerance = client.Tolerance(span);
        var min = client.LongOutages.Where(span.Overlaps).Sum(outage => outage.Seconds - PrecisionSeconds) - tolerance;
        var max = span.Seconds + PrecisionSeconds + tolerance;
        return reported >= min && reported <= max ? null
            : $"incident {incident.Id} reports {reported:0.0} s for the outage of {span} "
                + $"(limits {min:0.0} to {max:0.0} s)";
    }

    private static IEnumerable<string> CheckClaims(ClientRecord client, List<Period> spans, Incident incident) =>
        from claim in Outages(incident, client.Period.To)
        where claim.Seconds > ClientRecord.LongOutageSeconds && claim.Overlaps(client.Period)
        let served = claim.Seconds - spans.Sum(span => span.Within(claim).Seconds)
        where served > PrecisionSeconds + client.Tolerance(claim)
        select $"incident {incident.Id} reports an outage of {claim}, in which the client was served for "
            + $"{served:0.0} s";

    private static IEnumerable<Period> Outages(Incident incident, DateTimeOffset now) =>
        incident.Outages.Select(outage => new Period(outage.From, outage.To ?? now));
}
