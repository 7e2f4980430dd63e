namespace Ha.Web.Model;

/// <summary>Lays out the owners of a virtual IP along a bar.</summary>
public static class OwnerBar
{
    private const int Colours = 6;

    /// <summary>The minimum width in percent, which keeps a short period visible.</summary>
    private const double MinWidth = 0.8;

    /// <summary>The snapshot corrects only the newest samples. Older ones may show what its node has missed.</summary>
    private static readonly TimeSpan MaxSampleAge = TimeSpan.FromMinutes(1);

    /// <summary>The shortest range that contains all records of a young cluster; null if it needs this one.</summary>
    public static StatisticsRange? ShorterRange(OwnerHistory history) => StatisticsRange.All.FirstOrDefault(range =>
        range.Length >= history.To - Start(history) && range.Length * 2 < history.To - history.From);

    /// <summary>Where all bars begin: at the first record, so that they are full in a young cluster.</summary>
    public static DateTimeOffset Start(OwnerHistory history) => history.Items
        .SelectMany(static address => address.Periods.Take(1)).Select(static period => period.From)
        .DefaultIfEmpty(history.To).Min();

    /// <summary>
    /// Continues the samples with the present owners. Samples are up to half a minute old, which is most of the life
    /// of a young cluster, and would hide a failover that the rest of the page shows.
    /// </summary>
    /// <param name="now">The time up to which the snapshot is known to hold.</param>
    public static OwnerHistory UpToNow(OwnerHistory history, ClusterSnapshot cluster, DateTimeOffset now)
    {
        var end = Later(history.To, now);
        return new(history.From, end,
        [
            .. from served in cluster.Groups
               from address in served.Resources.Select(static resource => resource.Vip?.Address).OfType<string>()
               select new AddressOwners(address, [.. Continue(PeriodsOf(history, address), served)]),
        ]);

        IEnumerable<OwnerPeriod> Continue(ImmutableArray<OwnerPeriod> sampled, GroupSnapshot group)
        {
            // Samples of several owners are not attributed to one of them.
            if (group.ActiveOn.Length > 1 || group.Since >= end) return sampled;
            var settled = sampled is [.., var newest] ? newest.To - MaxSampleAge : history.From;
            var present = new OwnerPeriod(Later(settled, group.Since), end, group.ActiveOn.FirstOrDefault());
            List<OwnerPeriod> periods = [.. sampled.Where(period => period.From < present.From)];
            if (periods is not [.., var last] || (last.To < present.From && last.To < history.To))
                return [.. periods, present];
            // The last sampled owner held the address until the snapshot's state began.
            periods.RemoveAt(periods.Count - 1);
            return last.Node == present.Node ? [.. periods, last with { To = end }]
                : [.. periods, last with { To = present.From }, present];
        }
    }

    /// <summary>The periods of an address, widest first, so that short ones are drawn on top.</summary>
    public static List<OwnerSegment> Segments(OwnerHistory history, string address)
    {
        var first = Start(history);
        var length = history.To - first;
        return
        [
            .. from period in PeriodsOf(history, address)
               let width = Math.Max(MinWidth, 100 * ((period.To - period.From) / length))
               let start = Math.Min(100 - width, 100 * ((period.From - first) / length))
               orderby width descending
               select new OwnerSegment(Math.Round(start, 2), Math.Round(width, 2), period),
        ];
    }

    /// <summary>The CSS class of a node's colour; a null node stands for no owner.</summary>
    public static string ColourOf(ClusterSnapshot cluster, string? node) => node is null ? "owner-none"
        : cluster.Nodes.Select(static member => member.Name).ToList().IndexOf(node) is >= 0 and var index
            ? $"owner-{index % Colours}" : "owner-removed";

    private static ImmutableArray<OwnerPeriod> PeriodsOf(OwnerHistory history, string address) =>
        history.Items.FirstOrDefault(item => item.Address == address)?.Periods ?? [];

    private static DateTimeOffset Later(DateTimeOffset first, DateTimeOffset second) => first > second ? first : second;
}

/// <summary>A period with its start and width in percent of the bar.</summary>
public sealed record OwnerSegment(double Start, double Width, OwnerPeriod Period);
