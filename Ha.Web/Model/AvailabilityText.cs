using Ha.Core.Primitives;

namespace Ha.Web.Model;

public static class AvailabilityText
{
    /// <summary>The reported periods, shortest first.</summary>
    public static readonly ImmutableArray<(string Name, int Days)> Periods =
        [("24 hours", 1), ("30 days", 30), ("365 days", 365)];

    /// <summary>Rounds down to three decimals. Only a period without an unplanned outage shows 100 %.</summary>
    public static string Percent(AvailabilityPeriod period) => period is { Percent: >= 100, Outages: 0 } ? "100 %"
        : $"{Math.Min(99.999m, Math.Round((decimal)period.Percent, 3, MidpointRounding.ToZero)):0.000} %";

    /// <summary>The number and the total duration of the unplanned outages.</summary>
    public static string Outages(AvailabilityPeriod period) =>
        period.Outages == 0 ? "no outage" : Total(period.Outages, "outage", period.OutageSeconds);

    /// <summary>The number and the total duration of the planned outages; null if there were none.</summary>
    public static string? Planned(AvailabilityPeriod period) => period.PlannedOutages == 0 ? null
        : Total(period.PlannedOutages, "planned interruption", period.PlannedSeconds);

    /// <summary>Whether the records begin after the start of a period that ends at this time.</summary>
    public static bool IsPartial(AvailabilityPeriod period, int days, DateTimeOffset end) =>
        period.From > end.AddDays(-days).AddSeconds(1);

    private static string Total(int count, string noun, double seconds) =>
        $"{count} {noun}{(count == 1 ? "" : "s")}, {ElapsedText.Of(TimeSpan.FromSeconds(seconds))}";
}
