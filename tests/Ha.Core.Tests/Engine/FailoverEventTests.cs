using Ha.Core.Catalog;
using Ha.Core.Contracts;
using Ha.Core.Primitives;
using static Ha.Core.Tests.Engine.ServingPair;

namespace Ha.Core.Tests.Engine;

/// <summary>A failed node raises one event above info. Late heartbeats and lost redundancy are warnings.</summary>
public sealed class FailoverEventTests
{
    private const string Eth0 = "ucast eth0 peer";
    private const string Eth1 = "ucast eth1 peer";
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly HashSet<string> unplugged = [];
    private ScenarioCluster cluster = new();

    private List<ClusterEvent> Events => cluster["s2"].Events;

    private IEnumerable<ClusterEvent> AboveInfo => Events.Where(static raised => raised.Severity > EventSeverity.Info);

    private IEnumerable<ClusterEvent> LinksDown => Events.Where(static raised => raised.Kind == EventKind.LinkDead);

    [Theory]
    [InlineData("eth0", Eth0)]
    [InlineData("eth0,eth1", Eth0, Eth1)]
    public void NodeFails_NodeDeadIsTheOnlyEventAboveInfo(string interfaces, params string[] media)
    {
        Start(media);

        cluster["s1"].PowerOff();
        cluster.Run(5 * Second);

        Assert.True(Serves(cluster, "s2"));
        Assert.Equal(media.Length, LinksDown.Count());
        var failure = Assert.Single(AboveInfo);
        Assert.Equal((EventKind.NodeDead, EventSeverity.Error), (failure.Kind, failure.Severity));
        Assert.True(failure.Has("evidence", nameof(NodeMessages.NodeDeadtimeExpired)));
        Assert.Equal(("s1", interfaces, "400"),
            (failure.Fact("node"), failure.Fact("interfaces"), failure.Fact("deadtimeMs")));
    }

    [Theory]
    [InlineData(Eth0)]
    [InlineData(Eth0, Eth1)]
    public void NodeFails_AtMostSixEventsAreNotRoutine_AndExactlyOneIsAboveInfo(params string[] media)
    {
        Start(media);

        cluster["s1"].PowerOff();
        cluster.Run(5 * Second);

        Assert.True(Serves(cluster, "s2"));
        var shown = Events.FindAll(static raised => !EventDetail.IsRoutine(raised));
        Assert.True(shown.Count <= 6, string.Join('\n', shown.Select(static raised => raised.Sentence)));
        Assert.Single(shown, static raised => raised.Severity > EventSeverity.Info);
    }

    [Fact]
    public void NodeLeaves_ItsLinksGoDownWithoutAWarning()
    {
        Start(Eth0, Eth1);

        cluster["s1"].Stop();
        cluster.Run(5 * Second);

        Assert.Equal([EventSeverity.Info, EventSeverity.Info], LinksDown.Select(static down => down.Severity));
    }

    [Fact]
    public void OneOfTwoLinksFails_ThatIsAWarning_ButTheLastLinkIsNot()
    {
        Start(Eth0, Eth1);

        unplugged.Add(Eth1);
        cluster.Run(5 * Second);
        AssertOnlyWarningIsAboutEth1();

        unplugged.Add(Eth0);
        cluster.Run(5 * Second);
        Assert.Equal([(Eth1, EventSeverity.Warning), (Eth0, EventSeverity.Info)],
            LinksDown.Select(static down => (down.Fact("medium")!, down.Severity)));
    }

    [Fact]
    public void NodeReturnsWithOneLinkStillDown_ThatLinkGetsAWarning()
    {
        FailAndRestart(stillDown: Eth1);

        var warning = Assert.Single(LinksDown);
        Assert.Equal((EventSeverity.Warning, Eth1), (warning.Severity, warning.Fact("medium")));
    }

    [Fact]
    public void NodeReturnsWithAllLinks_NoLinkGetsAWarning()
    {
        FailAndRestart();

        Assert.Empty(LinksDown);
    }

    [Fact]
    public void LinkFailsWhileTheOtherIsLate_TheWarningFollowsWhenTheOtherRecovers()
    {
        Start(Eth0, Eth1);

        unplugged.Add(Eth1);
        cluster.Run(Second / 5);
        unplugged.Add(Eth0);
        cluster.RunUntil(() => LinksDown.Any(), Second);
        Assert.Empty(AboveInfo);
        unplugged.Remove(Eth0);
        cluster.Run(5 * Second);

        var warning = Assert.Single(LinksDown, static down => down.Severity == EventSeverity.Warning);
        Assert.Equal(Eth1, warning.Fact("medium"));
        Assert.DoesNotContain(Events, static raised => raised.Kind == EventKind.NodeDead);
    }

    [Fact]
    public void HeartbeatIsLate_TheWarningComesWhenItArrives_WithTheMeasuredInterval()
    {
        Start(Eth0);

        unplugged.Add(Eth0);
        cluster.RunUntil(
            () => cluster["s2"].Snapshot.Nodes.Single(static node => node.Name == "s1").Links[0].State
                == LinkState.Late, Second);
        Assert.Empty(AboveInfo);
        unplugged.Clear();
        cluster.Run(Second);

        var late = Assert.Single(Events, static raised => raised.Kind == EventKind.NodeLate);
        Assert.Equal((EventSeverity.Warning, "250"), (late.Severity, late.Fact("warntimeMs")));
        Assert.InRange(int.Parse(late.Fact("intervalMs")!, provider: null), 250, 400);
    }

    private void AssertOnlyWarningIsAboutEth1()
    {
        var warning = Assert.Single(AboveInfo);
        Assert.Equal((EventKind.LinkDead, $"s1:{Eth1}"), (warning.Kind, warning.Subject));
        Assert.True(warning.Is(nameof(LinkMessages.LinkDownPeerReachable)));
    }

    private void FailAndRestart(params string[] stillDown)
    {
        Start(Eth0, Eth1);
        cluster["s1"].PowerOff();
        cluster.Run(5 * Second);
        Events.Clear();
        unplugged.AddRange(stillDown);
        cluster["s1"].Start();
        cluster.Run(5 * Second);
    }

    private void Start(params string[] media)
    {
        cluster = new ScenarioCluster { Media = [.. media], Line = Deliver };
        cluster.StartAll();
        cluster.RunUntil(() => Serves(cluster, "s1"), 5 * Second);
        cluster.Run(3 * Second);
        Events.Clear();
    }

    // Each further link is slower, so the links of a failed node do not expire in the same step.
    private void Deliver(string from, byte[] datagram)
    {
        var receiver = cluster[from == "s1" ? "s2" : "s1"];
        foreach (var (medium, line) in cluster.Media.Index())
        {
            if (unplugged.Contains(line)) continue;
            cluster.At(cluster.Now + TimeSpan.FromMilliseconds(1 + (10 * medium)), () =>
            {
                receiver.MediumOf = _ => (medium, false);
                receiver.Receive(datagram, cluster[from].Address);
            });
        }
    }
}
