using System.Text.Json;
using Ha.Web.Client;
using Ha.Web.Model;

namespace Ha.Web.Tests;

/// <summary>What the dashboard says: times, plans, announcements, event order.</summary>
public sealed class ValueTextTests
{
    private static readonly ClusterSnapshot Cluster = SampleCluster.AtRest();

    [Theory]
    [InlineData(-5, "0.0 s")]
    [InlineData(0.34, "0.3 s")]
    [InlineData(59, "59 s")]
    [InlineData(61, "1 min 1 s")]
    [InlineData(3661, "1 h 1 min")]
    [InlineData(273_700, "3 d 4 h")]
    public void Span_UsesTheTwoLargestUnits(double seconds, string expected) =>
        Assert.Equal(expected, Moment.Span(TimeSpan.FromSeconds(seconds)));

    [Fact]
    public void Moment_ShowsTheViewersZoneAndUtc()
    {
        var moment = new Moment(SampleCluster.Then, TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin"));

        Assert.Equal("13:00:00", moment.Clock(SampleCluster.Then));
        Assert.Equal(
            "2026-11-22 13:00:00.000 +01:00 · 2026-11-22 12:00:00.000 UTC", moment.Full(SampleCluster.Then));
        Assert.Equal("just now", moment.Ago(SampleCluster.Then.AddSeconds(5)));
        Assert.Equal("4 min ago", moment.Ago(SampleCluster.Then.AddSeconds(-250)));
    }

    [Fact]
    public void StandbyOfTheHolder_SaysWhatMovesWhereAndThatClientsNotice()
    {
        var plan = CommandPlan.Standby(Cluster, Cluster.Nodes[0]);

        Assert.Equal("Put s1 in standby", plan.Confirm);
        Assert.Contains("Move 192.168.1.100 and haproxy from s1 to s2.", plan.Effects);
        Assert.Contains(plan.Effects, effect =>
            effect.StartsWith("Open connections to 192.168.1.100 are dropped.", StringComparison.Ordinal));
        AssertRequest(plan, "PUT", "api/v1/nodes/s1/mode", """{"mode":"standby","reason":"why"}""");
    }

    [Fact]
    public void StandbyOfTheLastNode_SaysThatTheServiceStops()
    {
        var alone = Cluster with { Nodes = [Cluster.Nodes[0], Cluster.Nodes[1] with { State = NodeState.Dead }] };

        var plan = CommandPlan.Standby(alone, alone.Nodes[0]);

        Assert.Contains("Stop 192.168.1.100 and haproxy: no other node is available.", plan.Effects);
        Assert.Contains("The service is down until a node is online again.", plan.Effects);
    }

    [Fact]
    public void StandbyOfANodeWithOneOfSeveralCopies_MovesNothingThatRunsElsewhereAlready()
    {
        var copies = Cluster.Groups[0] with { Id = "haproxies", ActiveOn = ["s1", "s2"], Resources = [] };

        var plan = CommandPlan.Standby(Cluster with { Groups = [copies] }, Cluster.Nodes[0]);

        Assert.Contains("Stop haproxies on s1. It keeps running on s2.", plan.Effects);
        Assert.Contains("Clients are not affected.", plan.Effects);
        Assert.DoesNotContain(plan.Effects, effect => effect.StartsWith("Move", StringComparison.Ordinal));
    }

    [Fact]
    public void RestartInPlace_IsNoMove()
    {
        var group = Cluster.Groups[0] with { State = GroupState.Moving, ActiveOn = ["s1"], PlacedOn = "s1" };

        Assert.Equal(("Starting", "on s1"), (GroupAppearance.Of(group).Text, GroupAppearance.Holder(group)));
        var moving = group with { PlacedOn = "s2" };
        Assert.Equal(("Moving", "to s2"), (GroupAppearance.Of(moving).Text, GroupAppearance.Holder(moving)));
    }

    [Fact]
    public void NodeThatIsNotConfirmedOff_IsUnreachable()
    {
        var silent = Cluster.Nodes[0] with { State = NodeState.Dead, MayStillServe = true };

        Assert.Equal("Unreachable", NodeAppearance.Of(silent).Text);
        Assert.Equal("s1 is unreachable and may still be running resources.",
            Announcement.Between(Cluster, Cluster with { Nodes = [silent, Cluster.Nodes[1]] }));
    }

    [Fact]
    public void StandbyOfAnIdleNode_SaysThatNobodyNotices() => Assert.Contains(
        "Clients are not affected.", CommandPlan.Standby(Cluster, Cluster.Nodes[1]).Effects);

    [Fact]
    public void Online_WarnsOfTheFailback()
    {
        var cluster = Cluster.WithStandby("s1", "s2");

        var plan = CommandPlan.Online(cluster, cluster.Nodes[0]);

        Assert.Contains("192.168.1.100 prefers s1 and moves back if failback is enabled.", plan.Effects);
        Assert.Contains(plan.Effects, effect => effect.Contains("are dropped", StringComparison.Ordinal));
        AssertRequest(plan, "PUT", "api/v1/nodes/s1/mode", """{"mode":"active","reason":"why"}""");
    }

    [Fact]
    public void Move_SendsWhereTheViewerBelievesTheGroupRuns()
    {
        var plan = CommandPlan.Move(Cluster, Cluster.Groups[0], "s2");

        Assert.Equal("Switch over", plan.Confirm);
        AssertRequest(plan, "POST", "api/v1/takeovers",
            """{"group":"192.168.1.100/24/eth0:0","to":"s2","from":"s1","reason":"why"}""");
    }

    [Fact]
    public void TakeOver_ListsWhatItMoves()
    {
        var plan = CommandPlan.TakeOver(Cluster, Cluster.Nodes[1]);

        Assert.Equal("Move 192.168.1.100 and haproxy from s1 to s2.", plan.Effects[0]);
        AssertRequest(plan, "POST", "api/v1/takeovers", """{"to":"s2","kind":"all","reason":"why"}""");
    }

    [Fact]
    public void Announcement_ReportsMovesAndDeathsOnce()
    {
        var after = Cluster with
        {
            Nodes = [Cluster.Nodes[0] with { State = NodeState.Dead, Loss = NodeLoss.Dead }, Cluster.Nodes[1]],
            Groups = [SampleCluster.Group("s2", SampleCluster.Then)],
        };

        Assert.Equal("192.168.1.100 is active, on s2. s1 is fenced.", Announcement.Between(Cluster, after));
        Assert.Null(Announcement.Between(after, after with { Version = 100 }));
        Assert.Null(Announcement.Between(null, after));
    }

    [Fact]
    public void Events_OfTwoJournalsShowEachOnceNewestFirstAndNoMoreThanAreKept()
    {
        ImmutableArray<ClusterEvent> first = [.. Enumerable.Range(1, 150).Select(n => SampleCluster.Event(n, $"e{n}"))];
        ImmutableArray<ClusterEvent> second =
            [.. Enumerable.Range(80, 126).Select(n => SampleCluster.Event(n, $"e{n}"))];

        var merged = EventList.Merge(first, second);

        Assert.Equal(Enumerable.Range(6, EventList.MaxEvents).Reverse().Select(n => $"s1/7/{n}"),
            merged.Select(one => one.Id));
    }

    [Fact]
    public void Events_OfOneInstantKeepTheOrderOfTheirNumbers()
    {
        var merged = EventList.Merge(
            [SampleCluster.Event(9, "nine", at: SampleCluster.Then)],
            [SampleCluster.Event(10, "ten", at: SampleCluster.Then)]);

        Assert.Equal(["ten", "nine"], merged.Select(one => one.Sentence));
    }

    private static void AssertRequest(CommandPlan plan, string method, string path, string body)
    {
        var request = plan.Request("why", null);
        Assert.Equal(method, request.Method.Method);
        Assert.Equal(path, request.Path);
        Assert.Equal(body, JsonSerializer.Serialize(request.Body, request.Body!.GetType(), ApiSession.Json));
    }
}
