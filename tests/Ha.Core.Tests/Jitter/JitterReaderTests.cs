using Ha.Core.Contracts;
using Ha.Core.Driver;
using Ha.Core.Monitoring.Jitter;
using Ha.Core.Primitives;
using Ha.Core.Tests.Engine;
using Ha.Tests;

namespace Ha.Core.Tests.Jitter;

/// <summary>What figures mean for a deadtime of 20 ms and a keepalive of 5 ms.</summary>
[Collection(MeasuredAlone.Name)]
public sealed class JitterReaderTests
{
    private const int Hour = 3600 * 200;
    private const int Peer = 1;

    private static readonly EngineOptions Options = new ScenarioCluster().Options("s1", 1) with
    {
        Keepalive = TimeSpan.FromMilliseconds(5), Deadtime = TimeSpan.FromMilliseconds(20),
    };

    private readonly HeartbeatGaps gaps =
        new(nodes: 2, media: 1, JitterReader.OutageFrom(Options.Deadtime), Options.Keepalive);
    private readonly DelayRecord pauses = new(JitterReader.OutageFrom(Options.Deadtime));
    private readonly SplitMix64 random = new(1);
    private MonotonicTime now = new(0);

    [Theory]
    [InlineData(3, 0.01, 18.5)] // ms: the shortest delay, and what 200 heartbeats a second bring in a year
    [InlineData(3, 0.1, 185)]
    [InlineData(5, 0.1, 9.1)]
    public void DelaysThatGetRarerByAPowerOfTheirLength_AnHourPredictsWhatComesOnceAYear(
        int power, double shortest, double yearly)
    {
        for (var beat = 0; beat < Hour; beat++) Receive(shortest * Math.Pow(Draw(), -1.0 / power));

        var report = Read();

        Assert.InRange(report.AdvisedDeadtimeMs, 5 + (yearly / 2), 5 + (yearly * 2));
        Assert.Equal(yearly > 15, report.FalseFailoversPerYear > 1);
    }

    [Fact]
    public void DelaysThatGetRarerFaster_AdviceIsTooCarefulRatherThanTooBold()
    {
        // Once a year comes one of 0.5 ms * ln(200 * 31,557,600) = 11.3 ms.
        for (var beat = 0; beat < Hour; beat++) Receive(-0.5 * Math.Log(Draw()));

        Assert.InRange(Read().AdvisedDeadtimeMs, 5 + 11, 5 + 22);
    }

    [Fact]
    public void AfterAMinuteWithoutTrouble_NobodyCanSayWhatAYearBrings()
    {
        for (var beat = 0; beat < 60 * 200; beat++) Receive(beat % 200 == 0 ? 3 : 0);

        var report = Read();

        Assert.Equal((11, null, null), (report.SafeDeadtimeMs, report.FalseFailoversPerYear, report.Warning));
        Assert.Equal(2 * (5 + 3), report.AdvisedDeadtimeMs);
    }

    [Fact]
    public void OwnLoopPaused_TheOthersMissedItsHeartbeat()
    {
        for (var beat = 0; beat < 60 * 200; beat++) Receive(0);
        pauses.Record(Clock, TimeSpan.FromMilliseconds(18));

        var report = Read();

        Assert.Equal(23, report.SafeDeadtimeMs);
        Assert.Contains(" 23 ms", report.Warning, StringComparison.Ordinal);
        Assert.Equal(new DelayBucket(20, 1), Assert.Single(report.Pauses.Buckets));
    }

    [Fact]
    public void SecondLinkBringsTheSameHeartbeatLater_ItsGapsAreItsOwn()
    {
        var links = new HeartbeatGaps(nodes: 2, media: 2, TimeSpan.FromSeconds(1), Options.Keepalive);
        for (var beat = 0; beat < 10; beat++)
        {
            links.Record(Peer, 0, 1, Clock, isFirst: true);
            if (beat % 2 == 0) links.Record(Peer, 1, 1, Clock, isFirst: false);
            now += TimeSpan.FromMilliseconds(5);
        }

        Assert.Equal((5, 5, 10), (Longest(links.Of(Peer)), Longest(links.Over(Peer, 0)), Longest(links.Over(Peer, 1))));
        Assert.Null(links.Of(0));
    }

    [Fact]
    public void Recording_AllocatesNothing()
    {
        Receive(0);
        Assert.Equal(0, Allocated.Least(() =>
        {
            for (var beat = 0; beat < 10_000; beat++)
            {
                now += TimeSpan.FromMicroseconds(5000 + (beat % 700));
                gaps.Record(Peer, 0, 1, Clock, isFirst: true);
            }
        }));
    }

    [Theory]
    [InlineData(0.01, "less than once in ten years")]
    [InlineData(0.25, "once in 4 years")]
    [InlineData(1, "once a year")]
    [InlineData(3.4, "3 times a year")]
    [InlineData(98_765, "99,000 times a year")]
    public void HowOften_IsReportedWithTwoDigits(double perYear, string words) =>
        Assert.Equal(words, JitterReader.FormatFrequency(perYear));

    private ClusterTime Clock => new(now, now.Microseconds / 1000);

    private static double Longest(DelayRecord? record) => record!.Longest.TotalMilliseconds;

    private double Draw() => (random.Next() >> 11) * (1.0 / (1UL << 53));

    private void Receive(double lateMs)
    {
        now += TimeSpan.FromMilliseconds(5 + lateMs);
        gaps.Record(Peer, 0, 1, Clock, isFirst: true);
    }

    private JitterReport Read() => new JitterReader(Options, gaps, pauses, new MonotonicTime(0)).Read(Clock);
}
