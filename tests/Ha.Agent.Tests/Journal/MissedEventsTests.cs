using System.Collections.Immutable;
using Ha.Agent.Node.Journal;
using Ha.Agent.Tests.Hosts;
using Ha.Core.Contracts;
using Ha.Core.Driver;

namespace Ha.Agent.Tests.Journal;

/// <summary>
/// Two nodes with journals of their own; what happened to one while it was away only the other has seen.
/// </summary>
public sealed class MissedEventsTests : IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly Node one;
    private readonly Node two;

    public MissedEventsTests()
    {
        (one, two) = (new Node("s1", folder), new Node("s2", folder));
        (one.Other, two.Other) = (two, one);
    }

    public void Dispose()
    {
        one.Dispose();
        two.Dispose();
        folder.Dispose();
    }

    [Fact]
    public void NodeThatWasDead_LearnsOfItsOwnDeath_AndBothHistoriesAgree()
    {
        Both(Event("s1", 1, EventKind.NodeHeard, "s2 is heard"));
        one.Journal.Append(Event("s1", 2, EventKind.NodeDead, "node s2 is dead"));
        for (var number = 3; number < 250; number++)
            one.Journal.Append(Event("s1", number, EventKind.NodeHeard, $"{number}"));
        two.Journal.Append(Event("s2", 1, EventKind.AgentStarted, "agent started"));

        one.Joins();
        two.Joins();

        Wait.Until(() => EventIds(one).SequenceEqual(EventIds(two)), "both journals have the same events");
        Assert.Equal(250, EventIds(two).Count);
        var death = Read(two).Single(entry => entry.Event.Kind == EventKind.NodeDead);
        Assert.True(death.WasMissed);
        Assert.False(Read(one).Single(entry => entry.Event.Kind == EventKind.NodeDead).WasMissed);
    }

    [Fact]
    public void WhatWasFetched_AndThenComesInTheUsualWay_IsTheSameEvent()
    {
        var late = Event("s1", 7, EventKind.LinkUp, "link s2 up");
        one.Journal.Append(late);

        two.Joins();
        Wait.Until(() => EventIds(two).Contains(late.Id), "it is fetched");

        Assert.False(two.Missed.IsNew(late));
        Assert.True(two.Missed.IsNew(Event("s1", 8, EventKind.LinkUp, "link s2 up")));
    }

    private void Both(ClusterEvent happened)
    {
        one.Journal.Append(happened);
        two.Journal.Append(happened);
    }

    private static ClusterEvent Event(string node, int number, EventKind kind, string text) => new()
    {
        Id = $"{node}/5/{number}", Node = node, At = DateTimeOffset.UnixEpoch.AddDays(20_000).AddSeconds(number),
        MonotonicMicroseconds = number, Kind = kind, Severity = EventSeverity.Info, Subject = "s2", Sentence = text,
    };

    private static ImmutableArray<JournalEntry> Read(Node node) => node.Journal.Read(0, 1000);

    private static List<string> EventIds(Node node) =>
        [.. Read(node).Select(entry => entry.Event.Id).Order(StringComparer.Ordinal)];

    private sealed class Node : IDisposable
    {
        public Node(string name, TemporaryFolder folder)
        {
            Name = name;
            Journal = new EventJournal(new JournalOptions(Path.Combine(folder.Path, name)), static _ => { });
            Missed = new MissedEvents(Journal, name, () => [Other!.Name], Post);
            Missed.Start();
        }

        public string Name { get; }

        public Node? Other { get; set; }

        public EventJournal Journal { get; }

        public MissedEvents Missed { get; }

        public void Joins() => Missed.IsNew(Event(Name, 1000, EventKind.ViewInstalled, "view"));

        public void Dispose()
        {
            Missed.Dispose();
            Journal.Dispose();
        }

        // As the engines carry it.
        private bool Post(ClusterInput input)
        {
            var reported = Assert.IsType<SendSideMessage>(input);
            Assert.Equal(Other!.Name, reported.Peer);
            Assert.InRange(reported.Text.Length, 1, PeerTopics.MissedEvents.MaxLength);
            Other.Missed.Receive(new SideMessageReceived(Name, reported.Topic, reported.Text));
            return true;
        }
    }
}
