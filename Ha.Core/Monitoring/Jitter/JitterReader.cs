using Ha.Core.Driver;

namespace Ha.Core.Monitoring.Jitter;

/// <summary>Says what was measured, and what it means for the deadtime. May be asked on any thread.</summary>
/// <param name="options">Names and times of ha.cf.</param>
/// <param name="gaps">Times between heartbeats of the other nodes.</param>
/// <param name="pauses">Pauses of this node's own loop.</param>
/// <param name="begin">Since when is measured.</param>
public sealed class JitterReader(EngineOptions options, HeartbeatGaps gaps, DelayRecord pauses, MonotonicTime begin)
{
    /// <summary>More false failovers than one a month are worth a warning.</summary>
    private const double MaxPerYear = 12;

    /// <summary>What was not seen but computed is worth one only after this.</summary>
    private static readonly TimeSpan Enough = TimeSpan.FromHours(1);

    /// <summary>What is no delay any more: a second at least, and twice the deadtime.</summary>
    public static TimeSpan OutageFrom(TimeSpan deadtime) =>
        TimeSpan.FromTicks(Math.Max(TimeSpan.TicksPerSecond, 2 * deadtime.Ticks));

    /// <summary>All of it.</summary>
    public JitterReport Read(ClusterTime now)
    {
        var measured = now.Monotonic - begin;
        List<DelayRecord> peers = [.. Enumerable.Range(0, options.Nodes.Length).Select(gaps.Of).OfType<DelayRecord>()];
        List<DelayTail> heard = [.. peers.Select(one => new DelayTail(one, options.Keepalive, one.Total))];
        var own = new DelayTail(pauses, TimeSpan.Zero, measured);
        // What this node does not send in time is missed by the others.
        var longest = peers.Select(static one => one.Longest).Append(pauses.Longest + options.Keepalive).Max();
        var advised = heard.Select(static one => one.Yearly()).Append(own.Yearly() + options.Keepalive).Max();
        var report = new JitterReport
        {
            Node = options.LocalNode,
            At = now.Wall,
            MeasuredSeconds = (long)measured.TotalSeconds,
            KeepaliveMs = (long)options.Keepalive.TotalMilliseconds,
            DeadtimeMs = (long)options.Deadtime.TotalMilliseconds,
            SafeDeadtimeMs = Deadtime(longest),
            FalseFailoversPerYear = PerYear(heard, own),
            AdvisedDeadtimeMs = Round(Deadtime(advised > longest ? advised.Value : 2 * longest)),
            Gaps = [.. Enumerable.Range(0, options.Nodes.Length).SelectMany(GapsOf)],
            Pauses = pauses.Read(),
        };
        return report.FalseFailoversPerYear > MaxPerYear && (longest > options.Deadtime || measured >= Enough)
            ? report with { Warning = Warn(report) } : report;
    }

    /// <summary>The heartbeat totals of each peer that has sent one.</summary>
    public ImmutableArray<HeartbeatCounters> ReadCounters(MonotonicTime now) =>
        [.. gaps.Tallies.Zip(options.Nodes, (tally, node) => tally.Read(node, now)).OfType<HeartbeatCounters>()];

    /// <summary>How often that is, in words: two digits are known at most.</summary>
    public static string Often(double perYear) => perYear < 0.1 ? "less than once in ten years"
        : perYear < 1 ? $"once in {1 / perYear:0} years"
        : perYear < 1.5 ? "once a year" : $"{Round((long)perYear):N0} times a year";

    private static string Warn(JitterReport report) =>
        $"deadtime {report.DeadtimeMs}ms is too short: {report.Node} has measured heartbeat gaps of up to "
            + $"{TimeText.Milliseconds(TimeSpan.FromMilliseconds(report.SafeDeadtimeMs))}, so a healthy node would be "
            + $"declared unreachable {Often(report.FalseFailoversPerYear!.Value)}. Set "
            + $"'deadtime {report.AdvisedDeadtimeMs}ms' in ha.cf on all nodes, or run 'ha-agent jitter' to find the "
            + "source of the delays";

    // A pause of this node delays what it hears as much as what it sends: such a failover is counted once.
    private double? PerYear(List<DelayTail> heard, DelayTail own)
    {
        List<double> known = [.. heard.Select(one => one.PerYear(options.Deadtime)).OfType<double>()];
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

    // ha.cf takes none that is not more than twice keepalive.
    private long Deadtime(TimeSpan silence) => (long)Math.Ceiling(Math.Max(
        silence.TotalMilliseconds, (2 * options.Keepalive).TotalMilliseconds + 1));

    private static long Round(long number)
    {
        long unit = 1;
        while (number / unit >= 100) unit *= 10;
        return (number + unit - 1) / unit * unit;
    }
}
