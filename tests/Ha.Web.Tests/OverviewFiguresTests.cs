using Ha.Web.Client;
using Ha.Web.Model;
using static Ha.Web.Tests.SampleCluster;

namespace Ha.Web.Tests;

/// <summary>The tiles, sparklines and availability bars of the overview.</summary>
public sealed class OverviewFiguresTests
{
    [Fact]
    public void Tile_BeginsAtTheFirstSampleAndToleratesALateOne()
    {
        var tile = OverviewTile.OfTraffic([Report(StatisticsMetric.Errors, null, null, 4, 7, null)], [])[1];

        Assert.Equal(7, tile.Value);
        Assert.Equal([4, 7, null], tile.History.ToList());
    }

    [Fact]
    public void Tile_ShowsNoOldSampleAsCurrent() =>
        Assert.Null(OverviewTile.OfTraffic([Report(StatisticsMetric.Requests, 7, null, null, null)], [])[0].Value);

    [Fact]
    public void ServersUp_AreCountedLiveRatherThanFromTheStatistics()
    {
        var status = SampleHaproxy.On("s1",
            SampleHaproxy.Server("web1"), SampleHaproxy.Server("web2", HaproxyServerState.Down));
        var services = TopologyService.Of(SampleTopology.Cluster(Then), [], [status]);

        Assert.Equal(1, OverviewTile.OfTraffic([Report(StatisticsMetric.ServersUp, 2, 2)], services)[3].Value);
    }

    [Fact]
    public void HeartbeatTile_ShowsTheWorstNode() => Assert.Equal([3, 5], OverviewTile.OfCluster(
        [Report(StatisticsMetric.HeartbeatDelayMs, 1, 5), Report(StatisticsMetric.HeartbeatDelayMs, 3, null)],
        AtRest())[2].History.ToList());

    [Fact]
    public void Sparkline_IsInterruptedWhereSamplesAreMissing() =>
        Assert.Equal("M0 94L0 94L25 8M75 51L75 51L100 51", Sparkline.Of([0, 10, null, 5, 5]).Line);

    [Fact]
    public void Sparkline_OfASingleZero_IsAFlatLine() => Assert.Equal("M0 94L0 94L100 94", Sparkline.Of([0]).Line);

    [Theory]
    [InlineData(4, "15m")]
    [InlineData(40, "1h")]
    [InlineData(300, "6h")]
    [InlineData(1440, null)]
    public void YoungCluster_GetsTheShortestRangeThatContainsItsRecords(int minutes, string? range) =>
        Assert.Equal(range, OwnerBar.ShorterRange(Day(new OwnerPeriod(Then.AddMinutes(-minutes), Then, "s1")))?.Name);

    [Fact]
    public void Bar_BeginsAtTheFirstRecordAndKeepsAShortPeriodVisibleOnTop() => Assert.Equal(
        [(0, 100, "s1"), (99.2, 0.8, null)],
        OwnerBar.Segments(
                Day(new(Then.AddHours(-12), Then.AddSeconds(-1), "s1"), new(Then.AddSeconds(-1), Then, null)), "a")
            .Select(segment => (segment.Start, segment.Width, segment.Period.Node)));

    private static OwnerHistory Day(params ImmutableArray<OwnerPeriod> periods) =>
        new(Then.AddDays(-1), Then, [new("a", periods)]);

    private static ApiResponse<StatisticsReport> Report(StatisticsMetric metric,
        params ImmutableArray<double?> values) =>
        new("s1:8443", new("cluster", Then, Then, 10, [new(metric, values)], []), null);
}
