using Ha.Core.Primitives;

namespace Ha.Web.Model;

/// <summary>The durations of an incident as text, and the URL of its page.</summary>
public static class IncidentText
{
    public static string Link(string id) => $"incidents/{Uri.EscapeDataString(id)}";

    /// <summary>How long an incident has been open. Its outage is usually much shorter.</summary>
    public static string Length(Incident incident, DateTimeOffset now) =>
        ElapsedText.Of((incident.EndedAt ?? now) - incident.StartedAt);

    /// <summary>The total outage of the group or service that was affected longest; null if there was no outage.
    /// </summary>
    public static TimeSpan? OutageOf(Incident incident, DateTimeOffset now) => incident.Outages
        .GroupBy(static outage => (outage.Group, outage.Service))
        .Max(group => (TimeSpan?)TimeSpan.FromTicks(
            group.Sum(outage => ((outage.To ?? incident.EndedAt ?? now) - outage.From).Ticks)));

    /// <summary>The nodes that served before and after an outage; null if neither is known.</summary>
    public static string? Nodes(ServiceOutage outage) => (outage.Before, outage.After) switch
    {
        (null, null) => null,
        (var before, null) => $"last served by {before}",
        (var before, var after) when before is null || before == after => $"restored on {after}",
        var (before, after) => $"moved from {before} to {after}",
    };
}
