using Ha.Api.Monitoring.Metrics;
using Ha.Core.Catalog;
using static Ha.Core.Catalog.CauseKind;
using static Ha.Core.Catalog.MoveKind;

namespace Ha.Api.Tests.Metrics;

/// <summary>Which events increase which counter on node s1.</summary>
public sealed class EventCountersTests
{
    private readonly EventCounters counters = new();
    private readonly EventScript s1 = new("s1", Sample.Noon);
    private readonly EventScript s2 = new("s2", Sample.Noon.AddSeconds(2));

    [Fact]
    public void BeforeAnyEvent_EverySeriesIsZero()
    {
        Assert.Equal(16, Series().Count);
        Assert.All(Series().Values, static value => Assert.Equal(0, value));
    }

    [Fact]
    public void CompletedMoves_CountByKind_AndOtherTransitionsDoNot()
    {
        foreach (var move in new[] { Failover, Failback, Failover, Switchover, MoveKind.None, Failover, Failback })
            Add(s2.Started(move, Command), s2.Completed());
        Add(s2.Of(EventKind.TransitionStarted));

        Assert.Equal((3, 1, 2), Moves());
    }

    [Fact]
    public void AbortedAndReplannedMove_CountsOnce()
    {
        Add(s1.Started(Failover, NodeDead), s1.Aborted(), s1.Started(MoveKind.None, ResourceFailed), s1.Aborted(),
            s1.Started(Failover, ResourceFailed), s1.Aborted(), s1.Started(Failback, CheckRecovered), s1.Completed());

        Assert.Equal((1, 0, 0), Moves());
    }

    [Fact]
    public void MoveReplannedByANewCoordinator_CountsOnce()
    {
        Add(s2.Started(Switchover, Command), s2.Aborted(), s1.Started(Switchover, Command), s1.Completed());

        Assert.Equal((0, 1, 0), Moves());
    }

    [Theory]
    [InlineData(Failover)]
    [InlineData(MoveKind.None)]
    public void MoveWithAFollowUpTransition_CountsOnce(MoveKind first)
    {
        Add(s1.Started(first, NodeDead), s1.Completed(), s1.Started(Failover, Replanned), s1.Completed());

        Assert.Equal((1, 0, 0), Moves());
    }

    [Fact]
    public void FailureThatInterruptsASwitchover_IsOneFailover()
    {
        Add(s1.Started(Switchover, Command), s1.Aborted(), s1.Started(Failover, NodeDead), s1.Aborted(),
            s1.Started(Failover, NodeDead), s1.Completed());

        Assert.Equal((1, 1, 0), Moves());
    }

    [Fact]
    public void AbortWithoutAReplacement_DoesNotHideALaterMove()
    {
        Add(s1.Started(Failover, NodeDead), s1.Aborted());
        s1.Elapsed += MoveTracker.ReplanWindow;
        Add(s1.Started(Failover, NodeDead));

        Assert.Equal((2, 0, 0), Moves());
    }

    [Fact]
    public void OlderMoveFetchedDuringAReplanning_CountsSeparately()
    {
        ClusterEvent[] missed = [s2.Started(Failover, NodeDead), s2.Completed()];

        Add(s2.Started(Failback, NodeJoined), s2.Aborted());
        Add(missed);
        Add(s2.Started(Failback, NodeJoined), s2.Completed());

        Assert.Equal((1, 0, 1), Moves());
    }

