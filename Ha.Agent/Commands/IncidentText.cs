using Ha.Agent.Linux.Hosting;
using Ha.Agent.Node.Logging;
using Ha.Core.Contracts;
using Ha.Core.Primitives;

namespace Ha.Agent.Commands;

/// <summary>The output of <c>ha-agent incidents</c>. Times are local.</summary>
internal static class IncidentText
{
    /// <param name="omitted">The number of switchovers that are not shown.</param>
    public static string Table(IReadOnlyList<Incident> incidents, int omitted, DateTimeOffset now)
    {
        var text = incidents.Count == 0 ? new StringBuilder("No open or recent incidents\n")
            : new StringBuilder().AppendTable(["ID", "STARTED", "DURATION", "SEVERITY", "STATE", "TITLE"],
                incidents.Select(incident => Row(incident, now)));
        if (omitted > 0) text.AppendLine().AppendLine($"Switchovers not shown: {omitted}; add --all to list them.");
        return text.ToString();
    }

    public static string Details(Incident incident, DateTimeOffset now)
    {
        (string Label, string? Value)[] fields =
        [
            ("Severity", ValueText.Of(incident.Severity)),
            ("State", State(incident)),
            ("Started", ValueText.LocalTime(incident.StartedAt)),
            ("Ended", incident.EndedAt is { } end ? ValueText.LocalTime(end) : null),
            ("Duration", Duration(incident.StartedAt, incident.EndedAt, now)),
            ("Nodes", string.Join(", ", incident.Nodes)),
            ("Virtual IPs", string.Join(", ", incident.Addresses)),
            ("Services", string.Join(", ", incident.Services)),
            ("Effect", incident.Effect),
            ("Remedy", incident.Remedy),
            ("Merged IDs", string.Join(", ", incident.MergedIds)),
        ];
        var text = new StringBuilder().AppendLine($"Incident {incident.Id}: {Title(incident)}");
        foreach (var (label, value) in fields)
            if (value is { Length: > 0 }) text.AppendLine($"  {label + ":",-13}{Printable.Line(value)}");
        return text.AppendSection("Outages", incident.Outages.SelectMany(outage => Lines(outage, now)))
            .AppendSection("Problems", incident.Problems.SelectMany(problem => Lines(problem, now))).ToString();
    }

    private static string[] Row(Incident incident, DateTimeOffset now) =>
    [
        incident.Id, $"{incident.StartedAt.ToLocalTime():MM-dd HH:mm:ss}",
        Duration(incident.StartedAt, incident.EndedAt, now), ValueText.Of(incident.Severity), State(incident),
        Title(incident),
    ];

    private static string Title(Incident incident) =>
        (incident.Kind == IncidentKind.Failure ? "" : $"[{ValueText.Of(incident.Kind)}] ")
            + Printable.Line(incident.Title);

    private static string State(Incident incident) => incident.EndedAt is null ? "open" : "resolved";

    private static IEnumerable<string> Lines(ServiceOutage outage, DateTimeOffset now)
    {
        var subject = outage.Service is { } service ? $"service {service}"
            : outage.Addresses.IsEmpty ? outage.Group : string.Join(", ", outage.Addresses);
        var move = outage is { Before: { } before, After: { } after } && before != after
            ? $", moved from {before} to {after}" : "";
        yield return $"{Planned(outage.IsPlanned)}{subject}: no service for {(outage.IsUpperBound ? "up to " : "")}"
            + Duration(outage.From, outage.To, now) + move;
        yield return $"  {Period(outage.From, outage.To)}";
        if (outage.Cause.Length > 0) yield return $"  Cause: {Printable.Line(outage.Detail ?? outage.Cause)}";
    }

    private static IEnumerable<string> Lines(IncidentProblem part, DateTimeOffset now) =>
    [
        Planned(part.Problem.IsPlanned) + Printable.Line(part.Problem.Sentence),
        $"  {Period(part.StartedAt, part.EndedAt)} ({Duration(part.StartedAt, part.EndedAt, now)})",
    ];

    private static string Planned(bool isPlanned) => isPlanned ? "[planned] " : "";

    private static string Period(DateTimeOffset start, DateTimeOffset? end) => end is { } ended
        ? $"{ValueText.LocalTime(start)} to {ValueText.LocalTime(ended)}"
        : $"ongoing since {ValueText.LocalTime(start)}";

    private static string Duration(DateTimeOffset start, DateTimeOffset? end, DateTimeOffset now) =>
        ElapsedText.Of((end ?? now) - start);
}
