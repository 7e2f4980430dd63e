using Ha.Agent.Linux.Hosting;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Catalog;
using Ha.Core.Contracts;

namespace Ha.Agent.Tests;

/// <summary>Routine events and repeats in <c>ha-agent events</c>.</summary>
public sealed class EventsCommandTests
{
    private static readonly ClusterEvent Monitor =
        Events.Of(1, kind: EventKind.OperationDone, data: ("operation", "monitor"));

    private static readonly ClusterEvent Loss =
        Events.Of(2, EventSeverity.Warning, EventKind.PacketsLost, data: (Message.CodeKey, "loss"));

    [Fact]
    public async Task Failover_IsFiveLines_AndCompleteWithVerboseOrJson()
    {
        await using var agent = new ControlFixture();
        agent.Add(Of(EventKind.NodeLate), Of(EventKind.LinkDead), Events.Of(1, EventSeverity.Error, EventKind.NodeDead),
            Of(EventKind.AuthorityDecided), Of(EventKind.ViewInstalled), Of(EventKind.TransitionStarted),
            Events.Of(1, kind: EventKind.OperationDone, data: ("operation", "start")), Monitor,
            Of(EventKind.ClientsTold), Of(EventKind.TransitionCompleted), Of(EventKind.GroupActive));

        Assert.Equal(["nodeDead", "viewInstalled", "transitionStarted", "operationDone", "groupActive"],
            Lines(agent).Select(static line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[4]));
        Assert.Equal((11, 11), (Lines(agent, "--verbose").Length, Lines(agent, "--json").Length));
    }

    [Fact]
    public void WarningsAndResultsOfOlderNodes_AreNeverRoutine()
    {
        Assert.False(EventDetail.IsRoutine(Of(EventKind.OperationDone)));
        Assert.False(EventDetail.IsRoutine(Of(EventKind.ResourceProbed)));
        Assert.All(Enum.GetValues<EventKind>(), static kind =>
            Assert.False(EventDetail.IsRoutine(Monitor with { Kind = kind, Severity = EventSeverity.Warning })));
    }

    [Fact]
    public async Task Limit_CountsLines_AndTheOldestLineHasAllItsRepeats()
    {
        await using var agent = new ControlFixture(eventCount: 3);
        var last = Loss with { At = ExampleCluster.Entry(1).Event.At.AddMinutes(2) };
        agent.Add([.. Enumerable.Repeat(last with { At = last.At.AddMinutes(-1) }, 599), last]);
        agent.Add([.. Enumerable.Repeat(Monitor with { At = last.At }, 700)]);

        Assert.EndsWith($"(600 times, last at {ValueText.LocalTime(last.At)})",
            Assert.Single(Lines(agent, "--limit", "1")), StringComparison.Ordinal);
        Assert.Equal(3, Lines(agent, "--limit", "3").Length);
        Assert.Equal(4, Lines(agent).Length);
        Assert.Empty(Lines(agent, "--limit", "0"));
        Assert.Equal(1303, Lines(agent, "--verbose", "--limit", "2000").Length);
    }

    [Fact]
    public void Fold_JoinsOnlyConsecutiveEventsOfTheSameMessage()
    {
        var (older, warning) = (Of(EventKind.PacketsLost), Loss with { Kind = EventKind.ConfigurationWarning });
        var larger = Loss with { Sentence = "other numbers", Data = Loss.Data.SetItem("packets", "99") };

        Assert.Equal([2, 1, 1], Counts(Loss, larger, Monitor, Loss));
        Assert.Equal([2, 1], Counts(older, older, older with { Sentence = "other" }));
        Assert.Equal([2, 1], Counts(warning, warning, warning with { Sentence = "another finding" }));
        Assert.All(
            [
                Loss with { Node = "s3" }, Loss with { Subject = "s3" }, Loss with { Kind = EventKind.LinkLate },
                Loss with { Severity = EventSeverity.Error },
                Loss with { Sentence = "another message", Data = Loss.Data.SetItem(Message.CodeKey, "other") },
                Loss with { Sentence = "another fact", Data = Loss.Data.SetItem("actor", "anna") },
            ],
            static other => Assert.Equal([1, 1], Counts(Loss, other)));
    }

    private static ClusterEvent Of(EventKind kind) => Events.Of(1, kind: kind);

    private static IEnumerable<int> Counts(params ClusterEvent[] events) =>
        EventRepeats.Fold(events.Select(static happened => new JournalEntry(1, happened)))
            .Select(static folded => folded.Count);

    private static string[] Lines(ControlFixture agent, params string[] options) =>
        AgentProgram.Run(agent, ["events", .. options]).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