    [Fact]
    public void Fencing_CountsOutcomes_AndNotProgressOrDeviceChecks()
    {
        Add(s1.Of(EventKind.Fencing, FenceMessages.FenceRequested("s2", 5, Message.None)),
            s1.Of(EventKind.FencingFailed, FenceMessages.FenceDeviceCheckFailed("ipmi", "s1", "s2", null)),
            s1.Of(EventKind.FencingFailed, FenceMessages.FenceCallFailed("ipmi", "s2", Message.None, null)),
            s1.Of(EventKind.FencingFailed, FenceMessages.FenceAttemptFailed("s2", 5, 1, TimeSpan.Zero)),
            s1.Of(EventKind.NodeFenced, FenceMessages.FenceConfirmed("s2", 5, ["ipmi"], Message.None)),
            s1.Of(EventKind.Fencing, FenceMessages.FenceCanceled("s2", Message.None)),
            s1.Of(EventKind.FencingNeedsAttention, FenceMessages.FenceConfirmedManually("s2", 5, "anna")),
            s2.Of(EventKind.NodeFenced), s2.Of(EventKind.FencingFailed));

        AssertIncreased(("ha_fencing_total{result=\"succeeded\"}", 2), ("ha_fencing_total{result=\"failed\"}", 1),
            ("ha_fencing_total{result=\"canceled\"}", 1), ("ha_fencing_total{result=\"manual\"}", 1));
    }

    [Fact]
    public void FailedOperations_CountByOperation_AndAnyOtherValueIsUnknown()
    {
        var failed = s2.Of(EventKind.OperationFailed);

        Add(failed, failed with { Data = failed.Data.Add("operation", "monitor") },
            failed with { Data = failed.Data.Add("operation", "promote") }, s1.Of(EventKind.CommandFailed));

        AssertIncreased(("ha_resource_operation_failures_total{operation=\"monitor\"}", 1),
            ("ha_resource_operation_failures_total{operation=\"unknown\"}", 2), ("ha_command_failures_total", 1));
    }

    [Fact]
    public void HeartbeatLoss_CountsOnlyWhatThisNodeObserved()
    {
        var s3 = new EventScript("s3", Sample.Noon);
        var loss = PacketMessages.PacketsLost("s2", 3, CommonMessages.Repeated(4));

        Add(s1.Of(EventKind.PacketsLost, loss), s1.Of(EventKind.NodeDead), s1.Of(EventKind.Fencing),
            s3.Of(EventKind.PacketsLost, loss), s3.Of(EventKind.NodeDead));

        AssertIncreased(
            ("ha_heartbeat_packets_lost_total{node=\"s2\"}", 7), ("ha_heartbeat_timeouts_total{node=\"s2\"}", 1));
    }

    [Theory]
    [InlineData("-5")]
    [InlineData("many")]
    [InlineData("9223372036854775807")]
    public void LossWithAnInvalidCount_IsOnePacket(string count)
    {
        var lost = s1.Of(EventKind.PacketsLost);

        Add(lost with { Data = lost.Data.Add("count", count).Add("repeats", count) });

        AssertIncreased(("ha_heartbeat_packets_lost_total{node=\"s2\"}", 1));
    }

    [Fact]
    public void TooManyPeers_AddNoSeries_AndKnownPeersStillCount()
    {
        Add(s1.Of(EventKind.NodeDead));
        for (var i = 0; i < EventCounters.MaxPeers; i++) Add(s1.Of(EventKind.NodeDead, subject: $"other{i}"));
        Add(s1.Of(EventKind.NodeDead));

        AssertIncreased(("ha_heartbeat_timeouts_total{node=\"s2\"}", 2));
    }

    private void Add(params ClusterEvent[] events)
    {
        foreach (var happened in events.Where(static each => EventCounters.Uses(each.Kind)))
            counters.Add(happened, "s1");
    }

    private Dictionary<string, double> Series()
    {
        var text = new MetricsText();
        counters.Write(text, ["s2"]);
        return EventScript.Series(text.ToString());
    }

    private (double Failovers, double Switchovers, double Failbacks) Moves() =>
        (Series()["ha_failovers_total"], Series()["ha_switchovers_total"], Series()["ha_failbacks_total"]);

    private void AssertIncreased(params (string Series, double Value)[] expected) => Assert.Equal(expected.Order(),
        Series().Where(static each => each.Value > 0).Select(static each => (each.Key, each.Value)).Order());
}
