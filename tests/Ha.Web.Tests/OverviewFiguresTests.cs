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

    // Times are seconds after the last sample, and the present is 20 s after it.
    [Theory]
    [InlineData("", "s1", 5, "s1 5 20")]
    [InlineData("s1 -30 0", "s1", -27, "s1 -30 20")]
    [InlineData("s1 -30 0", "s2", 12, "s1 -30 12, s2 12 20")]
    [InlineData("s1 -30 -10, s2 -10 0", "s2", -7, "s1 -30 -10, s2 -10 20")]
    [InlineData("s1 -30 0", "s2", -4, "s1 -30 -4, s2 -4 20")]
    [InlineData("s1 -30 0", null, 12, "s1 -30 12,  12 20")]
    [InlineData("s1 -90 -60", "s1", 5, "s1 -90 -60, s1 5 20")]
    [InlineData("s1 -30 0", "s1 s2", 12, "s1 -30 0")]
    public void Bar_ContinuesTheSamplesWithThePresentOwner(string sampled, string? owners, int since, string expected)
    {
        var group = Group("s1", Then) with { ActiveOn = [.. owners?.Split(' ') ?? []], Since = Then.AddSeconds(since) };
        var periods = sampled.Split(", ", StringSplitOptions.RemoveEmptyEntries).Select(static text => text.Split(' '))
            .Select(static words => new OwnerPeriod(At(words[1]), At(words[2]), words[0]));
        var history = new OwnerHistory(Then.AddMinutes(-15), Then, [new("192.168.1.100", [.. periods])]);

        var shown = OwnerBar.UpToNow(history, AtRest() with { Groups = [group] }, Then.AddSeconds(20));

        Assert.Equal(Then.AddSeconds(20), shown.To);
        Assert.Equal(expected, string.Join(", ", Assert.Single(shown.Items).Periods.Select(static period =>
            $"{period.Node} {(period.From - Then).TotalSeconds} {(period.To - Then).TotalSeconds}")));

        static DateTimeOffset At(string seconds) => Then.AddSeconds(int.Parse(seconds));
    }

    private static OwnerHistory Day(params ImmutableArray<OwnerPeriod> periods) =>
        new(Then.AddDays(-1), Then, [new("a", periods)]);

    private static ApiResponse<StatisticsReport> Report(StatisticsMetric metric,
        params ImmutableArray<double?> values) =>
        new("s1:8443", new("cluster", Then, Then, 10, [new(metric, values)], []), null);
}
