using Ha.Api.Infrastructure.Storage;
using Ha.Api.Monitoring.Incidents;
using Ha.Core.Contracts;

namespace Ha.Api.Monitoring.Metrics;

/// <summary>
/// The durations of the outages that ended while this process ran. An outage is recognized by its time and not by its
/// incident, so a revision or a merge does not count it again.
/// </summary>
internal sealed class OutageHistogram(DateTimeOffset startedAt)
{
    /// <summary>An outage can still grow while its incident can reopen.</summary>
    public static readonly TimeSpan SettleTime = TimeSpan.FromSeconds(10);

    private const int MaxRemembered = 256;
    private static readonly double[] Bounds = [0.05, 0.1, 0.25, 0.5, 1, 3, 5, 10, 30, 60, 300, 900, 3600];

    private readonly Lock gate = new();
    private Dictionary<string, AddressSeries> addresses = [];
    private DateTimeOffset writtenAt = startedAt;

    /// <summary>Counts the outages that have settled, and writes the series of the given virtual IPs.</summary>
    public void Write(MetricsText text, IReadOnlyList<string> vips, IEnumerable<Incident> incidents, DateTimeOffset now)
    {
        var outages = Outages.ByAddress(incidents);
        text.Histogram("ha_outage_duration_seconds",
            "Duration of the outages of the virtual IP, in seconds. An outage counts 10 s after its end.");
        lock (gate)
        {
            addresses = vips.ToDictionary(static vip => vip, vip => addresses.GetValueOrDefault(vip) ?? new(writtenAt));
            writtenAt = now;
            foreach (var (address, series) in addresses)
            {
                series.Count([.. outages[address]], now);
                text.Distribution(series.Unplanned, ("address", address), ("planned", "false"));
                text.Distribution(series.Planned, ("address", address), ("planned", "true"));
            }
        }
    }

    private sealed class AddressSeries(DateTimeOffset createdAt)
    {
        private readonly Queue<OutageSpan> counted = new();
        private DateTimeOffset countsAfter = createdAt;

        public Distribution Unplanned { get; } = new(Bounds);

        public Distribution Planned { get; } = new(Bounds);

        public void Count(List<ServiceOutage> outages, DateTimeOffset now)
        {
            // Time in which a planned and an unplanned outage overlap is unplanned, as in the availability.
            foreach (var span in Outages.Union(outages, DateTimeOffset.MinValue, now))
            {
                if (span.To <= countsAfter || now - span.To < SettleTime) continue;
                if (counted.Any(earlier => earlier.Overlap(span) > TimeSpan.Zero)) continue;
                var failures = Outages.Union(outages.Where(static outage => !outage.IsPlanned), span.From, span.To);
                foreach (var failure in failures) Unplanned.Add(failure.Length.TotalSeconds);
                var planned = failures.Aggregate(span.Length, static (rest, failure) => rest - failure.Length);
                if (planned > TimeSpan.Zero) Planned.Add(planned.TotalSeconds);
                counted.Enqueue(span);
                if (counted.Count > MaxRemembered && counted.Dequeue().To is var end && end > countsAfter)
                    countsAfter = end;
            }
        }
    }
}
