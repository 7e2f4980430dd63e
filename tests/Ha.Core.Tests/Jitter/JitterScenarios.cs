using Ha.Core.Contracts;
using Ha.Core.Monitoring.Jitter;
using Ha.Core.Primitives;
using Ha.Core.Tests.Engine;

namespace Ha.Core.Tests.Jitter;

/// <summary>What a node has measured of its peer's heartbeats: keepalive 100 ms, deadtime 400 ms.</summary>
public sealed class JitterScenarios
{
    private static readonly MonotonicTime Begin = new(1_000_000);

    private readonly ScenarioCluster cluster = new();

    [Fact]
    public void NothingIsLate_TheConfiguredDeadtimeIsLongEnough()
    {
        cluster.StartAll();
        cluster.Run(TimeSpan.FromSeconds(20));

        var report = Measured();

        Assert.Equal((100, 400, 20), (report.KeepaliveMs, report.DeadtimeMs, report.MeasuredSeconds));
        // No deadtime may be shorter than two heartbeats.
        Assert.Equal((201, null), (report.SafeDeadtimeMs, report.Warning));
        Assert.Equal(["s2 ", "s2 ucast eth0 peer"], report.Gaps.Select(static one => $"{one.Node} {one.Medium}"));
        Assert.Equal(100, report.Gaps[0].Histogram.Buckets[^1].UpToMs);
        Assert.Equal(0, report.Gaps[0].Histogram.Outages);
    }

    [Fact]
    public void PeerPausesForHalfASecond_ItWasCalledDead_AndALongerDeadtimeIsAdvised()
    {
        cluster.StartAll();
        cluster.Run(TimeSpan.FromSeconds(20));
        PauseS2(TimeSpan.FromMilliseconds(500));

        var report = Measured();

        Assert.Contains(cluster["s1"].Events, static one => one.Kind == EventKind.NodeDead);
        Assert.InRange(report.SafeDeadtimeMs, 500, 601);
        Assert.True(report.FalseFailoversPerYear > 12);
        Assert.True(report.AdvisedDeadtimeMs > report.SafeDeadtimeMs);
        Assert.StartsWith("deadtime 400ms ", report.Warning, StringComparison.Ordinal);
        Assert.Contains(" s1 ", report.Warning, StringComparison.Ordinal);
        Assert.Contains($"'deadtime {report.AdvisedDeadtimeMs}ms'", report.Warning, StringComparison.Ordinal);
    }

    [Fact]
    public void PeerIsAwayForTenSeconds_ThatIsWhatFailoversAreFor()
    {
        cluster.StartAll();
        cluster.Run(TimeSpan.FromSeconds(20));
        PauseS2(TimeSpan.FromSeconds(10));

        var report = Measured();

        Assert.Equal((201, null), (report.SafeDeadtimeMs, report.Warning));
        Assert.Equal(1, report.Gaps[0].Histogram.Outages);
    }

    [Fact]
    public void PeerStartsAgain_NothingWasExpectedOfItBetweenItsGenerations()
    {
        cluster.StartAll();
        cluster.Run(TimeSpan.FromSeconds(20));
        cluster["s2"].KillAgent();
        cluster.Run(TimeSpan.FromMilliseconds(300));
        cluster["s2"].Start();
        cluster.Run(TimeSpan.FromSeconds(5));

        Assert.Equal((201, 0), (Measured().SafeDeadtimeMs, Measured().Gaps[0].Histogram.Outages));
    }

    private void PauseS2(TimeSpan time)
    {
        cluster["s2"].Pause();
        cluster.Run(time);
        cluster["s2"].Resume();
        cluster.Run(TimeSpan.FromSeconds(5));
    }

    private JitterReport Measured()
    {
        var options = cluster.Options("s1", 1);
        var pauses = new DelayRecord(JitterReader.OutageFrom(options.Deadtime));
        return new JitterReader(options, cluster["s1"].Gaps, pauses, Begin).Read(cluster.Clock);
    }
}
