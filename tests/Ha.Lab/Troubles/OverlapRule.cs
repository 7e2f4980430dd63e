using Ha.Core.Contracts;
using Ha.Lab.Reporting;

namespace Ha.Lab.Troubles;

/// <summary>Each node's outages of a service and its virtual IP are together those of its client.</summary>
internal static class OverlapRule
{
    /// <summary>Three of the client's intervals.</summary>
    private const double MinOutageMs = 300;

    /// <param name="from">When the faults began, by <see cref="LabClock"/>.</param>
    /// <param name="tolerance">The seconds by which the record of a period may deviate.</param>
    internal static IEnumerable<string> Check(ReportedClient client, long from,
        IReadOnlyDictionary<string, IReadOnlyList<Incident>> incidents, Func<Period, double> tolerance)
    {
        var real = Period.Join(client.Probe.OutagesSince(from, MinOutageMs).Select(Period.Of));
        foreach (var (node, list) in incidents)
        {
            var own = list.SelectMany(static incident => incident.Outages).Where(outage =>
                (outage.Service ?? client.Service) == client.Service && !(outage.To < LabClock.ToUtc(from))).ToList();
            var recorded = Period.Join(own.Select(PeriodOf));
            var possible = Period.Join(own.Where(static outage => outage.IsUpperBound).Select(PeriodOf).Concat(real));
            foreach (var outage in real.Where(outage => Beyond(outage, recorded) > tolerance(outage)))
                yield return $"{node} lacks {Beyond(outage, recorded):0.0} s of the outage of {outage}";
            foreach (var claim in recorded.Where(claim => Beyond(claim, possible) > tolerance(claim)))
                yield return $"{node} reports {claim} as down, of which {Beyond(claim, possible):0.0} s were served";
        }
    }

    private static Period PeriodOf(ServiceOutage outage) => new(outage.From, outage.To ?? DateTimeOffset.UtcNow);

    private static double Beyond(Period period, List<Period> others) =>
        period.Seconds - others.Sum(other => other.Within(period).Seconds);
}
