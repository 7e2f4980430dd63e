using System.Text.Json;
using Ha.Agent.Commands;
using Ha.Agent.Linux.Hosting;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary><c>ha-agent incidents</c>.</summary>
public sealed class IncidentsCommandTests
{
    private static readonly DateTimeOffset Start = new(2026, 11, 22, 12, 0, 0, TimeSpan.Zero);

    private static readonly Incident Failover = new()
    {
        Id = "20261122-120000-s2", Kind = IncidentKind.Failure, Severity = EventSeverity.Error, StartedAt = Start,
        Title = "title\e[2J", Effect = "the effect", Remedy = "the remedy", MergedIds = ["20261122-120001-s1"],
        Outages = [new("web", Start, Start.AddMilliseconds(429)) { Addresses = ["192.168.1.100"], Cause = "a cause" }],
        Problems =
        [
            new(new(VerdictLevel.Warning, "s1", "ended problem", null), Start, Start.AddSeconds(42)),
            new(new(VerdictLevel.Warning, "s1", "active problem", null), Start.AddMinutes(1), null),
        ],
    };

    private static readonly Incident Drill = new()
    {
        Id = "20261122-130000-s1", Kind = IncidentKind.Drill, Severity = EventSeverity.Info,
        StartedAt = Start.AddHours(1), EndedAt = Start.AddHours(1).AddSeconds(12), Title = "title",
    };

    private static readonly Incident Switchover = Drill with
    {
        Id = "20261122-140000-s1", Kind = IncidentKind.Switchover,
    };

    private static readonly RecentIncidents Retained = new([Switchover, Drill, Failover], Start);

    [Fact]
    public void Table_ShowsDurationSeverityAndState_AndMarksPlannedWork()
    {
        var lines = IncidentText.Table([Failover, Drill], omitted: 0, Start.AddMinutes(90)).TrimEnd().Split('\n');

        Assert.Equal(3, lines.Length);
        Assert.Matches($"^{Failover.Id} .* 1 h 30 min +error +open +title", lines[1]);
        Assert.Matches($@"^{Drill.Id} .* 12\.0 s +info +resolved +\[drill\] title$", lines[2]);
    }

    [Fact]
    public void Details_ShowTheTrueOutage_AndThePeriodOfEachProblem()
    {
        var text = IncidentText.Details(Failover, Start.AddMinutes(8));

        Assert.Matches("(?s)the effect.*the remedy.*192.168.1.100.* 429 ms\n.*a cause", text);
        Assert.Matches($"ended problem\n.*{ValueText.LocalTime(Start)}.*{ValueText.LocalTime(Start.AddSeconds(42))}",
            text);
        Assert.Matches("active problem\n.*7 min", text);
        Assert.DoesNotContain('\e', text);
    }

    [Fact]
    public async Task List_BeginsWithOpenIncidents_AndHasSwitchoversOnlyWithAll()
    {
        await using var agent = new ControlFixture { Incidents = Retained };

        var (code, output, _) = AgentProgram.Run(agent, "incidents");
        var all = JsonSerializer.Deserialize(
            AgentProgram.Run(agent, "incidents", "--all", "--json").Output, HaJson.Default.ImmutableArrayIncident);

        Assert.Equal(0, code);
        Assert.Matches($"(?s){Failover.Id}.*{Drill.Id}.*--all", output);
        Assert.DoesNotContain(Switchover.Id, output, StringComparison.Ordinal);
        Assert.Equal([Failover.Id, Switchover.Id, Drill.Id], all.Select(static incident => incident.Id));
    }

    [Fact]
    public async Task MergedId_ShowsTheSurvivor_AndAnUnknownIdExitsWith2()
    {
        await using var agent = new ControlFixture { Incidents = Retained };

        var merged = AgentProgram.Run(agent, "incidents", Failover.MergedIds[0], "--json");
        var unknown = AgentProgram.Run(agent, "incidents", "unknown-id");

        Assert.Equal(Failover.Id, JsonSerializer.Deserialize(merged.Output, HaJson.Default.Incident)!.Id);
        Assert.Equal((0, 2, ""), (merged.Code, unknown.Code, unknown.Output));
        Assert.Contains("unknown-id", unknown.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task NoIncidents_IsASuccess()
    {
        await using var agent = new ControlFixture();
        var empty = AgentProgram.Run(agent, "incidents");

        Assert.Single(empty.Output.TrimEnd().Split('\n'), static line => line.Length > 0);
        Assert.Equal(0, empty.Code);
    }
}
