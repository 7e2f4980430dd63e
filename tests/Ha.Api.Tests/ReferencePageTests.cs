using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace Ha.Api.Tests;

/// <summary>The metric and event references match the code.</summary>
public sealed partial class ReferencePageTests
{
    private const string MetricsIntroduction = """
        # Prometheus metrics

        Each node serves these metrics at `GET /metrics`; see the
        [scrape configuration](rest-api.md#prometheus-metrics).

        A metric with the label `state` has one series per possible state. The value is 1 for the current state and 0
        for the others, so `ha_verdict{state="down"} == 1` selects an outage.

        If the agent has not reported for 3 s, `ha_agent_up` is 0 and `ha_verdict{state="unknown"}` is 1. The stale
        metrics from `ha_maintenance` on are then omitted.

        Counters start at 0 with `ha-api`. Each node counts the whole cluster's moves, fencing, failures and outages,
        so aggregate them with `max`, not `sum`. A replanned move counts once, but a failure that interrupts a
        switchover or failback also counts as a failover.

        Requests and response times are those of one node, so aggregate their rates with `sum`. The requests are
        exact. The times follow the sample of the request log, and need it to be on.

        | Metric | Type | Labels | Meaning |
        |---|---|---|---|
        """;

    private const string EventsIntroduction = """
        # Events

        The cluster records each change as an event with a kind, a severity, a subject and a message. Read events with
        `ha-agent events` or [`GET /api/v1/events`](rest-api.md#endpoints), or react to them with [hooks](hooks.md) and
        [webhooks](rest-api.md#webhooks). New versions can add kinds.

        Match on the kind and the data, because the wording can change between versions. `data.message` is the stable
        code of the message, and the other entries are its facts, such as `node` or `group`. A name that ends in `Ms` is
        a duration in milliseconds, and a list is separated by commas. Events of version 0.1.0 have no code. The
        [catalog](../../tests/Ha.Core.Tests/Catalog/golden) lists each code with its facts and its text.
        """;

    // A section extends from this kind to the first kind of the next section.
    private static readonly Dictionary<EventKind, string> Sections = new()
    {
        [EventKind.AgentStarted] = "Agent",
        [EventKind.LinkUp] = "Heartbeat links and ping nodes",
        [EventKind.NodeHeard] = "Nodes and membership",
        [EventKind.TransitionStarted] = "Failover, groups and resources",
        [EventKind.CommandReceived] = "Operator commands",
        [EventKind.StorageFailed] = "Host and hooks",
        [EventKind.InterfaceLost] = "Network interfaces and virtual IPs",
        [EventKind.QuorumLost] = "Quorum and fencing",
        [EventKind.ConfigurationAdopted] = "Configuration, services and maintenance",
        [EventKind.CheckFailed] = "Health checks and drills",
    };

    [Fact]
    public async Task MetricsPage_ListsEveryMetricThatIsServed()
    {
        var rows = (await ReleasedInterfaceTests.ScrapeEveryKindOfSeriesAsync())
            .Split("# HELP ", StringSplitOptions.RemoveEmptyEntries).Select(MetricRow);

        GeneratedPage.AssertCurrent("metrics.md", $"{MetricsIntroduction}\n{string.Concat(rows)}");
    }

    [Fact]
    public void EventsPage_ListsEveryKindWithItsComment()
    {
        var comments = XDocument.Load(Path.Combine(AppContext.BaseDirectory, "Ha.Core.xml")).Descendants("member")
            .ToLookup(static member => (string?)member.Attribute("name"), StringComparer.Ordinal);

        var rows = Enum.GetValues<EventKind>().Select(kind =>
            (Sections.TryGetValue(kind, out var heading) ? $"\n## {heading}\n\n| Kind | Meaning |\n|---|---|\n" : "")
            + $"| `{JsonNamingPolicy.CamelCase.ConvertName(kind.ToString())}` "
            + $"| {Markdown(Assert.Single(comments[$"F:{typeof(EventKind).FullName}.{kind}"]))} |\n");

        GeneratedPage.AssertCurrent("events.md", $"{EventsIntroduction}\n{string.Concat(rows)}");
    }

    private static string MetricRow(string family)
    {
        var lines = family.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var help = lines[0].Split(' ', 2);
        Assert.True(lines.Length > 2, $"{help[0]} has no series in the sample cluster, so its labels are unknown.");
        var labels = lines.Skip(2).SelectMany(static line => Label().Matches(line))
            .GroupBy(static label => label.Groups["name"].Value, static label => label.Groups["value"].Value)
            .Select(static label => label.Key is "state" or "level" or "result" or "operation" or "severity"
                or "kind" or "planned" or "status"
                ? $"`{label.Key}` ({string.Join(", ", label.Distinct())})" : $"`{label.Key}`");
        return $"| `{help[0]}` | {lines[1].Split(' ')[^1]} | {string.Join(", ", labels)} | {help[1]} |\n";
    }

    private static string Markdown(XElement member)
    {
        var text = string.Concat(member.Elements("summary").Nodes().Select(static node => node switch
        {
            XText plain => plain.Value,
            XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
            _ => throw new NotSupportedException($"An event's summary can contain only text and <c>, not {node}."),
        }));
        return string.Join(' ', text.Split('\n', StringSplitOptions.TrimEntries)).Trim();
    }

    [GeneratedRegex("""(?<name>\w+)="(?<value>[^"]*)"(?=[,}])""", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Label();
}
