using Ha.Core.Contracts;
using Ha.Core.Tests.Verdict;

namespace Ha.Core.Tests;

/// <summary>Problems that have ended are not listed: <see cref="OpenProblemEvents"/>.</summary>
public sealed class OpenTroublesTests
{
    private long position;

    [Theory]
    [InlineData(EventKind.NodeDead, EventKind.NodeHeard)]
    [InlineData(EventKind.ConfigurationWarning, EventKind.ConfigurationMended)]
    public void ProblemEnds_ThoseOfOtherSubjectsRemain(EventKind trouble, EventKind end)
    {
        var open = OpenProblemEvents.Of([
            Entry(trouble, EventSeverity.Warning, "one"), Entry(trouble, EventSeverity.Warning, "other"),
            Entry(end, EventSeverity.Info, "one"),
        ]);

        Assert.Equal(["other"], open.Select(static entry => entry.Event.Subject));
    }

    [Fact]
    public void ProblemRecurs_IsOpenAgain()
    {
        var open = OpenProblemEvents.Of([
            Entry(EventKind.NodeDead, EventSeverity.Error, "s2"), Entry(EventKind.NodeHeard, EventSeverity.Info, "s2"),
            Entry(EventKind.NodeDead, EventSeverity.Error, "s2"),
        ]);

        Assert.Equal([3], open.Select(static entry => entry.Position));
    }

    [Fact]
    public void EveryKindOfEvent_HasADefinedEnd() => Assert.All(Enum.GetValues<EventKind>(), static kind =>
    {
        Assert.True(EventResolutions.All.TryGetValue(kind, out var end), $"{kind} is missing from EventResolutions");
        Assert.True(!end.Events.IsEmpty || end.Lifetime is not null, $"nothing ends {kind}");
    });

    [Theory]
    [InlineData(EventKind.NodeDead, "s2")]
    [InlineData(EventKind.AuthorityDecided, "s1")]
    public void EndingEventIsMissing_TheStateOfTheClusterDecides(EventKind kind, string subject)
    {
        JournalEntry[] events = [Entry(kind, EventSeverity.Critical, subject)];
        var healthy = ExampleSnapshot.Cluster();

        Assert.Empty(OpenProblemEvents.Of(events, healthy));
        Assert.Single(OpenProblemEvents.Of(events,
            healthy with { Nodes = [ExampleSnapshot.Node("s1"), ExampleSnapshot.Node("s2", NodeState.Dead)] }));
    }

    [Fact]
    public void MomentaryEvent_IsListedForAMinute()
    {
        var entry = Entry(EventKind.PacketsLost, EventSeverity.Warning, "s2");
        int OpenAfter(int seconds) => OpenProblemEvents
            .Of([entry], ExampleSnapshot.Cluster() with { TakenAt = entry.Event.At.AddSeconds(seconds) }).Length;

        Assert.Equal((1, 0), (OpenAfter(59), OpenAfter(60)));
    }

    [Fact]
    public void LocalProblem_EndsOnlyOnItsOwnNode()
    {
        var problem = Entry(EventKind.ServiceConfigurationBroken, EventSeverity.Error, "haproxy");
        JournalEntry[] ends =
        [
            Entry(EventKind.ServiceConfigurationRepaired, EventSeverity.Info, "haproxy"),
            Entry(EventKind.AgentStarted, EventSeverity.Info, "s1"),
        ];

        Assert.All(ends, end =>
        {
            Assert.Empty(OpenProblemEvents.Of([problem, end]));
            Assert.Single(OpenProblemEvents.Of([problem, end with { Event = end.Event with { Node = "s2" } }]));
        });
    }

    [Fact]
    public void OneOfTwoFindingsEnds_TheOtherStays()
    {
        JournalEntry Finding(EventKind kind, EventSeverity severity, string key)
        {
            var entry = Entry(kind, severity, "haproxy");
            var data = entry.Event.Data.Add(ServiceFinding.EventKey, key);
            return entry with { Event = entry.Event with { Data = data } };
        }

        var open = OpenProblemEvents.Of([
            Finding(EventKind.ConfigurationWarning, EventSeverity.Warning, "a.pem"),
            Finding(EventKind.ConfigurationWarning, EventSeverity.Warning, "b.pem"),
            Finding(EventKind.ConfigurationMended, EventSeverity.Info, "a.pem"),
        ], ExampleSnapshot.Cluster());

        Assert.Equal([2], open.Select(static entry => entry.Position));
    }

    [Fact]
    public void AddressConflict_IsListedOnlyWhileTwoHostsRespond()
    {
        var conflict = Entry(EventKind.AddressConflict, EventSeverity.Error, "vip");
        var cluster = ExampleSnapshot.Cluster() with { TakenAt = conflict.Event.At.AddSeconds(9) };

        Assert.Empty(OpenProblemEvents.Of([conflict], cluster));
        Assert.Single(OpenProblemEvents.Of([conflict], cluster with { Duplicates = [new("s1", "vip", "", "", "s2")] }));
    }

    private JournalEntry Entry(EventKind kind, EventSeverity severity, string subject) => new(
        ++position, new ClusterEvent
    {
        Id = $"s1/1/{position}", Node = "s1", At = DateTimeOffset.UnixEpoch.AddSeconds(position),
        MonotonicMicroseconds = position, Kind = kind, Severity = severity, Subject = subject, Sentence = "it happened",
    });
}
