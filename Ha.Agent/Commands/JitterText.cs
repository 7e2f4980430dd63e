using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;
using Ha.Core.Monitoring.Jitter;

namespace Ha.Agent.Commands;

/// <summary>Formats a jitter report: the conclusion first, then the histograms.</summary>
internal static class JitterText
{
    private const int BarWidth = 30;

    public static string Of(JitterReport report)
    {
        var text = new StringBuilder();
        var measured = ValueText.Duration(TimeSpan.FromSeconds(report.MeasuredSeconds));
        text.AppendLine($"{report.Node} has measured for {measured}: keepalive {report.KeepaliveMs} ms, "
            + $"deadtime {report.DeadtimeMs} ms");
        if (report.Gaps.IsEmpty) text.AppendLine("No heartbeats have been received yet");
        text.AppendLine($"Smallest safe deadtime so far: {report.SafeDeadtimeMs} ms");
        text.AppendLine(report.FalseFailoversPerYear is { } often
            ? $"With {report.DeadtimeMs} ms a false failover is expected {JitterReader.FormatFrequency(often)}; "
                + "for once a year: "
                + $"{report.AdvisedDeadtimeMs} ms"
            : "The rate of false failovers can be estimated after a few minutes");
        if (report.Warning is { } warning) text.AppendLine($"WARNING: {warning}");
        foreach (var node in report.Gaps.GroupBy(static other => other.Node))
        {
            // With one link its figures are those of the node.
            var shown = node.Count() == 2 ? node.Skip(1) : node;
            foreach (var gaps in shown)
            {
                var by = gaps.Medium is { } medium ? $" over {medium}" : " over any link";
                Add(text, $"Heartbeat intervals of {gaps.Node}{by}", gaps.Histogram, usual: report.KeepaliveMs);
            }
        }

        Add(text, $"Heartbeat loop stalls on {report.Node}", report.Pauses, usual: 0);
        if (report.GarbageCollections > 0)
        {
            text.AppendLine(CultureInfo.InvariantCulture, $"  garbage collections: {report.GarbageCollections:N0}, "
                + $"{report.GarbagePausesMs / report.GarbageCollections:0.0} ms on average");
        }

        return text.ToString();
    }

    private static void Add(StringBuilder text, string title, DelayHistogram histogram, long usual)
    {
        text.AppendLine().AppendLine(title);
        if (histogram.Buckets.IsEmpty)
        {
            text.AppendLine("  none of 1 ms or more");
            return;
        }

        // All on-time buckets share one line.
        var inTime = histogram.Buckets.Where(bucket => bucket.UpToMs <= usual * 1.2).ToList();
        var late = histogram.Buckets.Skip(inTime.Count);
        var rows = inTime.Count == 0 ? late
            : late.Prepend(new DelayBucket(inTime[^1].UpToMs, inTime.Sum(static bucket => bucket.Count)));
        var max = Math.Log(1 + histogram.Buckets.Max(static bucket => (double)bucket.Count));
        foreach (var (upTo, count) in rows)
        {
            // A logarithmic scale keeps rare outliers visible.
            var bar = new string('#', Math.Max(1, (int)(BarWidth * Math.Log(1 + count) / max)));
            text.AppendLine(CultureInfo.InvariantCulture, $"  up to {upTo,6:0.##} ms {count,12:N0}  {bar}");
        }

        text.AppendLine(CultureInfo.InvariantCulture,
            $"  longest {histogram.LongestMs:0.0} ms, {ValueText.LocalTime(histogram.LongestAt ?? default)}");
        if (histogram.Outages > 0)
            text.AppendLine($"  excluded: {histogram.Outages} long enough to justify a failover");
    }
}
