using Ha.Core.Driver;

namespace Ha.Core.Monitoring.Jitter;

/// <summary>Reports the measured jitter and its consequences for deadtime. Callable from any thread.</summary>
/// <param name="pauses">The stalls of this node's own loop.</param>
public sealed class JitterReader(EngineOptions options, HeartbeatGaps gaps, DelayRecord pauses, MonotonicTime begin)
{
    /// <summary>More than one false failover a month causes a warning.</summary>
    private const double MaxPerYear = 12;

    /// <summary>The measurement time needed before an extrapolation causes a warning.</summary>
    private static readonly TimeSpan MinMeasurement = TimeSpan.FromHours(1);

    /// <summary>The threshold between a delay and an outage.</summary>
    public static TimeSpan OutageFrom(TimeSpan deadtime) =>
        TimeSpan.FromTicks(Math.Max(TimeSpan.TicksPerSecond, 2 * deadtime.Ticks));

    public JitterReport Read(ClusterTime now)
    {
        var measured = now.Monotonic - begin;
        List<DelayRecord> peers = [.. Enumerable.Range(0, options.Nodes.Length).Select(gaps.Of).OfType<DelayRecord>()];
        List<DelayTail> received = [.. peers.Select(record => new DelayTail(record, options.Keepalive, record.Total))];
        var own = new DelayTail(pauses, TimeSpan.Zero, measured);
        // A local stall delays the heartbeats that peers receive.
        var longest = peers.Select(static record => record.Longest).Append(pauses.Longest + options.Keepalive).Max();
        var advised = received.Select(static tail => tail.Yearly()).Append(own.Yearly() + options.Keepalive).Max();
        var report = new JitterReport
        {
            Node = options.LocalNode,
            At = now.Wall,
            MeasuredSeconds = (long)measured.TotalSeconds,
            KeepaliveMs = (long)options.Keepalive.TotalMilliseconds,
            DeadtimeMs = (long)options.Deadtime.TotalMilliseconds,
            SafeDeadtimeMs = Deadtime(longest),
            FalseFailoversPerYear = PerYear(received, own),
            AdvisedDeadtimeMs = Round(Deadtime(advised > longest ? advised.Value : 2 * longest)),
            Gaps = [.. Enumerable.Range(0, options.Nodes.Length).SelectMany(GapsOf)],
            Pauses = pauses.Read(),
        };
        return report.FalseFailoversPerYear > MaxPerYear && (longest > options.Deadtime || measured >= MinMeasurement)
            ? report with { Warning = Warn(report) } : report;
    }

    /// <summary>The heartbeat totals of each peer that has sent one.</summary>
    public ImmutableArray<HeartbeatCounters> ReadCounters(MonotonicTime now) =>
        [.. gaps.Tallies.Zip(options.Nodes, (tally, node) => tally.Read(node, now)).OfType<HeartbeatCounters>()];

    /// <summary>The estimate has at most two significant digits.</summary>
    public static string FormatFrequency(double perYear) => perYear < 0.1 ? "less than once in ten years"
        : perYear < 1 ? $"once in {1 / perYear:0} years"
        : perYear < 1.5 ? "once a year" : $"{Round((long)perYear):N0} times a year";

    private static string Warn(JitterReport report) =>
        $"deadtime {report.DeadtimeMs}ms is too short: {report.Node} has measured heartbeat gaps of up to "
            + $"{TimeText.Milliseconds(TimeSpan.FromMilliseconds(report.SafeDeadtimeMs))}, so a healthy node would be "
            + $"declared unreachable {FormatFrequency(report.FalseFailoversPerYear!.Value)}. Set "
            + $"'deadtime {report.AdvisedDeadtimeMs}ms' in ha.cf on all nodes, or run 'ha-agent jitter' to find the "
            + "source of the delays";

    // A local stall delays received and sent heartbeats alike, so such a failover is counted once.
    private double? PerYear(List<DelayTail> received, DelayTail own)
    {
        List<double> known = [.. received.Select(tail => tail.PerYear(options.Deadtime)).OfType<double>()];
        double? others = known.Count == 0 ? null : known.Sum();
        return new[] { others, own.PerYear(options.Deadtime - options.Keepalive) }.Max();
    }

    private IEnumerable<HeartbeatGapsOfNode> GapsOf(int node)
    {
        if (gaps.Of(node) is not { } all) yield break;
        yield return new HeartbeatGapsOfNode(options.Nodes[node], null, all.Read());
        for (var medium = 0; medium < options.Media.Length; medium++)
        {
            if (gaps.Over(node, medium) is { } one)
                yield return new HeartbeatGapsOfNode(options.Nodes[node], options.Media[medium], one.Read());
        }
    }

    // ha.cf requires more than twice keepalive.
    private long Deadtime(TimeSpan silence) => (long)Math.Ceiling(Math.Max(
        silence.TotalMilliseconds, (2 * options.Keepalive).TotalMilliseconds + 1));

    private static long Round(long number)
    {
        long unit = 1;
        while (number / unit >= 100) unit *= 10;
        return (number + unit - 1) / unit * unit;
    }
}
