using System.Collections.Immutable;
using Ha.Core.Catalog;
using Ha.Core.Configuration;
using Ha.Core.Configuration.Documents;
using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Engine.State;
using Ha.Core.Engine.Transport;
using Ha.Core.Protocol;

namespace Ha.Core.Tests.Engine;

/// <summary>What members tell each other arrives, however narrow the path is.</summary>
public sealed class LongMessageScenarios
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(30);

    [Fact]
    public void LargeCluster_NoDatagramIsLongerThanThePathCarries()
    {
        var cluster = Large();
        var longest = 0;
        cluster.Overhears = (_, datagram) => longest = Math.Max(longest, datagram.Length);
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs("unit59"), Long);
        Assert.InRange(longest, 900, 1200);
    }

    [Theory]
    [InlineData(1200)]
    [InlineData(1000)]
    [InlineData(600)]
    [Trait(Category.Name, Category.Ci)]
    public void PathDropsLargeDatagrams_SwitchoverAndRestartStillComplete(int largest)
    {
        var cluster = Large();
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs("unit59"), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        cluster.Largest = largest;

        cluster["s1"].Ask(new OperatorCommand
        {
            Id = "move", Kind = CommandKind.Standby, Node = "s1", Actor = "anna",
        });
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy) && cluster["s2"].Runs("unit59"), Long);
        cluster.RunUntil(() => cluster["s1"].Snapshot.Operations[0].State == CommandState.Succeeded, Long);
        cluster["s2"].TakeAway(ScenarioCluster.Proxy);
        cluster.RunUntil(() => cluster["s2"].Runs(ScenarioCluster.Proxy), Long);

        var warnings = cluster["s1"].Events.Concat(cluster["s2"].Events)
            .Where(one => one.Kind == EventKind.PeerUnanswered);
        if (largest == 1200) Assert.Empty(warnings);
        else Assert.Contains(warnings, one => one.Is(nameof(PacketMessages.PacketsTooLarge)));
    }

    [Fact]
    [Trait(Category.Name, Category.Ci)]
    public void LostPieces_AreSentAgainOneByOne_AtABoundedRate()
    {
        var cluster = Large();
        cluster.StartAll();
        cluster.RunUntil(() => cluster["s1"].Runs("unit59"), Long);
        cluster.Run(TimeSpan.FromSeconds(1));
        // Only statuses pass.
        cluster.Largest = 420;
        cluster["s1"].TakeAway(ScenarioCluster.Proxy);
        cluster.Run(TimeSpan.FromSeconds(30));
        var packets = 0;
        cluster.Overhears = (_, datagram) => packets += datagram.Length > 420 ? 1 : 0;
        cluster.Run(TimeSpan.FromSeconds(10));
        Assert.InRange(packets, 0, 2000);
    }

    [Fact]
    public void ReleasedNode_GetsWholeMessages_AndNoKindOfEventThatItDoesNotKnow()
    {
        var step = new EngineStep();
        var options = new ScenarioCluster().Options("s1", 5);
        var nodes = new NodeTable(options);
        var sender = new MessageSender(options, step, nodes);
        var old = nodes.Peers[0];
        old.Heartbeats.CannotDecrypt = true;
        var text = string.Concat(Enumerable.Range(0, 2000).Select(number => $"{number * 7919 % 10007}"));

        Assert.True(Datagrams(sender, step, text) > 1);
        sender.SetProtocol(old, ClusterProtocol.Whole);
        Assert.Equal(1, Datagrams(sender, step, text));
        sender.SetProtocol(old, ClusterProtocol.Pieces);
        Assert.True(Datagrams(sender, step, text) > 1);

        var updates = Event(EventKind.FilesDiffer, EventSeverity.Warning);
        Assert.Equal(updates.Sentence, OlderNodeEvents.Translate(updates)!.Sentence);
        Assert.True(OlderNodeEvents.IsKnown(OlderNodeEvents.Translate(updates)!.Kind));
        Assert.Null(OlderNodeEvents.Translate(Event(EventKind.FilesAgree, EventSeverity.Info)));
        Assert.Equal(
            EventKind.NodeDead, OlderNodeEvents.Translate(Event(EventKind.NodeDead, EventSeverity.Error))!.Kind);
    }

    private static int Datagrams(MessageSender sender, EngineStep step, string text)
    {
        var effects = new EffectList();
        step.Begin(new ScenarioCluster().Clock, TimeAdvanced.Instance, effects);
        sender.Begin(ClusterMessageTypes.Report);
        sender.Encoder.Add(ClusterFields.Body, text);
        sender.Send();
        return effects.Count;
    }

    private static ClusterEvent Event(EventKind kind, EventSeverity severity) => new()
    {
        Id = "s1/1/1", Node = "s1", At = DateTimeOffset.UnixEpoch, MonotonicMicroseconds = 1, Kind = kind,
        Severity = severity, Subject = "s1", Sentence = "something happened",
    };

    private static ScenarioCluster Large()
    {
        var cluster = new ScenarioCluster(AutoFailback.Off);
        foreach (var name in cluster.Names)
        {
            var history = cluster[name].History;
            var document = history.Current!.Document;
            cluster[name].History = history.Adopt(history.Next(document with
            {
                Resources =
                [
                    .. document.Resources, .. Enumerable.Range(0, 60).Select(number => new ConfiguredResource
                    {
                        Id = $"unit{number}", Type = "ocf:heartbeat:anything",
                        Parameters = ImmutableSortedDictionary<string, string>.Empty.Add("option", $"{number}"),
                    }),
                ],
                Groups = [.. document.Groups.Select(group => group with
                {
                    Members = [.. group.Members, .. Enumerable.Range(0, 60).Select(number => $"unit{number}")],
                })],
            }), "anna", cluster.Clock.Wall, "");
        }

        return cluster;
    }
}
